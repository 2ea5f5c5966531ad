# Statuses and warnings.

desk-still-to-pay = { $due } sind noch offen.
desk-expired = Verfallen
desk-held = Option
desk-charge-not-agreed = Die hinterlegte Karte kann mit höchstens { $amount } belastet werden. Senden Sie für mehr einen Zahlungslink.
desk-no-room-assigned = Es ist kein Zimmer zugewiesen.
desk-room-dirty = Zimmer { $number } ist nicht gereinigt.
desk-room-occupied = Zimmer { $number } ist noch belegt.
