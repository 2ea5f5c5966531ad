//! Integration tests of `contracts`.

mod reservations;
mod scopes;
mod stored_events;
mod users;
