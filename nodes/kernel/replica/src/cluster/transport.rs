//! Carries consensus messages and calls to other nodes over the mesh, and names the topics of all requests between
//! nodes.

use std::sync::Arc;
use std::time::Duration;

use consensus::{Lane, NetworkError, RaftNode};
use futures::future::BoxFuture;
use group::TransportError;
use mesh::{Link, MeshError, TrafficClass};

use super::batcher::{Batcher, Message};

/// Consensus messages: `raft/GROUP/ID`. The target's raft id is part of the topic, so that a message never reaches a
/// later replica of the group on the same node.
pub(crate) const RAFT: &str = "raft/";
/// Calls to a group: `call/GROUP`.
pub(crate) const CALL: &str = "call/";
/// [`crate::Task`]s of the directory.
pub(crate) const TASK: &str = "task";
/// [`crate::NodeStatus`] announcements.
pub(crate) const NODE_STATUS: &str = "node-status";
/// The same as [`super::status_delta::StatusDelta`]s.
pub(crate) const NODE_STATUS_DELTA: &str = "node-status-delta";
/// The fenced replicas stored on a node.
pub(crate) const FENCED_REPLICAS: &str = "fenced-replicas";
/// Steps of a cluster snapshot.
pub(crate) const SNAPSHOT: &str = "cluster-snapshot";
/// Requests of parts outside of this crate: [`crate::Node::request`].
pub(crate) const NODE_REQUEST: &str = "node-request";

/// Consensus [`Message`]s of several groups.
pub(crate) const RAFT_BATCH: &str = "raft-batch";

pub(crate) struct MeshTransport {
    mesh: Arc<dyn Link>,
    batcher: Batcher,
}

impl MeshTransport {
    pub fn new(mesh: Arc<dyn Link>) -> Self {
        Self { batcher: Batcher::new(Arc::clone(&mesh)), mesh }
    }
}

pub(crate) fn network_error(error: MeshError) -> NetworkError {
    match error {
        MeshError::NoSession | MeshError::Busy | MeshError::Refused(_) => {
            NetworkError::Unreachable(error.to_string())
        }
        MeshError::PeerLost => NetworkError::Failed(error.to_string()),
        MeshError::Timeout => NetworkError::Timeout,
    }
}

/// Counts a failed call to another node.
pub(crate) fn count(error: &MeshError) {
    let reason = match error {
        MeshError::NoSession => "not connected",
        MeshError::Busy => "busy",
        MeshError::Timeout => "timeout",
        MeshError::PeerLost => "connection lost",
        MeshError::Refused(_) => "refused",
    };
    metrics::counter!("auberge_link_failures_total", "reason" => reason).increment(1);
}

/// The group and the raft id to which a consensus message is addressed.
pub(crate) fn raft_target(topic: &str) -> Option<(&str, u64)> {
    let (group, id) = topic.strip_prefix(RAFT)?.rsplit_once('/')?;
    Some((group, u64::from_str_radix(id, 16).ok()?))
}

impl consensus::Network for MeshTransport {
    fn call<'a>(
        &'a self,
        lane: Lane,
        target: u64,
        member: &'a RaftNode,
        group: &'a str,
        bytes: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Vec<u8>, NetworkError>> {
        let class = match lane {
            Lane::Appends | Lane::Heartbeats => {
                let message = Message { group: group.to_owned(), id: target, bytes: bytes.into() };
                return Box::pin(self.batcher.send(lane, &member.node, message, timeout));
            }
            Lane::Urgent => TrafficClass::Control,
            Lane::Bulk => TrafficClass::Bulk,
        };
        Box::pin(async move {
            let topic = format!("{RAFT}{group}/{target:x}");
            self.mesh
                .call(&member.node, class, &topic, bytes, timeout)
                .await
                .inspect_err(count)
                .map_err(network_error)
        })
    }
}

impl group::Transport for MeshTransport {
    fn call<'a>(
        &'a self,
        node: &'a str,
        group: &'a str,
        bytes: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Vec<u8>, TransportError>> {
        Box::pin(async move {
            let topic = format!("{CALL}{group}");
            let sent = self.mesh.call(node, TrafficClass::Interactive, &topic, bytes, timeout).await;
            sent.inspect_err(count).map_err(|error| match error {
                MeshError::NoSession | MeshError::Refused(_) => TransportError::NotSent(error.to_string()),
                MeshError::Busy => TransportError::Busy,
                MeshError::PeerLost => TransportError::Lost,
                MeshError::Timeout => TransportError::Timeout,
            })
        })
    }
}

/// Whether a peer has a session.
pub(crate) fn is_up(peer: &mesh::Peer) -> bool {
    peer.state == mesh::PeerState::Up
}

/// Whether a peer has a session that no other node forwards.
pub(crate) fn is_direct(peer: &mesh::Peer) -> bool {
    is_up(peer) && peer.through.is_none()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_raft_topic_names_the_group_and_the_replica() {
        let topic = format!("{RAFT}reservations/3/{:x}", 77);
        assert_eq!(raft_target(&topic), Some(("reservations/3", 77)));
        for topic in ["raft/", "raft/7", "raft/till/0/", "raft/till/0/g", "call/till/0"] {
            assert!(raft_target(topic).is_none_or(|(group, _)| !group.contains('/')), "{topic}");
        }
    }
}
