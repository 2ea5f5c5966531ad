//! Integration tests of `domain`.

mod hotel_input;
mod prices;
mod taxes;
