//! The indices from which the night audit lists guests who stay past their departure, and money that is owed to guests.

use contracts::reservations::{Reservation, Status};
use domain::{Date, HotelId, ReservationId};
use group::{Turn, View};

use crate::Reservations;
use crate::state::{CHECKED_IN, OWED_TO_GUESTS};

/// Keeps them in step with a reservation that is written.
pub(in crate::booking) fn update(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
    let (old, new) = (before.and_then(checked_in_key), checked_in_key(after));
    if old != new {
        old.iter().for_each(|key| turn.remove(&CHECKED_IN, key));
        new.iter().for_each(|key| turn.put(&CHECKED_IN, key, &()));
    }
    match (before.is_some_and(is_owed), is_owed(after)) {
        (false, true) => turn.put(&OWED_TO_GUESTS, &(after.hotel, after.id), &()),
        (true, false) => turn.remove(&OWED_TO_GUESTS, &(after.hotel, after.id)),
        (false, false) | (true, true) => {}
    }
}

/// Whether a reservation is in exactly those of them that it belongs into.
pub(crate) fn are_right_for(view: &View<'_>, found: &Reservation) -> bool {
    checked_in_key(found).is_some() == view.has(&CHECKED_IN, &(found.hotel, found.last_day(), found.id))
        && is_owed(found) == view.has(&OWED_TO_GUESTS, &(found.hotel, found.id))
}

fn checked_in_key(reservation: &Reservation) -> Option<(HotelId, Date, ReservationId)> {
    (reservation.status() == Status::CheckedIn)
        .then(|| (reservation.hotel, reservation.last_day(), reservation.id))
}

fn is_owed(reservation: &Reservation) -> bool {
    reservation.owed_to_guest() > 0
}
