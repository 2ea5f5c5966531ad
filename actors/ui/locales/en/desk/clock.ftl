desk-clock-shows = The server’s clock shows { $time }. Nothing can be booked or changed until this is confirmed.
desk-clock-check = Confirm only if the date and the time are right: past days can then be closed for good, and cards that are due charged. If they are wrong, have the server’s clock set.
desk-clock-confirm = Yes, it is { $time }
desk-clock-ask-manager = A manager can confirm it on this page.
desk-clock-changed = The clock shows another time by now. Please check it again.
desk-clock-confirmed = The clock is confirmed. You can carry on.
