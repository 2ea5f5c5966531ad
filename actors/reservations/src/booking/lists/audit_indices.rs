//! The indices from which the night audit lists money that is owed to guests, and open disputes.

use contracts::reservations::Reservation;
use group::{Turn, View};

use crate::Reservations;
use crate::state::{DISPUTED, OWED_TO_GUESTS};

/// Keeps them in step with a reservation that is written.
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
    match (before.is_some_and(is_disputed), is_disputed(after)) {
        (false, true) => turn.put(&DISPUTED, &(after.hotel, after.id), &()),
        (true, false) => turn.remove(&DISPUTED, &(after.hotel, after.id)),
        (false, false) | (true, true) => {}
    }
}

/// Whether a reservation is in each exactly if it belongs there.
pub(crate) fn are_right_for(view: &View<'_>, found: &Reservation) -> bool {
    is_owed(found) == view.has(&OWED_TO_GUESTS, &(found.hotel, found.id))
        && is_disputed(found) == view.has(&DISPUTED, &(found.hotel, found.id))
}

fn is_disputed(reservation: &Reservation) -> bool {
    !reservation.is_discarded && reservation.open_dispute().is_some()
}

fn is_owed(reservation: &Reservation) -> bool {
    !reservation.is_discarded && reservation.owed_to_guest() > 0
}
