//! A node: the replicas that it hosts, and the routes to all groups.
//!
//! [`Node`] and its parts: creating and opening replicas (`hosting`, `launch`, `files`, `stored`), routes to groups
//! (`routing`), the exchange with other nodes (`membership`, `fenced`, `skipped`), changes of leaders (`succession`, `clock`),
//! checks (`integrity`, `divergence`, `rollback`, `progress`, `readiness`), and upkeep (`vacuum`, `upgrade`, `rounds`).

mod clock;
mod copies;
mod divergence;
mod fenced;
mod files;
mod hibernation;
mod hosting;
mod integrity;
mod launch;
mod membership;
mod outbox_rows;
mod progress;
mod readiness;
mod rollback;
mod rounds;
mod routing;
mod skipped;
mod stored;
mod succession;
mod upgrade;
mod vacuum;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, RwLock};
use std::time::Instant;

use group::disclosure::{Gate, Policy};
use group::{Client, Credentials, QuarantineCause, ReplicaStatus, Unavailable, Why};
use tokio::sync::{Semaphore, watch};

use crate::change_notifier::ChangeNotifier;
use crate::checks::{GroupChecks, ReadPermit};
use crate::cluster::Cluster;
use crate::cluster::view::ClusterView;
use crate::delivery_pause::DeliveryPause;
use crate::health::FailingChecks;
use crate::limits::Limits;
use crate::node_requests::Respond;
use crate::outbox::CrashFiles;
use crate::pins::Pins;
use crate::supervision::ReplicaHandle;
pub use integrity::{active_groups, give_up_log, give_up_replica, skipped_turns};
use launch::LaunchOptions;
pub use launch::Launcher;
pub use rounds::Rounds;
use stored::StoredReplicas;
pub use vacuum::{NodeVacuums, ReplicaVacuum};

/// So many states are opened at the same time. Each takes a thread, whose memory the allocator keeps for a while.
const OPENED_AT_ONCE: usize = 16;

/// A node's dependencies for hosting groups.
pub struct NodeOptions {
    /// The data directory. Stores of groups are in its subdirectory `groups/`.
    pub data: PathBuf,
    /// The file system of the data directory.
    pub volume: Arc<dyn store::Volume>,
    /// The log that all groups of the node share.
    pub log: Arc<store::NodeLog>,
    /// Verifies callers' tokens.
    pub verifier: Arc<token::Verifier>,
    /// Carries consensus messages of groups that are opened while the node is not [connected](Node::connect).
    pub network: Arc<dyn consensus::Network>,
    /// Limits of each group.
    pub limits: Limits,
    /// The cluster's epoch: 1, plus 1 for each restore.
    pub epoch: u64,
    /// Size of sled's cache for each group, in bytes.
    pub cache_bytes: u64,
    /// Whether an effect is parked when the process has died twice during it. This uses the machine's own file system, in the
    /// subdirectory `effects/`.
    pub counts_crashes: bool,
}

/// A node's groups. It is also the [`group::Placement`] by which its clients find all groups, on this node and others.
pub struct Node {
    pub(crate) options: NodeOptions,
    epoch: AtomicU64,
    heavy: Arc<group::work::FairQueue>,
    groups: RwLock<BTreeMap<String, ReplicaHandle>>,
    services: Mutex<BTreeMap<String, Registered>>,
    credentials: OnceLock<Arc<dyn Credentials>>,
    disclosures: Arc<Gate>,
    stored: Arc<StoredReplicas>,
    /// Replicas of this node that could not be opened, by group.
    failed: Mutex<BTreeMap<String, Failed>>,
    /// Whether the task that verifies stored data is running.
    verifying: AtomicBool,
    /// Serializes the changes to this node's replica of each group.
    group_locks: Mutex<BTreeMap<String, Arc<tokio::sync::Mutex<()>>>>,
    /// This node's status has changed.
    changes: Arc<ChangeNotifier>,
    /// Routes to groups may have changed.
    route_changes: ChangeNotifier,
    pub(crate) cluster: OnceLock<Cluster>,
    /// Responds to the requests of other nodes that are not for this crate.
    pub(crate) respond: OnceLock<Respond>,
    /// Whether outboxes may start deliveries and effects.
    pub(crate) delivery_pause: Arc<DeliveryPause>,
    /// States pinned for backups.
    pub(crate) pins: Pins,
    pub(crate) group_checks: GroupChecks,
    /// Set once the groups of this node are checked regularly.
    pub(crate) checks_scheduled: OnceLock<()>,
    /// Lets the node's replicas check their states one after the other.
    check_permit: Arc<ReadPermit>,
    /// Limits how many states are opened at the same time.
    opening: Arc<Semaphore>,
    write_permits: consensus::WritePermits,
    /// Set once the task that compares digests runs.
    watches_digests: OnceLock<()>,
    /// Set once the task that checks the progress of replicas runs.
    watches_progress: OnceLock<()>,
    failing: Mutex<FailingChecks>,
    backup: Mutex<Option<crate::BackupReport>>,
    created_at: Instant,
    /// All groups have had a leader, or the node has stopped waiting for them.
    has_started: AtomicBool,
    /// The position of the log when the node was created.
    log_opened_at: u64,
    rollbacks: rollback::Rollbacks,
    vacuums: vacuum::Vacuums,
    crash_files: Option<CrashFiles>,
    damage_advice: OnceLock<crate::DamageAdvice>,
}

