//! The part of a mesh that a node uses, so that a simulation can connect nodes in memory.

use std::time::Duration;

use futures::future::BoxFuture;
use tokio::sync::watch;

use crate::{Fingerprint, Identity, Mesh, MeshError, Peer, TrafficClass};

/// A node's sessions with all others. The methods are those of [`Mesh`].
pub trait Link: Send + Sync + 'static {
    fn identity(&self) -> &Identity;
    fn peers(&self) -> watch::Receiver<Vec<Peer>>;
    fn deny(&self, fingerprint: Fingerprint);
    fn call<'a>(
        &'a self,
        node: &'a str,
        class: TrafficClass,
        topic: &'a str,
        bytes: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Vec<u8>, MeshError>>;
}

impl Link for Mesh {
    fn identity(&self) -> &Identity {
        self.identity()
    }

    fn peers(&self) -> watch::Receiver<Vec<Peer>> {
        self.peers()
    }

    fn deny(&self, fingerprint: Fingerprint) {
        self.deny(fingerprint);
    }

    fn call<'a>(
        &'a self,
        node: &'a str,
        class: TrafficClass,
        topic: &'a str,
        bytes: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Vec<u8>, MeshError>> {
        Box::pin(self.call(node, class, topic, bytes, timeout))
    }
}
