//! Whether a node should get requests.

use std::sync::atomic::Ordering;
use std::time::Duration;

use group::ReplicaStatus;

use super::Node;

/// After its start, a node waits this long for the leaders of all its groups, so that a rolling restart does not outrun it.
const START_MAX: Duration = Duration::from_secs(60);

impl Node {
    /// Whether each group of this node has a leader that can be reached.
    pub fn ready(&self) -> bool {
        self.unready_group().is_none()
    }

    /// Whether the node can serve anything. A group that fails on all nodes must not take all of them out of the load balancer.
    ///
    /// # Errors
    /// A group without a leader, and the reason.
    pub fn readiness(&self) -> Result<(), String> {
        let all = self.known_status();
        let unready: Vec<_> =
            all.iter().filter_map(|status| Some((status, self.unready_reason(status)?))).collect();
        let awaited = unready.iter().find(|(status, _)| status.quarantined.is_none());
        if awaited.is_none() || self.created_at.elapsed() > START_MAX {
            self.has_started.store(true, Ordering::Relaxed);
        }
        let serves_nothing = unready.len() == all.len() && !self.reaches_another_leader();
        let is_starting = !self.has_started.load(Ordering::Relaxed);
        match awaited.or(unready.first()).filter(|_| serves_nothing || is_starting) {
            Some((status, why)) => Err(format!("{}: {why}", status.group)),
            None => Ok(()),
        }
    }

    /// The first group of this node that has no leader that can be reached, and the reason.
    pub fn unready_group(&self) -> Option<(String, String)> {
        self.known_status()
            .into_iter()
            .find_map(|status| Some((status.group.clone(), self.unready_reason(&status)?)))
    }

    fn reaches_another_leader(&self) -> bool {
        let Some(cluster) = self.cluster.get() else { return false };
        let view = cluster.view();
        let others = view.nodes.iter().filter(|(name, node)| node.live && **name != *cluster.name);
        others
            .filter_map(|(_, node)| node.status.as_ref())
            .any(|node| node.replicas.iter().any(|replica| replica.leader))
    }

    /// Why the group of this node's replica cannot be called, if that is so.
    pub(crate) fn unready_reason(&self, status: &ReplicaStatus) -> Option<String> {
        if let Some(why) = &status.quarantined {
            return Some(format!("quarantined: {why}"));
        }
        let Some(cluster) = self.cluster.get() else {
            return (!status.leader).then(|| "no leader".to_owned());
        };
        // A replica that does not vote is joining or leaving its group: the node is ready without it.
        if !status.voters.values().any(|node| node == &*cluster.name) {
            return None;
        }
        let reachable = |node: &str| node == &*cluster.name || cluster.view().is_live(node);
        if status.leader {
            let voters = status.voters.values().filter(|node| reachable(node)).count();
            return (voters * 2 <= status.voters.len()).then(|| "no majority can be reached".to_owned());
        }
        match &status.led_by {
            Some((id, node)) if *id != status.id && reachable(node) => None,
            Some((id, node)) if *id != status.id => {
                Some(format!("no leader: {node} cannot be reached, directly or through another node"))
            }
            Some(_) | None => Some("no leader".to_owned()),
        }
    }
}
