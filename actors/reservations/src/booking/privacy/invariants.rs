//! The invariant of erasure.

use contracts::reservations::Reservation;
use protocol::Personal;

/// An erased reservation contains no personal text.
pub(crate) fn an_erased_reservation_has_no_text(reservation: &Reservation) -> Option<String> {
    reservation.booker.erased_at?;
    let mut erased = reservation.clone();
    let texts = erased.texts();
    erased.erase_keeping(true);
    (erased.texts() != texts).then(|| format!("{} is erased, and has personal text", reservation.id))
}
