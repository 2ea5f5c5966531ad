//! Integration tests of `simulation`.

mod extremes;
mod prices;
mod run;
