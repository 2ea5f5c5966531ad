//! Balances groups and leaders.

use group::Turn;

use super::begin::begin_all;
use crate::contract::{RebalanceCluster, Refusal, StartedMoves};
use crate::plan;
use crate::records::AuditAction;
use crate::service::Directory;
use crate::state::{Rows, audit};

#[group::handler]
fn rebalance(turn: &mut Turn<'_, Directory>, _: RebalanceCluster) -> Result<StartedMoves, Refusal> {
    let state = turn.load()?;
    let plan = plan::rebalance(&state);

    audit(turn, &state.cluster.name, AuditAction::Rebalance { moves: plan.moves.len() as u32 });
    let moves = begin_all(turn, &state, &plan);
    Ok(StartedMoves { plan, moves })
}