/// A replica that could not be opened.
struct Failed {
    /// Its raft id.
    id: u64,
    why: String,
    /// Its data is damaged or missing, so that it must be replaced.
    damaged: bool,
    /// The disk has failed, so that it is opened again later.
    is_retried: bool,
    cause: Option<QuarantineCause>,
}

/// A service that the cluster has.
struct Registered {
    shards: u16,
    /// Absent when this node cannot host the service.
    launch: Option<Launcher>,
}

/// Why a group cannot be hosted.
#[derive(Debug, thiserror::Error)]
pub enum HostError {
    /// The store failed.
    #[error("the store of {group}: {fault}")]
    Store {
        /// The group.
        group: String,
        /// What failed.
        fault: store::Fault,
    },
    /// The replica's log was set aside or removed.
    #[error("the store of {group}: corrupt: its log is lost, and with it the votes it gave")]
    LogLost {
        /// The group.
        group: String,
    },
    /// The replica was still not open after a minute.
    #[error("{group} did not open in time: {why}")]
    Timeout {
        /// The group.
        group: String,
        /// The last reason.
        why: String,
    },
    /// The replica could not be started.
    #[error("{group} cannot be started: {why}")]
    Start {
        /// The group.
        group: String,
        /// The reason.
        why: String,
    },
}

impl Node {
    /// Creates a node without groups.
    pub fn new(options: NodeOptions) -> Arc<Self> {
        let stored = Arc::new(StoredReplicas::new(Arc::clone(&options.volume), &options.data));
        Arc::new(Self {
            epoch: AtomicU64::new(options.epoch),
            log_opened_at: options.log.position(),
            crash_files: options.counts_crashes.then(|| CrashFiles::new(&options.data.join("effects"))),
            options,
            heavy: Arc::default(),
            groups: RwLock::default(),
            services: Mutex::default(),
            credentials: OnceLock::new(),
            disclosures: Arc::default(),
            stored,
            failed: Mutex::default(),
            verifying: AtomicBool::new(false),
            group_locks: Mutex::default(),
            changes: Arc::default(),
            route_changes: ChangeNotifier::default(),
            cluster: OnceLock::new(),
            respond: OnceLock::new(),
            delivery_pause: Arc::default(),
            pins: Pins::default(),
            group_checks: GroupChecks::default(),
            checks_scheduled: OnceLock::new(),
            check_permit: Arc::default(),
            opening: Arc::new(Semaphore::new(OPENED_AT_ONCE)),
            write_permits: consensus::WritePermits::default(),
            watches_digests: OnceLock::new(),
            watches_progress: OnceLock::new(),
            failing: Mutex::default(),
            backup: Mutex::default(),
            rollbacks: rollback::Rollbacks::default(),
            vacuums: vacuum::Vacuums::default(),
            created_at: Instant::now(),
            has_started: AtomicBool::new(false),
            damage_advice: OnceLock::new(),
        })
    }

    /// Sets the cluster's epoch, where it becomes known after the start. Applies to groups that are opened afterwards.
    pub fn set_epoch(&self, epoch: u64) {
        self.epoch.store(epoch, Ordering::Release);
    }

    fn epoch(&self) -> u64 {
        self.epoch.load(Ordering::Acquire)
    }

    /// A client for all groups.
    pub fn client(self: &Arc<Self>) -> Client {
        Client::new(Arc::<Self>::clone(self))
    }

