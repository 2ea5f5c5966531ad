//! Integration tests of `contracts`.

mod stored_events;
