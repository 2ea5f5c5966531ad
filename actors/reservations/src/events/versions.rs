//! Derives the events of a reservation, its folio and its invoices by comparing the state before and after a
//! change, and lists the invoices that have changed. Transitions do not emit these events themselves, so
//! they cannot forget one.

use std::collections::BTreeMap;

use contracts::events::Change;
use contracts::reservations::{Invoiced, Reservation};
use domain::InvoiceId;
use group::View;
use protocol::Timestamp;

use crate::records::{INVOICES, INVOICES_BY_CHANGE, OPEN_INVOICES};
use crate::{Turn, events};

/// Increments the version of a changed reservation, and sets `updated_at`. `now` is the time at the hotel.
pub(crate) fn next_version(reservation: &mut Reservation, now: Timestamp) {
    // The clock of the group may have been set back.
    let updated_at = reservation.timeline.last().map_or(now, |last| now.max(last.at));
    reservation.version += 1;
    reservation.updated_at = updated_at;
}

/// Publishes a new version, which the caller then stores. `before` is the stored version. To keep
/// bookings cheap, all events go into one message with the `others`.
pub(crate) fn publish(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &mut Reservation,
    others: Vec<Change>,
    now: Timestamp,
) {
    let mut changes = events::of_reservation(before.map(Reservation::status), after);
    // A hold that has ended can have a payment that staff has entered.
    if after.was_confirmed() || !after.folio.lines.is_empty() {
        // The lines of a reservation from another server keep their times.
        let (known, not_before) =
            before.map_or((0, Timestamp(i64::MIN)), |before| (before.folio.lines.len(), now));
        changes.extend(new_lines(known, after, not_before));
        changes.extend(changed_invoices(turn, before, after));
    }
    changes.extend(others);
    events::publish(turn, after.hotel, now, changes);
}

/// Timestamps the folio lines after the first `known`, and returns their events.
fn new_lines(known: usize, reservation: &mut Reservation, not_before: Timestamp) -> Vec<Change> {
    for line in reservation.folio.lines.iter_mut().skip(known) {
        // Lines that split a part are created without a timestamp.
        line.posted_at = line.posted_at.max(not_before);
    }
    events::of_folio(reservation, known)
}

fn changed_invoices(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &mut Reservation,
) -> Vec<Change> {
    let mut changes = Vec::new();
    let was_open = before.map(open_amounts).unwrap_or_default();
    let open = open_amounts(after);
    for index in 0..after.billing.invoices.len() {
        // Invoices are only appended.
        let old = before.and_then(|before| before.billing.invoices.get(index));
        let id = after.billing.invoices[index].invoice.id;
        if old == Some(&after.billing.invoices[index]) && was_open.get(&id) == open.get(&id) {
            continue;
        }
        after.billing.invoices[index].updated_at = after.updated_at;
        let invoiced = &after.billing.invoices[index];
        for document in invoiced.documents() {
            // An imported invoice is listed on its reservation before its document is imported, and only then
            // gets its id.
            let Some(invoice) = turn.get(&INVOICES, &document.id) else { continue };
            let known = old.filter(|old| old.documents().any(|known| known.id == document.id));
            let key = |invoiced: &Invoiced| (after.hotel, invoiced.updated_at, invoice.content.sequence);
            if let Some(known) = known {
                turn.remove(&INVOICES_BY_CHANGE, &key(known));
            }
            turn.put(&INVOICES_BY_CHANGE, &key(invoiced), &document.id);
            let amount = open.get(&document.id).copied().unwrap_or(0);
            index_open_amount(turn, (after.hotel, invoice.content.sequence), document.id, amount);
            changes.push(events::of_invoice(known.is_none(), invoice.content, invoiced, amount, after));
        }
    }
    changes
}

/// Updates [`OPEN_INVOICES`] with an invoice's outstanding amount.
pub(crate) fn index_open_amount(turn: &mut Turn<'_>, key: (domain::HotelId, u64), id: InvoiceId, open: i64) {
    if open > 0 {
        turn.put(&OPEN_INVOICES, &key, &id);
    } else {
        turn.remove(&OPEN_INVOICES, &key);
    }
}

fn open_amounts(reservation: &Reservation) -> BTreeMap<InvoiceId, i64> {
    reservation.open_invoices().into_iter().map(|(invoiced, open)| (invoiced.invoice.id, open)).collect()
}

/// Whether [`INVOICES_BY_CHANGE`] and [`OPEN_INVOICES`] reflect the latest change to a reservation's invoices.
pub(crate) fn invoices_are_listed(view: &View<'_>, reservation: &Reservation) -> bool {
    let open = open_amounts(reservation);
    let has_documents = |invoiced: &Invoiced| {
        let mut stored = invoiced.documents().filter_map(|document| view.get(&INVOICES, &document.id));
        stored.all(|one| {
            view.has(&INVOICES_BY_CHANGE, &(reservation.hotel, invoiced.updated_at, one.content.sequence))
                && view.has(&OPEN_INVOICES, &(reservation.hotel, one.content.sequence))
                    == open.get(&one.content.id).is_some_and(|amount| *amount > 0)
        })
    };
    !reservation.was_confirmed() || reservation.billing.invoices.iter().all(has_documents)
}
