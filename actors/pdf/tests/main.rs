//! Integration tests of `pdf`.

mod documents;
mod rest;
mod templates;
mod tools;
