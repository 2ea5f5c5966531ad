//! The log that all replicas of a node share, so that one fsync serves all of them.
//!
//! Each flush writes one row, which contains all records that groups submitted since the previous flush (batches of
//! entries, truncations, purges, votes, committed marks). An index in memory locates the live records of each group.
//! Opening the log replays the rows in order.
//!
//! Invariants:
//! - rows are numbered without gaps. Only the oldest are removed, and each row contains the number of the oldest row
//!   that was needed when it was written. Removing a row therefore never exposes an older row whose content it
//!   superseded;
//! - an old row that is still needed is freed by relocating its live records into the row that is being written.
//!   Which records are live is decided under the lock that also takes the queue, so that a relocated record never
//!   restores truncated entries;
//! - after a failure, no write is acknowledged until the log is reopened ([`NodeLog::reopen`]), because the content of
//!   the disk is unknown. A group whose records may have been lost submits nothing more until it has read the log again
//!   ([`NodeLog::attach`]): its next record could leave a gap.
//!
//! Records are opaque bytes here.

mod flusher;
mod frame;
mod index;
mod record;
mod segment;
mod segments;
mod storage;
mod summary;

#[cfg(test)]
mod tests;
mod vacuum;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

pub use record::Record;
pub use segments::{SegmentLogStorage, set_log_aside};
pub use storage::{LogStorage, MemoryLogStorage, ReadRow, UnsyncedLogStorage};
pub use summary::LogSummary;

use crate::fault::Fault;
use crate::volume::LocalVolume;
use flusher::{Flusher, Job};
use index::{Index, Location};

/// Called once a record is on disk, or with the fault that prevents it. Runs on the log's own thread, so it must be
/// short.
pub type Done = Box<dyn FnOnce(Result<(), Fault>) + Send>;

/// How often a reader retries if a row was relocated meanwhile.
const READ_ATTEMPTS: usize = 16;

/// Settings of the log.
#[derive(Debug, Clone)]
pub struct LogSettings {
    /// How long a record without a callback may stay in memory only.
    pub linger: Duration,
    /// Below this many bytes of rows, no records are relocated.
    pub compaction_floor_bytes: u64,
    /// Bytes that are relocated per flush at most, rounded up to a record.
    pub compaction_step_bytes: u64,
}

impl Default for LogSettings {
    fn default() -> Self {
        Self {
            linger: Duration::from_millis(20),
            compaction_floor_bytes: 16 << 20,
            compaction_step_bytes: 512 << 10,
        }
    }
}

/// Statistics of the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct LogStats {
    /// Rows written since the log was opened. Equals the number of fsyncs.
    pub flushes: u64,
    /// Records written since the log was opened.
    pub records: u64,
    /// Current number of rows.
    pub rows: u64,
    /// Size of the rows, in bytes.
    pub bytes: u64,
    /// Size of the live records, in bytes.
    pub live_bytes: u64,
}

/// Consecutive entries of a group, as they were submitted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Chunk {
    /// Index of the first entry in `bytes`.
    pub first: u64,
    /// Number of valid entries in `bytes`. Later ones were truncated.
    pub count: u32,
    /// The submitted bytes.
    pub bytes: Arc<[u8]>,
}

/// The shared log of a node. See the module documentation.
#[derive(derive_more::Debug)]
#[debug("NodeLog({:?})", self.stats())]
pub struct NodeLog {
    shared: Arc<Shared>,
    flusher: Mutex<Option<JoinHandle<()>>>,
    /// Instead of a thread: see [`NodeLog::stepped`].
    steps: Option<Mutex<Flusher>>,
    /// Serializes reopening and vacuuming.
    reopening: Mutex<()>,
}

pub(crate) struct Shared {
    pub(crate) state: Mutex<LogState>,
    pub(crate) wake: Condvar,
    pub(crate) storage: Arc<dyn LogStorage>,
    pub(crate) settings: LogSettings,
    pub(crate) flushes: AtomicU64,
    pub(crate) records: AtomicU64,
}

/// The queue and the index change together, under one lock: the index always equals the result of replaying the rows
/// and the queue.
#[derive(Default)]
pub(crate) struct LogState {
    pub(crate) index: Index,
    pub(crate) queue: Vec<Job>,
    /// Number of queued items with a callback.
    pub(crate) awaited: usize,
    pub(crate) failed: Option<Fault>,
    /// When a row could not be written, and why, until one is written again.
    pub(crate) failing: Option<(Instant, Fault)>,
    pub(crate) closing: bool,
    /// During [`NodeLog::vacuum`]: the live records of all rows before this one are relocated.
    pub(crate) relocated_before: u64,
    /// Since when a row is being written.
    pub(crate) writing: Option<Instant>,
    /// How often the log was reopened after a failure.
    reopened: u64,
    /// `reopened`, when a group was attached last. 0 for the others.
    attached: BTreeMap<Arc<str>, u64>,
    /// See [`NodeLog::set_flushed`].
    flushed: BTreeMap<Arc<str>, (u64, Arc<[u8]>)>,
}

