//! Reservations that come from other systems, or go to them.

mod archive;
pub(super) mod channel_bookings;
pub(super) mod export;
pub(super) mod record;
pub(super) mod spreadsheet;
