//! State transitions, one file each.

mod forget;
mod remember;