impl LogState {
    /// Why a record of `group`, or a barrier, is refused.
    fn refuses(&self, record: Option<&(Arc<str>, Record)>) -> Option<Fault> {
        if self.closing {
            return Some(closed());
        }
        if let Some(fault) = &self.failed {
            return Some(fault.clone());
        }
        match record {
            // Supersedes everything that was lost.
            None | Some((_, Record::Drop)) => None,
            Some((group, _)) => {
                let attached = self.attached.get(group).copied().unwrap_or_default();
                (attached < self.reopened).then(|| {
                    Fault::Io(format!(
                        "the log was reopened after a failure, and {group} has not read it since"
                    ))
                })
            }
        }
    }
}

impl Shared {
    fn open(storage: Arc<dyn LogStorage>, settings: LogSettings) -> Result<Arc<Self>, Fault> {
        let state = Mutex::new(LogState { index: index::replay(&*storage)?, ..LogState::default() });
        Ok(Arc::new(Self {
            state,
            wake: Condvar::new(),
            storage,
            settings,
            flushes: 0.into(),
            records: 0.into(),
        }))
    }

    pub(crate) fn lock(&self) -> MutexGuard<'_, LogState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Makes the log fail: nothing more is accepted or acknowledged until it is reopened.
    pub(crate) fn fail(&self, fault: &Fault) {
        let left = {
            let mut state = self.lock();
            state.failed.get_or_insert_with(|| fault.clone());
            state.failing.get_or_insert_with(|| (Instant::now(), fault.clone()));
            state.awaited = 0;
            std::mem::take(&mut state.queue)
        };
        left.into_iter().filter_map(|job| job.done).for_each(|done| done(Err(fault.clone())));
    }
}

impl NodeLog {
    /// Opens the log in `dir`, and creates it if missing.
    ///
    /// # Errors
    /// [`Fault::Io`] if the file system fails; [`Fault::Corrupt`] if rows are damaged or missing.
    pub fn open(dir: &Path, settings: LogSettings) -> Result<Arc<Self>, Fault> {
        Self::with_storage(Arc::new(SegmentLogStorage::open(Arc::new(LocalVolume), dir)?), settings)
    }

    /// Opens a log on the given storage.
    ///
    /// # Errors
    /// As [`NodeLog::open`].
    pub fn with_storage(storage: Arc<dyn LogStorage>, settings: LogSettings) -> Result<Arc<Self>, Fault> {
        let shared = Shared::open(storage, settings)?;
        let own = Arc::clone(&shared);
        let flusher = std::thread::Builder::new()
            .name("log".to_owned())
            .spawn(move || flusher::run(&own))
            .map_err(|error| Fault::Io(format!("cannot start the thread of the log: {error}")))?;
        Ok(Arc::new(Self {
            shared,
            flusher: Mutex::new(Some(flusher)),
            steps: None,
            reopening: Mutex::default(),
        }))
    }

    /// Opens a log without a thread, for a simulation: its owner calls [`NodeLog::begin_write`] and [`NodeLog::finish_write`].
    ///
    /// # Errors
    /// As [`NodeLog::open`].
    pub fn stepped(storage: Arc<dyn LogStorage>, settings: LogSettings) -> Result<Arc<Self>, Fault> {
        let shared = Shared::open(storage, settings)?;
        let steps = Some(Mutex::default());
        Ok(Arc::new(Self { shared, flusher: Mutex::default(), steps, reopening: Mutex::default() }))
    }

    /// Begins a row of a stepped log, if records are queued. Returns whether a row is begun.
    pub fn begin_write(&self) -> bool {
        self.steps().is_some_and(|mut flusher| flusher.begin(self.shared.lock()))
    }

    /// Completes the row that is begun.
    pub fn finish_write(&self) {
        if let Some(mut flusher) = self.steps() {
            flusher.finish(&self.shared);
        }
    }

