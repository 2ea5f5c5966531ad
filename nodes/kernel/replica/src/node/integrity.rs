//! Finds damaged data on this node's disk, even data that is never read, and sets a damaged log aside.
//!
//! A damaged state is announced with its replica's status. The directory replaces the replica while the group has a
//! majority without it; otherwise nothing is deleted, and operators see why in the status. Until then the replica serves its
//! undamaged data.
//!
//! A damaged log may lack votes and acknowledged entries of any replica of the node. In a cluster it is set aside, and all
//! replicas are closed and announced as damaged: the directory creates new ones, with new raft ids. On a single machine the
//! log stays closed, and an operator decides.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};

use store::{Fault, LocalVolume};

use super::stored::{Lifecycle, StoredReplica, StoredReplicas};
use super::{HostError, Node};
use crate::health::{Damage, DamageAdvice};
use crate::spawn;

/// Rows of a state that are verified in a step.
const STATE_ROWS: usize = 128;
/// Rows of the log that are verified in a step.
const LOG_ROWS: u64 = 16;
/// The passes over a state begin as far apart as this many steps take, a day by default. That is time for 44 million rows of a node.
const STATE_EVERY_STEPS: u32 = 345_600;
/// So many steps of a state follow each other, and their pauses too. The log has one step in that time.
const BURST: u32 = 8;
/// The steps of the log that make up for the rest of an idle node, at most.
const LOG_STEPS_MAX: u32 = 16;

/// Marks the replicas of a stopped node whose log is damaged, and sets the log aside. The replicas are not opened again:
/// they are announced as damaged, and the directory replaces them. Returns the directory with the damaged files.
///
/// # Errors
/// When a file cannot be written.
pub fn give_up_log(data: &Path, log: &Path) -> Result<PathBuf, Fault> {
    StoredReplicas::new(Arc::new(LocalVolume), data)
        .set_log_lost()
        .map_err(|error| Fault::Io(error.to_string()))?;
    store::set_log_aside(&LocalVolume, log)
}

/// Marks one replica of a stopped node as having lost its log. It stays closed until the group is recovered from it, or it is replaced.
///
/// # Errors
/// When `replicas.json` cannot be read or written.
pub fn give_up_replica(data: &Path, group: &str) -> std::io::Result<()> {
    let replicas = StoredReplicas::new(Arc::new(LocalVolume), data);
    let lost = replicas.get(group)?.map(|stored| StoredReplica { lifecycle: Lifecycle::LogLost, ..stored });
    replicas.set(group, lost)
}

/// The groups of which a stopped node of a cluster has a replica in use.
///
/// # Errors
/// When `replicas.json` cannot be read.
pub fn active_groups(data: &Path) -> std::io::Result<Vec<String>> {
    let all = StoredReplicas::new(Arc::new(LocalVolume), data).all()?.into_iter();
    Ok(all.filter(|(_, stored)| stored.lifecycle == Lifecycle::Active).map(|(group, _)| group).collect())
}

/// The ids of a group's turns that operators have skipped, in the data directory of a stopped node.
///
/// # Errors
/// When its list of replicas cannot be read.
pub fn skipped_turns(data: &Path, group: &str) -> std::io::Result<Vec<u64>> {
    let mut all = StoredReplicas::new(Arc::new(LocalVolume), data).skipped()?;
    Ok(all.remove(group).into_iter().flatten().collect())
}

impl Node {
    /// Sets the source of remedies. To be called once, before the first group is hosted.
    pub fn set_damage_advice(&self, advice: DamageAdvice) {
        let _ = self.damage_advice.set(advice);
    }

    /// The source of remedies for damage.
    pub fn damage_advice(&self) -> DamageAdvice {
        self.damage_advice.get().cloned().unwrap_or_default()
    }

    /// Starts verifying this node's stored data, unless that is already running.
    pub(super) fn start_verifying(self: &Arc<Self>) {
        if !self.verifying.swap(true, Ordering::Relaxed) {
            spawn::task(verify(Arc::downgrade(self)));
        }
    }

    /// Closes all replicas and sets the log aside, if it is damaged and other nodes have replicas.
    async fn replace_damaged_log(self: &Arc<Self>) -> Result<(), HostError> {
        let log = &self.options.log;
        let Err(fault @ Fault::Corrupt(_)) = log.health() else { return Ok(()) };
        let others = self.cluster.get().is_some_and(|cluster| cluster.view().nodes.len() > 1);
        if !others {
            return Ok(());
        }
        tracing::error!(%fault, "the log is damaged: it is set aside, and all replicas of this node are to be replaced");
        self.lose_all_logs().await?;
        let log = Arc::clone(log);
        let set_aside = spawn::blocking(move || log.set_aside()).await;
        let set_aside =
            set_aside.unwrap_or_else(|_| Err(Fault::Io("setting the log aside panicked".to_owned())));
        set_aside.map_err(|fault| HostError::store("the log", fault))
    }

