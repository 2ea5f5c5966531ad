//! A stand-in for the channel manager Beds24, written from its documents and from public reports. The README lists the control API,
//! the sources and the assumptions.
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
pub use guests::{Amounts, Stay};
pub use http::{Request, Response};
pub use server::Server;
