//! The export, erasure and retention of the personal data in reservations.

pub(crate) mod erase;
pub(crate) mod index;
pub(crate) mod queries;
