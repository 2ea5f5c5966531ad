//! Integration tests of `mail`.

mod directory;
mod smtp;
