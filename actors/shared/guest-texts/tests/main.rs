//! Integration tests of `guest-texts`.

mod messages;
