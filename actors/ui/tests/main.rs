//! Integration tests of `ui`.

mod messages;
