//! Automatic balancing: when it waits, and which moves it may make.

use super::balancer::{Balancer, Candidate, node_loads};
use super::quorum::is_reachable;
use super::relocate::relocate;
use crate::contract::GROUP;
use crate::records::{
    GroupRecord, Imbalance, Lifecycle, Load, MoveCause, NodeProfile, Pause, PlannedMove, State,
};

/// A group does not return to a node for this long after balancing has moved it away, in seconds.
const COOLDOWN_SECS: i64 = 60 * 60;
/// An imbalance is lasting if this share of the samples shows it.
const LASTING_PERCENT: usize = 75;
/// A node with less load is not relieved: the background work of idle nodes differs too.
const RELIEVED_MILLICORES_MIN: i64 = 100;

/// Why automatic balancing has to wait, if it does. A node that is down stops counting once its replicas are replaced.
pub fn pause(state: &State) -> Option<Pause> {
    let nodes = || state.nodes.values().filter(|node| node.lifecycle != Lifecycle::Decommissioned);
    if let Some(node) = nodes().find(|node| node.lifecycle != Lifecycle::Active) {
        return Some(Pause::Drain(node.name().to_owned()));
    }
    let mut voters = state.groups.values().flat_map(|group| group.voters());
    if let Some(replica) = voters.find(|replica| !is_reachable(state, replica)) {
        return Some(Pause::Outage(replica.location.node.clone()));
    }
    let up = || nodes().filter(|node| node.up).map(|node| &node.profile);
    if let Some(node) = up().find(|node| !node.unconnected.is_empty()) {
        return Some(Pause::Outage(node.name.clone()));
    }
    let first = up().next()?;
    let other = up().find(|other| !is_same_release(first, other))?;
    Some(Pause::Upgrade(first.name.clone(), other.name.clone()))
}

/// Programs of one release may be built with different services.
fn is_same_release(one: &NodeProfile, other: &NodeProfile) -> bool {
    one.version == other.version
        && one.versions.iter().all(|(service, own)| other.versions.get(service).is_none_or(|its| its == own))
}

/// The next move of automatic balancing, by `samples` of the recent load. `None` while it is off or paused, or any move is active.
pub fn next_automatic(state: &State, samples: &[Load]) -> Option<PlannedMove> {
    if !state.cluster.balancing || !state.moves.is_empty() || pause(state).is_some() {
        return None;
    }
    let mean = Load::mean(samples);
    let balancer = Balancer::new(state, &mean);
    if let Some(planned) = balancer.movable.iter().find_map(|group| to_pinned_leader(state, group)) {
        return Some(planned);
    }
    // The past load under the current placement: an imbalance that earlier moves have corrected is not corrected again.
    let past: Vec<_> = samples.iter().map(|sample| node_loads(state, sample)).collect();
    let is_lasting = |from: &str, to: &str| {
        let gaps = past.iter().map(|nodes| nodes[from].millicores - nodes[to].millicores);
        gaps.filter(|gap| *gap > balancer.tolerance / 2).count() * 100 >= past.len() * LASTING_PERCENT
    };
    balancer.best(|candidate, imbalance| {
        // The samples are in the memory of the directory's leader.
        let loses_samples = candidate.group.group == GROUP && candidate.moves_leader();
        let is_slight = match imbalance {
            Imbalance::Cpu { from, .. } => {
                from < RELIEVED_MILLICORES_MIN || !is_lasting(candidate.from, candidate.to)
            }
            _ => false,
        };
        !(loses_samples || is_slight || is_pinned(candidate) || is_cooling_down(state, candidate))
    })
}

/// The move that returns a group's leadership to where an operator has put it.
fn to_pinned_leader(state: &State, group: &GroupRecord) -> Option<PlannedMove> {
    let from = group.leader.as_deref()?;
    let to = group.pins.leader.as_deref()?;
    if from == to
        || !group.is_on(to)
        || is_cooling_down(state, &Candidate { group, from, to, leader_only: true })
    {
        return None;
    }
    let planned = relocate(state, &group.group, None, to, true).ok()?;
    Some(PlannedMove { cause: MoveCause::Balancing(Imbalance::PinnedLeader), ..planned })
}

fn is_pinned(candidate: &Candidate<'_>) -> bool {
    let &Candidate { group, from, to, leader_only } = candidate;
    let leader = group.pins.leader.as_deref();
    leader.is_some_and(|pinned| pinned == from || (candidate.moves_leader() && pinned != to))
        || (!leader_only && [from, to].iter().any(|node| group.pins.nodes.contains(*node)))
}

fn is_cooling_down(state: &State, &Candidate { group, to, .. }: &Candidate<'_>) -> bool {
    // A node that was restarted or drained meanwhile has to be filled again.
    let changed = state.nodes[to].since.max(state.nodes[to].lifecycle_since);
    group.backoff_until.is_some_and(|until| state.now < until)
        || group.cooldowns.get(to).is_some_and(|at| changed < *at && state.now < at.plus_secs(COOLDOWN_SECS))
}
