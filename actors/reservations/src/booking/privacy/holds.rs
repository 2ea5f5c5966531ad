//! Deletes abandoned holds when their retention ends. Most holds are never confirmed, so even anonymised ones would outnumber the
//! bookings.
//!
//! An ended hold has no rooms, no guest record and no entry in the books. The kernel removes its index entries. Its timers find nothing
//! and do nothing, and its counts towards the hold limits expire by themselves. A payment that still arrives is left to staff, like that
//! of a lost booking.

use contracts::payments::HoldDeleted;
use contracts::reservations::{Reservation, Status, TimelineEvent};
use protocol::Urgency;

use crate::Turn;
use crate::booking::trees::{CARD_GENERATIONS, LOST_BOOKINGS};
use crate::records::RESERVATIONS;

/// Whether it has ended unconfirmed, and neither the books, the bank nor another system refer to it.
pub(crate) fn is_abandoned(reservation: &Reservation) -> bool {
    reservation.status() != Status::Held
        && !reservation.was_confirmed()
        && reservation.folio.lines.is_empty()
        && reservation.billing.payments.is_empty()
        && !reservation.has_event(TimelineEvent::CardSaved)
        && reservation.origin.source.external_id().is_none()
}

/// A hold whose confirmation was lost stays until staff has decided about it.
pub(super) fn may_delete(turn: &Turn<'_>, reservation: &Reservation) -> bool {
    is_abandoned(reservation) && !turn.has(&LOST_BOOKINGS, &(reservation.hotel, reservation.id))
}

pub(super) fn delete(turn: &mut Turn<'_>, hold: &Reservation) {
    let id = hold.id;
    turn.remove(&RESERVATIONS, &id);
    for (key, _) in turn.scan(&CARD_GENERATIONS, &(id,), usize::MAX) {
        turn.remove(&CARD_GENERATIONS, &key);
    }
    turn.emit(id.0, HoldDeleted { reservation: id, hotel: hold.hotel });
    turn.request_vacuum(Urgency::Routine);
}
