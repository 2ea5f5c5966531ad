//! The cluster as this node sees it: the latest status that each node announced. Calls are routed by it, and the
//! directory plans by it.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use group::ReplicaStatus;
use group::engine::Version;
use serde::{Deserialize, Serialize};

use super::fenced::FencedReplicas;
use crate::health::FailingChecks;

/// A node's properties, which stay the same while its process runs.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct NodeInfo {
    /// Address for other nodes: `host:port`.
    pub address: String,
    /// Address of the node's edge, if it has one.
    pub http_address: Option<String>,
    /// Failure zone: nodes in the same zone may fail together.
    pub zone: String,
    /// Labels that placement rules refer to.
    pub labels: Vec<String>,
    /// The program's version.
    pub version: String,
    /// Services that the program was built without.
    pub missing_services: Vec<String>,
    /// The program's rules of each service.
    pub versions: BTreeMap<String, Version>,
    /// SHA-256 fingerprint of the node's certificate, as `openssl x509 -fingerprint -sha256` prints it; empty without
    /// certificates.
    pub fingerprint: String,
}

/// A node's announcement: its properties, and the status of all its replicas.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct NodeStatus {
    /// The node's name.
    pub node: String,
    /// The node's id. A node that is recreated under the same name has another id.
    pub node_id: u64,
    /// Random number of the process. Announcements of one incarnation are ordered by `sequence`.
    pub incarnation: u64,
    /// Counts the announcements of an incarnation, from 1.
    pub sequence: u64,
    /// The node's properties.
    pub info: NodeInfo,
    /// Free space on the node's disk, in bytes.
    pub disk_free_bytes: u64,
    /// Recent CPU time of the node's process, in microseconds per second.
    pub cpu_micros: u32,
    /// Whether the node is about to stop. Nothing should be moved to it.
    pub leaving: bool,
    /// The problem with the clock of the node's machine and its remedy, in one sentence.
    pub clock_problem: Option<String>,
    /// All replicas of the node, ordered by group; those that could not be opened are listed as quarantined.
    pub replicas: Vec<ReplicaStatus>,
    /// Nodes that it does not reach directly: they are down, or reached through another node.
    pub unconnected: Vec<String>,
    /// The health checks that fail on the node.
    pub failing: FailingChecks,
    /// The position of the node's log when its process started.
    pub log_opened_at: u64,
    /// The position up to which its log is on disk.
    pub log_position: u64,
    /// The peers that have returned on an older copy of their disk, each with the incarnation that did.
    pub rolled_back: BTreeMap<String, u64>,
    /// The last report of the backups that this node makes, or has made.
    pub backup: Option<crate::BackupReport>,
}

impl NodeStatus {
    /// Whether it has anything new since an earlier announcement. Measured values that have changed a little are not new.
    pub(crate) fn is_news_after(&self, earlier: &Self) -> bool {
        let mut expected = Self { sequence: self.sequence, ..earlier.clone() };
        if is_close(expected.disk_free_bytes, self.disk_free_bytes) {
            expected.disk_free_bytes = self.disk_free_bytes;
        }
        // An idle process varies by up to a hundredth of a core, and an idle replica by a thousandth.
        if is_close((expected.cpu_micros / 2_000).into(), (self.cpu_micros / 2_000).into()) {
            expected.cpu_micros = self.cpu_micros;
        }
        for (expected, now) in expected.replicas.iter_mut().zip(&self.replicas) {
            if is_close((expected.cpu_micros / 200).into(), (now.cpu_micros / 200).into()) {
                expected.cpu_micros = now.cpu_micros;
            }
            if is_close(expected.bytes, now.bytes) {
                expected.bytes = now.bytes;
            }
            if is_close(expected.busy as u64, now.busy as u64) {
                expected.busy = now.busy;
            }
            if is_close(expected.calls_per_second.into(), now.calls_per_second.into()) {
                expected.calls_per_second = now.calls_per_second;
            }
        }
        expected != *self
    }
}

/// Whether two measured values differ by 5 % at most, or by a few.
fn is_close(one: u64, other: u64) -> bool {
    one.abs_diff(other) <= (one / 20).max(5)
}

