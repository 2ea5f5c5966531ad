//! The events of payments, and the handling of those that do not match a reservation.

pub(crate) mod payment;
pub(crate) mod reconciliation;
