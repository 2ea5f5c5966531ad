//! The bookings behind a list that has only their ids, for the names of their guests.

use std::collections::BTreeMap;

use contracts::reservations::{GetReservation, Reservation};
use domain::ReservationId;
use futures::future::join_all;

use super::frame::Desk;
use crate::kit::PageContext;

/// The most reads at a time.
const READS_MAX: usize = 25;

/// Those that this user may read, and whose guests are not erased.
pub(super) async fn read(
    context: &PageContext,
    desk: &Desk,
    ids: &[ReservationId],
) -> BTreeMap<ReservationId, Reservation> {
    let mut found = BTreeMap::new();
    for some in ids.chunks(READS_MAX) {
        let mut reads = Vec::new();
        for &reservation in some {
            reads.push(context.client().call(&desk.call, GetReservation { reservation }));
        }
        let read = join_all(reads).await.into_iter().flatten();
        found.extend(read.filter(|one| one.erased_at.is_none()).map(|one| (one.id, one)));
    }
    found
}
