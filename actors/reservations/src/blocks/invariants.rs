//! The invariants of blocks. [`crate::service::invariants`] compares their blocked rooms with the calendar.

use contracts::reservations::{Reservation, RoomNights};
use group::View;

use super::queries::live_pick_ups;
use crate::inventory::room_nights;
use crate::records::BLOCKS;

/// A block's pick-up equals the rooms of its reservations.
pub(crate) fn all(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    for (id, block) in view.all(&BLOCKS) {
        let pick_ups = live_pick_ups(view, id);
        let each = pick_ups.iter().map(|pick_up| room_nights::of_reservation(pick_up).picked_up);
        let rooms = each.fold(RoomNights::new(), |all, rooms| room_nights::sum(all, &rooms));
        if rooms != block.picked_up {
            violations.push(format!("the pick-up of {id} is not the rooms of its reservations"));
        }
    }
    violations
}

/// The block of a reservation exists.
pub(crate) fn a_pick_up_has_its_block(view: &View<'_>, reservation: &Reservation) -> Option<String> {
    let block = reservation.origin.block?;
    (!view.has(&BLOCKS, &block))
        .then(|| format!("{} is a pick-up of {block}, which does not exist", reservation.id))
}
