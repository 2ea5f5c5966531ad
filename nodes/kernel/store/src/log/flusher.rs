//! Writes the rows of the log: on a thread of its own, or step by step in a simulation.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::Ordering;
use std::sync::{Arc, MutexGuard};
use std::time::Instant;

use super::index::{Current, LiveRecord, RecordKey, Sequence, record_key};
use super::record::{Record, RowWriter, Span, read_batch};
use super::{Done, LogState, Shared};
use crate::fault::Fault;

/// Maximum number of rows removed after one flush: removing is slower than writing, and writers wait.
const REMOVALS_PER_FLUSH: usize = 256;

/// A queued record, or a barrier, or both.
pub(crate) struct Job {
    pub record: Option<(Arc<str>, Record, Sequence)>,
    pub done: Option<Done>,
}

/// A live record of an old row, with its bytes if it is a batch.
struct Candidate {
    live: LiveRecord,
    bytes: Option<Arc<[u8]>>,
}

/// Writes the log until it is closed. After a panic nothing more is acknowledged, until the log is reopened.
pub(crate) fn run(shared: &Shared) {
    while catch_unwind(AssertUnwindSafe(|| write_rows(shared))).is_err() {
        shared.lock().writing = None;
        shared.fail(&panicked());
    }
}

fn panicked() -> Fault {
    Fault::Io("the thread of the log panicked".to_owned())
}

/// Callbacks of a row. Those that are not called when this is dropped, because of a panic, are called with a fault.
#[derive(Default)]
struct Callbacks(Vec<Done>);

impl Callbacks {
    fn call(mut self, result: &Result<(), Fault>) {
        while let Some(done) = self.0.pop() {
            done(result.clone());
        }
    }
}

impl Drop for Callbacks {
    fn drop(&mut self) {
        for done in self.0.drain(..) {
            // A second panic would end the process.
            let _ = catch_unwind(AssertUnwindSafe(|| done(Err(panicked()))));
        }
    }
}

fn write_rows(shared: &Shared) {
    let mut flusher = Flusher::default();
    while flusher.begin(wait(shared)) {
        flusher.finish(shared);
    }
}

/// The state of the writer between rows.
#[derive(Default)]
pub(crate) struct Flusher {
    candidates: Vec<Candidate>,
    /// Rows that are to be removed.
    dead: Vec<u64>,
    begun: Option<(Flush, Callbacks)>,
}

/// The contents of a row that is being written.
struct Flush {
    row: u64,
    tail: u64,
    jobs: Vec<Job>,
    relocated: Vec<(Candidate, Current)>,
    is_vacuuming: bool,
}

impl Flusher {
    /// Takes the queue for the next row, unless a row is begun. Returns whether one is.
    pub fn begin(&mut self, mut state: MutexGuard<'_, LogState>) -> bool {
        if self.begun.is_some() || state.queue.is_empty() {
            return self.begun.is_some();
        }
        let mut jobs = std::mem::take(&mut state.queue);
        // Reversed, because they are called from the end.
        let callbacks = Callbacks(jobs.iter_mut().rev().filter_map(|job| job.done.take()).collect());
        state.awaited = 0;
        state.writing = Some(Instant::now());
        // The queue is taken and the index is read under one lock, so the records that are live now are those that
        // are live after replaying all rows and the queue.
        let current = |candidate: Candidate| state.index.current(&candidate.live).map(|now| (candidate, now));
        let relocated: Vec<_> = self.candidates.drain(..).filter_map(current).collect();
        let moving: Vec<LiveRecord> = relocated.iter().map(|(candidate, _)| candidate.live.clone()).collect();
        let row = state.index.next_row();
        let tail = state.index.tail_without(&moving);
        let is_vacuuming = state.index.row_range().0 < state.relocated_before;
        self.begun = Some((Flush { row, tail, jobs, relocated, is_vacuuming }, callbacks));
        true
    }

