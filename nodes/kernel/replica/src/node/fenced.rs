//! Fenced replicas: former members of a group that was recovered without them.
//!
//! A recovery ([`Node::recover`]) leaves old replicas behind, on disks that may come back. Enough of them would form a
//! majority of the old group, elect a leader, and serve calls. Therefore the node that recovers a group stores which
//! raft ids are fenced, and nodes exchange them: at the beginning of each session, and when a node stores more. A node
//! closes its own fenced replica as soon as it receives the id, does not open it again, and routes no calls to fenced
//! replicas elsewhere; the directory deletes them. A node that starts first exchanges the ids with the peers that it
//! can reach ([`Node::sync_fenced_replicas`]).
//!
//! Raft ids are random and never used again: a fenced replica stays fenced, and no other has its id.
//!
//! Deliberately absent: protection while every node that has stored the recovery is down. An old majority cannot detect
//! it.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use mesh::{Identity, MeshError, PeerState, TrafficClass};
use protocol::{Timestamp, codec};

use super::stored::Lifecycle;
use super::{HostError, Node};
use crate::cluster::fenced::{FencedMessage, FencedReplicas};
use crate::cluster::transport::FENCED_REPLICAS;
use crate::spawn;

/// Why a fenced replica is not opened.
pub(super) const REASON: &str =
    "the group was recovered without this replica: it stays closed until the directory deletes it";
/// How long a peer may take for an exchange.
const EXCHANGE_MAX: Duration = Duration::from_secs(2);
/// The pause before a failed exchange is repeated.
const RETRY: Duration = Duration::from_millis(100);
const SINGLE_NODE: &str = "this node is not part of a cluster";

impl Node {
    /// Waits until the fenced replicas of all reachable peers are stored here, and those of this node closed; at most
    /// `timeout`. To be called before [`Node::reopen_all`], so that no fenced replica is opened.
    pub async fn sync_fenced_replicas(&self, timeout: Duration) {
        let Some(cluster) = self.cluster.get() else { return };
        let mut peers = cluster.mesh.peers();
        let mut synced = cluster.fencing_sync.synced.subscribe();
        let all = async {
            loop {
                let pending = {
                    let peers = peers.borrow_and_update();
                    let synced = synced.borrow_and_update();
                    peers.iter().any(|peer| match &peer.state {
                        PeerState::Up => !synced.contains(&peer.name),
                        PeerState::Connecting => true,
                        PeerState::Down(_) | PeerState::Refused(_) => false,
                    })
                };
                if !pending {
                    return;
                }
                let changed = tokio::select! {
                    changed = peers.changed() => changed,
                    changed = synced.changed() => changed,
                };
                if changed.is_err() {
                    return;
                }
            }
        };
        let _ = tokio::time::timeout(timeout, all).await;
    }

    pub(super) fn is_fenced(&self, group: &str, id: u64) -> Result<bool, HostError> {
        let fenced = self.stored.fenced().map_err(|error| HostError::io(group, &error))?;
        Ok(fenced.get(group).is_some_and(|ids| ids.contains(&id)))
    }

    /// Fences these replicas: stores their ids, and sends them to the peers.
    ///
    /// # Errors
    /// When they cannot be stored.
    pub(super) async fn fence(&self, group: &str, ids: BTreeSet<u64>) -> Result<(), HostError> {
        let added = self.add_fenced([(group.to_owned(), ids)].into()).await;
        added.map_err(|error| HostError::io(group, &error))
    }

    /// Stores the ids that are new. The exchange tasks then send them to the peers.
    async fn add_fenced(&self, more: FencedReplicas) -> std::io::Result<()> {
        let stored = Arc::clone(&self.stored);
        let all = spawn::blocking(move || stored.add_fenced(&more)).await;
        let all = all.unwrap_or_else(|error| Err(std::io::Error::other(error)))?;
        if let (Some(all), Some(cluster)) = (all, self.cluster.get()) {
            let all = Arc::new(all);
            cluster.fencing_sync.fenced.send_replace(Arc::clone(&all));
            self.update_view(cluster, |view| {
                view.fenced = all;
                true
            });
        }
        Ok(())
    }

