//! Detects a node that returns on an older copy of its disk, such as a snapshot of its virtual machine.
//!
//! Such a node has forgotten votes and acknowledged entries, and cannot know it. But each node announces the position of its log, and
//! its peers remember the last one. If the node starts again before that position, they announce this. It then gives up its replicas,
//! and the directory replaces these like any others whose log is lost.
//!
//! Deliberately absent: detection when all peers were restarted as well. If they have elected leaders without the node, it catches
//! up like any follower. If it forms a majority with a peer that is behind, acknowledged entries are lost.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use super::Node;
use crate::cluster::Cluster;
use crate::cluster::view::NodeStatus;
use crate::spawn;

/// The rollbacks that a node knows of.
#[derive(Debug, Default)]
pub(super) struct Rollbacks {
    /// See [`NodeStatus::rolled_back`].
    of_peers: Mutex<BTreeMap<String, u64>>,
    /// This node has been told of its own. Each peer tells it, and only its first replicas are to be given up.
    is_told: AtomicBool,
}

impl Rollbacks {
    pub fn of_peers(&self) -> BTreeMap<String, u64> {
        self.of_peers.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl Node {
    /// Compares a peer's announcement with the one before it, and acts on what it says about this node.
    pub(super) fn check_for_rollback(self: &Arc<Self>, cluster: &Cluster, now: &NodeStatus) {
        let is_ahead = |before: &NodeStatus| {
            let restarted = before.node_id == now.node_id && before.incarnation != now.incarnation;
            restarted && now.log_opened_at < before.log_position
        };
        if cluster.view().nodes.get(&now.node).and_then(|node| node.status.as_deref()).is_some_and(is_ahead) {
            tracing::error!(
                node = now.node,
                "a node has lost a part of its log: its replicas are to be replaced"
            );
            let mut of_peers = self.rollbacks.of_peers.lock().unwrap_or_else(PoisonError::into_inner);
            of_peers.insert(now.node.clone(), now.incarnation);
            self.changes.notify();
        }
        let is_own = now.rolled_back.get(&*cluster.name) == Some(&cluster.incarnation);
        if is_own && !self.rollbacks.is_told.swap(true, Ordering::Relaxed) {
            tracing::error!("this node runs on an older copy of its disk: its replicas are to be replaced");
            let node = Arc::clone(self);
            spawn::task(async move {
                if let Err(error) = node.lose_all_logs().await {
                    tracing::error!(%error, "the replicas could not be given up");
                    node.rollbacks.is_told.store(false, Ordering::Relaxed);
                }
            });
        }
    }
}
