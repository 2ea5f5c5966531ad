# Reviews.

desk-earlier-reviews = Earlier reviews
desk-hotel-reply = Hotel’s reply
desk-later-reviews = Later reviews
desk-no-reviews-to-check = No reviews to check.
desk-publish = Publish
desk-moderation-hint = Publish any review that describes a stay, good or bad. Reject insults, advertising and personal data of others.
desk-reject = Reject
desk-reply-published = The reply is on the hotel’s page.
desk-reply-removed = The reply has been removed.
desk-review-published = The review has been published.
desk-review-rejected = The review has been rejected. The guest sees the reason.
desk-reviews-to-check = Reviews to check
desk-save-reply = Save reply
desk-reply-hint = It is shown publicly below the review. Leave it empty to remove it.
desk-no-reviews = There are no reviews yet. Guests can write one after they have checked out.
desk-reviews-pending = { $count ->
    [one] { $count } review is waiting for an administrator’s check. It appears here once it is published.
   *[other] { $count } reviews are waiting for an administrator’s check. They appear here once they are published.
    }