    /// Closes all replicas for good, because the log is incomplete.
    pub(super) async fn lose_all_logs(self: &Arc<Self>) -> Result<(), HostError> {
        let stored = self.stored.all().map_err(|error| HostError::io("replicas.json", &error))?;
        let hosted = self.handles();
        let groups: BTreeSet<&String> = stored.keys().chain(hosted.keys()).collect();
        for group in groups {
            self.change_replica(group, |node, group| async move { node.lose_log(&group).await }).await?;
        }
        Ok(())
    }

    async fn lose_log(self: &Arc<Self>, group: &str) -> Result<(), HostError> {
        let Some(stored) = self.stored_replica(group)? else { return Ok(()) };
        if !matches!(stored.lifecycle, Lifecycle::Creating | Lifecycle::Active) {
            return Ok(());
        }
        let stored = StoredReplica { lifecycle: Lifecycle::LogLost, ..stored };
        self.store_replica(group, Some(stored)).await?;
        self.close_and_wait(group).await;
        // Announces why it is closed.
        let _ = self.start_stored(group, stored).await;
        Ok(())
    }
}

/// Verifies the states and the log, a few rows at a time, over and over until the node is dropped.
async fn verify(node: Weak<Node>) {
    let mut log_row = 0;
    let mut verified_at: HashMap<String, Instant> = HashMap::new();
    let Some((pause, mut rounds)) =
        node.upgrade().map(|node| (node.options.limits.verify_pause, node.rounds()))
    else {
        return;
    };
    loop {
        let Some(mut groups) = node.upgrade().map(|node| Vec::from_iter(node.handles().into_keys())) else {
            return;
        };
        verified_at.retain(|_, at| at.elapsed() < pause * STATE_EVERY_STEPS);
        groups.retain(|group| !verified_at.contains_key(group));
        let log_pause = if groups.is_empty() { pause * BURST } else { pause };
        rounds.stay_awake(!groups.is_empty());
        for group in groups {
            let begun = Instant::now();
            if verify_state(&node, &group, pause).await {
                verified_at.insert(group, begun);
            }
        }
        let begun = Instant::now();
        rounds.next(log_pause).await;
        let steps = (begun.elapsed().div_duration_f64(log_pause) as u32).clamp(1, LOG_STEPS_MAX);
        let Some(log) = with_sound_log(&node).await.map(|node| Arc::clone(&node.options.log)) else { return };
        let verified = spawn::blocking(move || log.verify(log_row, LOG_ROWS * u64::from(steps))).await;
        log_row = verified.ok().and_then(Result::ok).flatten().unwrap_or_default();
    }
}

/// Verifies the state of a replica. Returns whether it was read up to its end, or found to be damaged.
async fn verify_state(node: &Weak<Node>, group: &str, pause: Duration) -> bool {
    tokio::time::sleep(pause).await;
    loop {
        let state =
            with_sound_log(node).await.and_then(|node| node.with_handle(group, |handle| handle.state())?);
        let Some(state) = state else { return false };
        // Flushes wait for one step only.
        let burst = move || {
            (0..BURST).try_fold(true, |has_more, _| Ok::<_, Fault>(has_more && state.verify(STATE_ROWS)?))
        };
        match spawn::blocking(burst).await {
            Ok(Ok(true)) => tokio::time::sleep(pause * BURST).await,
            Ok(Ok(false)) => return true,
            Ok(Err(fault)) => {
                if let Some(node) = node.upgrade() {
                    let advice =
                        node.cluster.get().is_none().then(|| node.damage_advice().of(Damage::Group(group)));
                    tracing::error!(group, %fault, advice, "the state of a replica is damaged");
                    node.changes.notify();
                }
                return true;
            }
            Err(_) => return false,
        }
    }
}

/// Replaces the log if it is damaged. Returns the node if it still exists.
async fn with_sound_log(node: &Weak<Node>) -> Option<Arc<Node>> {
    let node = node.upgrade()?;
    if let Err(error) = node.replace_damaged_log().await {
        tracing::error!(%error, "the damaged log cannot be replaced yet");
    }
    Some(node)
}
