//! The bookings behind a list that has only their ids, for the names of their guests.

use std::collections::BTreeMap;

use contracts::reservations::{GetReservations, Reservation};
use domain::ReservationId;

use super::frame::Desk;
use crate::kit::PageContext;

/// Those that this user may read, and whose guests are not erased.
pub(super) async fn read(
    context: &PageContext,
    desk: &Desk,
    ids: &[ReservationId],
) -> BTreeMap<ReservationId, Reservation> {
    let mut bookings = BTreeMap::new();
    for some in ids.chunks(GetReservations::IDS_MAX) {
        let request = GetReservations { hotel: desk.hotel.id, ids: some.to_vec() };
        let read = context.client().call(&desk.call.masked(), request).await.into_iter().flatten();
        bookings.extend(read.filter(|one| one.booker.erased_at.is_none()).map(|one| (one.id, one)));
    }
    bookings
}
