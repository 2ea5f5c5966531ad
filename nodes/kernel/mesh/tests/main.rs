//! Integration tests of `mesh`.

mod calls;
mod common;
mod forwarding;
mod identity;
mod processes;
