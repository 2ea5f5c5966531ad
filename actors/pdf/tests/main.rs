//! Integration tests of `pdf`.

mod documents;
mod fonts;
mod rest;
mod templates;
mod tools;
