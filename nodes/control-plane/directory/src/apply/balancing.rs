//! Automatic balancing: its switch, its moves, and the pins and cooldowns that limit them.

use group::Turn;
use protocol::Timestamp;

use super::begin::begin;
use crate::contract::{Balance, Refusal, SetBalancing, UnpinGroup};
use crate::plan;
use crate::records::{AuditAction, GroupRecord, MoveCause, MovePhase, MoveRecord, Pins, PlannedMove};
use crate::service::Directory;
use crate::state::{CLUSTER, Rows, audit, put_group};

#[group::handler]
fn set(turn: &mut Turn<'_, Directory>, SetBalancing { enabled }: SetBalancing) -> Result<(), Refusal> {
    let mut cluster = turn.cluster().ok_or(Refusal::NotInitialized)?;

    if cluster.balancing != enabled {
        cluster.balancing = enabled;
        turn.put(&CLUSTER, &0, &cluster);
        audit(turn, &cluster.name, AuditAction::Balancing { enabled });
    }
    Ok(())
}

#[group::handler]
fn unpin(turn: &mut Turn<'_, Directory>, UnpinGroup { group }: &UnpinGroup) -> Result<(), Refusal> {
    let mut record = turn.group_or(group)?;

    if !record.pins.is_empty() {
        record.pins = Pins::default();
        record.cooldowns.clear();
        put_group(turn, &mut record);
        audit(turn, group, AuditAction::Unpin);
    }
    Ok(())
}

#[group::handler]
fn balance(turn: &mut Turn<'_, Directory>, Balance { revision, planned }: &Balance) -> Result<(), Refusal> {
    let state = turn.load()?;
    if state.revision != *revision {
        return Ok(());
    }
    // It was planned outside the log, so it is checked like an operator's move.
    let from = planned.remove.first().map(|location| location.node.as_str());
    let to = planned.to.first().map_or("", String::as_str);
    let checked = plan::relocate(&state, &planned.group, from, to, planned.leader_only)?;

    begin(turn, &state, &PlannedMove { cause: planned.cause, ..checked });
    Ok(())
}

/// Updates a group's pins and cooldowns after one of its moves has ended.
pub(super) fn move_ended(record: &MoveRecord, group: &mut GroupRecord, now: Timestamp) {
    let from = record.from().map(str::to_owned);
    let to = record.to().map(str::to_owned);
    match (record.cause, record.phase) {
        (MoveCause::Operator, MovePhase::Done) if record.leader_only => group.pins.leader = to,
        (MoveCause::Operator, MovePhase::Done) | (MoveCause::Balancing(_), MovePhase::Cancelled) => {
            group.pins.nodes.extend(from.into_iter().chain(to));
        }
        (MoveCause::Rebalance, MovePhase::Done) => {
            group.pins = Pins::default();
            group.cooldowns.extend(from.map(|node| (node, now)));
        }
        (MoveCause::Balancing(_), phase) => {
            // A node that does not take the replica, or does not keep the leadership, is not tried again either.
            let tried = to.filter(|_| record.leader_only || phase != MovePhase::Done);
            group.cooldowns.extend(from.into_iter().chain(tried).map(|node| (node, now)));
        }
        _ => {}
    }
    if group.pins.leader.as_ref().is_some_and(|node| !group.is_on(node)) {
        group.pins.leader = None;
    }
}
