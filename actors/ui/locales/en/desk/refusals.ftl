# Statuses and warnings.

desk-due-still-to-pay = { $due } is still to pay.
desk-expired = Expired
desk-held = Held
desk-charge-not-agreed = The saved card can be charged at most { $amount }. For more, send a payment link.
desk-no-room-assigned = No room is assigned.
desk-room-number-dirty = Room { $number } is dirty.
desk-room-number-still-occupied = Room { $number } is still occupied.
