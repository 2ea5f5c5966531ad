//! Integration tests of `domain`.

mod prices;
mod taxes;
