//! Drains a node for maintenance.

use group::Turn;

use super::begin::begin_all;
use crate::contract::{DrainNode, Refusal, StartedMoves};
use crate::plan;
use crate::records::{AuditAction, Lifecycle, MoveRecord, NodeRecord, Plan, State};
use crate::service::Directory;
use crate::state::{Rows, audit, put_node};

#[group::handler]
fn drain(
    turn: &mut Turn<'_, Directory>,
    DrainNode { node, force }: &DrainNode,
) -> Result<StartedMoves, Refusal> {
    let state = turn.load()?;
    let known = turn.node_or(node)?;
    let plan = match known.lifecycle {
        // A retry: return the current state, and start no move twice.
        Lifecycle::Draining | Lifecycle::Drained => {
            let plan = Plan { moves: Vec::new(), ..plan::drain(&state, node)? };
            return Ok(StartedMoves { plan, moves: under_way(&state, node) });
        }
        Lifecycle::Decommissioning => {
            return Err(Refusal::Cordoned { node: node.to_owned(), state: known.lifecycle });
        }
        Lifecycle::Active | Lifecycle::Decommissioned => plan::drain(&state, node)?,
    };
    plan::check_risk(&plan, *force)?;

    put_node(
        turn,
        &NodeRecord { lifecycle: Lifecycle::Draining, lifecycle_since: turn.now(), forced: *force, ..known },
    );
    let moves = plan.moves.len() as u32;
    let remaining = plan.remaining.len() as u32;
    audit(turn, node, AuditAction::Drain { moves, remaining, forced: plan.groups_at_risk() });
    let moves = begin_all(turn, &state, &plan);
    Ok(StartedMoves { plan, moves })
}

/// Active moves that remove a replica from a node.
pub(crate) fn under_way(state: &State, node: &str) -> Vec<MoveRecord> {
    let leaves = |record: &&MoveRecord| record.remove.iter().any(|location| location.node == node);
    state.moves.iter().filter(leaves).cloned().collect()
}
