//! Indices of reservations that are due an automatic invoice, or whose invoice is outdated.

use contracts::reservations::Reservation;
use group::Turn;

use crate::Reservations;
use crate::books::Books;
use crate::state::{INVOICES_DUE, OUTDATED_INVOICES, Timer};

/// Updates the indices when a reservation is written.
pub(in crate::booking) fn update(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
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
    match (before.is_some_and(Reservation::has_outdated_invoice), after.has_outdated_invoice()) {
        (false, true) => turn.put(&OUTDATED_INVOICES, &(hotel, id), &()),
        (true, false) => turn.remove(&OUTDATED_INVOICES, &(hotel, id)),
        (false, false) | (true, true) => {}
    }
    if after.invoice_to_credit().is_some()
        && before.is_some_and(|before| before.invoice_to_credit().is_none())
    {
        turn.schedule(turn.now(), Timer::CreditInvoices(id));
    }
}
