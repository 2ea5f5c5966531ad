//! Integration tests of `consensus`.

mod async_workers;
mod common;
mod leases;
mod repeated_changes;
mod single_voter;
mod three_voters;
