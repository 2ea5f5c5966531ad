//! A stand-in for the channel manager Beds24, written from its documents. The README lists the control API and the assumptions.
//!
//! [`Account`] has no I/O, clock or randomness, so seeded tests can run it. [`Server`] serves it over HTTP.
//!
//! Deliberately absent: any type of Auberge, so that a mistake in the adapter is not repeated here.

mod account;
mod bookings;
mod calendar;
mod control;
mod guests;
mod http;
mod server;
mod tokens;

pub use account::{Account, Fault};
pub use guests::Stay;
pub use http::{Request, Response};
pub use server::Server;