    /// Sets the source of this node's service tokens. To be called once, before the first group is hosted.
    pub fn set_credentials(&self, credentials: Arc<dyn Credentials>) {
        let _ = self.credentials.set(credentials);
    }

    /// See [`Gate::set_policy`].
    pub fn watch_disclosures(&self, policy: Arc<dyn Policy>) {
        self.disclosures.set_policy(policy);
    }

    pub(crate) fn credentials(&self) -> Option<&Arc<dyn Credentials>> {
        self.credentials.get()
    }

    /// Registers a service with its number of shards in the cluster. Opens nothing.
    pub fn register(&self, shards: u16, launcher: Launcher) {
        self.services().insert(launcher.service().to_owned(), Registered { shards, launch: Some(launcher) });
    }

    /// Registers a service that this node cannot host: its shards are called on other nodes.
    pub fn register_remote(&self, service: &str, shards: u16) {
        let mut services = self.services();
        let launch = services.remove(service).and_then(|registered| registered.launch);
        services.insert(service.to_owned(), Registered { shards, launch });
    }

    /// Opens a group on a single node, with this node's replica as its only voter. In a cluster, use [`Node::open`].
    ///
    /// # Errors
    /// When the store cannot be opened, or the state cannot be read. The group is quarantined then: calls to it fail, and
    /// [`Node::status`] names the reason.
    ///
    /// # Panics
    /// When the node has no credentials yet.
    pub async fn host(
        self: &Arc<Self>,
        shard: u16,
        shards: u16,
        launcher: Launcher,
    ) -> Result<(), HostError> {
        let service = launcher.service();
        self.register_remote(service, shards);
        let group = format!("{service}/{shard}");
        let hosted = match LaunchOptions::single_node(self, &group, &launcher).await {
            Ok(options) => launcher.launch(Arc::clone(self), options).await,
            Err(error) => Err(error),
        };
        hosted.inspect_err(|error| self.set_failed(&group, 1, error))
    }

    fn insert(&self, group: &str, handle: ReplicaHandle) {
        self.groups.write().unwrap_or_else(PoisonError::into_inner).insert(group.to_owned(), handle);
        self.notify();
    }

    /// Removes a replica from the node, and closes it.
    async fn close(&self, group: &str) -> Option<ReplicaHandle> {
        let handle = self.groups.write().unwrap_or_else(PoisonError::into_inner).remove(group)?;
        self.notify();
        handle.close().await;
        Some(handle)
    }

    /// Records that a replica of this node could not be opened. It is announced as quarantined.
    fn set_failed(&self, group: &str, id: u64, error: &HostError) {
        let (damaged, is_retried, cause) = match error {
            HostError::Store { fault: store::Fault::Corrupt(_), .. } => (true, false, None),
            HostError::LogLost { .. } => (true, false, Some(QuarantineCause::LogLost)),
            HostError::Store { .. } => (false, true, Some(QuarantineCause::Disk)),
            HostError::Timeout { .. } => (false, true, None),
            HostError::Start { .. } => (false, false, None),
        };
        self.failed()
            .insert(group.to_owned(), Failed { id, why: error.to_string(), damaged, is_retried, cause });
        self.changes.notify();
    }

    fn clear_failed(&self, group: &str) {
        self.failed().remove(group);
    }

    fn has_failed(&self, group: &str) -> bool {
        self.failed().contains_key(group)
    }

    fn is_retried(&self, group: &str) -> bool {
        self.failed().get(group).is_some_and(|failed| failed.is_retried)
    }

    fn failed(&self) -> MutexGuard<'_, BTreeMap<String, Failed>> {
        self.failed.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn notify(&self) {
        self.changes.notify();
        self.route_changes.notify();
    }

    /// Statistics of the log that all groups of this node share.
    pub fn log_stats(&self) -> store::LogStats {
        self.options.log.stats()
    }

    /// Whether the log accepts writes.
    pub fn log_is_healthy(&self) -> bool {
        self.options.log.health().is_ok()
    }

    /// The size of each group's changes that are in the log and not yet in its state on disk.
    pub fn unflushed_bytes(&self) -> Vec<(String, usize)> {
        let all = self.handles().into_iter();
        all.filter_map(|(group, handle)| Some((group, handle.state()?.unflushed_bytes()))).collect()
    }

