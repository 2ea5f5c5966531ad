//! Integration tests of `consensus`.

mod async_workers;
mod common;
mod leases;
mod repeated_changes;
mod single_voter;
mod state_ahead_of_log;
mod three_voters;
