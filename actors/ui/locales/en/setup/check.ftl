# The check before guests can book. $rates is a list of the names of rate plans.
settings-going-live = Going live
setup-check-not-ready = Your hotel is not ready for online bookings
setup-check-no-invoices = Guests can book, but your invoices are not valid yet
setup-check-some-unsold = Guests can book, but not all of your rooms
setup-check-open = To do
setup-check-note = Note
setup-check-passed = Done
setup-check-again = Check again
setup-check-later = This check is also in the hotel’s settings, under “{ settings-group-start }”.
setup-check-no-rate = No public rate plan is on sale.
setup-check-no-mail = No mail server is set up. Guests get no confirmation, and cannot book unless they pay by card.
setup-check-mail = Emails to guests go through your mail server.
setup-check-card = { $rates }: guests book with a card.
setup-check-transfer = { $rates }: guests pay in advance by bank transfer. Those who book less than { $days ->
    [one] { $days } day
   *[other] { $days } days
    } ahead pay at the hotel.
setup-check-at-hotel = { $rates }: guests pay at the hotel, and nothing in advance.
setup-check-no-account = { $rates }: guests have no way to pay the deposit, so they can only send an enquiry. Accept transfers or cards, or remove the deposit.
setup-check-enter-iban = Enter your IBAN
setup-check-tax-number = Invoices show your tax number, { $number }.
setup-check-night = { $name }: guests find a room from { $date }.
setup-check-unsold = { $name } cannot be booked on any dates. A search from { $date }, for example, finds this: { $reason }
setup-check-private = { $name } has only private rate plans, for companies and blocks.
setup-check-share = Guests can book { $max } of your { $rooms } rooms a night without a card.
setup-check-need-card = Further guests must give a card.
setup-check-turned-away = You take no cards online, so your site does not sell the other rooms.
setup-check-change-limit = Change the limit
setup-check-off-sale = { $name } is off sale.
setup-check-limited = { $name } is sold only within narrow limits. A search from { $date }, for example, finds this: { $reason }