    /// Writes and syncs the row that is begun, and calls its callbacks.
    pub fn finish(&mut self, shared: &Shared) {
        let Some((flush, callbacks)) = self.begun.take() else { return };
        let row = flush.row;
        let tail = flush.tail;
        let written = match write(shared, flush) {
            Ok(written) => written,
            Err(fault) => {
                tracing::error!(%fault, "cannot write the log; all further writes fail");
                // First, so that a caller that learns of the failure can reopen the log.
                shared.fail(&fault);
                shared.lock().writing = None;
                return callbacks.call(&Err(fault));
            }
        };
        let mut state = shared.lock();
        state.writing = None;
        if let Some((placed, bytes)) = written {
            state.failing = None;
            state.index.add_row(row, bytes);
            for Placed { group, key, sequence, span } in placed {
                state.index.set_location(&group, key, sequence, span);
            }
            self.dead.extend(state.index.remove_before_tail(tail));
        }
        let floor = shared.settings.compaction_floor_bytes;
        let step = shared.settings.compaction_step_bytes;
        let records = state.index.compaction_candidates(floor, step, state.relocated_before);
        drop(state);
        callbacks.call(&Ok(()));
        // A fault here is reported by the next write. Until then, old rows are merely kept too long.
        self.candidates = fetch(shared, records).unwrap_or_default();
        let now: Vec<u64> = self.dead.drain(..self.dead.len().min(REMOVALS_PER_FLUSH)).collect();
        if let Err(fault) = shared.storage.remove(&now) {
            tracing::warn!(%fault, "cannot remove old rows of the log");
        }
    }
}

/// Waits until there is something to write: an item with a callback, an item older than `linger`, or the end of the
/// log.
fn wait(shared: &Shared) -> MutexGuard<'_, LogState> {
    let mut state = shared.lock();
    let mut until = None;
    loop {
        if state.closing || state.awaited > 0 {
            return state;
        }
        if state.queue.is_empty() {
            state = shared.wake.wait(state).unwrap_or_else(std::sync::PoisonError::into_inner);
            continue;
        }
        let until = *until.get_or_insert_with(|| Instant::now() + shared.settings.linger);
        let left = until.saturating_duration_since(Instant::now());
        if left.is_zero() {
            return state;
        }
        state = shared.wake.wait_timeout(state, left).unwrap_or_else(std::sync::PoisonError::into_inner).0;
    }
}

/// A written record and its location.
struct Placed {
    group: Arc<str>,
    key: RecordKey,
    sequence: Sequence,
    span: Span,
}

type Written = Result<Option<(Vec<Placed>, usize)>, Fault>;

fn write(shared: &Shared, Flush { row, tail, jobs, relocated, is_vacuuming }: Flush) -> Written {
    let mut writer = RowWriter::new(row);
    let mut placed = Vec::with_capacity(jobs.len() + relocated.len());
    // Only the last of several committed marks of a group is written.
    let mut committed: BTreeMap<Arc<str>, (Record, Sequence)> = BTreeMap::new();
    for Job { record, .. } in jobs {
        match record {
            None => {}
            Some((group, record @ Record::Committed(_), sequence)) => {
                committed.insert(group, (record, sequence));
            }
            Some((group, record, sequence)) => {
                if let Record::Drop = record {
                    committed.remove(&group);
                }
                let span = writer.push(&group, &record);
                placed.extend(record_key(&record).map(|key| Placed { group, key, sequence, span }));
            }
        }
    }
    for (group, (record, sequence)) in committed {
        let span = writer.push(&group, &record);
        placed.push(Placed { group, key: RecordKey::Committed, sequence, span });
    }
    if writer.records() == 0 && !is_vacuuming {
        // Only barriers: everything is already written.
        return Ok(None);
    }
    for (Candidate { live: LiveRecord { group, key, sequence, .. }, bytes }, current) in relocated {
        let span = match (current, bytes) {
            (Current::Batch { first, count }, Some(bytes)) => {
                writer.push_relocated(&group, first, count, &bytes)
            }
            (Current::Mark(record), _) => writer.push(&group, &record),
            (Current::Batch { .. }, None) => {
                unreachable!("the bytes of a batch are fetched before it is relocated")
            }
        };
        placed.push(Placed { group, key, sequence, span });
    }
    let length = writer.len();
    let records = u64::from(writer.records());
    let bytes = writer.finish(tail);
    let begun = Instant::now();
    let result = shared.storage.put(row, bytes).and_then(|()| shared.storage.sync());
    metrics::histogram!("auberge_log_write_seconds").record(begun.elapsed().as_secs_f64());
    shared.flushes.fetch_add(1, Ordering::Relaxed);
    shared.records.fetch_add(records, Ordering::Relaxed);
    result.map(|()| Some((placed, length)))
}

fn fetch(shared: &Shared, records: Vec<LiveRecord>) -> Result<Vec<Candidate>, Fault> {
    let mut candidates = Vec::with_capacity(records.len());
    for live in records {
        let bytes = match live.key {
            RecordKey::Batch(first) => {
                match shared.storage.read(live.span.row, live.span.offset, live.span.length)? {
                    Some(raw) => Some(read_batch(&raw, &live.group, first)?),
                    None => continue,
                }
            }
            RecordKey::Vote | RecordKey::Committed | RecordKey::Purged => None,
        };
        candidates.push(Candidate { live, bytes });
    }
    Ok(candidates)
}
