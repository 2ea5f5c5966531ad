//! Integration tests of `simulation`.

mod extremes;
mod faults;
mod recovery;
mod restore;
mod run;
