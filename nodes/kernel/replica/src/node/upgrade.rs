//! A node's part in an upgrade: barriers in the groups that it leads, and what keeps the groups from reopening.

use std::collections::{BTreeMap, BTreeSet};

use group::engine::{Upgrade, Version};
use group::{Rehearsal, ReplicaStatus, Unavailable};

use super::Node;

impl Node {
    /// Sets a barrier in a group, unless it has the rules of `upgrade` already. To be called on the node that leads it.
    ///
    /// # Errors
    /// When the group is not on this node, or not available.
    pub async fn set_barrier(&self, group: &str, upgrade: Upgrade) -> Result<(), Unavailable> {
        self.hosted(group)?.set_barrier(upgrade).await
    }

    /// Reopens a group behind a barrier with the rules that it had. To be called on the node that leads it.
    ///
    /// # Errors
    /// When the group is not on this node or not available, or this node runs the new program.
    pub async fn lift_barrier(&self, group: &str) -> Result<(), Unavailable> {
        self.hosted(group)?.lift_barrier().await
    }

    /// Why the groups of an upgrade cannot activate its rules yet: one line for each group that is not ready.
    pub fn upgrade_obstacles(&self, upgrade: &Upgrade) -> Vec<String> {
        let Some(cluster) = self.cluster.get() else { return Vec::new() };
        let view = cluster.view();
        let mut obstacles = Vec::new();
        for (service, next) in &upgrade.rules {
            for shard in 0..self.shards_of(service).unwrap_or_default() {
                let group = format!("{service}/{shard}");
                let live = view.replicas(&group).filter(|(_, is_live, _)| *is_live);
                let replicas: Vec<_> = live.map(|(node, _, replica)| (node, replica)).collect();
                obstacles.extend(obstacle(&replicas, *next).map(|why| format!("{group}: {why}")));
            }
        }
        if obstacles.is_empty() {
            let live = view.nodes.iter().filter(|(node, observed)| observed.live && ***node != *cluster.name);
            for (node, status) in live.filter_map(|(node, observed)| Some((node, observed.status.as_ref()?)))
            {
                obstacles.extend(without_barrier(node, &status.replicas, upgrade));
            }
            let own = self.known_status();
            obstacles.extend(without_barrier(&cluster.name, &own, upgrade));
            // Until a replica was opened, its rules are not known.
            let stored = self.stored.all().unwrap_or_default();
            let opening = stored.keys().find(|group| own.iter().all(|replica| replica.group != **group));
            obstacles.extend(opening.map(|group| format!("{} is opening {group}", cluster.name)));
        }
        obstacles
    }

    /// The latest rules of each service that a replica of this node has activated.
    pub fn active_rules(&self) -> BTreeMap<String, Version> {
        let mut latest = BTreeMap::<String, Version>::new();
        for (group, handle) in self.handles() {
            let Some(version) = handle.version() else { continue };
            let known = latest.entry(group.split('/').next().unwrap_or_default().to_owned()).or_default();
            *known = if version.includes(*known) { version } else { *known };
        }
        latest
    }

    /// Whether a replica has missed the barrier of an upgrade that its group has completed. This program cannot run the rest of its
    /// log, but a new replica would get a snapshot.
    pub(super) fn is_left_behind(&self, replica: &ReplicaStatus) -> bool {
        let is_earlier = replica.version != replica.supported && replica.supported.includes(replica.version);
        let has_moved_on =
            |leader: &ReplicaStatus| leader.version == replica.supported && leader.barrier.is_none();
        let view = || self.cluster.get().map(crate::cluster::Cluster::view);
        replica.quarantined.is_some()
            && is_earlier
            && view().is_some_and(|view| {
                view.leader(&replica.group).is_some_and(|(_, leader)| has_moved_on(leader))
            })
    }
}

/// An obstacle if the node's program has other rules for a group that is not part of the upgrade. Once the other groups had activated
/// theirs, neither program could run all of them.
fn without_barrier(node: &str, replicas: &[ReplicaStatus], upgrade: &Upgrade) -> Option<String> {
    let is_left_out = |replica: &&ReplicaStatus| {
        let service = replica.group.split('/').next().unwrap_or_default();
        replica.version.is_set()
            && replica.version != replica.supported
            && !upgrade.rules.contains_key(service)
    };
    let group = &replicas.iter().find(is_left_out)?.group;
    Some(format!(
        "the program on {node} also has other rules for {group}, which has no barrier: start the earlier program, call the upgrade off, \
         and begin it with the right one"
    ))
}

