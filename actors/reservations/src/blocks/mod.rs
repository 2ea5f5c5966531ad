//! Blocks: rooms that are set aside for a group.
//!
//! The calendar counts the rooms that a block [keeps](contracts::reservations::Block::blocked) as taken, so that search, offers, feeds
//! and holds need not know of blocks. A pick-up takes its rooms through [`crate::inventory::room_nights::exchange`], like any reservation.

pub(crate) mod edit;
pub(crate) mod invariants;
pub(crate) mod pick_up;
pub(crate) mod queries;
