//! The events of payments, and the handling of those that do not match a reservation.

mod dispute;
pub(crate) mod payment;
pub(crate) mod reconciliation;
pub(crate) mod start;
