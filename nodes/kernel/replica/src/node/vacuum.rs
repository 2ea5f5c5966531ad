//! Vacuums on this node: see [`group::engine::Vacuum`]. The node begins those that are due in the groups that it leads, and rewrites the
//! files of each replica whose group has had one. A file beside the state names the last vacuum that is complete here, so a node that was
//! down, or that crashes meanwhile, catches up.

use consensus::blocking;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError, Weak};
use std::time::{Duration, Instant};

use futures::future::join_all;
use group::engine::Vacuum;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};
use store::Fault;
use tokio::sync::Notify;

use super::Node;
use crate::spawn;
use crate::supervision::ReplicaHandle;

const EVERY: Duration = Duration::from_secs(2);
/// The pause after a failure: the disk may be full.
const RETRY: Duration = Duration::from_secs(30);
/// The log is vacuumed at least this often, because it has entries of replicas that have left this node.
const LOG_EVERY: Duration = Duration::from_hours(12);
const DONE_FILE: &str = "vacuumed";

#[derive(Default)]
pub(super) struct Vacuums {
    started: OnceLock<()>,
    /// Requested vacuums begin without their delay.
    is_urgent: AtomicBool,
    wake: Arc<Notify>,
    failure: Mutex<Option<String>>,
}

/// The vacuums of a node's replicas.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct NodeVacuums {
    pub replicas: Vec<ReplicaVacuum>,
    /// Why the last attempt failed. It is repeated.
    pub failure: Option<String>,
    /// The folders with damaged files, which no vacuum reaches. The server fills it in.
    pub set_aside: Vec<String>,
}

/// The vacuums of a replica.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ReplicaVacuum {
    pub group: String,
    /// [`Vacuum::latest`] here; `None` if the replica is not open.
    pub latest: Option<u128>,
    /// That vacuum is complete on this node, and no other is pending.
    pub is_done: bool,
}

/// A replica as of its last applied entry. Without a newer one it is not read again.
struct Known {
    id: u64,
    applied: u64,
    vacuum: Vacuum,
    done: u128,
}

impl Node {
    /// Has no effect the second time.
    pub(super) fn start_vacuums(self: &Arc<Self>) {
        if self.vacuums.started.set(()).is_ok() {
            spawn::task(run(Arc::downgrade(self)));
        }
    }

    /// Begins the requested vacuums of the groups that this node leads, and returns how far its replicas are. May block.
    pub fn vacuum_now(&self) -> NodeVacuums {
        self.vacuums.is_urgent.store(true, Ordering::Release);
        self.vacuums.wake.notify_one();
        let replicas = self.status().into_iter().map(|status| {
            let vacuum = self.handle(&status.group).and_then(|replica| replica.vacuum());
            let is_done = vacuum.is_some_and(|vacuum| {
                !vacuum.is_pending() && vacuum.latest == self.last_vacuum(&status.group)
            });
            ReplicaVacuum { group: status.group, latest: vacuum.map(|vacuum| vacuum.latest), is_done }
        });
        let failure = self.vacuums.failure.lock().unwrap_or_else(PoisonError::into_inner).clone();
        NodeVacuums { replicas: replicas.collect(), failure, set_aside: Vec::new() }
    }

    /// The last vacuum of a group that is complete on this node. A damaged file only causes another one.
    fn last_vacuum(&self, group: &str) -> u128 {
        let text = self.options.volume.read(&self.path_of(group).join(DONE_FILE)).unwrap_or_default();
        String::from_utf8_lossy(&text).parse().unwrap_or_default()
    }

    /// Brings `known` up to date. Returns whether a replica has left the node. May block.
    fn read_vacuums(&self, known: &mut BTreeMap<String, Known>) -> bool {
        let replicas = self.handles();
        // One that is merely closed keeps its entries.
        let has_left = known
            .keys()
            .any(|group| !replicas.contains_key(group) && !self.options.log.contains_group(group));
        known.retain(|group, known| match replicas.get(group) {
            Some(replica) => replica.id == known.id,
            None => self.options.log.contains_group(group),
        });
        for (group, replica) in replicas {
            let applied = replica.applied();
            if known.get(&group).is_none_or(|known| known.applied != applied)
                && let Some(vacuum) = replica.vacuum()
            {
                let done = known.get(&group).map_or_else(|| self.last_vacuum(&group), |known| known.done);
                known.insert(group, Known { id: replica.id, applied, vacuum, done });
            }
        }
        has_left
    }

