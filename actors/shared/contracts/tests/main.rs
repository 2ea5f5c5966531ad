//! Integration tests of `contracts`.

mod stored_events;
mod stored_messages;
