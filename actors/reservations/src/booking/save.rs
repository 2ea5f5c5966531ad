//! The end of every change of a reservation. Each phase reads the results of those before it:
//!
//! 1. [`settle_folio`] posts the lines that the change makes necessary, so that all later phases see the final amounts.
//! 2. [`next_version`] numbers the result, and reports it to the security log and the bank.
//! 3. [`link_guests`] comes after an erasure or a new name, and before the events, which contain the guests' ids.
//! 4. [`write_linked`] sets the last fields, publishes the reservation, posts it to the books, and stores it with its rooms.
//!
//! A new reservation has nothing to settle, and begins at [`write()`]. One from another server begins at [`write_linked`].

use contracts::events::Change;
use contracts::reservations::{Reservation, Status};
use domain::ReservationId;
use protocol::Timestamp;

use super::{author, bank, dues, end_pending_change, keys, lists, partner, register, sale, tax_change};
use crate::events::{stays, versions};
use crate::folio::portal::missing_transfers;
use crate::folio::{Posting, refund, write_offs};
use crate::records::RESERVATIONS;
use crate::rooms::assignment;
use crate::{Turn, books, frame, guests};

/// Writes a changed reservation as its next version. `now` is the time at the hotel.
pub(crate) fn save(turn: &mut Turn<'_>, reservation: Reservation, now: Timestamp) -> Reservation {
    save_with(turn, reservation, Vec::new(), now)
}

/// The frame of an event or a timer: runs its rule on the reservation, if that exists, and saves it if the rule has changed it.
pub(super) fn amend(
    turn: &mut Turn<'_>,
    id: ReservationId,
    rule: impl FnOnce(&mut Turn<'_>, &mut Reservation, Timestamp),
) {
    let Some(before) = turn.get_shared(&RESERVATIONS, &id) else { return };
    let Some((mut reservation, now)) = frame::load(turn, id) else { return };
    rule(turn, &mut reservation, now);
    if reservation != *before {
        save(turn, reservation, now);
    }
}

/// [`save`], with `other_events` in the same message.
pub(super) fn save_with(
    turn: &mut Turn<'_>,
    mut after: Reservation,
    other_events: Vec<Change>,
    now: Timestamp,
) -> Reservation {
    // A pending change is dropped when the reservation ends or the guest checks in.
    if after.status() != Status::Confirmed {
        end_pending_change(turn, &mut after, now);
    }
    let is_settled = after.dues.open_payment.is_none();
    if is_settled
        && std::mem::take(&mut after.correspondence.confirmation_waits)
        && after.status().takes_rooms()
    {
        super::mail_confirmation(turn, &mut after);
    }
    let before = turn.get_shared(&RESERVATIONS, &after.id);
    let before = before.as_deref();
    settle_folio(turn, before, &mut after, now);
    next_version(turn, before, &mut after, now);
    write(turn, before, after, other_events, now)
}

/// Taxes change the charges, a portal collects a part of those, a write-off covers the rest, and only then is a credit refunded.
fn settle_folio(turn: &mut Turn<'_>, before: Option<&Reservation>, after: &mut Reservation, now: Timestamp) {
    tax_change::catch_up(turn, before, after, now);
    if !missing_transfers(after).is_empty() {
        Posting::at(turn, after, now).fit_transfer_to_portal(after);
    }
    if write_offs::must_shrink(after) {
        Posting::at(turn, after, now).shrink_write_offs(after);
    }
    refund::drop_used_up_refunds(turn, after);
}

fn next_version(turn: &mut Turn<'_>, before: Option<&Reservation>, after: &mut Reservation, now: Timestamp) {
    versions::next_version(after, now);
    dues::credit::audit(turn, before, after);
    dues::collect::limit_request(after);
    bank::reconciliation::write_recovery_record(turn, before, after);
    let known = before.map_or(0, |before| before.timeline.len());
    for entry in after.timeline.iter_mut().skip(known) {
        entry.by = entry.by.take().or_else(|| author(turn));
    }
}

/// Writes and publishes a reservation, and returns it with its room assignments. `before` is the stored version. The `other_events` go
/// into the same message.
pub(super) fn write(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    mut after: Reservation,
    mut other_events: Vec<Change>,
    now: Timestamp,
) -> Reservation {
    link_guests(turn, before, &mut after, now, &mut other_events);
    let stored = write_linked(turn, before, after, other_events, now, false);
    sale::surge::watch(turn, before, &stored, now);
    stored
}

fn link_guests(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &mut Reservation,
    now: Timestamp,
    events: &mut Vec<Change>,
) {
    partner::note_who_changed(turn.caller(), before, after);
    guests::matching::update(turn, before, after, now, events);
    sale::unpaid::forget_network(after);
}

/// [`write()`], for a reservation that is already linked to its guest records. `is_transferred` is set if it was transferred from
/// another server.
pub(super) fn write_linked(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    mut after: Reservation,
    other_events: Vec<Change>,
    now: Timestamp,
    is_transferred: bool,
) -> Reservation {
    register::entries::update_dates(turn, before, &mut after);
    if !is_transferred {
        keys::mail_if_due(turn, before, &mut after, now);
    }
    versions::publish(turn, before, &mut after, other_events, now);
    books::update(turn, before, &after, is_transferred);
    lists::invoices_due::update(turn, before, &after);
    // The events of stays name their rooms, so they come last.
    let stored = assignment::write(turn, before, after, |turn, after| Posting::at(turn, after, now).today);
    stays::publish(turn, before, &stored, now);
    stored
}