    fn steps(&self) -> Option<MutexGuard<'_, Flusher>> {
        self.steps.as_ref().map(|flusher| flusher.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Submits a record of `group`. It is readable at once. `done`, if given, is called once it is on disk. Records
    /// are written in the order of submission. A record without a callback is written with the next one that has one,
    /// or after [`LogSettings::linger`].
    pub fn submit(&self, group: &Arc<str>, record: Record, done: Option<Done>) {
        self.enqueue(Some((Arc::clone(group), record)), done);
    }

    /// Calls `done` once everything submitted before is on disk.
    pub fn barrier(&self, done: Done) {
        self.enqueue(None, Some(done));
    }

    /// Blocking version of [`NodeLog::barrier`], for threads that may block.
    ///
    /// # Errors
    /// If the log has failed.
    pub fn sync(&self) -> Result<(), Fault> {
        let (sender, receiver) = std::sync::mpsc::sync_channel(1);
        self.barrier(Box::new(move |result| {
            let _ = sender.send(result);
        }));
        while self.begin_write() {
            self.finish_write();
        }
        receiver.recv().unwrap_or_else(|_| Err(closed()))
    }

    fn enqueue(&self, record: Option<(Arc<str>, Record)>, done: Option<Done>) {
        let mut state = self.shared.lock();
        if let Some(fault) = state.refuses(record.as_ref()) {
            drop(state);
            if let Some(done) = done {
                done(Err(fault));
            }
            return;
        }
        let record = record.map(|(group, record)| {
            if matches!(record, Record::Drop) {
                state.flushed.remove(&group);
            }
            let sequence = state.index.accept(&group, &record);
            (group, record, sequence)
        });
        let first = state.queue.is_empty();
        let urgent = done.is_some();
        state.awaited += usize::from(urgent);
        state.queue.push(Job { record, done });
        drop(state);
        if first || urgent {
            self.shared.wake.notify_one();
        }
    }

    /// The entries of `group` with indexes from `from` to `to` (exclusive), as the chunks that contain them. The
    /// first chunk may begin earlier, the last one may end later.
    ///
    /// # Errors
    /// If the storage cannot be read.
    pub fn read(&self, group: &str, from: u64, to: u64) -> Result<Vec<Chunk>, Fault> {
        'again: for _ in 0..READ_ATTEMPTS {
            let locations = self.shared.lock().index.find(group, from, to);
            let mut chunks = Vec::with_capacity(locations.len());
            for (first, count, location) in locations {
                let bytes = match location {
                    Location::Pending(bytes) => bytes,
                    Location::Stored(span) => {
                        let Some(raw) = self.shared.storage.read(span.row, span.offset, span.length)? else {
                            continue 'again;
                        };
                        // Its entries were acknowledged: the log cannot be trusted any more.
                        let read = record::read_batch(&raw, group, first);
                        read.inspect_err(|fault| self.shared.fail(fault))?
                    }
                };
                chunks.push(Chunk { first, count, bytes });
            }
            return Ok(chunks);
        }
        Err(Fault::Corrupt(format!("a row of the log that contains entries of {group} is missing")))
    }

    /// The last [`Record::Vote`] of `group`.
    pub fn vote(&self, group: &str) -> Option<Arc<[u8]>> {
        self.shared.lock().index.group(group).and_then(|group| group.vote())
    }

    /// The last [`Record::Committed`] of `group`.
    pub fn committed(&self, group: &str) -> Option<Arc<[u8]>> {
        self.shared.lock().index.group(group).and_then(|group| group.committed())
    }

    /// The last [`Record::Purge`] of `group`: the purged index and the mark.
    pub fn purged(&self, group: &str) -> Option<(u64, Arc<[u8]>)> {
        self.shared.lock().index.group(group).and_then(|group| group.purged())
    }

    /// Index of the last entry of `group`.
    pub fn last(&self, group: &str) -> Option<u64> {
        self.shared.lock().index.group(group).and_then(|group| group.last())
    }

    /// The last of the entries of `group` that are not among its newest ones of `bytes` bytes together. `None` if all entries
    /// have no more.
    pub fn last_beyond(&self, group: &str, bytes: u64) -> Option<u64> {
        self.shared.lock().index.group(group).and_then(|group| group.last_beyond(bytes))
    }

    /// Whether the log contains any record of `group`.
    pub fn contains_group(&self, group: &str) -> bool {
        self.shared.lock().index.group(group).is_some()
    }

    /// The groups with records in the log.
    pub fn groups(&self) -> Vec<String> {
        self.shared.lock().index.names()
    }

    /// Allows `group` to submit records after the log was reopened. To be called before the group reads its part of the
    /// log, while no earlier user of that part is active.
    pub fn attach(&self, group: &Arc<str>) {
        let mut state = self.shared.lock();
        state.flushed.remove(group);
        let reopened = state.reopened;
        if reopened > 0 {
            state.attached.insert(Arc::clone(group), reopened);
        }
    }