/// A node, as this node observes it.
#[derive(Debug, Clone)]
pub struct ObservedNode {
    /// The latest announcement, if there was any.
    pub status: Option<Arc<NodeStatus>>,
    /// Whether the node can be reached, directly or through another node. This node itself is always live.
    pub live: bool,
    /// When `live` changed last.
    pub since: SystemTime,
    /// The last measured round trip.
    pub rtt: Option<Duration>,
}

/// A connection between two nodes is missing for at least this long before it is reported: a node that starts connects to
/// the others one after the other.
const SETTLED: Duration = Duration::from_secs(1);

/// Calls wait this long for a node that a group needs for its majority: it may be restarting.
const RESTART: Duration = Duration::from_secs(5);

/// The live nodes that `node` and its peers do not reach directly from each other, by what both sides announced.
pub fn unconnected(nodes: &BTreeMap<String, ObservedNode>, node: &str) -> Vec<String> {
    let settled = |name: &str| {
        let observed = nodes.get(name).filter(|observed| observed.live)?;
        let recent = observed.since.elapsed().is_ok_and(|elapsed| elapsed < SETTLED);
        observed.status.as_deref().filter(|_| !recent)
    };
    let Some(status) = settled(node) else { return Vec::new() };
    let cut = |other: &&String| {
        let lacks = |one: &NodeStatus, other: &str| one.unconnected.iter().any(|name| name == other);
        *other != node && settled(other).is_some_and(|seen| lacks(status, other) || lacks(seen, node))
    };
    nodes.keys().filter(cut).cloned().collect()
}

/// All nodes of the cluster that have been observed, and where each group is. Cheap to clone behind its `Arc`.
#[derive(Debug, Clone, Default)]
pub struct ClusterView {
    /// By name. Nodes that cannot be reached stay, with their latest status.
    pub nodes: BTreeMap<String, ObservedNode>,
    /// Calls are not routed to these replicas.
    pub(crate) fenced: Arc<FencedReplicas>,
    locations: HashMap<String, GroupLocation>,
}

/// Where a group's replicas are, by the announcements of live nodes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct GroupLocation {
    /// The leader's term and node: of all that claim to lead, the one with the highest term.
    pub leader: Option<(u64, Arc<str>)>,
    /// Nodes with an open replica, nearest first.
    pub replicas: Vec<Arc<str>>,
}

impl ClusterView {
    /// Where a group's replicas are.
    pub fn location(&self, group: &str) -> Option<&GroupLocation> {
        self.locations.get(group)
    }

    /// A group's leader: its node, and its replica's status.
    pub fn leader(&self, group: &str) -> Option<(&str, &ReplicaStatus)> {
        let (_, node) = self.locations.get(group)?.leader.as_ref()?;
        let (node, observed) = self.nodes.get_key_value(&**node)?;
        let found = observed.status.as_ref()?.replicas.iter().find(|replica| replica.group == group)?;
        Some((node, found))
    }

    /// All announced replicas of a group: node, whether the node is live, and the replica's status.
    pub fn replicas(&self, group: &str) -> impl Iterator<Item = (&str, bool, &ReplicaStatus)> {
        self.nodes.iter().flat_map(move |(node, observed)| {
            let all = observed.status.iter().flat_map(|status| &status.replicas);
            all.filter(move |replica| replica.group == group)
                .map(move |replica| (node.as_str(), observed.live, replica))
        })
    }

    /// Whether a majority of a group's voters is quarantined, or on nodes that have been away for longer than a restart takes.
    pub(crate) fn lacks_majority(&self, group: &str) -> bool {
        // Each call of a client asks, and this is the usual case.
        if self.locations.get(group).is_some_and(|location| location.leader.is_some())
            && self.nodes.values().all(|node| node.live)
        {
            return false;
        }
        let replica_on = |node: &str| {
            let replicas = &self.nodes.get(node)?.status.as_ref()?.replicas;
            let found = replicas.binary_search_by(|replica| replica.group.as_str().cmp(group)).ok()?;
            // Fenced replicas are no members: the recovered one may not be announced yet.
            replicas.get(found).filter(|replica| !self.is_fenced(replica))
        };
        let is_out = |name: &str| match self.nodes.get(name) {
            Some(node) if node.live => replica_on(name).is_some_and(|replica| replica.quarantined.is_some()),
            Some(node) => node.since.elapsed().is_ok_and(|away| away > RESTART),
            None => false,
        };
        // Replicas may disagree about the voters: one that sees a majority is enough.
        let is_in_minority = |replica: &ReplicaStatus| {
            let out = replica.voters.values().filter(|node| is_out(node)).count();
            !replica.joint && out > 0 && out * 2 >= replica.voters.len()
        };
        let mut replicas = self.nodes.keys().filter_map(|node| Some((node, replica_on(node)?))).peekable();
        replicas.peek().is_some() && replicas.all(|(node, replica)| is_out(node) || is_in_minority(replica))
    }