    async fn begin_vacuums(&self, known: &BTreeMap<String, Known>, is_urgent: bool) {
        for (group, Known { vacuum, .. }) in known {
            let is_due = vacuum.is_due(Timestamp::wall_clock()) || (is_urgent && vacuum.is_pending());
            let Some(replica) = self.handle(group).filter(|replica| is_due && replica.leads()) else {
                continue;
            };
            match replica.propose_vacuum().await {
                Ok(()) => {
                    // Rows may have waited behind a parked one that is dropped now.
                    replica.resume_outbox();
                    self.vacuums.wake.notify_one();
                }
                Err(why) => tracing::debug!(group, %why, "a vacuum was interrupted"),
            }
        }
    }

    /// Rewrites the files of the replicas that lack a vacuum, and then those of the log. One that fails does not hold up the others.
    async fn rewrite_files(
        &self,
        known: &mut BTreeMap<String, Known>,
        log_is_due: &mut bool,
    ) -> Result<(), String> {
        let lacking = known.iter_mut().filter(|(_, known)| known.done != known.vacuum.latest);
        let lacking: Vec<_> = lacking
            .filter_map(|(group, known)| {
                let replica = self.handle(group).filter(|replica: &ReplicaHandle| replica.id == known.id)?;
                Some((group, known, replica.consensus()?))
            })
            .collect();
        // Together, because each leader may wait for a node that is down.
        let purged = join_all(lacking.iter().map(|(_, _, consensus)| consensus.purge_whole_log())).await;
        let mut rewritten = Vec::new();
        let mut result = Ok(());
        for ((group, known, consensus), purged) in lacking.into_iter().zip(purged) {
            match if purged.is_ok() { consensus.vacuum_state().await } else { purged } {
                Ok(()) => rewritten.push((group, known)),
                Err(fault) => result = Err(format!("{group}: {fault}")),
            }
        }
        if *log_is_due || !rewritten.is_empty() {
            let log = Arc::clone(&self.options.log);
            let vacuumed = spawn::blocking(move || log.vacuum()).await;
            let vacuumed = vacuumed.unwrap_or_else(|error| Err(Fault::Io(error.to_string())));
            vacuumed.map_err(|fault| format!("the log: {fault}"))?;
            *log_is_due = false;
        }
        for (group, known) in rewritten {
            let path = self.path_of(group).join(DONE_FILE);
            let text = known.vacuum.latest.to_string();
            blocking::in_place(|| self.options.volume.create(&path)?.write_to(0, text.as_bytes()))
                .map_err(|error| format!("{group}: {error}"))?;
            known.done = known.vacuum.latest;
            tracing::info!(group, "erased data has left the disk");
        }
        result
    }
}

async fn run(weak: Weak<Node>) {
    let mut known = BTreeMap::new();
    let mut log_is_due = false;
    let mut log_vacuumed_at = Instant::now();
    let mut failed_at = None::<Instant>;
    let Some((wake, mut rounds)) = weak.upgrade().map(|node| (Arc::clone(&node.vacuums.wake), node.rounds()))
    else {
        return;
    };
    loop {
        rounds.stay_awake(failed_at.is_some());
        tokio::select! {
            biased;
            () = wake.notified() => {}
            () = rounds.next(EVERY) => {}
        }
        let Some(node) = weak.upgrade() else { return };
        let is_urgent = node.vacuums.is_urgent.swap(false, Ordering::AcqRel);
        let reading = Arc::clone(&node);
        let read = spawn::blocking(move || (reading.read_vacuums(&mut known), known)).await;
        let Ok((has_left, read)) = read else { return };
        known = read;
        if log_vacuumed_at.elapsed() > LOG_EVERY {
            (log_is_due, log_vacuumed_at) = (true, Instant::now());
        }
        log_is_due |= has_left;
        node.begin_vacuums(&known, is_urgent).await;
        if failed_at.is_some_and(|at| at.elapsed() < RETRY) && !is_urgent {
            continue;
        }
        let failure = node.rewrite_files(&mut known, &mut log_is_due).await.err();
        if let Some(why) = &failure {
            tracing::warn!(why, "erased data is still on the disk; the vacuum is repeated");
        }
        failed_at = failure.is_some().then(Instant::now);
        *node.vacuums.failure.lock().unwrap_or_else(PoisonError::into_inner) = failure;
    }
}
