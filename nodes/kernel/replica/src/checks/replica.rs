//! One replica's part in a check, and the results of its latest checks.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use group::engine::{AnyEngine, Checkpoint, Halt};
use serde::{Deserialize, Serialize};
use store::Fault;
use tokio::sync::mpsc;

use super::background::BackgroundReader;
use super::permit::ReadPermit;
use crate::spawn;

/// Results that are kept.
const KEPT_MAX: usize = 4;
/// Violations that are reported. A damaged table can have one for each row.
const VIOLATIONS_MAX: usize = 1000;

/// The result of one replica.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedReplica {
    /// The index of the entry as of which the state was checked.
    pub entry: u64,
    /// The number of its replicated rows.
    pub rows: u64,
    /// Their checksum. Replicas have the same state if it is the same for the same entry.
    pub checksum: u128,
    /// The violated invariants. `None` if another replica checks them.
    pub violations: Option<Vec<String>>,
    /// Differences between the state and the replica's in-memory data.
    pub memory_violations: Vec<String>,
}

/// Why a replica has no result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReplicaCheckFailure {
    /// Its state cannot be read, or is damaged.
    Damaged(String),
    /// The check was interrupted. Another one may succeed.
    Interrupted(String),
}

/// How far a check is on one replica. Sent: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReplicaCheckProgress {
    /// The entry of the check was not applied here. The last one that was.
    NotBegun {
        /// Its index.
        applied: u64,
    },
    /// The replica is reading its state.
    Running {
        /// Rows that were read.
        rows: u64,
    },
    /// The check has ended.
    Ended(Result<CheckedReplica, ReplicaCheckFailure>),
    /// The node is reading for another check.
    Waiting {
        /// Rows that were read for that one.
        rows: u64,
    },
}

/// The last checks of one replica, by id.
pub(crate) struct ReplicaChecks {
    last: Mutex<VecDeque<(u128, Arc<Run>)>>,
    permit: Arc<ReadPermit>,
}

#[derive(Default)]
struct Run {
    rows: Arc<AtomicU64>,
    result: Mutex<Option<Result<CheckedReplica, ReplicaCheckFailure>>>,
}

impl Run {
    fn result(&self) -> MutexGuard<'_, Option<Result<CheckedReplica, ReplicaCheckFailure>>> {
        self.result.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl ReplicaChecks {
    /// The replicas of a node share `permit`.
    pub fn new(permit: Arc<ReadPermit>) -> Self {
        Self { last: Mutex::default(), permit }
    }

    fn last(&self) -> MutexGuard<'_, VecDeque<(u128, Arc<Run>)>> {
        self.last.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn find(&self, id: u128) -> Option<Arc<Run>> {
        self.last().iter().find(|(of, _)| *of == id).map(|(_, run)| Arc::clone(run))
    }

    /// Records that checks begin. To be called before their entries count as applied: whoever finds them applied finds
    /// the checks.
    pub fn begin(&self, checkpoints: &[Checkpoint]) {
        let mut last = self.last();
        for checkpoint in checkpoints {
            // An entry that is applied again after a restart is checked again.
            last.retain(|(id, _)| *id != checkpoint.id);
            last.push_back((checkpoint.id, Arc::default()));
        }
        let old = last.len().saturating_sub(KEPT_MAX);
        last.drain(..old);
    }

    /// How far a check is, unless it has not begun.
    pub fn progress(&self, id: u128) -> Option<ReplicaCheckProgress> {
        let run = self.find(id)?;
        let ended = run.result().clone();
        Some(match (ended, self.permit.rows_of_other(&run.rows)) {
            (Some(result), _) => ReplicaCheckProgress::Ended(result),
            (None, Some(rows)) => ReplicaCheckProgress::Waiting { rows },
            (None, None) => ReplicaCheckProgress::Running { rows: run.rows.load(Ordering::Relaxed) },
        })
    }

    /// Ends the checks that have no result, because the replica is being closed.
    pub fn interrupt(&self) {
        for (_, run) in self.last().iter() {
            let interrupted = || Err(ReplicaCheckFailure::Interrupted("the replica was closed".to_owned()));
            run.result().get_or_insert_with(interrupted);
        }
    }
}

/// Runs checks one after the other, while the replica is open. The task may be aborted at any time.
pub(crate) async fn check_queued(
    mut queue: mpsc::UnboundedReceiver<Checkpoint>,
    engine: Arc<dyn AnyEngine>,
    replica: u64,
    checks: Arc<ReplicaChecks>,
) {
    let stop = StopOnDrop::default();
    while let Some(checkpoint) = queue.recv().await {
        let Some(run) = checks.find(checkpoint.id) else { continue };
        let permit = checks.permit.acquire(&run.rows).await;
        let engine = Arc::clone(&engine);
        let stop = Arc::clone(&stop.0);
        let checking = spawn::blocking(move || {
            let _permit = permit;
            let result = check(checkpoint, &*engine, replica, Arc::clone(&run.rows), stop);
            run.result().get_or_insert(result);
        });
        if let Err(panic) = checking.await {
            tracing::error!(%panic, "a check panicked");
        }
    }
}

/// Ends the check in progress when the task that runs checks ends. The check would keep the store open.
#[derive(Default)]
struct StopOnDrop(Arc<AtomicBool>);

impl Drop for StopOnDrop {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Release);
    }
}

