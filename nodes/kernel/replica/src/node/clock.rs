//! While this node's clock is wrong, it leads no group that another node can lead. It uses the other nodes' time, which is safe,
//! but it would be left with only its wrong clock if they became unreachable.

use std::sync::Arc;
use std::time::Duration;

use group::Unavailable;
use protocol::clock::{self, Basis};

use super::Node;

/// How often the clock is checked.
const CHECK_EVERY: Duration = Duration::from_secs(1);

impl Node {
    /// Sets the clock of a group back, if it is ahead. Returns how far it was ahead, in seconds. To be called on the node that
    /// leads the group.
    ///
    /// # Errors
    /// When the group is not on this node, or not available.
    pub async fn reset_clock(&self, group: &str) -> Result<u64, Unavailable> {
        self.hosted(group)?.reset_clock().await
    }

    /// Whether this node should not lead, because its clock is wrong and another node's is right.
    pub(super) fn should_not_lead(&self) -> bool {
        let Some(cluster) = self.cluster.get() else { return false };
        let right = |(name, node): (&String, &crate::ObservedNode)| {
            **name != *cluster.name
                && node.live
                && node.status.as_ref().is_some_and(|status| status.clock_problem.is_none())
        };
        clock::status().basis != Basis::WallClock && cluster.view().nodes.iter().any(right)
    }
}

/// While the clock is wrong, transfers leaderships away and stands for election late.
pub(super) async fn watch_clock(node: Arc<Node>) {
    let mut withdrawn = false;
    loop {
        tokio::time::sleep(CHECK_EVERY).await;
        if node.cluster.get().is_none_or(crate::cluster::Cluster::is_leaving) {
            return;
        }
        let was_withdrawn = std::mem::replace(&mut withdrawn, node.should_not_lead());
        if withdrawn || was_withdrawn {
            let replicas = node.handles().into_values().filter_map(|handle| handle.consensus());
            replicas.for_each(|replica| replica.delay_elections(withdrawn));
        }
        if withdrawn {
            node.hand_over_groups().await;
        }
    }
}
