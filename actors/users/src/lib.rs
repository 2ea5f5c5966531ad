//! `users`: accounts, their roles, and emails to account holders.
//!
//! Invariants:
//! - an email address has at most one account, regardless of case; closing an account releases its address;
//! - passwords and link tags never appear in a log: the APIs propose their hashes;
//! - an account with roles has a verified address;
//! - a token with the `profile` scope alone can neither close the account nor change its address or password;
//! - registration and password reset do not reveal whether an address has an account.
//!
//! Deliberately absent: tokens and sessions (they belong to `auth`), bookings (they belong to `reservations`).

mod apply;
mod effects;
mod invariants;
mod links;
pub mod password;
mod privacy;
mod query;
mod rest;
mod service;
mod staff;
mod state;

pub use effects::UserEffects;
pub use rest::Api;
pub use service::{Effect, Notice, Timer, Users};

/// The service of each [`group::handler`] in this crate.
type ThisService = Users;
type Turn<'a> = group::Turn<'a, Users>;

#[cfg(test)]
mod tests;
