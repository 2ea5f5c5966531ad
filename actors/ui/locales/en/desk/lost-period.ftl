# The checklist on Today after a restore or a recovery.

desk-loss-title = Recent changes may be missing
desk-loss-period = Your data was restored, put back or moved. Anything entered between { $since } and { $until } may be missing. After a planned move nothing is missing, and a manager only has to confirm this list.
desk-loss-automatic = These come back by themselves
desk-loss-bank = Card payments and their bookings
desk-loss-bank-waiting = Not compared with the bank yet. No saved card is charged until then.
desk-loss-done = Up to date.
desk-loss-findings = { $count ->
    [one] 1 payment needs your decision
   *[other] { $count } payments need your decision
}
desk-loss-portals = Bookings from portals
desk-loss-portals-paused = Not fetched yet. Online sales wait until then.
desk-loss-held = This starts only once an administrator has chosen to go on with this data.
desk-loss-portals-warning = Recent bookings from the portals may be missing, so a room that looks free may be sold. Check the portals before you book one.
desk-loss-bank-warning = Recent bookings paid by card may be missing, so a room that looks free may be sold. Check your emails before you book one.
desk-loss-portals-late = Not fetched yet, and your rooms are on sale again. Compare the portals’ bookings with the tape chart.
desk-loss-portals-unread = No answer yet from { $names }.
desk-loss-by-hand = Check these yourself
desk-loss-cash = Cash and other payments at the desk
desk-loss-cash-hint = Enter missing payments first, each with its earlier date. Then add missing sales, and count the drawer.
desk-loss-bookings = Bookings at the desk or without a card
desk-loss-bookings-hint = Your emails show bookings, changes and cancellations to enter again.
desk-loss-stays = Check-ins and check-outs
desk-loss-stays-hint = Compare the rooms with who is really there, and add missing extras.
desk-loss-invoices = Invoices and receipts
desk-loss-invoices-hint = Guests may have some that are missing here. New ones have a new series of numbers. Tell your accountant.
desk-loss-prices = Prices and availability
desk-loss-prices-hint = Repeat any changes, including closed dates.
desk-loss-staff = Staff who were removed
desk-loss-staff-hint = They can sign in again. Remove them once more.
desk-loss-clients = Apps whose access was revoked
desk-loss-clients-hint = Their old keys work again. Ask your administrator to revoke them once more.
desk-loss-passwords = Changed passwords
desk-loss-passwords-hint = The old ones work again. Change them once more.
desk-loss-erasures = Erased guest data
desk-loss-erasures-hint = It is back. Erase it once more, after any invoices that those guests still need.
desk-loss-days-open = The business days stay open until a manager confirms this list, or until { $until }. Their automatic invoices wait too.
desk-loss-days-closed = The business days are closing as usual again. Late entries count on the current day.
desk-loss-close = Everything is entered
desk-gap-title = The server was not running
desk-gap-period = Nothing was recorded between { $since } and { $until }. Enter what you did on paper, above all payments and payouts, before today’s cash. Then confirm.
desk-gap-numbers = Last invoice: { $invoice }. Last receipt: { $receipt }.
desk-gap-numbers-hint = If you have a later number, or a booking is missing, the server has older data. Invoices and receipts wait for your answer.
desk-gap-charges = These cards are charged when you confirm. If a guest has paid, record that first.
desk-gap-days-open = Scheduled card charges, refunds and the business days wait for your answer. After { $until } the days close, and the amounts become tasks.
desk-gap-expired = Nobody confirmed within two days, so the days have closed. The cards that waited were not charged, and are listed as waiting for payment. Invoices and receipts may have a new series of numbers.
desk-gap-close = It was only off, and everything is entered
desk-gap-missing = Data is missing
desk-due-after-outage = Not collected after an outage: check whether the guest has paid
desk-gap-missing-hint = Invoices and receipts then begin a new series of numbers, and a manager gets a checklist. This cannot be undone.
desk-gap-new-series = Begin a new series
