# Statuses and warnings.

desk-still-to-pay = { $due } is still to pay.
desk-expired = Expired
desk-held = Held
desk-charge-not-agreed = The saved card can be charged at most { $amount }. For more, send a payment link.
desk-no-room-assigned = No room is assigned.
desk-room-dirty = Room { $number } is dirty.
desk-room-occupied = Room { $number } is still occupied.
