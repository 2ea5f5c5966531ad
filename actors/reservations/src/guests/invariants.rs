//! The invariants of guest records.

use contracts::reservations::Reservation;
use group::View;

use super::matching;
use crate::guests::trees::GUESTS;

/// From confirmation until erasure, a reservation and each of its named rooms refer to a guest record of the
/// same hotel.
pub(crate) fn a_reservation_has_its_guests(view: &View<'_>, found: &Reservation) -> Option<String> {
    let is_right = matching::has_its_links(found)
        && matching::linked_guests(found).into_iter().all(|guest| view.has(&GUESTS, &(found.hotel, guest)));
    (!is_right).then(|| format!("{} lacks the record of a guest, or has one too many", found.id))
}
