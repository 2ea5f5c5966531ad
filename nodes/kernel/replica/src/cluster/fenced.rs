//! The fenced replicas stored on a node, and the message that exchanges them with peers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use protocol::{Timestamp, codec};
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use super::Cluster;

/// The raft ids of fenced replicas, by group.
pub(crate) type FencedReplicas = BTreeMap<String, BTreeSet<u64>>;

/// The ids of the turns that operators have skipped, by group.
pub(crate) type SkippedTurns = BTreeMap<String, BTreeSet<u64>>;

/// All fenced replicas and skipped turns stored on the sender: the decisions that cannot go through the log of a group.
#[derive(Serialize, Deserialize)]
pub(crate) struct FencedMessage {
    /// The sender's credential: a session between nodes does not authorize the message by itself.
    pub credential: String,
    pub fenced: FencedReplicas,
    pub skipped: SkippedTurns,
}

/// The known fenced replicas, and the peers with which they were exchanged.
pub(crate) struct FencementSync {
    pub fenced: watch::Sender<Arc<FencedReplicas>>,
    /// Peers whose fenced replicas are known here.
    pub synced: watch::Sender<BTreeSet<String>>,
}

impl FencementSync {
    /// Starts with the stored ones.
    pub fn new(fenced: FencedReplicas) -> Self {
        Self { fenced: watch::Sender::new(Arc::new(fenced)), synced: watch::Sender::default() }
    }

    pub fn mark_synced(&self, peer: &str) {
        self.synced.send_if_modified(|synced| synced.insert(peer.to_owned()));
    }
}

impl Cluster {
    /// The encoded [`FencedMessage`] of this node.
    pub fn fenced_message(&self, skipped: SkippedTurns) -> Vec<u8> {
        let credential = self.key.node_credential(&self.name, Timestamp::wall_clock());
        codec::encode(&FencedMessage {
            credential,
            fenced: (**self.fencing_sync.fenced.borrow()).clone(),
            skipped,
        })
    }
}
