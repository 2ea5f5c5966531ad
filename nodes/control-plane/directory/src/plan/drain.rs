//! Draining a node, for maintenance or permanently.

use super::projection::Projection;
use super::quorum::{QuorumStatus, is_reachable, quorum_status};
use super::relocate::after;
use crate::contract::Refusal;
use crate::records::{
    GroupAtRisk, GroupRecord, Lifecycle, MoveCause, NodeRecord, Plan, PlannedMove, ReplicaLocation,
    ReplicaRecord, State, StayReason,
};

/// The replicas that move off a drained node, and the ones that remain because no other node can take them. A node with remaining
/// replicas can be stopped if no group is at risk: each group keeps its quorum without it.
///
/// Groups have spare replicas so that one node can be stopped. A group is therefore at risk only if it would lose its quorum,
/// or if another of its replicas is missing already and no spare one would be left. What an operator has accepted for this node is
/// no longer listed.
///
/// # Errors
/// When another node is being drained.
pub fn drain(state: &State, node: &str) -> Result<Plan, Refusal> {
    let record = active_node(state, node)?;
    check_no_other_drain(state, node)?;
    let mut projection = Projection::new(state);
    let mut plan = Plan::default();
    for group in groups_with_voter_on(state, node) {
        let now = quorum_status(state, group, None);
        let without = quorum_status(state, group, Some(node));
        if group.moving.is_some() {
            plan.remaining.push(without.remaining(&group.group, Some(StayReason::Moving)));
            continue;
        }
        let planned = match now.has_quorum() {
            true => move_off(&projection, group, record, MoveCause::Drain)
                .map_err(|why| StayReason::NoPlace(Box::new(why))),
            false => Err(StayReason::NoQuorum),
        };
        match planned {
            Ok(planned) => {
                projection.arrives(&group.group, &planned.to[0]);
                projection.leaves(&group.group, node);
                plan.moves.push(planned);
            }
            Err(why) => {
                let another_is_missing = without.live + 1 < without.voters;
                if !without.has_quorum() || another_is_missing && without.spare() == 0 && now.spare() > 0 {
                    plan.at_risk.push(without.at_risk(&group.group));
                }
                plan.remaining.push(without.remaining(&group.group, Some(why)));
            }
        }
    }
    if record.forced && matches!(record.lifecycle, Lifecycle::Draining | Lifecycle::Drained) {
        plan.at_risk.clear();
    }
    Ok(plan)
}

/// The moves off a node that is removed permanently. A replica that no other node can take is removed without a
/// replacement. The group is then at risk if this takes its last spare replica.
///
/// # Errors
/// When another node is being drained, or data would be lost.
pub fn decommission(state: &State, node: &str) -> Result<Plan, Refusal> {
    let record = active_node(state, node)?;
    check_no_other_drain(state, node)?;
    let mut projection = Projection::new(state);
    let mut plan = Plan::default();
    for group in groups_with_voter_on(state, node) {
        let without = quorum_status(state, group, Some(node));
        if group.moving.is_some() {
            plan.remaining.push(without.remaining(&group.group, Some(StayReason::Moving)));
            continue;
        }
        if !quorum_status(state, group, None).has_quorum() {
            plan.at_risk.push(without.at_risk(&group.group));
            plan.remaining.push(without.remaining(&group.group, Some(StayReason::NoQuorum)));
            continue;
        }
        let planned = match move_off(&projection, group, record, MoveCause::Decommission) {
            Ok(planned) => planned,
            Err(no_place) => {
                let removal = remove_without_successor(state, group, node, no_place)?;
                plan.at_risk.extend(removal.risk);
                removal.planned
            }
        };
        for to in &planned.to {
            projection.arrives(&group.group, to);
        }
        projection.leaves(&group.group, node);
        plan.moves.push(planned);
    }
    if record.forced && record.lifecycle == Lifecycle::Decommissioning {
        plan.at_risk.clear();
    }
    Ok(plan)
}

