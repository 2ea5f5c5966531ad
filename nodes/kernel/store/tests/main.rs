//! Integration tests of `store`.

mod added_files;
mod compaction;
mod disk;
mod large_snapshot;
mod point_in_time;
mod power_loss;
mod removed_rows;
mod vacuum;
