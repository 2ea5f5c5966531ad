//! The random steps of guests, hotels and operators.

pub mod accounts;
pub mod changes;
pub mod counting;
pub mod fixtures;
pub mod front_desk;
pub mod guests;
mod operators;
mod race;
mod rooms;
mod terms;
mod test_clocks;
