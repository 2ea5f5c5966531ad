# The mails to a hotel about its bookings.

hotel-new-title = New booking: { $days }
hotel-changed-title = Changed booking: { $days }
hotel-room-cancelled-title = One room cancelled: { $days }
hotel-cancelled-title = Cancelled: { $days }
hotel-declined-title = Offer declined: { $days }
hotel-overbooked-title = Overbooking: { $days }
hotel-unpaid-title = Payment outstanding: { $booking }, { $days }
hotel-refund-title = Refund made at Stripe: { $booking }, { $days }
hotel-refund-failed-title = Refund failed: { $booking }, { $days }
hotel-dispute-opened-title = Card dispute opened: { $booking }, { $days }
hotel-dispute-won-title = Card dispute won: { $booking }, { $days }
hotel-dispute-lost-title = Card dispute lost: { $booking }, { $days }
hotel-dispute-closed-title = Card dispute closed: { $booking }, { $days }
hotel-days = { $from } to { $to }

hotel-email = Email
hotel-phone = Phone
hotel-language = Language
hotel-arrival = Arrival
hotel-requests = Requests
hotel-fee = Fee
hotel-open = See the booking (sign in with your staff account):

hotel-new = You have a new booking.
hotel-new-cancelled = It has been cancelled since.
hotel-new-free = There is nothing to pay.
hotel-new-due = The guest pays { $amount } at the hotel.
hotel-new-paid = It is paid in full.
hotel-changed = This booking has been changed. These are the new details:
hotel-room-cancelled = One room of this booking has been cancelled, and is on sale again:
hotel-rest = The rest of the booking:
hotel-cancelled-by-hotel = This booking has been cancelled by the hotel.
hotel-cancelled-by-partner = This booking has been cancelled by the booking partner.
hotel-cancelled-by-guest = This booking has been cancelled by the guest.
hotel-on-sale = The rooms are on sale again.
hotel-enquiries-title = New enquiries
hotel-enquiries = Guests who could not book online have asked for rooms. Nothing is reserved for them. Answer at the front desk (sign in with your staff account):
hotel-overbooked = A portal has sold a room that was no longer available. The booking is recorded, and the hotel is overbooked.
hotel-overbooked-advice = Please upgrade one of the guests to a free room of another type, or find them another hotel. The night audit at the front desk lists the nights.

hotel-unpaid = { $amount } is due for this booking and is not paid:
hotel-unpaid-cancelled = { $amount } is due for this cancelled booking and is not paid:
hotel-unpaid-no-show = { $amount } is due for this no-show and is not paid:
hotel-charge-failed = the charge of { $card } failed.
hotel-authenticate = the issuer of { $card } requires 3-D Secure.
hotel-not-agreed = the guest has not agreed to this charge of { $card }.
hotel-no-card = no card is saved.
hotel-link-sent = The guest has been emailed a payment link.
hotel-link-not-sent = The guest has no email address, so no payment link was sent.

hotel-refund = { $amount } of a card payment was refunded in Stripe's dashboard. The booking itself is unchanged: if the guest is not coming, cancel it.
hotel-refund-advice = The refund is on the bill, and any part that was not owed to the guest is a discount. If you had already paid this refund in another way, such as in cash, the guest now has it twice. Anything beyond the amount of the payment is due from the guest: ask them to return it.
hotel-refund-failed = The guest’s bank did not accept a refund of { $amount }. Please contact the guest, and pay any amount that is still owed in another way.
hotel-dispute-opened = The cardholder disputes { $amount } of a card payment. The bank keeps this amount until the dispute is decided, and refunds of the payment wait until then.
hotel-dispute-inquiry = The guest's bank has made an inquiry about a card payment of { $amount }. No money has moved, but an inquiry without a response can become a chargeback.
hotel-dispute-won = You have won the dispute over { $amount }, and keep the money. A refund that had to wait is made now.
hotel-dispute-lost = You have lost the dispute over { $amount }. The money has gone back to the cardholder, and the bill has a chargeback. A saved card is not charged for it: ask the guest to pay any amount that is due.
hotel-dispute-closed = The dispute over { $amount } has been closed. No money has moved.
hotel-dispute-respond = Respond in Stripe's dashboard by { $until }.

# The emergency list and its mail.
emergency-title = Emergency list
emergency-note = Arrivals are listed up to { $date }. A balance is that of the whole booking: collect it only once. A negative balance is a credit.
emergency-privacy = This list contains personal data. Keep it safe, and destroy it when you have a newer one.
emergency-mail = Your emergency list is attached. Save or print it, so that you can look after your guests if the system is down. A manager can turn this email off in the hotel’s settings.
emergency-in-house = In house
emergency-departures = Departures until tomorrow
emergency-arrivals = Arrivals
emergency-balance = Balance
emergency-rooms = Rooms
emergency-room-type = Room type
emergency-state = Status
emergency-occupied = Occupied
emergency-reserved = Reserved
emergency-vacant = Vacant
emergency-out-of-order = Out of order
emergency-closed = Closed by a portal
emergency-dirty = Dirty
emergency-clean = Clean
emergency-inspected = Inspected

surge-title = Unusually many bookings without a card
surge-mail = Within one day, your website has taken unusually many bookings with neither a payment nor a card. Somebody may be blocking your rooms. You can check them here, and cancel them together:
emergency-card = card will be charged { $amount } on { $date }
