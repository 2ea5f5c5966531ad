//! Integration tests of `payments`.

mod accounts;
mod afterwards;
mod api;
mod at_hotel;
mod bank;
mod bank_failures;
mod cancel;
mod common;
mod disputes;
mod failed_refunds;
mod lost_bookings;
mod markers;
mod mismatch;
mod reconciliation;
mod repeated_charges;
mod retention;
mod stripe_types;
mod tables;
mod walk;
