//! The invariants of blocks. [`crate::invariants`] compares their blocked rooms with the calendar.

use contracts::reservations::{Reservation, RoomNights};
use group::View;

use super::queries::live_pick_ups;
use crate::inventory::room_nights;
use crate::state::{BLOCK_CODES, BLOCKS, BLOCKS_BY_END, BY_BLOCK};

/// A block's pick-up equals the rooms of its reservations, and the indices have each block once.
pub(crate) fn all(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    let mut blocks = 0;
    for (id, block) in view.all(&BLOCKS) {
        blocks += 1;
        let pick_ups = live_pick_ups(view, id);
        let each = pick_ups.iter().map(|found| room_nights::of_reservation(found).picked_up);
        let rooms = each.fold(RoomNights::new(), |all, rooms| room_nights::sum(all, &rooms));
        if rooms != block.picked_up || pick_ups.iter().any(|found| found.block != Some(id)) {
            violations.push(format!("the pick-up of {id} is not the rooms of its reservations"));
        }
        let dates = block.dates();
        if view.get(&BLOCKS_BY_END, &(block.hotel, dates.check_out(), id)) != Some(dates.check_in())
            || view.get(&BLOCK_CODES, &(block.hotel, block.code)) != Some(id)
        {
            violations.push(format!("{id} is missing in an index"));
        }
    }
    if (view.all(&BLOCKS_BY_END).count(), view.all(&BLOCK_CODES).count()) != (blocks, blocks) {
        violations.push(format!("the indices of blocks do not have {blocks} rows"));
    }
    violations
}

/// The block of a reservation exists, and lists it.
pub(crate) fn a_pick_up_is_indexed(view: &View<'_>, found: &Reservation) -> Option<String> {
    let block = found.block?;
    let is_listed = view.has(&BLOCKS, &block) && view.has(&BY_BLOCK, &(block, found.id));
    (!is_listed).then(|| format!("{} is missing among the pick-ups of {block}", found.id))
}
