//! Confirms to the replicas of this node that the other members of their groups are there, so that quiet groups need no heartbeats.

use std::sync::{Arc, PoisonError};
use std::time::Duration;

use consensus::ExpectedMember;

use super::Node;
use crate::cluster::view::ClusterView;

/// Less than half a lease: a confirmation counts as a heartbeat.
const CONFIRM_EVERY: Duration = Duration::from_millis(250);

/// Runs until it is aborted.
pub(super) async fn confirm_periodically(node: Arc<Node>) {
    loop {
        tokio::time::sleep(CONFIRM_EVERY).await;
        node.confirm_members();
    }
}

impl Node {
    /// Compares the members of each group with the announcements of live nodes. Replicas that miss one wake.
    pub(super) fn confirm_members(&self) {
        let Some(cluster) = self.cluster.get() else { return };
        let view = cluster.view();
        for (group, handle) in self.groups.read().unwrap_or_else(PoisonError::into_inner).iter() {
            if let Some(consensus) = handle.consensus() {
                consensus.confirm_members(|member| is_announced(&view, group, member));
            }
        }
    }

    /// The number of this node's replicas that hibernate.
    pub fn hibernating_replicas(&self) -> usize {
        let groups = self.groups.read().unwrap_or_else(PoisonError::into_inner);
        groups
            .values()
            .filter_map(|handle| handle.consensus())
            .filter(consensus::Replica::is_hibernating)
            .count()
    }
}

fn is_announced(view: &ClusterView, group: &str, member: ExpectedMember<'_>) -> bool {
    let live = view.nodes.get(member.node).filter(|observed| observed.live);
    let Some(status) = live.and_then(|observed| observed.status.as_ref()) else { return false };
    status.replicas.binary_search_by(|replica| replica.group.as_str().cmp(group)).is_ok_and(|at| {
        let replica = &status.replicas[at];
        (replica.id, replica.term, replica.leader) == (member.id, member.term, member.leads)
            && replica.quarantined.is_none()
    })
}
