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
note-paid-at-portal = The portal collects the price, so the bookings count as paid.
note-no-booking = Titles and totals are left out.
note-completed = These bookings are here as stays from a portal’s calendar. Each stay gets its number, and the name, guests and price unless the desk has entered them.
note-differs = These bookings are here with other dates, or are cancelled on one side only. An import changes no booking: correct them at the desk.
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
column-commission = Commission
column-booked_on = Booked on
column-requests = Special requests
column-portal_reference = Number at the portal
