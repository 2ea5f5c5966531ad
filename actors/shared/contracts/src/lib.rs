//! The contracts of all services, one module each.
//!
//! Invariants:
//! - logs contain these types for years: enum variants and fields are only appended;
//! - they are independent of the types of the REST APIs, which change more often. Each API converts them.
//!
//! Deliberately absent: business rules, which belong to the services. The exceptions are the rights of hotel staff
//! ([`staff_may`]) and the delay between attempts ([`auth::count_attempt`]).

pub mod auth;
pub mod channels;
pub mod events;
mod invoice_address;
mod managed;
pub mod payment_input;
pub mod payments;
pub mod pdf;
pub mod privacy;
pub mod reservations;
pub mod scope;
pub mod search;
pub mod ui;
pub mod users;

pub use managed::{
    ALL_HOTELS, HotelRole, common_hotels, hotels_of, may_at_all_hotels, names_all_hotels, role_at, staff_may,
    staff_roles,
};

/// The longest name of a user or a guest, in characters.
pub const NAME_CHARS_MAX: usize = 120;
