//! The impact of an outage in which groups have no majority, and the steps to recover. Pure.

use std::collections::BTreeSet;

use cluster_model::{GroupResponse, LostGroupResponse, OutageResponse, ReplicaResponse, ReplicaRole};

/// The outage of these groups; none if each of them has a majority. `is_up` tells whether a node can be reached: its replica may be
/// quarantined nevertheless.
pub fn outage(groups: &[GroupResponse], is_up: impl Fn(&str) -> bool) -> Option<OutageResponse> {
    let mut lost: Vec<&GroupResponse> = groups.iter().filter(|group| !has_majority(group)).collect();
    if lost.is_empty() {
        return None;
    }
    // Recoveries are recorded in the directory, and the others are operated with tokens of `auth`.
    lost.sort_by_key(|group| {
        (group.service != directory::SERVICE, group.service != "auth", group.group.clone())
    });
    let away = |group: &GroupResponse| -> BTreeSet<String> {
        voters(group).filter(|replica| !is_up(&replica.node)).map(|replica| replica.node.clone()).collect()
    };
    let missing: BTreeSet<String> = lost.iter().flat_map(|group| away(group)).collect();
    let suffices = |node: &&String| {
        lost.iter().all(|group| group.voters_up + 1 >= needed(group) && away(group).contains(*node))
    };
    let services: BTreeSet<&str> = groups.iter().map(|group| group.service.as_str()).collect();
    let mut working = Vec::new();
    let mut not_working = Vec::new();
    for service in services {
        let own = lost.iter().filter(|group| group.service == service);
        match own.clone().count() {
            0 => working.push(service.to_owned()),
            all if all == groups.iter().filter(|group| group.service == service).count() => {
                not_working.push(service.to_owned());
            }
            // The hotels of its other shards are served.
            _ => not_working.extend(own.map(|group| group.group.clone())),
        }
    }
    Some(OutageResponse {
        groups: lost.iter().map(|group| lost_group(group)).collect(),
        any_of: missing.iter().filter(suffices).cloned().collect(),
        missing_nodes: missing.into_iter().collect(),
        working,
        not_working,
    })
}

/// Whether enough voters can be reached for a majority. A group of which no voter is known has none.
pub fn has_majority(group: &GroupResponse) -> bool {
    group.voters_up >= needed(group)
}

/// The number of voters needed for a majority.
pub fn needed(group: &GroupResponse) -> u32 {
    group.voters / 2 + 1
}

/// The reachable voter with the most log entries: the group is recovered with everything that is in the replica's log.
pub fn most_advanced(group: &GroupResponse) -> Option<&ReplicaResponse> {
    voters(group).filter(|replica| replica.up).max_by_key(|replica| (replica.last_log, replica.applied))
}

fn voters(group: &GroupResponse) -> impl Iterator<Item = &ReplicaResponse> {
    group.replicas.iter().filter(|replica| replica.role == ReplicaRole::Voter)
}

fn lost_group(group: &GroupResponse) -> LostGroupResponse {
    LostGroupResponse {
        group: group.group.clone(),
        voters: group.voters,
        voters_up: group.voters_up,
        needed: needed(group),
        recover_on: most_advanced(group).map(|replica| replica.node.clone()),
    }
}
