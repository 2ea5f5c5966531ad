//! Integration tests of `ui`.

mod messages;
mod pages;
