//! Requests that parts of the program outside of this crate, such as the cluster API, send to other nodes. Those parts define
//! their content. Each has the credential of the node that sends it, as only nodes with the cluster's key have one.

use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use mesh::{Identity, MeshError, TrafficClass};
use protocol::{Timestamp, codec};
use serde::{Deserialize, Serialize};

use crate::cluster::transport::NODE_REQUEST;
use crate::node::Node;
use crate::tasks::TaskError;

/// Responds to the requests of other nodes.
pub type Respond = Arc<dyn Fn(Vec<u8>) -> BoxFuture<'static, Result<Vec<u8>, String>> + Send + Sync>;

#[derive(Serialize, Deserialize)]
struct Request {
    credential: String,
    bytes: Vec<u8>,
}

impl Node {
    /// Sets the handler for requests from other nodes. Call it once.
    pub fn respond_with(&self, respond: Respond) {
        let _ = self.respond.set(respond);
    }

    /// Sends a request to another node, and returns its response.
    ///
    /// # Errors
    /// When the node cannot be reached, does not respond in time, or refuses.
    pub async fn request(&self, node: &str, bytes: Vec<u8>, timeout: Duration) -> Result<Vec<u8>, TaskError> {
        let Some(cluster) = self.cluster.get() else { return Err(TaskError::Unreachable(node.to_owned())) };
        let credential = cluster.key.node_credential(&cluster.name, Timestamp::wall_clock());
        let request = codec::encode(&Request { credential, bytes });
        let sent = cluster.mesh.call(node, TrafficClass::Bulk, NODE_REQUEST, request, timeout).await;
        sent.map_err(|error| match error {
            MeshError::NoSession | MeshError::PeerLost => TaskError::Unreachable(node.to_owned()),
            MeshError::Timeout => TaskError::Timeout,
            MeshError::Refused(why) => TaskError::Refused(why),
            MeshError::Busy => TaskError::Refused(error.to_string()),
        })
    }

    pub(crate) async fn respond(&self, from: &Identity, bytes: &[u8]) -> Result<Vec<u8>, String> {
        let request: Request = codec::decode(bytes).map_err(|unreadable| unreadable.to_string())?;
        let cluster = self.cluster.get().ok_or("this node is starting")?;
        let sender = cluster.key.check_node_credential(&request.credential, Timestamp::wall_clock());
        if sender.map_err(|rejected| rejected.to_string())? != from.node {
            return Err("the credential belongs to another node".to_owned());
        }
        let respond = self.respond.get().ok_or("this node is starting")?;
        respond(request.bytes).await
    }
}