fn check(
    checkpoint: Checkpoint,
    engine: &dyn AnyEngine,
    replica: u64,
    rows: Arc<AtomicU64>,
    stop: Arc<AtomicBool>,
) -> Result<CheckedReplica, ReplicaCheckFailure> {
    let Checkpoint { entry, invariants_on, clock, state, .. } = checkpoint;
    let state = BackgroundReader::new(state, rows, stop);
    let (rows, checksum) = state.checksum().map_err(Halt::Store)?;
    let violations = match invariants_on == replica {
        true => Some(shortened(engine.violations_at(&state, clock)?)),
        false => None,
    };
    state.verify_store().map_err(Halt::Store)?;
    let mut memory_violations = Vec::new();
    for part in 0.. {
        state.pause().map_err(Halt::Store)?;
        let Some(found) = engine.memory_violations(part)? else { break };
        // The engine does not tell how many rows a part has.
        state.count(1);
        memory_violations.extend(found);
    }
    Ok(CheckedReplica { entry, rows, checksum, violations, memory_violations: shortened(memory_violations) })
}

fn shortened(mut violations: Vec<String>) -> Vec<String> {
    let more = violations.len().saturating_sub(VIOLATIONS_MAX);
    if more > 0 {
        violations.truncate(VIOLATIONS_MAX);
        violations.push(format!("and {more} more"));
    }
    violations
}

impl From<Halt> for ReplicaCheckFailure {
    fn from(halt: Halt) -> Self {
        match halt {
            Halt::Store(Fault::Io(why) | Fault::DiskFull(why)) => Self::Interrupted(why),
            Halt::Replacing
            | Halt::Unsupported { .. }
            | Halt::OtherRules(_)
            | Halt::Dormant
            | Halt::Diverged
            | Halt::Outdated
            | Halt::Migration { .. } => Self::Interrupted(halt.to_string()),
            Halt::Store(Fault::Corrupt(_)) => Self::Damaged(halt.to_string()),
            Halt::Poison { why, .. } => Self::Damaged(why),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_check_that_waits_shows_the_progress_of_the_one_before_it() {
        let permit = Arc::new(ReadPermit::default());
        let [(large, first), (small, second)] = [(); 2].map(|()| {
            let checks = ReplicaChecks::new(Arc::clone(&permit));
            let run = Arc::new(Run::default());
            checks.last().push_back((1, Arc::clone(&run)));
            (checks, run)
        });
        let reading = permit.acquire(&first.rows).await;
        for rows in [256, 512] {
            first.rows.store(rows, Ordering::Relaxed);
            assert_eq!(large.progress(1), Some(ReplicaCheckProgress::Running { rows }));
            assert_eq!(small.progress(1), Some(ReplicaCheckProgress::Waiting { rows }));
        }
        drop(reading);
        let _reading = permit.acquire(&second.rows).await;
        assert_eq!(small.progress(1), Some(ReplicaCheckProgress::Running { rows: 0 }));
    }
}