    /// Reads the log from the disk again if it has failed, and accepts records again. Does nothing if it has not failed.
    /// May block.
    ///
    /// # Errors
    /// [`Fault::Io`] while the disk fails; [`Fault::Corrupt`] if rows are damaged or missing. The log stays failed.
    pub fn reopen(&self) -> Result<(), Fault> {
        self.read_again(LogStorage::reopen)
    }

    /// Sets all rows of a log that has failed aside, and begins a new log. Does nothing if it has not failed. All groups
    /// lose their entries and votes, so none of their replicas on this node may be used again. May block.
    ///
    /// # Errors
    /// [`Fault::Io`] if the disk fails.
    pub fn set_aside(&self) -> Result<(), Fault> {
        self.read_again(LogStorage::set_aside)
    }

    fn read_again(&self, prepare: impl FnOnce(&dyn LogStorage) -> Result<(), Fault>) -> Result<(), Fault> {
        let _one = self.reopening.lock().unwrap_or_else(PoisonError::into_inner);
        if self.health().is_ok() {
            return Ok(());
        }
        while self.shared.lock().writing.is_some() {
            std::thread::sleep(Duration::from_millis(1));
        }
        // Nothing is submitted meanwhile, so the index equals the rows.
        let storage = &*self.shared.storage;
        let read = prepare(storage).and_then(|()| index::replay(storage));
        let mut state = self.shared.lock();
        match read {
            Ok(index) => {
                state.index = index;
                state.failed = None;
                state.reopened += 1;
                tracing::info!("the log was reopened");
                Ok(())
            }
            Err(fault) => {
                state.failed = Some(fault.clone());
                Err(fault)
            }
        }
    }

    /// Reads up to `rows` rows from `from` on and verifies their checksums. Returns the row to continue with, or `None`
    /// at the end. If a row is damaged, the log fails. May block.
    ///
    /// # Errors
    /// [`Fault::Corrupt`] if a row is damaged, [`Fault::Io`] if it cannot be read.
    pub fn verify(&self, from: u64, rows: u64) -> Result<Option<u64>, Fault> {
        let (first, next) = self.shared.lock().index.row_range();
        let from = from.max(first);
        for row in from..next.min(from.saturating_add(rows)) {
            let verified = match self.shared.storage.row(row) {
                Ok(Some(bytes)) => record::read_row(row, &bytes).map(drop),
                // Removed meanwhile.
                Ok(None) => Ok(()),
                Err(fault) => Err(fault),
            };
            if let Err(fault @ Fault::Corrupt(_)) = &verified {
                tracing::error!(%fault, "the log is damaged");
                self.shared.fail(fault);
            }
            verified?;
        }
        let reached = from.saturating_add(rows);
        Ok((reached < next).then_some(reached))
    }

    /// Whether the log accepts records.
    ///
    /// # Errors
    /// The fault that made the log fail. It accepts no records until it is reopened.
    pub fn health(&self) -> Result<(), Fault> {
        self.shared.lock().failed.clone().map_or(Ok(()), Err)
    }

    /// Since when no row could be written, and the first fault. Reopening the log alone does not end this.
    pub fn failing_since(&self) -> Option<(Instant, Fault)> {
        self.shared.lock().failing.clone()
    }

    /// How long the write in progress has taken so far. Zero without one.
    pub fn stalled_for(&self) -> Duration {
        self.shared.lock().writing.map_or(Duration::ZERO, |since| since.elapsed())
    }

    /// The number of rows that have reached the disk since the log was created.
    pub fn position(&self) -> u64 {
        self.shared.lock().index.next_row()
    }

    /// Statistics of the log.
    pub fn stats(&self) -> LogStats {
        let (rows, bytes, live_bytes) = self.shared.lock().index.totals();
        let flushes = self.shared.flushes.load(Ordering::Relaxed);
        let records = self.shared.records.load(Ordering::Relaxed);
        LogStats { flushes, records, rows, bytes, live_bytes }
    }

    /// Writes the queue and stops. Later submissions fail.
    pub fn close(&self) {
        self.shared.lock().closing = true;
        self.shared.wake.notify_one();
        let flusher = self.flusher.lock().unwrap_or_else(PoisonError::into_inner).take();
        // If a callback drops the last handle, this runs on the log's own thread, which must not join itself.
        if let Some(flusher) = flusher
            && flusher.thread().id() != std::thread::current().id()
        {
            let _ = flusher.join();
        }
    }
}

impl Drop for NodeLog {
    fn drop(&mut self) {
        self.close();
    }
}

fn closed() -> Fault {
    Fault::Io("the log is closed".to_owned())
}
