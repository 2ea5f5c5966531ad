//! Transfers the closed days of the books. An import seals them again, and matching hashes prove that they
//! are unchanged.
//!
//! Each origin's rows are also summed in [`POSTED`](crate::books::state::POSTED). When the origin itself is
//! imported, only the remainder is posted: its figures from the days that were still open.

mod check;
pub(super) mod export;
pub(super) mod import;

/// The maximum number of rows per record. Each record rewrites its month's balances once.
const ROWS_MAX: usize = 100;
