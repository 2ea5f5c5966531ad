## The file

empty = the file is empty
unreadable = the file is damaged, protected by a password, or not CSV, XLS or XLSX: open it in a spreadsheet program, and save it as XLSX
too-large = the file is too large: split it, and delete the worksheets and columns that are not needed
many-rows = at most { $max } rows at a time: split the file, or use `auberge import reservations`
wide = more than { $max } columns: delete those that are not needed
long-heading = a heading has more than { $max } characters
shifted = { $values } values under { $headings } headings
unknown-column = “{ $value }” is not a column that can be imported
unknown-heading = no column has the heading “{ $value }”
no-default = this column cannot have a default

## Questions

missing-column = this column is missing
two-headings = this can be the column “{ $one }” or “{ $other }”
missing-value = a value is required
which-date = the file does not show whether the day or the month comes first, as in { $value }
which-amount = the file does not show whether { $value } has decimals or thousands
which-status = the status “{ $value }” is unknown
which-room_type = the hotel has no room type “{ $value }”
which-paid = “{ $value }” is neither an amount nor a known payment status
which-payment_status = the payment status “{ $value }” is unknown
which-payment_method = the payment method “{ $value }” is unknown
which-repeated = this row repeats the dates and the room type of its booking: it can be another room, or the same stay
which-country = the country “{ $value }” is unknown

## Values

invalid-date = not a date: “{ $value }”
invalid-booked_on = not a date such as 2027-06-30: “{ $value }”
invalid-stay = the departure must be 0 to { $value } nights after the arrival
invalid-count = not a number: “{ $value }”
invalid-amount = not an amount such as 240.50: “{ $value }”
invalid-commission = not an amount in { $currency }: “{ $value }”
other-currency = not an amount in { $currency }, the hotel’s currency: “{ $value }”
invalid-name = not a name, or too long
invalid-email = not an email address
invalid-phone = not a phone number
invalid-company = the hotel has no company “{ $value }”, or several: add it first, or enter its id
several-lines = the value must be one line of text
rounded-number = a spreadsheet program has shortened the number to { $value }: use the original file
many-rooms = more than { $value } rooms
many-children = too many children

## Guesses and notes

guess-encoding = The text is read as { $name }. If names look wrong, save the file as UTF-8 or XLSX.
guess-worksheet = Only the worksheet “{ $name }” is read.
guess-column = The column “{ $heading }” is read as { $column }.
guess-value = The { $column } “{ $value }” is read as { $meaning }.
guess-dmy = Dates have the day first (dmy).
guess-mdy = Dates have the month first (mdy).
guess-point = Amounts have a decimal point.
guess-comma = Amounts have a decimal comma.
note-portal = This is an export of { $name }. Later changes from that channel apply to these bookings.
warning-no-name = No column gives the guest’s name, so each guest is called “Imported booking”.
warning-no-price = No column gives the price.
warning-no-paid = No column shows what was paid. Stays that are checked out count as paid, and all other guests owe the whole price.
warning-no-number = Bookings without a number get one from their name and dates. If you change those in the file, a second import adds the booking again.
warning-no-portal = These bookings were paid online but have no source, so the money counts as paid to the hotel. If a portal has it, choose the source.
warning-partly-paid = These bookings are partly paid, but the file has no amount. They count as unpaid: enter the amount on each bill.
note-collected = The portal collects the price. It goes to the portal’s account, unless the stay is over: then it counts as settled.
note-virtual-card = These bookings have a portal’s virtual card, which you charge instead of the guest.
note-night-price = The price is that of one room for one night, and is multiplied by the nights.
note-instalments = Rows that repeat a stay are its instalments, and their prices are added.
note-payments = Rows that repeat a stay are its payments, and its price counts once.
note-copies = Rows that repeat a stay count once.
note-continued = Rows that continue a stay are joined to it, and the price is spread evenly over its nights.
note-no-booking = Titles and totals are left out.
note-completed = These bookings are here as stays from a portal’s calendar. Each stay gets its number, and the name, guests and price unless the desk has entered them.
note-same = These bookings have already come from a portal under another number, and are left out.
resembles = { $name } resembles booking { $number }, which came from a portal. Is it the same booking (skip), or another (new)?
resemble-all = Several rows resemble bookings that came from a portal. This answer holds for all that you do not answer singly: the same booking (skip), or another (new).
warning-differs = These bookings are here with other dates or less paid, or are cancelled on one side only. An import changes no booking: correct them at the desk.
warning-same-paid = These rows are left out, and so are their payments. Check that each booking’s bill has its payment.
warning-repeats-differ = Rows that repeat a stay differ in their price or payment. Only the largest amount counts.
note-skipped = Rows are left out as you have chosen.
note-only-room-type = The file has no room types, so the hotel’s only one is used.
note-departed = Confirmed stays that are over count as checked out.
note-arrived = Confirmed stays that began before today count as checked in.
note-shared = The rooms of one row share its guests and its price equally.
note-joined = Rows with one number are the rooms of one booking, and their prices are added.
note-divided = A booking becomes several if it is very long or large, or if its rooms differ in status.
note-invalid-email = Invalid email addresses are left out.
note-invalid-phone = Invalid phone numbers are left out.
note-invalid-company = Companies that the hotel does not have are left out.
note-invalid-booked_on = Booking dates that are not clear are left out.
note-invalid-commission = Commissions that are not clear are left out.

## Titles

status-confirmed = Confirmed
status-checked_in = Checked in
status-checked_out = Checked out
status-cancelled = Cancelled
status-no_show = No-show
payment-paid = Paid
payment-paid_online = Paid online (to the portal, for a portal’s booking)
payment-portal = Collected by the portal
payment-virtual_card = The portal’s virtual card, to be charged
payment-at_hotel = Payment at the hotel
payment-partly_paid = Partly paid
payment-unpaid = Not paid
repeated-rooms = Several rooms
repeated-instalments = One stay: add the prices
repeated-payments = One stay: count the price once, add the payments
repeated-copies = One stay: count the price and the payment once
column-reference = Booking number
column-check_in = Arrival
column-check_out = Departure
column-room_type = Room type
column-adults = Adults
column-total = Total price
column-status = Status
column-children = Children
column-name = Name
column-email = Email
column-phone = Phone
column-country = Country
column-paid = Paid
column-source = Source
column-room = Room
column-company = Company
column-first_name = First name
column-last_name = Last name
column-guests = Number of guests
column-infants = Infants
column-child_ages = Children’s ages
column-rooms = Number of rooms
column-nights = Nights
column-last_night = Last night
column-currency = Currency
column-balance = Balance due
column-night_price = Price per night
column-payment_status = Payment status
column-payment_method = Payment method
column-portal_collected = Collected by the portal
column-commission = Commission
column-booked_on = Booked on
column-requests = Special requests
column-portal_reference = Number at the portal
