//! The index from which the night audit lists money that is owed to guests.

use contracts::reservations::Reservation;
use group::{Turn, View};

use crate::Reservations;
use crate::state::OWED_TO_GUESTS;

/// Keeps it in step with a reservation that is written.
pub(in crate::booking) fn update(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
    match (before.is_some_and(is_owed), is_owed(after)) {
        (false, true) => turn.put(&OWED_TO_GUESTS, &(after.hotel, after.id), &()),
        (true, false) => turn.remove(&OWED_TO_GUESTS, &(after.hotel, after.id)),
        (false, false) | (true, true) => {}
    }
}

/// Whether a reservation is in it exactly if it belongs there.
pub(crate) fn are_right_for(view: &View<'_>, found: &Reservation) -> bool {
    is_owed(found) == view.has(&OWED_TO_GUESTS, &(found.hotel, found.id))
}

fn is_owed(reservation: &Reservation) -> bool {
    !reservation.is_discarded && reservation.owed_to_guest() > 0
}
