//! Heartbeats of all groups to one node, in one message.
//!
//! Every group's leader sends heartbeats to every replica, five times a second and all at the same time
//! (`consensus/src/heartbeat.rs`). Sent as separate messages, they were most of a quiet node's work.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use consensus::NetworkError;
use mesh::{Mesh, MeshError, TrafficClass};
use protocol::codec;
use serde::{Deserialize, Serialize};
use tokio::sync::oneshot;

use super::transport::{HEARTBEATS, count, network_error, send};

/// How long the first heartbeat waits for others.
const COLLECT: Duration = Duration::from_millis(1);
/// Heartbeats in one message.
const MESSAGE_MAX: usize = 500;
/// After a node has refused a message of heartbeats, it gets them one by one for this long: its program may be an older one.
const SINGLE: Duration = Duration::from_secs(30);

/// A heartbeat for one replica.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Heartbeat {
    pub group: String,
    /// Raft id of the replica.
    pub id: u64,
    pub bytes: Vec<u8>,
}

/// The responses to a message of heartbeats are in the order of these.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum HeartbeatResponse {
    Handled(Vec<u8>),
    /// The node has no such replica, or it is not open.
    Refused(String),
    /// The replica did not respond in time. The others did not wait for it.
    Late,
}

struct Waiting {
    heartbeat: Heartbeat,
    timeout: Duration,
    respond: oneshot::Sender<Result<Vec<u8>, NetworkError>>,
}

#[derive(Default)]
struct Peer {
    waiting: Vec<Waiting>,
    refused: Option<Instant>,
}

/// Collects the heartbeats to each node. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Heartbeats {
    mesh: Mesh,
    peers: Arc<Mutex<HashMap<String, Peer>>>,
}

impl Heartbeats {
    pub fn new(mesh: Mesh) -> Self {
        Self { mesh, peers: Arc::default() }
    }

    fn peers(&self) -> MutexGuard<'_, HashMap<String, Peer>> {
        self.peers.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sends a heartbeat with the others to the same node, and returns the replica's response.
    pub async fn send(
        &self,
        node: &str,
        heartbeat: Heartbeat,
        timeout: Duration,
    ) -> Result<Vec<u8>, NetworkError> {
        let (respond, response) = oneshot::channel();
        self.add(node, Waiting { heartbeat, timeout, respond });
        response.await.unwrap_or_else(|_| Err(NetworkError::Failed("the heartbeat was not sent".to_owned())))
    }

    fn add(&self, node: &str, waiting: Waiting) {
        let mut peers = self.peers();
        let peer = peers.entry(node.to_owned()).or_default();
        peer.waiting.push(waiting);
        let (heartbeats, node) = (self.clone(), node.to_owned());
        match peer.waiting.len() {
            1 => {
                tokio::spawn(async move {
                    tokio::time::sleep(COLLECT).await;
                    let (all, single) = heartbeats.take(&node);
                    heartbeats.deliver(&node, all, single).await;
                });
            }
            MESSAGE_MAX.. => {
                let all = std::mem::take(&mut peer.waiting);
                let single = peer.gets_single();
                tokio::spawn(async move { heartbeats.deliver(&node, all, single).await });
            }
            _ => {}
        }
    }

    fn take(&self, node: &str) -> (Vec<Waiting>, bool) {
        let mut peers = self.peers();
        let peer = peers.entry(node.to_owned()).or_default();
        (std::mem::take(&mut peer.waiting), peer.gets_single())
    }

    async fn deliver(&self, node: &str, all: Vec<Waiting>, single: bool) {
        let Some(timeout) = all.iter().map(|waiting| waiting.timeout).min() else { return };
        if single {
            return self.deliver_single(node, all);
        }
        let bytes = codec::encode(&all.iter().map(|waiting| &waiting.heartbeat).collect::<Vec<_>>());
        let responses = match self.mesh.call(node, TrafficClass::Control, HEARTBEATS, bytes, timeout).await {
            Ok(bytes) => codec::decode::<Vec<HeartbeatResponse>>(&bytes).unwrap_or_default(),
            Err(MeshError::Refused(why)) => {
                tracing::debug!(node, why, "a node refused heartbeats of several groups in one message");
                self.peers().entry(node.to_owned()).or_default().refused = Some(Instant::now());
                return self.deliver_single(node, all);
            }
            Err(error) => {
                count(&error);
                let error = network_error(error);
                all.into_iter().for_each(|waiting| drop(waiting.respond.send(Err(error.clone()))));
                return;
            }
        };
        // Without a response, `respond` is dropped, and the heartbeat counts as failed.
        for (waiting, response) in all.into_iter().zip(responses) {
            let _ = waiting.respond.send(match response {
                HeartbeatResponse::Handled(bytes) => Ok(bytes),
                HeartbeatResponse::Refused(why) => Err(NetworkError::Unreachable(why)),
                HeartbeatResponse::Late => Err(NetworkError::Timeout),
            });
        }
    }

    /// Sends each heartbeat in a message of its own.
    fn deliver_single(&self, node: &str, all: Vec<Waiting>) {
        for Waiting { heartbeat, timeout, respond } in all {
            let (mesh, node) = (self.mesh.clone(), node.to_owned());
            tokio::spawn(async move {
                let Heartbeat { group, id, bytes } = heartbeat;
                let _ =
                    respond.send(send(&mesh, TrafficClass::Control, id, &node, &group, bytes, timeout).await);
            });
        }
    }
}

impl Peer {
    fn gets_single(&self) -> bool {
        self.refused.is_some_and(|at| at.elapsed() < SINGLE)
    }
}

#[cfg(test)]
mod tests;
