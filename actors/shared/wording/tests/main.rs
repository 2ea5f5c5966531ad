//! Integration tests of `wording`.

mod messages;
mod refusals;
