//! Records measured values, for plans.

use group::Turn;

use crate::contract::{MeasuredGroup, RecordMeasurements, Refusal};
use crate::service::Directory;
use crate::state::{LOAD, Rows, put_group, put_node};

/// More than any group has, and too little to overflow the sums of a plan.
const GROUP_BYTES_MAX: u64 = 1 << 48;

#[group::handler]
fn measured(turn: &mut Turn<'_, Directory>, measured: &RecordMeasurements) -> Result<(), Refusal> {
    turn.cluster().ok_or(Refusal::NotInitialized)?;
    for (name, free) in &measured.disk_free_bytes {
        if let Some(mut node) = turn.node(name) {
            node.profile.disk_free_bytes = *free;
            put_node(turn, &node);
        }
    }
    for MeasuredGroup { group, leader, bytes, version } in &measured.groups {
        if let Some(mut group) = turn.group(group) {
            group.leader = Some(leader.clone());
            group.bytes = GROUP_BYTES_MAX.min(*bytes);
            group.version = *version;
            put_group(turn, &mut group);
        }
    }
    if let Some(load) = &measured.load {
        turn.put(&LOAD, &0, &load.clone().bounded());
    }
    Ok(())
}
