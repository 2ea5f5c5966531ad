//! Transferring leadership off nodes that are draining or drained.

use std::collections::BTreeMap;

use super::projection::weight;
use super::quorum::is_reachable;
use crate::records::{Lifecycle, State};

/// A transfer of one group's leadership.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Handover {
    pub group: String,
    /// The current leader's node.
    pub from: String,
    /// The new leader's node.
    pub to: String,
}

/// A transfer for each group that a draining or drained node leads, to the voter whose node leads the least.
pub fn leaders(state: &State) -> Vec<Handover> {
    let is_active =
        |node: &str| state.nodes.get(node).is_some_and(|node| node.lifecycle == Lifecycle::Active);
    let groups = || state.groups.values().filter_map(|group| Some((group, group.leader.as_deref()?)));
    let mut led: BTreeMap<&str, usize> = BTreeMap::new();
    for (group, leader) in groups() {
        *led.entry(leader).or_default() += weight(state, &group.group, true);
    }
    let mut handovers = Vec::new();
    for (group, from) in groups().filter(|(group, leader)| group.moving.is_none() && !is_active(leader)) {
        let reachable = group.voters().filter(|replica| is_reachable(state, replica));
        let takers = reachable.map(|replica| replica.location.node.as_str()).filter(|node| is_active(node));
        if let Some(to) = takers.min_by_key(|node| led.get(node).copied()) {
            *led.entry(to).or_default() += weight(state, &group.group, true);
            handovers.push(Handover { group: group.group.clone(), from: from.to_owned(), to: to.to_owned() });
        }
    }
    handovers
}
