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
    /// Compares the members of each group with the announcements of live nodes. Replicas that miss one wake, and new
    /// ones hurry.
    pub(super) fn confirm_members(&self) {
        let Some(cluster) = self.cluster.get() else { return };
        let view = cluster.view();
        for (group, handle) in self.groups.read().unwrap_or_else(PoisonError::into_inner).iter() {
            if let Some(consensus) = handle.consensus() {
                consensus.confirm_members(|member| is_announced(&view, group, member));
                consensus.hurry(is_needed(&view, group, handle.id));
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

/// Whether a replica votes, or its group lacks one of its voters.
fn is_needed(view: &ClusterView, group: &str, id: u64) -> bool {
    let sound = || {
        let live = view.replicas(group).filter(|(_, is_live, _)| *is_live).map(|(.., replica)| replica);
        live.filter(|replica| replica.quarantined.is_none() && replica.damaged.is_none())
    };
    let leader = sound().filter(|replica| replica.leader).max_by_key(|replica| replica.term);
    leader.is_none_or(|leader| {
        leader.voters.keys().any(|voter| *voter == id || sound().all(|replica| replica.id != *voter))
    })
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
