# The mails about a booking, and its confirmation as PDF.

confirmed-title = Your stay at { $hotel } is confirmed
confirmed-text = Thank you for your booking. We look forward to welcoming you.
changed-title = Your stay at { $hotel } was changed
changed-text = Your booking has been changed. These are the new details:
link-title = Your new link to your booking at { $hotel }
link-text = Here is your new link to your booking. Links and QR codes that we sent earlier no longer work.
email-replaced-title = The email address of your booking at { $hotel } was changed
email-replaced-text = Emails about booking { $booking } now go to another address, and the links that we sent you no longer work. If you did not ask for this, please contact the hotel.
found-title = Your booking at { $hotel }
found-text = You asked for the link to your booking. If you did not, you can ignore this email.
review-title = How was your stay at { $hotel }?
review-text = Thank you for staying at { $hotel }. Would you tell us how it was? Your review helps other guests choose, and shows the hotel what it does well.
review-write = Write a review
review-once = We send this invitation only once. The link opens your booking, so please do not share it.
cancelled-title = Your stay at { $hotel } is cancelled
reinstated-title = Your stay at { $hotel } is confirmed again
cancelled-text = We have cancelled your booking, as you requested.
cancelled-by-hotel-text = We are sorry to tell you that the hotel has cancelled your booking.
cancelled-by-partner-text = Your booking has been cancelled by the partner with whom you booked.

change-paid = You have paid the difference of { $amount }.
change-nothing = There is nothing more to pay.
change-fee = The fee for the cancelled part is { $amount }.
change-due = Please pay { $amount } at the hotel.

manage-booking = View, change or cancel your booking
private-link = Anyone with this link can view and cancel your booking, so please do not share it.
attached = Your confirmation and a calendar file are attached.
attached-again = Your new confirmation and calendar file are attached. They replace the earlier ones.
total-with-taxes = { $amount }, all taxes and fees included
to-pay = To pay
at-hotel = { $amount }, at the hotel
your-arrival = Your arrival
about-time = at about { $time }

# The cancellation policy, or what happened.
terms-free = You can cancel free of charge until { $until }.
terms-then-fee = After that, the cancellation fee is { $amount }.
terms-step = After { $after }, it is { $amount }.
terms-last = Cancellation is possible until { $last }.
terms-closed = This booking can no longer be cancelled online. Please contact the hotel.
terms-begun = This booking can no longer be cancelled, because the stay has begun.
terms-expired = The room was not paid for in time and has been released.
was-cancelled = This booking was cancelled on { $at }.
was-cancelled-by-guest = This booking was cancelled by the guest on { $at }.
was-cancelled-by-hotel = This booking was cancelled by the hotel on { $at }.
was-cancelled-by-partner = This booking was cancelled by the booking partner on { $at }.
was-no-show = The hotel recorded this booking as a no-show.
fee-none = There is no cancellation fee.
fee-kept = The cancellation fee is { $amount }.
fee-no-show = The no-show fee is { $amount }.
other-charges = Other charges
labelled-sum = { $label }: { $amount }.
nothing-charged = Nothing was charged.
refund-pending = A refund of { $amount } to the original payment method is in progress.
refund-done = { $amount } has been refunded. A refund to a card can take up to ten days to appear on your statement.
refund-failed = A refund of { $amount } has failed, and the hotel still owes this amount.
refund-owed = The hotel owes a refund of { $amount }, and will arrange its payment.

confirmation = Booking confirmation
confirmation-cancelled = Cancelled booking
heading-confirmed = Your stay is confirmed
heading-cancelled = Your booking is cancelled
heading-held = Your booking awaits payment
heading-expired = The hold has expired
heading-no-show = Recorded as a no-show
heading-other = Your booking
banner-test = TEST – this is not a real booking, and no money has moved.
banner-cancelled = CANCELLED – this booking is no longer valid.
banner-cancelled-test = CANCELLED. TEST – this is not a real booking, and no money has moved.
wishes = Special requests
price = Price
night-of = Night of
due-at-hotel = To pay at the hotel
cancellation = Cancellation

extra = Extra
promo-code = Promotion code

room-cancelled-title = One room of your booking at { $hotel } is cancelled

code-subject = { $code } is your code to book { $hotel }
code-title = Confirm your booking at { $hotel }
code-text = Enter this code on the booking page:
code-until = We are holding your booking until { $until }.
code-ignore = If this was not you, ignore this email, and do not share the code.

pay-title = Payment due for your booking at { $hotel }
pay-staff = The hotel asks you to pay { $amount } for your booking.
pay-due = { $amount } is now due for your booking.
pay-charge-failed = We could not charge { $amount } to your card ({ $card }). Please pay online, with this card or another.
pay-authenticate = Your bank requires your approval before { $amount } is charged to your card ({ $card }). Please pay online and approve the payment there.
pay-now = Pay { $amount }

room-no-show = No-show
room-number = Room { $number }
room-cancelled-text = This room has been cancelled:
rest-of-booking = The rest of your booking remains confirmed:

fees = Fees
deposit-paid = Deposit paid
due-now = Due now
billed-to-company = Billed to the company or organiser
due-later = Due later
link-on = { $amount } on { $date }, by payment link
card-charge = Card charge
charge-now = { $amount }, being charged to { $card }
charge-on = { $amount } on { $date }, to { $card }
guarantee = Guarantee
guarantee-card = { $card }, charged only for cancellation or no-show fees
fee-paid = { $amount } has been paid.
fee-charging = { $amount } will be charged to { $card }.
fee-owed = { $amount } is still to be paid.

register-title = Check in online: { $hotel }
register-text = { $hotel } is expecting you on { $date }. Enter your guests and your address now, and you only need to sign when you arrive.
register-open = Check in online
register-note = You can also do this at the front desk. The link opens your booking, so please do not pass it on.

due-in-advance = To pay in advance
due-on-acceptance = Due when you accept
amount-by = { $amount } by { $date }
transfer-by = { $amount } by { $date }, by bank transfer
transfer-holder = Account holder
transfer-reference = Payment reference
offer-title = Your offer from { $hotel }
offer-text = We are holding these rooms for you until the end of { $date }. Nothing is booked until you accept.
offer-terms = These terms apply once you accept:
offer-open = Accept or decline the offer

welcome-title = Before you arrive at { $hotel }
keys-title = Your keys for { $hotel }
thanks-title = Thank you for staying at { $hotel }
refund-sent-at = The refund is sent on { $at }.
refund-failed-title = Refund failed: { $hotel }
refund-failed-text = We are sorry: the bank could not pay out the refund of { $amount } for booking { $booking }, so this money has not reached you. This replaces any earlier email about that refund.
