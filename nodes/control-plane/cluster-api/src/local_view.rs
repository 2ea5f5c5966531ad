//! The cluster as this node sees it: the status that each node reported last, without the directory's records.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::SystemTime;

use cluster_model::BackupStatusResponse;
use edge::Instant;
use protocol::Timestamp;
use replica::{Node, NodeInfo, NodeStatus, ObservedNode, ReplicaStatus};

/// All nodes that this node knows of.
#[derive(Debug, Clone, Default)]
pub struct LocalView {
    /// This node's name.
    pub here: String,
    /// The nodes, by name.
    pub nodes: BTreeMap<String, ObservedNode>,
}

/// Which nodes can be reached, and which of them do not reach each other directly.
#[derive(Debug, Clone, Default)]
pub struct Connections {
    up: Vec<String>,
    missing: BTreeMap<String, Vec<String>>,
}

impl Connections {
    /// The nodes that `node` reaches only through another node.
    pub fn missing(&self, node: &str) -> &[String] {
        self.missing.get(node).map(Vec::as_slice).unwrap_or_default()
    }

    /// How many of these voters could follow one leader among them, once the node `without` has stopped.
    pub fn most_reached(&self, voters: &[&str], without: &str) -> usize {
        let up: Vec<&str> = self.up.iter().map(String::as_str).filter(|node| *node != without).collect();
        let is_cut = |one: &str, other: &str| self.missing(one).iter().any(|name| name == other);
        directory::plan::most_reached(voters, &up, is_cut)
    }
}

impl LocalView {
    /// A replica of the group that is quarantined or damaged.
    pub fn stopped_replica<'a>(&'a self, group: &'a str) -> Option<&'a ReplicaStatus> {
        let mut replicas = self.replicas(group).map(|(_, replica)| replica);
        replicas.find(|replica| replica.quarantined.is_some() || replica.damaged.is_some())
    }

    /// The nodes as `node` observes them. A single node observes none, and is described by its own status.
    pub fn of(node: &Node, name: &str, http_address: &str, data: &Path) -> Self {
        let mut nodes = node.cluster_view().borrow().nodes.clone();
        if nodes.is_empty() {
            nodes.insert(name.to_owned(), single_node(node, name, http_address, data));
        }
        Self { here: name.to_owned(), nodes }
    }

    /// The newest report of scheduled backups, also if its node is down now.
    pub fn backup_status(&self) -> Option<BackupStatusResponse> {
        let reports =
            self.nodes.iter().filter_map(|(name, node)| Some((name, node.status.as_ref()?.backup.as_ref()?)));
        let (node, report) = reports.max_by_key(|(_, report)| report.at)?;
        let age = |until: Timestamp| {
            u64::try_from(Timestamp::wall_clock().seconds() - until.seconds()).unwrap_or_default()
        };
        Some(BackupStatusResponse {
            node: node.clone(),
            target: report.target.clone(),
            off_site: report.is_off_site,
            good_until: report.good_until.map(Instant),
            age_seconds: report.good_until.map(age),
            full_at: report.full_at.map(Instant),
            drilled_at: report.drilled_at.map(Instant),
            lost_from: report.lost.map(|(from, _)| Instant(from)),
            lost_until: report.lost.map(|(_, until)| Instant(until)),
        })
    }

    /// A group's leader and its node: of the reachable replicas that lead, the one with the highest term.
    pub fn leader<'a>(&'a self, group: &'a str) -> Option<(&'a str, &'a ReplicaStatus)> {
        self.replicas(group)
            .filter(|(node, replica)| replica.leader && self.is_up(node) && replica.quarantined.is_none())
            .max_by_key(|(_, replica)| replica.term)
    }

    /// The voters of a group and their nodes, as known to the reachable replica with the most log entries. Also for nodes that
    /// this node has not observed since it was started.
    pub fn voters(&self, group: &str) -> BTreeMap<u64, String> {
        let reachable = self.replicas(group).filter(|(node, _)| self.is_up(node));
        let latest = reachable.max_by_key(|(_, replica)| (replica.applied, replica.last_log));
        latest.map(|(_, replica)| replica.voters.clone()).unwrap_or_default()
    }

    /// Whether a majority of a group's voters can be reached, so that it has a leader or elects one. A group without a replica
    /// that can be reached may have one: its nodes may not have been observed yet.
    pub fn may_have_leader(&self, group: &str) -> bool {
        let voters = self.voters(group);
        let up = voters.values().filter(|node| self.is_up(node)).count();
        voters.is_empty() || up > voters.len() / 2
    }

    /// All replicas of a group, with their nodes.
    pub fn replicas<'a>(&'a self, group: &'a str) -> impl Iterator<Item = (&'a str, &'a ReplicaStatus)> {
        let all = self
            .nodes
            .iter()
            .flat_map(|(name, node)| replicas_of(node).iter().map(move |replica| (name.as_str(), replica)));
        all.filter(move |(_, replica)| replica.group == group)
    }

    /// The names of all groups that have a replica.
    pub fn groups(&self) -> impl Iterator<Item = &str> {
        self.nodes.values().flat_map(replicas_of).map(|replica| replica.group.as_str())
    }

    /// The connections between all nodes that can be reached.
    pub fn connections(&self) -> Connections {
        let up = self.nodes.keys().filter(|node| self.is_up(node)).cloned();
        let missing = self.nodes.keys().map(|node| (node.clone(), replica::unconnected(&self.nodes, node)));
        Connections { up: up.collect(), missing: missing.collect() }
    }

    /// Whether a node can be reached.
    pub fn is_up(&self, node: &str) -> bool {
        self.nodes.get(node).is_some_and(|node| node.live)
    }
}

/// The replicas that a node reported.
pub fn replicas_of(node: &ObservedNode) -> &[ReplicaStatus] {
    node.status.as_ref().map(|status| status.replicas.as_slice()).unwrap_or_default()
}

/// The status of a single node, which has no peers to announce it to.
fn single_node(node: &Node, name: &str, http_address: &str, data: &Path) -> ObservedNode {
    let mut replicas = node.status();
    // Its groups were created without a node name for their voter.
    for voter in replicas.iter_mut().flat_map(|replica| replica.voters.values_mut()) {
        name.clone_into(voter);
    }
    let info = NodeInfo {
        http_address: Some(http_address.to_owned()),
        version: env!("CARGO_PKG_VERSION").to_owned(),
        ..NodeInfo::default()
    };
    let status = NodeStatus {
        node: name.to_owned(),
        info,
        disk_free_bytes: free_bytes(data).unwrap_or_default(),
        clock_problem: replica::clock_problem(),
        replicas,
        failing: node.failing_checks(),
        backup: node.backup_report(),
        ..NodeStatus::default()
    };
    ObservedNode { status: Some(Arc::new(status)), live: true, since: SystemTime::now(), rtt: None }
}

/// Free space on the disk of the data directory.
pub fn free_bytes(data: &Path) -> Option<u64> {
    let disk = rustix::fs::statvfs(data).ok()?;
    Some(disk.f_bavail.saturating_mul(disk.f_frsize))
}
