//! Removes a node permanently, once its replicas have moved.

use group::Turn;

use super::begin::begin_all;
use crate::contract::{DecommissionNode, Refusal, StartedMoves};
use crate::plan;
use crate::records::{AuditAction, InvalidField, Lifecycle, NodeRecord, Plan};
use crate::service::Directory;
use crate::state::{Rows, audit, put_group, put_node};

#[group::handler]
fn decommission(
    turn: &mut Turn<'_, Directory>,
    DecommissionNode { node, force }: &DecommissionNode,
) -> Result<StartedMoves, Refusal> {
    let state = turn.load()?;
    let known = turn.node_or(node)?;
    if known.lifecycle == Lifecycle::Decommissioning {
        let plan = Plan { moves: Vec::new(), ..plan::decommission(&state, node)? };
        if *force && !known.forced {
            // Replicas that had to stay can go now.
            put_node(turn, &NodeRecord { forced: true, ..known });
            audit(turn, node, AuditAction::Decommission { moves: 0, forced: plan.groups_at_risk() });
        }
        return Ok(StartedMoves { plan, moves: super::drain::under_way(&state, node) });
    }
    let serving =
        |other: &&NodeRecord| other.name() != node && other.up && other.lifecycle == Lifecycle::Active;
    if !state.nodes.values().any(|other| serving(&other)) {
        return Err(Refusal::Invalid(InvalidField::LastNode));
    }
    let plan = plan::decommission(&state, node)?;
    plan::check_risk(&plan, *force)?;
    // Groups that this node was to bootstrap get another bootstrap node.
    let mut unfounded = state.clone();
    let mut orphans = Vec::new();
    if let Some(leaving) = unfounded.nodes.get_mut(node) {
        leaving.lifecycle = Lifecycle::Decommissioning;
    }
    for group in unfounded.groups.values_mut().filter(|group| group.bootstrap_node.as_deref() == Some(node)) {
        group.bootstrap_node = None;
        orphans.push(group.group.clone());
    }
    let founders = plan::bootstrap_nodes(&unfounded)?;

    for name in orphans {
        let mut group = state.groups[&name].clone();
        group.bootstrap_node = founders.get(&name).cloned();
        put_group(turn, &mut group);
    }
    put_node(
        turn,
        &NodeRecord {
            lifecycle: Lifecycle::Decommissioning,
            lifecycle_since: turn.now(),
            forced: *force,
            ..known
        },
    );
    let moving = plan.moves.len() as u32;
    audit(turn, node, AuditAction::Decommission { moves: moving, forced: plan.groups_at_risk() });
    let moves = begin_all(turn, &state, &plan);
    Ok(StartedMoves { plan, moves })
}
