# Reports and the night audit.

desk-open-balances-hint = These bookings have ended. Record their payment, send a link, or waive the amount. If one has a portal’s virtual card, charge that instead of the guest.
desk-business-day-ended = The business day of { $closed } ended by itself at { $day_end }.
desk-csv = CSV
desk-report-books = Books
desk-report-cash = Cash book
desk-chart-legend = dashed: last year
desk-list-truncated = The first { $count } are shown.
desk-last-month = Last month
desk-last-year-value = Last year { $value }
desk-next-30-days = Next 30 days
desk-night-audit = Night audit
desk-without-room-hint = No single room is free for these stays. Move them in the tape chart.
desk-audit-clear = Nothing needs a decision.
desk-occupancy = Occupancy
desk-open-balances = Open balances
desk-overbooked-nights = Overbooked nights
desk-owed-to-guests = Owed to guests
desk-owed-to-guests-hint = Refund these amounts, or record that you have paid them out.
desk-pdf = PDF
desk-revenue-hint = Revenue is without taxes and after discounts, and room revenue is without meals. ADR leaves out rooms without a price. Open days have pale bars, and count as they are booked. A late change of a stay corrects the rooms, guests and room revenue of its nights. Other corrections count on the day on which they are made.
desk-revpar = RevPAR
desk-room-revenue = Room revenue
desk-room-shortage = { $room_type }: { $rooms } too few
desk-see-report = See its report
desk-this-month = This month
desk-this-year = This year
desk-report-charts = Charts
desk-chart-description = { $title }: the last table has these figures
desk-overbooked-hint = Upgrade a guest to a free room of another type, or find them another hotel and cancel.
desk-without-room = Without a room
desk-adr = ADR
desk-cancelled-at-portal = Cancelled at the portal
desk-cancelled-at-portal-hint = These guests are checked in, so their stays stand. Ask the portal, and agree with the guests who pays.
desk-messages-waiting = { $count ->
    [one] A booking from a portal needs your decision.
   *[other] { $count } bookings from portals need your decision.
}
desk-open-inbox = Open the inbox
