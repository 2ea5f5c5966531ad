//! What payments report, and what follows if that differs from a reservation.

pub(crate) mod payment;
pub(crate) mod reconciliation;
