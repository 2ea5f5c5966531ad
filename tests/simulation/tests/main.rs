//! Integration tests of `simulation`.

mod extremes;
mod faults;
mod prices;
mod recovery;
mod restore;
mod run;