    /// The status of each replica of this node.
    pub fn status(&self) -> Vec<ReplicaStatus> {
        self.measure();
        self.known_status()
    }

    fn measure(&self) {
        self.handles().values().for_each(|handle| handle.measure());
    }

    /// Whether this node leads a group that has learners, or whose voters are changing.
    fn changes_members(&self) -> bool {
        let groups = self.groups.read().unwrap_or_else(PoisonError::into_inner);
        groups.values().filter_map(|handle| handle.consensus()).any(|consensus| consensus.changes_members())
    }

    /// The status of each replica, with the costly parts as measured last.
    pub(crate) fn known_status(&self) -> Vec<ReplicaStatus> {
        let mut all: Vec<ReplicaStatus> = self.handles().values().map(|handle| handle.status()).collect();
        for replica in all.iter_mut().filter(|replica| self.is_left_behind(replica)) {
            replica.damaged = Some("it has missed the barrier of an upgrade".to_owned());
        }
        all.extend(self.failed().iter().map(|(group, failed)| ReplicaStatus {
            group: group.clone(),
            id: failed.id,
            quarantined: Some(failed.why.clone()),
            damaged: failed.damaged.then(|| failed.why.clone()),
            cause: failed.cause,
            ..ReplicaStatus::default()
        }));
        all.sort_by(|one, other| one.group.cmp(&other.group));
        all
    }

    /// Retries or drops a parked outbox row. To be called on the node that leads the group.
    ///
    /// # Errors
    /// When the group is not on this node, or not available.
    pub async fn release_row(&self, group: &str, row: u64, retry: bool) -> Result<(), Unavailable> {
        let handle = self.hosted(group)?;
        handle.release_row(row, retry).await?;
        handle.resume_outbox();
        Ok(())
    }

    /// Releases a group's effects, which wait after a restore. To be called on the node that leads the group.
    ///
    /// # Errors
    /// When the group is not on this node, or not available.
    pub async fn release_effects(&self, group: &str) -> Result<(), Unavailable> {
        let handle = self.hosted(group)?;
        handle.release_effects().await?;
        handle.resume_outbox();
        Ok(())
    }

    fn hosted(&self, group: &str) -> Result<ReplicaHandle, Unavailable> {
        self.handle(group).ok_or_else(|| Unavailable::new(Why::NoService(group.to_owned())))
    }

    /// The cluster view, as it changes. It stays empty on a single node.
    pub fn cluster_view(&self) -> watch::Receiver<Arc<ClusterView>> {
        match self.cluster.get() {
            Some(cluster) => cluster.view.subscribe(),
            None => watch::Sender::new(Arc::default()).subscribe(),
        }
    }

    /// Transfers leadership to other nodes, then closes all replicas and flushes their states.
    pub async fn shutdown(&self) {
        self.transfer_leadership().await;
        self.pins.clear();
        self.failed().clear();
        let groups = std::mem::take(&mut *self.groups.write().unwrap_or_else(PoisonError::into_inner));
        futures::future::join_all(groups.values().map(ReplicaHandle::close)).await;
        if let Some(cluster) = self.cluster.get() {
            cluster.stop();
        }
    }

    /// All replicas of this node, by group.
    pub(crate) fn handles(&self) -> BTreeMap<String, ReplicaHandle> {
        self.groups.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub(crate) fn handle(&self, group: &str) -> Option<ReplicaHandle> {
        self.with_handle(group, ReplicaHandle::clone)
    }

    /// As [`Node::handle`], without a clone. `read` must not block.
    pub(crate) fn with_handle<T>(&self, group: &str, read: impl FnOnce(&ReplicaHandle) -> T) -> Option<T> {
        self.groups.read().unwrap_or_else(PoisonError::into_inner).get(group).map(read)
    }

    fn launch_of(&self, group: &str) -> Option<Launcher> {
        let service = group.split('/').next().unwrap_or_default();
        self.services().get(service).and_then(|registered| registered.launch.clone())
    }

    fn shards_of(&self, service: &str) -> Option<u16> {
        self.services().get(service).map(|registered| registered.shards)
    }

    fn services(&self) -> MutexGuard<'_, BTreeMap<String, Registered>> {
        self.services.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn group_lock(&self, group: &str) -> Arc<tokio::sync::Mutex<()>> {
        let mut locks = self.group_locks.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(locks.entry(group.to_owned()).or_default())
    }
}
