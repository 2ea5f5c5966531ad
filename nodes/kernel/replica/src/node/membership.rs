//! Exchanges node status with the other nodes, and tracks which of them are reachable.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

use mesh::{Link, MeshError, TrafficClass};
use protocol::codec;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::MissedTickBehavior;

use super::Node;
use super::clock::watch_clock;
use super::fenced::exchange_fenced;
use super::hibernation::confirm_periodically;
use crate::cluster::Cluster;
use crate::cluster::status_delta::StatusDelta;
use crate::cluster::transport::{self, NODE_STATUS, NODE_STATUS_DELTA};
use crate::cluster::view::{ClusterView, NodeInfo, NodeStatus};
use crate::cpu::{Rate, process_time};
use crate::spawn;

/// How often a node checks whether it has something to announce without a notification.
const TICK: Duration = Duration::from_millis(100);
/// The number of ticks between a node's expensive measurements, after which it announces any changes.
const TICKS_PER_STATUS: u32 = 10;
/// A node announces itself at least this often.
const ANNOUNCE_EVERY: Duration = Duration::from_secs(10);
/// Changes come in bursts. An announcement waits this long for further changes.
const BURST: Duration = Duration::from_millis(1);
/// How long a peer may take to receive an announcement.
const SEND_MAX: Duration = Duration::from_secs(2);
/// The pause before a failed announcement is sent again.
const RETRY: Duration = Duration::from_millis(100);

impl Node {
    /// Connects this node to the others over `mesh`, whose requests [`Node::handler`] must serve. From then on the node
    /// announces its status and accepts tasks. `key` is the cluster's key, which signs the node's own credential. Has
    /// no effect on a node that is connected already.
    pub fn connect(self: &Arc<Self>, mesh: impl Link, info: NodeInfo, key: token::ClusterKey) {
        // If the file cannot be read, opening the first replica reports the error.
        let fenced = self.stored.fenced().unwrap_or_default();
        if self.cluster.set(Cluster::new(Arc::new(mesh), info, key, fenced)).is_err() {
            return;
        }
        let Some(cluster) = self.cluster.get() else { return };
        cluster.run([
            spawn::task(announce(Arc::clone(self))),
            spawn::task(watch_peers(Arc::clone(self))),
            spawn::task(watch_clock(Arc::clone(self))),
            spawn::task(confirm_periodically(Arc::clone(self))),
        ]);
    }

    /// Changes the cluster view. Notifies callers that wait for a route if the location of a group has changed.
    pub(crate) fn update_view(&self, cluster: &Cluster, change: impl FnOnce(&mut ClusterView) -> bool) {
        let mut moved = false;
        cluster.view.send_if_modified(|view| {
            let view = Arc::make_mut(view);
            let changed = change(view);
            if changed {
                moved = view.update_locations(&cluster.name);
            }
            changed
        });
        if moved {
            self.route_changes.notify();
        }
    }

    /// Receives a peer's announcement.
    pub(crate) fn receive_status(self: &Arc<Self>, status: NodeStatus) {
        let Some(cluster) = self.cluster.get() else { return };
        self.check_for_rollback(cluster, &status);
        self.update_view(cluster, |view| view.update_status(status, false));
    }
}

/// Announces this node: immediately after a change of a role, and each second if anything else has changed.
async fn announce(node: Arc<Node>) {
    let Some(cluster) = node.cluster.get() else { return };
    let mut changes = node.changes.subscribe();
    let mut interval = tokio::time::interval(TICK);
    interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut sequence = 0;
    let mut ticks = 0;
    let mut disk_free_bytes = 0;
    let mut cpu_micros = Rate::default();
    let mut announced: Option<(Instant, Arc<NodeStatus>)> = None;
    loop {
        let due = tokio::select! {
            changed = changes.changed() => {
                if changed.is_err() {
                    return;
                }
                tokio::time::sleep(BURST).await;
                changes.mark_unchanged();
                true
            }
            _ = interval.tick() => {
                ticks += 1;
                let due = ticks % TICKS_PER_STATUS == 1;
                if due {
                    disk_free_bytes = measure(&node).await.unwrap_or(disk_free_bytes);
                    cpu_micros.update(process_time().as_micros());
                }
                due
            }
        };
        if !due && !node.changes_members() {
            continue;
        }
        let mut replicas = node.known_status();
        // A node of release 0.1.0 would reject the whole announcement for this field.
        let view = cluster.view();
        let mut others = view.nodes.values().filter_map(|other| other.status.as_ref());
        if others.any(|other| other.info.version == "0.1.0") {
            replicas.iter_mut().for_each(|replica| replica.cause = None);
        }
        // While a replica catches up, its progress is announced at every tick.
        let catching_up = replicas.iter().any(|replica| {
            replica.leader
                && (replica.joint
                    || replica.learners.keys().any(|id| replica.lag_of(*id).is_none_or(|lag| lag > 0)))
        });
        if !due && !catching_up {
            continue;
        }
        let status = NodeStatus {
            node: cluster.name.to_string(),
            node_id: cluster.mesh.identity().node_id,
            incarnation: cluster.incarnation,
            sequence: sequence + 1,
            info: cluster.info.clone(),
            disk_free_bytes,
            cpu_micros: cpu_micros.per_second,
            leaving: cluster.is_leaving(),
            clock_problem: crate::clock_problem(),
            replicas,
            unconnected: unconnected(&*cluster.mesh),
            failing: node.failing_checks(),
            backup: node.backup_report(),
            rolled_back: node.rollbacks.of_peers(),
            log_opened_at: node.log_opened_at,
            log_position: node.options.log.position(),
        };
        let known = announced.as_ref().filter(|(at, _)| at.elapsed() < ANNOUNCE_EVERY);
        if known.is_some_and(|(_, known)| !status.is_news_after(known)) {
            continue;
        }
        sequence += 1;
        let shared = Arc::new(status.clone());
        announced = Some((Instant::now(), Arc::clone(&shared)));
        cluster.latest_status.send_replace(Some(shared));
        node.update_view(cluster, |view| view.update_status(status, true));
    }
}