/// Moves a replica to the best other node.
pub(super) fn move_off(
    projection: &Projection<'_>,
    group: &GroupRecord,
    node: &NodeRecord,
    cause: MoveCause,
) -> Result<PlannedMove, Refusal> {
    let remove: Vec<ReplicaLocation> = homes_on(group, node.name());
    let keep: Vec<&str> = group.voter_nodes().filter(|keep| *keep != node.name()).collect();
    let to = projection.best(group, &keep, &remove)?;
    Ok(PlannedMove::of_replicas(group, vec![to], remove, cause))
}

/// The removal of a replica without a replacement.
pub(super) struct Removal {
    pub planned: PlannedMove,
    /// The group's remaining replicas, if the removal takes its last spare replica.
    pub risk: Option<GroupAtRisk>,
}

/// Removes a replica without a replacement. If the other replicas are no quorum among themselves, those that cannot be reached
/// are removed too: the reachable ones have everything that was acknowledged, because the group has its quorum now.
///
/// # Errors
/// `no_place`, if no replica would be left that can be reached.
pub(super) fn remove_without_successor(
    state: &State,
    group: &GroupRecord,
    node: &str,
    no_place: Refusal,
) -> Result<Removal, Refusal> {
    let mut planned =
        PlannedMove::of_replicas(group, Vec::new(), homes_on(group, node), MoveCause::Decommission);
    // The remaining nodes may reach each other through this node only.
    let connected = quorum_status(state, group, Some(node)).live;
    let left_by = |planned: &PlannedMove| {
        let left = after(state, group, planned);
        QuorumStatus { live: left.live.min(connected), ..left }
    };
    let mut left = left_by(&planned);
    let blocked = !left.has_quorum();
    if blocked {
        let goes = |replica: &&ReplicaRecord| replica.location.node == node || !is_reachable(state, replica);
        planned.remove = group.voters().filter(goes).map(|replica| replica.location.clone()).collect();
        left = left_by(&planned);
    }
    if left.live == 0 {
        return Err(no_place);
    }
    let takes_last_spare = left.spare() == 0 && quorum_status(state, group, None).spare() > 0;
    let risk = (blocked || takes_last_spare).then(|| left.at_risk(&group.group));
    Ok(Removal { planned, risk })
}

fn homes_on(group: &GroupRecord, node: &str) -> Vec<ReplicaLocation> {
    group.voters().map(|replica| replica.location.clone()).filter(|location| location.node == node).collect()
}

fn groups_with_voter_on<'a>(state: &'a State, node: &'a str) -> impl Iterator<Item = &'a GroupRecord> {
    state.groups.values().filter(move |group| group.voters().any(|replica| replica.location.node == node))
}

fn active_node<'a>(state: &'a State, node: &str) -> Result<&'a NodeRecord, Refusal> {
    let record = state.nodes.get(node).ok_or_else(|| Refusal::NoSuchNode { node: node.to_owned() })?;
    match record.lifecycle {
        Lifecycle::Decommissioned => Err(Refusal::Decommissioned { node: node.to_owned() }),
        Lifecycle::Active | Lifecycle::Draining | Lifecycle::Drained | Lifecycle::Decommissioning => {
            Ok(record)
        }
    }
}

/// Only one node at a time: a node that is draining, or is drained with remaining replicas, may be stopped at any time.
fn check_no_other_drain(state: &State, node: &str) -> Result<(), Refusal> {
    for other in state.nodes.values().filter(|other| other.name() != node) {
        let name = other.name();
        let in_the_way = match other.lifecycle {
            Lifecycle::Draining | Lifecycle::Decommissioning => true,
            Lifecycle::Drained => state.groups.values().any(|group| group.is_on(name)),
            Lifecycle::Active | Lifecycle::Decommissioned => false,
        };
        if in_the_way {
            return Err(Refusal::OneAtATime { other: name.to_owned(), state: other.lifecycle });
        }
    }
    Ok(())
}
