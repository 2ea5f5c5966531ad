//! Integration tests of `simulation`.

mod faults;
mod recovery;
mod restore;
mod run;