    /// Stores the fenced replicas that a peer has sent, and closes those of this node.
    async fn apply_fenced(self: &Arc<Self>, peer: &str, bytes: &[u8]) -> Result<(), String> {
        let cluster = self.cluster.get().ok_or(SINGLE_NODE)?;
        let message: FencedMessage = codec::decode(bytes).map_err(|unreadable| unreadable.to_string())?;
        let sender = cluster.key.check_node_credential(&message.credential, Timestamp::wall_clock());
        if sender.map_err(|rejected| rejected.to_string())? != peer {
            return Err("the credential belongs to another node".to_owned());
        }
        let groups: Vec<String> = message.fenced.keys().cloned().collect();
        self.add_fenced(message.fenced).await.map_err(|error| error.to_string())?;
        self.add_skipped(message.skipped).await.map_err(|error| error.to_string())?;
        for group in groups {
            self.close_if_fenced(&group).await.map_err(|error| error.to_string())?;
        }
        cluster.fencing_sync.mark_synced(peer);
        Ok(())
    }

    /// Serves a peer's exchange request: the response lists the fenced replicas stored here.
    pub(crate) async fn serve_fenced(
        self: &Arc<Self>,
        from: &Identity,
        bytes: &[u8],
    ) -> Result<Vec<u8>, String> {
        self.apply_fenced(&from.node, bytes).await?;
        let cluster = self.cluster.get().ok_or(SINGLE_NODE)?;
        Ok(cluster.fenced_message(self.stored.skipped().unwrap_or_default()))
    }

    /// All raft ids of a group that this node has observed, and `own`.
    pub(super) fn observed_ids(&self, group: &str, own: u64) -> BTreeSet<u64> {
        let mut ids = BTreeSet::from([own]);
        if let Some(cluster) = self.cluster.get() {
            for (_, _, replica) in cluster.view().replicas(group) {
                ids.insert(replica.id);
                ids.extend(replica.members().map(|(id, _)| id));
            }
        }
        // 0 stands for a replica whose id is not known yet.
        ids.remove(&0);
        ids
    }

    /// Closes this node's replica of a group if it is fenced.
    async fn close_if_fenced(self: &Arc<Self>, group: &str) -> Result<(), HostError> {
        let Some(stored) = self.stored_replica(group)? else { return Ok(()) };
        let closed = self.has_failed(group);
        if closed || !self.is_fenced(group, stored.id)? {
            return Ok(());
        }
        self.change_replica(group, |node, group| async move {
            let stored = node.stored_replica(&group)?.filter(|stored| match stored.lifecycle {
                Lifecycle::Creating | Lifecycle::Active | Lifecycle::LogLost => true,
                // A replica that is being recovered gets another id; one that is being deleted is closed already.
                Lifecycle::Deleting | Lifecycle::Recovering(_) => false,
            });
            let Some(stored) = stored else { return Ok(()) };
            if node.is_fenced(&group, stored.id)? {
                tracing::error!(group, id = stored.id, "closing a fenced replica: {REASON}");
                node.close_and_wait(&group).await;
                let error = HostError::Start { group: group.clone(), why: REASON.to_owned() };
                node.set_failed(&group, stored.id, &error);
            }
            Ok(())
        })
        .await
    }
}

/// Exchanges fenced replicas with a peer: immediately, and whenever this node has stored more.
pub(super) async fn exchange_fenced(node: Arc<Node>, peer: String) {
    let Some(cluster) = node.cluster.get() else { return };
    let mut fenced = cluster.fencing_sync.fenced.subscribe();
    loop {
        fenced.mark_unchanged();
        let message = cluster.fenced_message(node.stored.skipped().unwrap_or_default());
        let response =
            cluster.mesh.call(&peer, TrafficClass::Control, FENCED_REPLICAS, message, EXCHANGE_MAX).await;
        let applied = match response {
            Ok(bytes) => node.apply_fenced(&peer, &bytes).await,
            Err(MeshError::Refused(why)) => Err(why),
            Err(error) => {
                tracing::debug!(peer, %error, "exchanging fenced replicas failed");
                tokio::time::sleep(RETRY).await;
                continue;
            }
        };
        if let Err(why) = applied {
            tracing::warn!(peer, why, "a peer refused to exchange fenced replicas");
            // Nothing more can be learned from this peer: do not wait for it.
            cluster.fencing_sync.mark_synced(&peer);
        }
        if fenced.changed().await.is_err() {
            return;
        }
    }
}