    fn is_fenced(&self, replica: &ReplicaStatus) -> bool {
        self.fenced.get(&replica.group).is_some_and(|ids| ids.contains(&replica.id))
    }

    /// Whether a node can be reached.
    pub fn is_live(&self, node: &str) -> bool {
        self.nodes.get(node).is_some_and(|observed| observed.live)
    }

    /// Adds an announcement unless a later one of the same incarnation is known. Returns whether it was added.
    pub(crate) fn update_status(&mut self, status: NodeStatus, own: bool) -> bool {
        let observed = self.nodes.entry(status.node.clone()).or_insert_with(|| ObservedNode {
            status: None,
            live: own,
            since: SystemTime::now(),
            rtt: None,
        });
        let known = observed.status.as_ref();
        if known
            .is_some_and(|known| known.incarnation == status.incarnation && known.sequence >= status.sequence)
        {
            return false;
        }
        observed.status = Some(Arc::new(status));
        true
    }

    /// Sets whether a node can be reached.
    pub(crate) fn update_reachability(
        &mut self,
        node: &str,
        live: bool,
        since: SystemTime,
        rtt: Option<Duration>,
    ) {
        let new = || ObservedNode { status: None, live, since, rtt };
        let observed = self.nodes.entry(node.to_owned()).or_insert_with(new);
        if observed.live != live {
            observed.since = since;
        }
        (observed.live, observed.rtt) = (live, rtt);
    }

    pub(crate) fn remove_node(&mut self, node: &str) {
        self.nodes.remove(node);
    }

