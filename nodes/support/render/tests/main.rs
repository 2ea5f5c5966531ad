//! Integration tests of `render`.

mod builtin;
mod untrusted;
