//! Fault tests: killed processes, full disks, damaged files, two servers on one directory, and backups.

mod backup;
mod bit_flips;
mod copies;
mod crash;
mod damage;
mod disaster;
mod disk;
mod effects;
mod erasure;
pub mod health;
mod ledger;
mod load;
mod one_group;
mod shards;
pub mod shared_bank;
pub(crate) mod shipping;
mod upgrade;
mod worst_day;

use serde_json::Value;

/// The text of a JSON string.
#[track_caller]
fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("no text: {value}"))
}
