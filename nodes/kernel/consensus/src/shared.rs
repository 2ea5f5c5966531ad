//! State that the tasks of a replica share.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use store::{Fault, NodeLog, State};
use tokio::sync::{Notify, oneshot, watch};

use crate::error::{StateError, StopReason};
use crate::hibernation::Hibernation;
use crate::outgoing::OutgoingSnapshots;
use crate::types::LogId;
use crate::write_permit::{WritePermit, WritePermits};

/// Unflushed bytes at which an early flush is triggered.
const FLUSH_AT_BYTES: usize = 8 << 20;
/// Unflushed bytes at which applying waits for a flush.
const UNFLUSHED_BYTES_MAX: usize = 32 << 20;

/// Fewer unflushed bytes than this are little: applying their entries again takes some milliseconds.
const LITTLE_BYTES: usize = 1 << 20;
const LITTLE_WAITS: u32 = 5;

/// State that the tasks of a replica share.
pub(crate) struct Shared {
    pub group: Arc<str>,
    pub log: Arc<NodeLog>,
    pub state: Arc<dyn State>,
    pub write_permits: WritePermits,
    /// Term of the last applied entry. 0 if there is none.
    pub applied_term: watch::Sender<u64>,
    /// The first stop reason. It is never replaced.
    pub stopped: watch::Sender<Option<StopReason>>,
    /// Index of the next entry to apply. 0 if none is applied.
    pub applied_next: AtomicU64,
    /// Start-up is complete: peers may request snapshots.
    pub started: AtomicBool,
    /// Reads wait for a round of heartbeats.
    pub confirms_reads: AtomicBool,
    /// See [`crate::Replica::delay_elections`].
    pub elects_late: AtomicBool,
    /// See [`crate::Replica::disable_elections`].
    pub never_elects: AtomicBool,
    pub hibernation: Hibernation,
    /// Snapshots that are being sent to peers.
    pub outgoing: Arc<OutgoingSnapshots>,
    /// Notified when an early flush is needed.
    full: Notify,
    /// The index of the entry that was appended to the log last.
    pub appended: watch::Sender<u64>,
    /// Notified when `applied_next` has changed.
    applied: Notify,
}

impl Shared {
    pub(crate) fn new(
        group: Arc<str>,
        log: Arc<NodeLog>,
        state: Arc<dyn State>,
        write_permits: WritePermits,
        applied: Option<&LogId>,
    ) -> Self {
        Self {
            group,
            log,
            state,
            write_permits,
            applied_term: watch::Sender::new(applied.map_or(0, |applied| applied.leader_id.term)),
            stopped: watch::Sender::new(None),
            applied_next: AtomicU64::new(applied.map_or(0, |applied| applied.index + 1)),
            started: AtomicBool::new(false),
            confirms_reads: AtomicBool::new(false),
            elects_late: AtomicBool::new(false),
            never_elects: AtomicBool::new(false),
            hibernation: Hibernation::default(),
            outgoing: Arc::default(),
            full: Notify::new(),
            appended: watch::Sender::new(0),
            applied: Notify::new(),
        }
    }

    /// Sets the stop reason, unless there is one already.
    pub(crate) fn stop(&self, reason: StopReason) {
        let first = self.stopped.send_if_modified(|known| {
            let first = known.is_none();
            known.get_or_insert_with(|| reason.clone());
            first
        });
        if first && reason != StopReason::ShutDown {
            tracing::error!(group = %self.group, reason = %reason, "the replica has stopped");
        }
    }

    pub(crate) fn stop_reason(&self) -> Option<StopReason> {
        self.stopped.borrow().clone()
    }

    /// Records that the state has all entries before `next`.
    pub(crate) fn set_applied(&self, next: u64) {
        self.applied_next.store(next, Ordering::Release);
        self.applied.notify_one();
    }

    /// Flushes the log and then the state, so that the state on disk is never ahead of the log on disk.
    pub(crate) async fn flush(&self) -> Result<(), Fault> {
        // Before the barrier: entries that are applied while this waits must be in the log on disk, too.
        let permit = self.write_permits.acquire().await;
        barrier(&self.log).await?;
        self.write(permit, |state| state.flush()).await
    }

    /// Limits unflushed data after entries were applied: triggers a flush, or waits for one.
    pub(crate) async fn limit_unflushed(&self) -> Result<(), Fault> {
        match self.state.unflushed_bytes() {
            ..FLUSH_AT_BYTES => Ok(()),
            FLUSH_AT_BYTES..UNFLUSHED_BYTES_MAX => {
                self.full.notify_one();
                Ok(())
            }
            UNFLUSHED_BYTES_MAX.. => self.flush().await,
        }
    }

    /// Flushes the state while it changes, until a disk fails: when much is unflushed, every `every` if it is more than a little,
    /// and else every [`LITTLE_WAITS`] of these.
    pub(crate) async fn flush_periodically(&self, every: Duration) -> Fault {
        // Entries replayed at start-up are not flushed either.
        let mut flushed = None;
        let mut flushed_at = Instant::now();
        loop {
            let _ = tokio::time::timeout(every, self.full.notified()).await;
            let applied = self.applied_next.load(Ordering::Acquire);
            if flushed == Some(applied) {
                // Nothing has to be done until the state changes again.
                self.applied.notified().await;
                flushed_at = Instant::now();
                continue;
            }
            if self.state.unflushed_bytes() < LITTLE_BYTES && flushed_at.elapsed() < every * LITTLE_WAITS {
                continue;
            }
            if let Err(fault) = self.flush().await {
                return fault;
            }
            (flushed, flushed_at) = (Some(applied), Instant::now());
        }
    }

    pub(crate) async fn write<T: Send + 'static>(
        &self,
        permit: WritePermit,
        call: impl FnOnce(&dyn State) -> Result<T, Fault> + Send + 'static,
    ) -> Result<T, Fault> {
        let state = Arc::clone(&self.state);
        permit
            .run(move || call(&*state))
            .await
            .unwrap_or_else(|_| Err(Fault::Io("writing the state panicked".to_owned())))
    }
}

/// Waits until everything submitted to the log so far is on disk.
pub(crate) async fn barrier(log: &NodeLog) -> Result<(), Fault> {
    let (sender, receiver) = oneshot::channel();
    log.barrier(Box::new(move |result| {
        let _ = sender.send(result);
    }));
    receiver.await.unwrap_or_else(|_| Err(Fault::Io("the log was closed".to_owned())))
}

/// Runs state machine code. A panic in it stops this replica, not the process.
pub(crate) fn catch_panic<T>(call: impl FnOnce() -> Result<T, StateError>) -> Result<T, StopReason> {
    match catch_unwind(AssertUnwindSafe(call)) {
        Ok(Ok(value)) => Ok(value),
        Ok(Err(error)) => Err(error.into()),
        Err(panic) => Err(match panic.downcast::<Fault>() {
            Ok(fault) => StopReason::from(&*fault),
            Err(panic) => {
                let text = panic.downcast_ref::<&str>().map(|text| (*text).to_owned());
                let text = text.or_else(|| panic.downcast_ref::<String>().cloned());
                StopReason::Failed(text.unwrap_or_else(|| "a panic without a message".to_owned()))
            }
        }),
    }
}
