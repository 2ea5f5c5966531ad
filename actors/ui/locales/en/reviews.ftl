reviews-title = Guest reviews
reviews-count = { $count ->
    [one] { $count } review
   *[other] { $count } reviews
}
reviews-rule = Only guests who have stayed here can write a review.
reviews-stayed = Stayed in { $month }
reviews-answer = Reply from { $hotel }
reviews-more = Earlier reviews
reviews-latest = Latest reviews

# The guest’s own review
review-invite = How was your stay?
review-invite-text = Your review helps other guests choose, and tells the hotel what it does well.
review-write = Write a review
review-title = Your stay at { $hotel }
review-rating = How would you rate your stay?
review-rating-hint = 10 is outstanding, 1 is poor.
review-heading = Title
review-text = What did you like, and what could be better?
review-author = Name shown with your review
review-note = We check each review before we publish it, and the hotel can reply. You cannot edit it after submitting.
review-back = Back to the booking
review-send = Submit review
review-pending = Thank you for your review. It appears on the hotel’s page as soon as we have checked it.
review-published = Thank you for your review. It is on the hotel’s page.
review-rejected = We have not published your review: { $reason }
review-already = You have already reviewed this stay.
review-too-early = You can review your stay from { $date }.
review-rating-missing = Please choose a rating from 1 to 10.
