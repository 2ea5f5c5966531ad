//! Offers: the prices of a stay.

pub(super) mod operations;
mod page;
