//! An operator's rebalance: placement rules first, then zones, then load.

use std::cmp::Reverse;

use super::balancer::Balancer;
use super::projection::Projection;
use super::quorum::is_reachable;
use super::relocate::after;
use crate::records::{GroupRecord, MoveCause, Plan, PlannedLoad, PlannedMove, ReplicaRecord, State};

/// Largest number of moves in one plan; the next plan has the rest.
const MOVES_MAX: usize = 256;

/// Corrects placement violations, spreads replicas over zones, and evens out the nodes by the recorded load. An operator asks for this
/// plan, so it ignores pins and cooldowns.
pub fn rebalance(state: &State) -> Plan {
    let mut balancer = Balancer::new(state, &state.load);
    let before = balancer.nodes.clone();
    let mut moves = Vec::new();
    for group in balancer.movable.clone() {
        if let Some(planned) = correct_placement(state, &balancer.projection, group, MoveCause::Rebalance)
            .or_else(|| spread_over_zones(state, &balancer.projection, group))
        {
            balancer.apply(&planned);
            moves.push(planned);
        }
    }
    while moves.len() < MOVES_MAX {
        let Some(planned) = balancer.best(|_, _| true) else { break };
        balancer.apply(&planned);
        moves.push(PlannedMove { cause: MoveCause::Rebalance, ..planned });
    }
    let load = |(node, before): (&str, _)| PlannedLoad {
        node: node.to_owned(),
        before,
        after: balancer.nodes[node],
    };
    Plan { moves, loads: before.into_iter().map(load).collect(), ..Plan::default() }
}

/// A move of one replica, if the group keeps its quorum.
fn move_replica(
    state: &State,
    group: &GroupRecord,
    replica: &ReplicaRecord,
    to: String,
    cause: MoveCause,
) -> Option<PlannedMove> {
    let planned = PlannedMove::of_replicas(group, vec![to], vec![replica.location.clone()], cause);
    after(state, group, &planned).has_quorum().then_some(planned)
}

fn others<'a>(group: &'a GroupRecord, without: &ReplicaRecord) -> Vec<&'a str> {
    let nodes = group.voter_nodes();
    nodes.filter(|node| *node != without.location.node).collect()
}

/// Moves a replica that violates a placement rule, for example after the rules changed. If no other node may take it, it
/// remains: too few copies are worse than a misplaced one.
pub(super) fn correct_placement(
    state: &State,
    projection: &Projection<'_>,
    group: &GroupRecord,
    cause: MoveCause,
) -> Option<PlannedMove> {
    // Replicas that cannot be reached are replaced elsewhere if they do not return.
    let here = group.voters().filter(|replica| is_reachable(state, replica));
    let placement_violations = here.filter(|replica| violates_placement(state, projection, group, replica));
    let mut moves = placement_violations.filter_map(|replica| {
        let to = projection.best(group, &others(group, replica), &[]).ok()?;
        move_replica(state, group, replica, to, cause)
    });
    moves.next()
}

/// Whether a replica violates a placement rule.
pub(super) fn violates_placement(
    state: &State,
    projection: &Projection<'_>,
    group: &GroupRecord,
    replica: &ReplicaRecord,
) -> bool {
    state.nodes.get(&replica.location.node).is_some_and(|node| projection.check_rules(group, node).is_err())
}

/// All replicas that violate a placement rule, as (group, node).
pub fn placement_violations(state: &State) -> Vec<(String, String)> {
    let projection = Projection::new(state);
    let placement_violations = state.groups.values().flat_map(|group| {
        let found = group.voters().filter(|replica| violates_placement(state, &projection, group, replica));
        found.map(|replica| (group.group.clone(), replica.location.node.clone())).collect::<Vec<_>>()
    });
    placement_violations.collect()
}

/// Moves a replica out of a zone that has several, to a zone that has none.
fn spread_over_zones(state: &State, projection: &Projection<'_>, group: &GroupRecord) -> Option<PlannedMove> {
    let now = projection.zone_skew(group.voter_nodes());
    if now == 0 {
        return None;
    }
    let candidates = group.voters().filter_map(|replica| {
        let keep = others(group, replica);
        let to = projection.best(group, &keep, &[]).ok()?;
        let then = projection.zone_skew(keep.iter().copied().chain([to.as_str()]));
        (then < now).then_some((then, Reverse(projection.load(&replica.location.node)), replica, to))
    });
    let (.., replica, to) =
        candidates.min_by_key(|(then, load, replica, _)| (*then, *load, &replica.location))?;
    move_replica(state, group, replica, to, MoveCause::Rebalance)
}
