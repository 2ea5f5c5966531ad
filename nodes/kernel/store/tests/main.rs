//! Integration tests of `store`.

mod disk;
mod finished;
mod large_snapshot;
mod lost_rows;
mod point_in_time;
mod power_loss;
mod vacuum;
