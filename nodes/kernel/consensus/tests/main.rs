//! Integration tests of `consensus`.

mod async_workers;
mod common;
mod leases;
mod single_voter;
mod three_voters;
