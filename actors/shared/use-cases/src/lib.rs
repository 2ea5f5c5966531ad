//! The use cases that take more than one call: each is one function here. Pages, REST and imports only parse their input, call it, and
//! present its result. A use case that is a single command needs none.
//!
//! Deliberately absent: HTTP, words, and rules that a turn can check.

pub mod accounts;
pub mod authors;
pub mod bank_statement;
pub mod booking;
pub mod books;
pub mod changes;
pub mod channel_rates;
pub mod clients;
pub mod confirmation;
pub mod congestion;
pub mod connection;
pub mod feeds;
pub mod find_booking;
pub mod hotels;
pub mod offers;
pub mod payments;
pub mod photos;
pub mod stripe_account;

pub use visitor::limits::{HourlyLimits, VisitorLimits};
