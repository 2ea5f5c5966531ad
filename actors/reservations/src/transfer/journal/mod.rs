//! Moves the closed days of the books. An import seals them again, so that their hashes prove that they are the same.
//!
//! The rows of each origin are also summed in [`CARRIED`](crate::books::state::CARRIED). When the origin arrives, only the rest of its
//! figures is entered: those of the days that were open.

mod check;
pub(super) mod export;
pub(super) mod import;

/// The most rows of one record. Each record rewrites the balances of its month once.
const ROWS_MAX: usize = 100;
