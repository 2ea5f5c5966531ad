//! Integration tests of `domain`.

mod prices;
