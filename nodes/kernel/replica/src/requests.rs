//! Serves the requests of other nodes, by topic.

use std::panic::AssertUnwindSafe;
use std::sync::{Arc, Weak};
use std::time::Instant;

use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use futures::{FutureExt, StreamExt};
use mesh::{Handler, Identity};
use protocol::codec;

use crate::cluster::batcher::{Message, Response};
use crate::cluster::status_delta::StatusDelta;
use crate::cluster::transport::{
    CALL, FENCED_REPLICAS, NODE_REQUEST, NODE_STATUS, NODE_STATUS_DELTA, RAFT, RAFT_BATCH, SNAPSHOT, TASK,
    raft_target,
};
use crate::cluster::view::NodeStatus;
use crate::node::Node;
use crate::supervision::ReplicaHandle;

/// The part of the time for a batch of consensus messages after which it is answered without the replicas that are late.
const BATCH_PART: f64 = 0.75;

struct RequestHandler(Weak<Node>);

impl Node {
    /// The handler of the mesh with which this node is [connected](Node::connect).
    pub fn handler(self: &Arc<Self>) -> Arc<dyn Handler> {
        Arc::new(RequestHandler(Arc::downgrade(self)))
    }
}

impl Handler for RequestHandler {
    fn handle<'a>(
        &'a self,
        from: &'a Identity,
        topic: &'a str,
        bytes: Vec<u8>,
        deadline: Instant,
    ) -> BoxFuture<'a, Result<Vec<u8>, String>> {
        Box::pin(async move {
            let node = self.0.upgrade().ok_or("this node is shut down")?;
            if topic.starts_with(RAFT) {
                let (group, id) = raft_target(topic).ok_or("the topic names no replica")?;
                Ok(replica(&node, group, id)?.handle(bytes).await)
            } else if topic == RAFT_BATCH {
                batch(&node, &bytes, deadline).await
            } else if let Some(group) = topic.strip_prefix(CALL) {
                call(&node, group, bytes, deadline).await
            } else if topic == NODE_STATUS {
                node_status(&node, from, codec::decode(&bytes).map_err(|unreadable| unreadable.to_string())?)
            } else if topic == NODE_STATUS_DELTA {
                node_status_delta(&node, from, &bytes)
            } else if topic == TASK {
                Ok(node.serve_task(from, &bytes).await)
            } else if topic == FENCED_REPLICAS {
                node.serve_fenced(from, &bytes).await
            } else if topic == SNAPSHOT {
                Ok(node.serve_snapshot_step(&bytes).await)
            } else if topic == NODE_REQUEST {
                node.respond(from, &bytes).await
            } else {
                Err("unknown topic".to_owned())
            }
        })
    }
}

fn replica(node: &Node, group: &str, id: u64) -> Result<consensus::Replica, String> {
    let found = |handle: &ReplicaHandle| (handle.id == id).then(|| handle.consensus());
    let found = node.with_handle(group, found).flatten().ok_or("the node has no such replica")?;
    Ok(found.ok_or("the replica is not open")?)
}

async fn batch(node: &Arc<Node>, bytes: &[u8], deadline: Instant) -> Result<Vec<u8>, String> {
    let all: Vec<Message> = codec::decode(bytes).map_err(|unreadable| unreadable.to_string())?;
    let mut responses = vec![Response::Late; all.len()];
    let handled = all.into_iter().enumerate().map(|(index, message)| async move {
        let response = match replica(node, &message.group, message.id) {
            Ok(replica) => Response::Handled(replica.handle(message.bytes.into_vec()).await.into()),
            Err(why) => Response::Refused(why),
        };
        (index, response)
    });
    let mut handled: FuturesUnordered<_> = handled.collect();
    let handle_all = async {
        while let Some((index, response)) = handled.next().await {
            responses[index] = response;
        }
    };
    // The response has to arrive before the deadline, also if a replica is late.
    let left = deadline.saturating_duration_since(Instant::now());
    let _ = tokio::time::timeout(left.mul_f64(BATCH_PART), handle_all).await;
    Ok(codec::encode(&responses))
}

async fn call(node: &Arc<Node>, group: &str, bytes: Vec<u8>, deadline: Instant) -> Result<Vec<u8>, String> {
    let serve = node.with_handle(group, |handle| Arc::clone(&handle.serve));
    let serve = serve.ok_or("the node has no replica of this group")?;
    let serving = AssertUnwindSafe(serve.serve(bytes, deadline.into())).catch_unwind();
    match serving.await {
        Ok(response) => response.map_err(|unreadable| unreadable.to_string()),
        // The call may have been applied before the panic. An error would mean that it was not: the empty response
        // leaves the outcome unknown.
        Err(_) => Ok(Vec::new()),
    }
}

fn node_status_delta(node: &Arc<Node>, from: &Identity, bytes: &[u8]) -> Result<Vec<u8>, String> {
    let delta: StatusDelta = codec::decode(bytes).map_err(|unreadable| unreadable.to_string())?;
    let earlier =
        node.cluster_view().borrow().nodes.get(&from.node).and_then(|observed| observed.status.clone());
    let status = earlier.and_then(|earlier| delta.apply_to(&earlier));
    node_status(node, from, status.ok_or("the earlier status is not known")?)
}

fn node_status(node: &Arc<Node>, from: &Identity, status: NodeStatus) -> Result<Vec<u8>, String> {
    if status.node != from.node || status.node_id != from.node_id {
        return Err("the status belongs to another node".to_owned());
    }
    node.receive_status(status);
    Ok(Vec::new())
}
