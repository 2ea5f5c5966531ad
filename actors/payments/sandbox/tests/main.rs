//! Integration tests of `sandbox-bank`.

mod api;
