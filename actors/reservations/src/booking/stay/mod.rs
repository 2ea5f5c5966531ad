//! The stay, from arrival to review.

pub(crate) mod accept_review;
pub(crate) mod arrival;
pub(crate) mod assign_room;
mod choice;
pub(crate) mod departure;
pub(crate) mod invite_to_review;
pub(crate) mod undo;