    /// Computes the locations of all groups. Returns whether any has changed.
    pub(crate) fn update_locations(&mut self, own: &str) -> bool {
        let mut locations: HashMap<String, GroupLocation> = HashMap::new();
        let mut live: Vec<(&String, &ObservedNode)> =
            self.nodes.iter().filter(|(_, observed)| observed.live).collect();
        live.sort_by_key(|(name, observed)| (name.as_str() != own, observed.rtt.unwrap_or(Duration::MAX)));
        for (name, observed) in live {
            let name: Arc<str> = name.as_str().into();
            for replica in observed.status.iter().flat_map(|status| &status.replicas) {
                let location = locations.entry(replica.group.clone()).or_default();
                if replica.quarantined.is_some() || self.is_fenced(replica) {
                    continue;
                }
                location.replicas.push(Arc::clone(&name));
                let latest = location.leader.as_ref().is_none_or(|(term, _)| *term < replica.term);
                if replica.leader && latest {
                    location.leader = Some((replica.term, Arc::clone(&name)));
                }
            }
        }
        let changed = locations != self.locations;
        self.locations = locations;
        changed
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    pub fn status(node: &str, sequence: u64, replicas: &[(&str, u64, bool)]) -> NodeStatus {
        let replicas = replicas.iter().map(|(group, term, leader)| ReplicaStatus {
            group: (*group).to_owned(),
            term: *term,
            leader: *leader,
            ..ReplicaStatus::default()
        });
        NodeStatus {
            node: node.to_owned(),
            node_id: 1,
            incarnation: 1,
            sequence,
            replicas: replicas.collect(),
            ..NodeStatus::default()
        }
    }

    fn leader(view: &ClusterView) -> Option<&str> {
        view.leader("till/0").map(|(node, _)| node)
    }

    #[test]
    fn the_live_node_with_the_highest_term_leads() {
        let mut view = ClusterView::default();
        let now = SystemTime::now();
        for (node, term) in [("n1", 3), ("n2", 4), ("n3", 2)] {
            view.update_status(status(node, 1, &[("till/0", term, true)]), node == "n1");
            view.update_reachability(node, true, now, Some(Duration::from_millis(term)));
        }
        assert!(view.update_locations("n1"));
        assert_eq!(leader(&view), Some("n2"));
        assert!(!view.update_locations("n1"), "nothing has changed");
        let replicas = &view.location("till/0").unwrap().replicas;
        assert_eq!(
            replicas.iter().map(|node| &**node).collect::<Vec<_>>(),
            ["n1", "n3", "n2"],
            "nearest first"
        );
        view.update_reachability("n2", false, now, None);
        assert!(view.update_locations("n1"));
        assert_eq!(leader(&view), Some("n1"), "a node that is down does not lead");
    }

    #[test]
    fn a_fenced_replica_is_no_location_of_its_group() {
        let mut view = ClusterView::default();
        view.update_status(status("n1", 1, &[("till/0", 9, true)]), true);
        view.update_locations("n1");
        assert_eq!(leader(&view), Some("n1"));
        // All replicas in this test have the id 0.
        view.fenced = Arc::new([("till/0".to_owned(), [0].into())].into());
        assert!(view.update_locations("n1"));
        assert_eq!((leader(&view), view.location("till/0").unwrap().replicas.len()), (None, 0));
    }

    #[test]
    fn calls_wait_for_a_recovered_replica_that_is_not_announced_yet() {
        let mut view = ClusterView::default();
        let mut old = status("n1", 1, &[("till/0", 9, false)]);
        old.replicas[0].quarantined = Some("stopped".to_owned());
        view.update_status(old, true);
        assert!(view.lacks_majority("till/0"));
        view.fenced = Arc::new([("till/0".to_owned(), [0].into())].into());
        assert!(!view.lacks_majority("till/0"));
    }

    #[test]
    fn a_missing_connection_counts_between_live_nodes_whichever_side_announces_it() {
        let mut view = ClusterView::default();
        for (node, unconnected) in
            [("n1", vec!["n2", "n4"]), ("n2", vec![]), ("n3", vec!["n4"]), ("n4", vec![])]
        {
            let unconnected = unconnected.into_iter().map(str::to_owned).collect();
            view.update_status(NodeStatus { unconnected, ..status(node, 1, &[]) }, false);
            view.update_reachability(node, node != "n4", SystemTime::UNIX_EPOCH, None);
        }
        view.nodes.values_mut().for_each(|observed| observed.since = SystemTime::UNIX_EPOCH);
        let of = |view: &ClusterView, node| unconnected(&view.nodes, node);
        assert_eq!((of(&view, "n1"), of(&view, "n2")), (vec!["n2".to_owned()], vec!["n1".to_owned()]));
        assert_eq!((of(&view, "n3"), of(&view, "n4")), (vec![], vec![]), "n4 is down");
        view.nodes.get_mut("n2").unwrap().since = SystemTime::now();
        assert_eq!(of(&view, "n1"), [""; 0], "n2 has just come up");
    }

    #[test]
    fn a_status_is_news_unless_only_measured_values_have_changed_a_little() {
        let known = status("n1", 1, &[("till/0", 3, true)]);
        let changed = |change: fn(&mut NodeStatus)| {
            let mut now = NodeStatus { sequence: 2, ..known.clone() };
            change(&mut now);
            now.is_news_after(&known)
        };
        assert!(!changed(|_| ()));
        assert!(!changed(|now| now.replicas[0].calls_per_second = 4));
        assert!(changed(|now| now.replicas[0].calls_per_second = 40));
        assert!(changed(|now| now.replicas[0].bytes = 100));
        assert!(changed(|now| now.replicas[0].applied = 1));
        assert!(changed(|now| now.leaving = true));
        assert!(changed(|now| now.replicas.clear()));
    }

    #[test]
    fn an_earlier_status_does_not_replace_a_later_one() {
        let mut view = ClusterView::default();
        assert!(view.update_status(status("n2", 2, &[("till/0", 3, true)]), false));
        assert!(!view.update_status(status("n2", 1, &[]), false));
        let restarted = NodeStatus { incarnation: 2, ..status("n2", 1, &[]) };
        assert!(view.update_status(restarted, false), "the node was restarted");
        view.update_locations("n1");
        assert_eq!(leader(&view), None);
    }
}
