//! Reservations that come from other systems, or go to them.

pub(super) mod export;
pub(super) mod external;
pub(super) mod record;
