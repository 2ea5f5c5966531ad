//! Blocks: rooms that are set aside for a group.
//!
//! The calendar counts [blocked](contracts::reservations::Block::blocked) rooms as taken, so search, offers,
//! feeds and holds need no special case for blocks. A pick-up takes its rooms through
//! [`crate::inventory::room_nights::exchange`], like any reservation.

pub(crate) mod edit;
pub(crate) mod guest_limit;
pub(crate) mod invariants;
pub(crate) mod pick_up;
pub(crate) mod prices;
pub(crate) mod queries;
pub(crate) mod trees;
