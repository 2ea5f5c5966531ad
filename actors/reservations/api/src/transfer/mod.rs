//! Reservations that come from other systems, or go to them.

pub(super) mod export;
pub(super) mod portal;
pub(super) mod record;
pub(super) mod spreadsheet;
