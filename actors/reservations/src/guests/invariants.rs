//! The invariants of guest records.

use contracts::reservations::Reservation;
use group::View;

use super::matching;
use crate::guests::trees::GUESTS;

/// From confirmation until erasure, a reservation and each of its named rooms refer to a guest record of the
/// same hotel.
pub(crate) fn a_reservation_has_its_guests(view: &View<'_>, reservation: &Reservation) -> Option<String> {
    let is_right = matching::has_its_links(reservation)
        && matching::linked_guests(reservation)
            .into_iter()
            .all(|guest| view.has(&GUESTS, &(reservation.hotel, guest)));
    (!is_right).then(|| format!("{} lacks the record of a guest, or has one too many", reservation.id))
}