/// Why a group with these reachable replicas cannot activate `next` yet. Replicas that are down or closed are not waited for, as long as
/// a majority is ready: they migrate when they return, or are replaced.
fn obstacle(replicas: &[(&str, &ReplicaStatus)], next: Version) -> Option<String> {
    let open =
        replicas.iter().filter(|(_, replica)| replica.quarantined.is_none() && replica.version.is_set());
    if open.clone().any(|(_, replica)| replica.version.includes(next)) {
        return None;
    }
    let mut ready = BTreeSet::new();
    let mut results = BTreeSet::new();
    for (node, replica) in open.clone() {
        match replica.barrier.as_ref().map(|barrier| &barrier.rehearsal) {
            _ if replica.supported != next => {
                return Some(format!("{node} does not run the new release yet"));
            }
            None => return Some(format!("{node} has not reached the barrier")),
            Some(Rehearsal::NotBegun) => return Some(format!("{node} has not begun to migrate")),
            Some(Rehearsal::Running(percent)) => return Some(format!("{node} is migrating: {percent} %")),
            Some(Rehearsal::Failed(why)) => return Some(format!("on {node}, {why}")),
            Some(Rehearsal::Passed(digest)) => {
                ready.insert(replica.id);
                results.insert(digest);
            }
        }
    }
    if results.len() > 1 {
        return Some("its replicas differ after the migration".to_owned());
    }
    let voters = open.max_by_key(|(_, replica)| replica.applied).map(|(_, replica)| &replica.voters);
    let has_majority =
        voters.is_some_and(|voters| voters.keys().filter(|id| ready.contains(id)).count() * 2 > voters.len());
    (!has_majority).then(|| "no majority of its replicas is at the barrier".to_owned())
}

#[cfg(test)]
mod tests {
    use group::BarrierStatus;

    use super::*;

    const OLD: Version = Version { engine: 1, service: 1 };
    const NEXT: Version = Version { engine: 1, service: 2 };

    fn at_barrier(id: u64, supported: Version, rehearsal: Rehearsal) -> ReplicaStatus {
        ReplicaStatus {
            id,
            version: OLD,
            supported,
            voters: (1..=3).map(|id| (id, format!("n{id}"))).collect(),
            barrier: Some(BarrierStatus { rehearsal, ..BarrierStatus::default() }),
            ..ReplicaStatus::default()
        }
    }

    #[test]
    fn no_group_reopens_while_a_program_cannot_run_a_group_without_a_barrier() {
        let upgrade = Upgrade { rules: [("pdf".to_owned(), NEXT)].into(), ..Upgrade::default() };
        let blocks = |group: &str, supported| {
            let replica =
                ReplicaStatus { group: group.into(), version: OLD, supported, ..ReplicaStatus::default() };
            without_barrier("n1", &[replica], &upgrade).is_some()
        };
        assert!(blocks("auth/0", NEXT) && !blocks("auth/0", OLD) && !blocks("pdf/0", NEXT));
    }

    #[test]
    fn a_group_is_ready_when_all_open_replicas_agree_and_are_a_majority() {
        let passed = |id, digest| at_barrier(id, NEXT, Rehearsal::Passed(digest));
        let missed = ReplicaStatus { quarantined: Some("other rules".into()), barrier: None, ..passed(3, 0) };
        let activated = ReplicaStatus { version: NEXT, barrier: None, ..passed(2, 0) };
        let cases = [
            (vec![passed(1, 7), passed(2, 7)], None),
            (vec![passed(1, 7), passed(2, 7), missed.clone()], None),
            (vec![passed(1, 7), activated], None),
            (vec![passed(1, 7), missed], Some("no majority of its replicas is at the barrier")),
            (vec![], Some("no majority of its replicas is at the barrier")),
            (vec![passed(1, 7), passed(2, 7), passed(3, 8)], Some("its replicas differ after the migration")),
            (
                vec![passed(1, 7), passed(2, 7), at_barrier(3, OLD, Rehearsal::NotBegun)],
                Some("n3 does not run the new release yet"),
            ),
            (
                vec![passed(1, 7), at_barrier(2, NEXT, Rehearsal::Failed("it failed".into()))],
                Some("on n2, it failed"),
            ),
        ];
        for (replicas, expected) in cases {
            let named: Vec<_> = ["n1", "n2", "n3"].into_iter().zip(&replicas).collect();
            assert_eq!(obstacle(&named, NEXT).as_deref(), expected);
        }
    }
}
