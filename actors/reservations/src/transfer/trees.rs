//! The trees and indexes of `transfer`: key, value and meaning.

use domain::{HotelId, ReservationId};
use group::Index;

use crate::records::RESERVATIONS;

group::trees!(
    /// Holds that ended unconfirmed but have a payment. They are in the books but not in [`BOOKING_LIST`], so an export finds them here.
    pub(crate) const PAID_TOO_LATE: Index<(HotelId, ReservationId)> = Index::new(
        249,
        "holds paid too late",
        &RESERVATIONS.keys(|id, reservation| {
            let has_lapsed = !reservation.status().takes_rooms() && !reservation.was_confirmed();
            (has_lapsed && !reservation.billing.payments.is_empty()).then_some((reservation.hotel, *id))
        }),
    );
);