/// The peers that `mesh` does not reach directly now.
fn unconnected(mesh: &dyn Link) -> Vec<String> {
    let peers = mesh.peers();
    let peers = peers.borrow();
    let others = peers.iter().filter(|peer| !peer.name.is_empty() && !transport::is_direct(peer));
    others.map(|peer| peer.name.clone()).collect()
}

/// Takes the expensive measurements, on a thread that may block. Returns the free bytes on the disk.
async fn measure(node: &Arc<Node>) -> Option<u64> {
    let node = Arc::clone(node);
    let measured = spawn::blocking(move || {
        node.measure();
        node.options.volume.free_bytes(&node.options.data).ok()
    });
    measured.await.ok().flatten()
}

/// Follows the mesh's peers: sends announcements to those that connect, and starts elections where a lost node led.
async fn watch_peers(node: Arc<Node>) {
    let Some(cluster) = node.cluster.get() else { return };
    let mut peers = cluster.mesh.peers();
    let mut sessions: HashMap<String, (SystemTime, Session)> = HashMap::new();
    let mut unconnected_before = Vec::new();
    loop {
        let now = peers.borrow_and_update().clone();
        let mut known: HashMap<&str, &mesh::Peer> = HashMap::new();
        known.extend(now.iter().filter(|peer| !peer.name.is_empty()).map(|peer| (peer.name.as_str(), peer)));
        let lost: Vec<String> = sessions
            .iter()
            .filter(|(name, (since, _))| {
                known.get(name.as_str()).is_none_or(|peer| !transport::is_up(peer) || peer.since != *since)
            })
            .map(|(name, _)| name.clone())
            .collect();
        for name in &lost {
            sessions.remove(name);
        }
        node.update_view(cluster, |view| {
            let removed: Vec<String> = view
                .nodes
                .keys()
                .filter(|name| ***name != *cluster.name && !known.contains_key(name.as_str()))
                .cloned()
                .collect();
            removed.iter().for_each(|name| view.remove_node(name));
            for (name, peer) in &known {
                view.update_reachability(name, transport::is_up(peer), peer.since, peer.rtt);
            }
            true
        });
        let unconnected_now = unconnected(&*cluster.mesh);
        if unconnected_now != unconnected_before {
            unconnected_before = unconnected_now;
            node.changes.notify();
        }
        if !lost.is_empty() {
            node.confirm_members();
        }
        lost.iter().for_each(|name| node.replace_lost_leaders(name));
        for (name, peer) in known {
            if transport::is_up(peer) && !sessions.contains_key(name) {
                let latest = cluster.latest_status.subscribe();
                let statuses = send_statuses(Arc::clone(&cluster.mesh), name.to_owned(), latest);
                let fenced = exchange_fenced(Arc::clone(&node), name.to_owned());
                let task = spawn::task(async move {
                    tokio::join!(statuses, fenced);
                });
                sessions.insert(name.to_owned(), (peer.since, Session(task)));
            }
        }
        if peers.changed().await.is_err() {
            return;
        }
    }
}

/// The task that sends to one peer. Dropping the session aborts it.
struct Session(JoinHandle<()>);

impl Drop for Session {
    fn drop(&mut self) {
        self.0.abort();
    }
}

/// Sends this node's status to a peer, one announcement at a time. Those superseded meanwhile are skipped.
async fn send_statuses(
    mesh: Arc<dyn Link>,
    peer: String,
    mut latest: watch::Receiver<Option<Arc<NodeStatus>>>,
) {
    let mut received = None;
    loop {
        let status = latest.borrow_and_update().clone();
        if let Some(status) = status {
            if let Err(error) = send_status(&*mesh, &peer, received.take(), &status).await {
                tracing::debug!(peer, %error, "sending the node status failed");
                tokio::time::sleep(RETRY).await;
                continue;
            }
            received = Some(status);
        }
        if latest.changed().await.is_err() {
            return;
        }
    }
}

/// Sends the changes since the status that the peer has `received`, or else the whole status.
async fn send_status(
    mesh: &dyn Link,
    peer: &str,
    received: Option<Arc<NodeStatus>>,
    status: &NodeStatus,
) -> Result<(), MeshError> {
    let send = |topic, bytes| mesh.call(peer, TrafficClass::Control, topic, bytes, SEND_MAX);
    if let Some(delta) = received.and_then(|received| StatusDelta::between(&received, status)) {
        match send(NODE_STATUS_DELTA, codec::encode(&delta)).await {
            // The peer lacks the earlier status.
            Err(MeshError::Refused(_)) => {}
            sent => return sent.map(drop),
        }
    }
    send(NODE_STATUS, codec::encode(status)).await.map(drop)
}
