//! Queues reservations for their automatic invoices and credit notes.

use contracts::reservations::Reservation;

use crate::Turn;
use crate::books::Books;
use crate::records::INVOICES_DUE;
use crate::records::timer::Timer;

/// Queues a reservation that is written, if its next document has changed.
pub(in crate::booking) fn update(turn: &mut Turn<'_>, before: Option<&Reservation>, after: &Reservation) {
    let hotel = after.hotel;
    let id = after.id;
    let old = before.and_then(Reservation::next_invoice_day);
    let new = after.next_invoice_day();
    if old != new {
        // Closed days get no new rows, so a late charge is invoiced at the end of the open day.
        let open_day = Books::current(turn, hotel).open_day;
        if let Some(day) = old {
            turn.remove(&INVOICES_DUE, &(hotel, day.max(open_day), id));
        }
        if let Some(day) = new {
            turn.put(&INVOICES_DUE, &(hotel, day.max(open_day), id), &());
        }
    }
    if after.invoice_to_credit().is_some()
        && before.is_some_and(|before| before.invoice_to_credit().is_none())
    {
        turn.schedule(turn.now(), Timer::CreditInvoices(id));
    }
}
