//! Offers: the prices of a stay.

pub(super) mod fast_path;
pub(super) mod operations;
