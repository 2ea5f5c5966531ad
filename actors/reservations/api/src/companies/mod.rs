//! Companies and their accounts.

pub(super) mod accounts;
pub(super) mod operations;
mod shapes;
