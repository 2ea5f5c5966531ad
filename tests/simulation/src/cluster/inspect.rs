//! Looks into the nodes, without their knowing.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use group::ReplicaStatus;
use group::engine::AnyEngine;
use store::{Memory, Row, State};

use super::process::state_dir;
use super::{Cluster, NAMES, NODES};
use crate::{Violation, machine};

/// How long a cluster without faults may take to repair itself. A move that has failed is tried again after a minute.
const CONVERGE_MAX_MILLIS: i64 = 180_000;

/// All rows except the bookkeeping of consensus.
pub fn rows_of(memory: &Memory) -> Vec<Row> {
    memory.scan(Bound::Included(&[1]), Bound::Unbounded, usize::MAX, false).expect("memory can be read")
}

impl Cluster {
    /// The replicas of each group, with their nodes.
    pub fn replicas(&self) -> BTreeMap<String, Vec<(usize, ReplicaStatus)>> {
        let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (node, machine) in self.machines.iter().enumerate() {
            let Some(process) = &machine.process else { continue };
            for status in process.enter(|| process.node.status()) {
                groups.entry(status.group.clone()).or_default().push((node, status));
            }
        }
        groups
    }

    /// A node that believes that it leads the group.
    pub fn leader(&self, group: &str) -> Option<usize> {
        (0..NODES).find(|node| self.running_process(*node).is_some_and(|process| process.node.leads(group)))
    }

    /// The rows of a node's replica.
    pub fn state(&self, node: usize, group: &str) -> Option<Arc<Memory>> {
        self.machines[node].disk.state(&state_dir(group))
    }

    /// An engine that reads a node's replica of a service's group, as it is now.
    pub fn engine(&self, node: usize, group: &str) -> Result<Box<dyn AnyEngine>, Violation> {
        let state =
            self.state(node, group).ok_or_else(|| format!("{} lacks the state of {group}", NAMES[node]))?;
        let service = group.split('/').next().unwrap_or_default();
        (self.program.services[service].inspect)(state).map_err(|halt| format!("{group}: {halt}"))
    }

    /// Ends all faults, and waits until every group has a leader and two followers that have all its entries, and no other replica.
    pub fn converge(&mut self) -> Result<(), Violation> {
        self.end_faults()?;
        let until = machine::elapsed() + CONVERGE_MAX_MILLIS;
        while let Some(why) = self.unconverged() {
            if machine::elapsed() > until {
                return Err(format!("the cluster does not heal: {why}"));
            }
            self.wait(150)?;
        }
        Ok(())
    }

    fn unconverged(&self) -> Option<String> {
        let groups = self.replicas();
        self.program.groups().into_iter().chain([directory::GROUP.to_owned()]).find_map(|group| {
            let replicas = groups.get(&group).map(Vec::as_slice).unwrap_or_default();
            let leader = replicas.iter().map(|(_, status)| status).find(|status| status.leader);
            let is_whole = leader.is_some_and(|leader| {
                let follows = |(_, status): &(usize, ReplicaStatus)| {
                    (status.term, status.applied, &status.voters) == (leader.term, leader.last_log, &leader.voters)
                        && leader.voters.contains_key(&status.id)
                };
                leader.voters.len() == 3 && leader.learners.is_empty() && replicas.len() == 3 && replicas.iter().all(follows)
            });
            let shown = |(node, status): &(usize, ReplicaStatus)| {
                let ReplicaStatus { id, role, term, applied, last_log, voters, learners, quarantined, .. } = status;
                format!("{} {id} {role:?} in term {term}, {applied} of {last_log}, {voters:?} {learners:?} {quarantined:?}", NAMES[*node])
            };
            (!is_whole).then(|| format!("{group}: {:#?}", replicas.iter().map(shown).collect::<Vec<_>>()))
        })
    }
}
