desk-blocks = Blocks
desk-past-blocks = Past blocks
desk-new-block = New block
desk-no-blocks = No blocks yet. A block sets rooms aside for a wedding, a conference or a tour. Its guests book by a link, or you add their names.
desk-no-past-blocks = No block is over yet.
desk-block-tentative = Tentative
desk-block-definite = Definite
desk-block-released = Released
desk-block-offer = at the block’s price
desk-block-pick-up = Pick-up
desk-block-picked-up =
    { $picked } of { $nights ->
        [one] { $nights } room night
       *[other] { $nights } room nights
    }
desk-block-grid = Booked / in the block
desk-block-is-definite = The rooms that are left go back on sale after { $date }.
desk-block-is-tentative = Its rooms stay on sale to everyone until you make it definite. Its link works until { $date }.
desk-block-released-at = The rooms that were left went back on sale: { $at }. A new cut-off sets them aside again.
desk-block-organiser = Organiser: { $name }. { $pays }.
desk-block-guests-pay = Each guest pays
desk-block-organiser-pays-rooms = The organiser pays the rooms
desk-block-organiser-pays-all = The organiser pays everything
desk-block-pays-as-usual = As for the organiser's other bookings
desk-block-release = Release the rest
desk-block-release-done = The rooms that were left are on sale again.
desk-block-book = Book a room
desk-block-bookings = Bookings
desk-block-no-bookings = Nobody has booked yet.
desk-block-more-bookings = More bookings
desk-block-link = Link for guests
desk-block-link-hint = Anyone who has it can book from this block. On the hotel's page, the code { $code } does the same.
desk-block-guest-limit =
    Each guest can take { $rooms ->
        [one] one room
       *[other] up to { $rooms } rooms
    }.
desk-block-link-close = Close the link
desk-block-link-open = Open the link
desk-block-link-is-closed = The link is closed: guests cannot book with it. You can still book the block's rooms.
desk-block-link-leaked = Has it reached the wrong people?
desk-block-link-replace = Replace the link
desk-block-link-replace-hint = The present link and code stop working for good. Bookings stay.
desk-block-link-replaced = The block has a new link. Send it to its guests.
desk-block-billed = Booked at the organiser's cost: { $booked }.
desk-block-exposure = Booked at the organiser's cost so far: { $booked }. If all rooms are picked up: about { $all }, plus any tourist tax and extras.
desk-block-new-organiser = Or a new organiser
desk-block-new-organiser-hint = A name is enough. Add the address under Companies before you invoice.
desk-block-of-booking = Block:
desk-block-rooms-left = rooms left in the block
desk-blocked = Blocked

desk-block-form-field-name = Name
desk-block-form-field-name-hint = Guests see it.
desk-block-form-field-status = Status
desk-block-form-field-status-hint = Only a definite block takes rooms off sale.
desk-block-form-field-cut-off = Cut-off
desk-block-form-field-cut-off-hint = After this day, the rest goes back on sale.
desk-block-form-field-company-id = Organiser
desk-block-form-field-company-pays = Who pays
desk-block-form-field-guest-rooms-max = Rooms for each guest
desk-block-form-field-guest-rooms-max-hint = The most that one guest can book by the link. You can book more.
desk-block-form-field-link-closed = The link is closed
desk-block-form-field-allotments = Rooms
desk-block-form-field-allotments-rate-plan-id = Room and rate
desk-block-form-field-allotments-check-in = Arrival
desk-block-form-field-allotments-check-out = Departure
desk-block-form-field-allotments-count = How many
desk-block-form-field-allotments-amount = Agreed price a night
desk-block-form-field-allotments-amount-hint = Empty: the rate's prices.

desk-rooming-list = Rooming list
desk-rooming-list-paste = Paste the list
desk-rooming-list-upload = Or upload an Excel or CSV file
desk-rooming-list-hint = One room on each line. Names are enough. For more, begin with headings: Name, Email, Phone, Arrival, Departure, Room type, Adults, Children, Requests.
desk-rooming-list-unreadable = The list cannot be read: { $why }
desk-rooming-list-unread = These columns are not read:
desk-rooming-list-not-booked = Nothing is booked while a line has an error
desk-rooming-list-error = Line { $line }: { $why }
desk-rooming-list-book =
    Book { $rooms ->
        [one] one room
       *[other] { $rooms } rooms
    }
desk-rooming-list-mails = Guests with an email address get their confirmation.
desk-rooming-list-booked =
    { $rooms ->
        [one] One room is booked.
       *[other] { $rooms } rooms are booked.
    }
