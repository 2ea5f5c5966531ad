//! Integration tests of `sandbox-bank`.

mod api;
mod checkout;
mod common;
mod money;
