//! Integration tests of `events`.

mod common;
mod deliveries;
mod feed;
