# The bill of a booking, by payer.

desk-bill-payers = Payers
desk-bill-booker = { $name } (booker)
desk-bill-guest = Guest: { $room }
desk-bill-each-guest = The guest of each room
desk-bill-whole-booking = Whole booking
desk-bill-no-lines = No charges or payments.
desk-bill-on-account = On the company’s account
desk-bill-invoiced = invoiced
desk-bill-move-to = Move the ticked charges to
desk-bill-move = Move the charges
desk-bill-tick-lines = Please tick at least one charge.
desk-bill-moved = The charges have been moved.
desk-bill-credit = { $amount } was already paid, and is now owed to the guest who paid it. Nothing is refunded until you refund that payment.
desk-bill-moved-away = (moved to another payer)
desk-bill-reversals = Reversed and moved
desk-bill-routing = Who pays
desk-bill-rooms-paid-by = Rooms are paid by
desk-bill-others-paid-by = Everything else is paid by
desk-bill-move-existing = Also move the charges that are not invoiced yet
desk-bill-save-routing = Save the payers
desk-bill-routing-saved = The payers have been saved.
