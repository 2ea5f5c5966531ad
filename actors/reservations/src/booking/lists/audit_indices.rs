//! Indices for the night audit and exports: money owed to guests, open disputes and late payments.

use contracts::reservations::Reservation;
use domain::{HotelId, ReservationId};
use group::{Tree, Turn, View};

use crate::Reservations;
use crate::state::{DISPUTED, OWED_TO_GUESTS, PAID_TOO_LATE};

type Index = (Tree<(HotelId, ReservationId), ()>, fn(&Reservation) -> bool);

const INDICES: [Index; 3] =
    [(OWED_TO_GUESTS, is_owed), (DISPUTED, is_disputed), (PAID_TOO_LATE, is_paid_too_late)];

/// Updates the indices when a reservation is written.
pub(in crate::booking) fn update(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
    for (tree, belongs) in &INDICES {
        match (before.is_some_and(belongs), belongs(after)) {
            (false, true) => turn.put(tree, &(after.hotel, after.id), &()),
            (true, false) => turn.remove(tree, &(after.hotel, after.id)),
            (false, false) | (true, true) => {}
        }
    }
}

/// Whether a reservation is in exactly the indices that it belongs in.
pub(crate) fn are_right_for(view: &View<'_>, found: &Reservation) -> bool {
    INDICES.iter().all(|(tree, belongs)| belongs(found) == view.has(tree, &(found.hotel, found.id)))
}

fn is_paid_too_late(reservation: &Reservation) -> bool {
    !reservation.payments.is_empty() && !reservation.status().takes_rooms() && !reservation.was_confirmed()
}

fn is_disputed(reservation: &Reservation) -> bool {
    !reservation.is_discarded && reservation.open_dispute().is_some()
}

fn is_owed(reservation: &Reservation) -> bool {
    !reservation.is_discarded && reservation.owed_to_guest() > 0
}
