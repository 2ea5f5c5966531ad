//! The versions that the cluster's nodes support, as announced by their replicas.

use std::sync::{Arc, Weak};
use std::time::Duration;

use group::engine::Version;
use tokio::sync::watch;

use super::Node;
use crate::spawn;
use crate::supervision::activation::{ActiveServices, Programs};

/// How often a node looks for services whose groups have activated another version.
const FOLLOW_EVERY: Duration = Duration::from_secs(1);

/// A node's view of the programs. A replica's task holds it, so that the node can be dropped.
pub(super) struct KnownPrograms(pub Weak<Node>);

impl Programs for KnownPrograms {
    fn supported(&self, group: &str, replicas: &[u64]) -> Option<Version> {
        let node = self.0.upgrade()?;
        let view = node.cluster.get()?.view();
        replicas
            .iter()
            .map(|id| view.replicas(group).find(|(_, _, replica)| replica.id == *id))
            .map(|found| found.map(|(_, _, replica)| replica.supported))
            .reduce(|one, other| Some(one?.common(other?)))?
    }

    fn active_services(&self) -> watch::Receiver<ActiveServices> {
        match self.0.upgrade() {
            Some(node) => node.active_services.subscribe(),
            None => watch::Sender::new(ActiveServices::default()).subscribe(),
        }
    }
}

impl Node {
    /// Starts to follow which versions the services have activated, once for all groups of this node. Has no effect the
    /// second time.
    pub(super) fn follow_active_services(self: &Arc<Self>) {
        if self.follows_active_services.set(()).is_ok() {
            let node = Arc::downgrade(self);
            spawn::task(async move {
                while let Some(node) = node.upgrade() {
                    let now = node.find_active_services();
                    node.active_services.send_if_modified(|known| {
                        let changed = *known != now;
                        *known = now;
                        changed
                    });
                    drop(node);
                    tokio::time::sleep(FOLLOW_EVERY).await;
                }
            });
        }
    }

    fn find_active_services(&self) -> ActiveServices {
        let services: Vec<(String, u16)> = self
            .services()
            .iter()
            .map(|(service, registered)| (service.clone(), registered.shards))
            .collect();
        let active = |service: &str, shards: u16| {
            let all = (0..shards).map(|shard| self.active_version(&format!("{service}/{shard}")));
            all.reduce(|one, other| Some(one?.common(other?)))?
        };
        services
            .into_iter()
            .filter_map(|(service, shards)| {
                active(&service, shards).map(|version| (service, version.service))
            })
            .collect()
    }

    /// The version that a group has activated, from this node's replica or from what its leader announced. `None` if unknown.
    fn active_version(&self, group: &str) -> Option<Version> {
        let own = self.with_handle(group, |handle| handle.version()).flatten();
        let announced = || {
            let view = self.cluster.get()?.view();
            view.leader(group).map(|(_, replica)| replica.version)
        };
        own.or_else(announced)
    }
}
