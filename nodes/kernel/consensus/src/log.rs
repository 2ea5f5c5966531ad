//! openraft's log storage, on top of the node's shared log.
//!
//! Entries are stored in the batches in which openraft appends them: see [`crate::format`]. The newest entries are also
//! cached decoded, since each is read again soon: to be applied and to be sent.

use std::collections::VecDeque;
use std::fmt::Debug;
use std::io;
use std::ops::{Bound, RangeBounds};
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use openraft::storage::{IOFlushed, LogState, RaftLogStorage};
use openraft::{EntryPayload, OptionalSend, RaftLogReader};
use serde::de::DeserializeOwned;
use store::{Done, Fault, Record};
use tokio::sync::oneshot;

use crate::blocking;
use crate::error::StateError;
use crate::format::{self, Entries, Entry};
use crate::shared::Shared;
use crate::types::{LogEntry, LogId, Types, Vote};

/// Limits of the cache: entries, and bytes of their payloads.
const RECENT_ENTRIES_MAX: usize = 8192;
const RECENT_BYTES_MAX: usize = 2 << 20;
/// The entries of a message are read so many at a time. All that it may have could be fifty times its length.
const STEP_ENTRIES: u64 = 64;

/// The part of the shared log that belongs to one group.
#[derive(Clone)]
pub(crate) struct Log {
    shared: Arc<Shared>,
    recent: Arc<Mutex<Recent>>,
    message_bytes_max: usize,
}

/// Cache of consecutive entries up to the end of the log.
#[derive(Default)]
struct Recent {
    entries: VecDeque<LogEntry>,
    bytes: usize,
}

impl Log {
    /// To be created when a replica starts: it reads the log anew, and nothing else writes this part of it.
    pub(crate) fn new(shared: Arc<Shared>, message_bytes_max: usize) -> Self {
        shared.log.attach(&shared.group);
        Self { shared, recent: Arc::default(), message_bytes_max }
    }

    fn submit(&self, record: Record, done: Option<Done>) {
        self.shared.log.submit(&self.shared.group, record, done);
    }

    /// Decodes a part of the log. Stops the replica if that fails: no part may be skipped.
    fn decode<T: DeserializeOwned>(&self, what: &str, bytes: &[u8]) -> io::Result<T> {
        format::decode(what, bytes).map_err(|error| self.unreadable(error))
    }

    fn unreadable(&self, error: StateError) -> io::Error {
        self.shared.stop(error.clone().into());
        io::Error::new(io::ErrorKind::InvalidData, error)
    }

    fn recent(&self) -> MutexGuard<'_, Recent> {
        self.recent.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Submits a record and waits until it is on disk.
    pub(crate) async fn write(&self, record: Record) -> io::Result<()> {
        let (sender, receiver) = oneshot::channel();
        let done = Box::new(move |result| {
            let _ = sender.send(result);
        });
        self.submit(record, Some(done));
        receiver
            .await
            .unwrap_or_else(|_| Err(Fault::Io("the log was closed".to_owned())))
            .map_err(io::Error::other)
    }

    pub(crate) fn entries(&self, from: u64, to: u64) -> io::Result<Vec<LogEntry>> {
        let (newest, missing_to) = self.recent().range(from, to);
        if from >= missing_to {
            return Ok(newest);
        }
        // Entries that are not cached are on disk.
        blocking::in_place(|| {
            let mut entries = self.stored_entries(from, missing_to)?;
            entries.extend(newest);
            Ok(entries)
        })
    }

    /// For openraft, which ends after an error and keeps only its text.
    fn needed_entries(&self, from: u64, to: u64) -> io::Result<Vec<LogEntry>> {
        self.entries(from, to).inspect_err(|error| {
            if let Some(fault @ Fault::Corrupt(_)) = error.get_ref().and_then(|cause| cause.downcast_ref()) {
                self.shared.stop(fault.into());
            }
        })
    }

    fn stored_entries(&self, from: u64, to: u64) -> io::Result<Vec<LogEntry>> {
        let mut entries = Vec::new();
        let chunks = self.shared.log.read(&self.shared.group, from, to).map_err(io::Error::other)?;
        for chunk in chunks {
            let stored: Vec<Entry> = self.decode("a batch of log entries", &chunk.bytes)?;
            let valid = stored.into_iter().take(chunk.count as usize);
            for entry in valid.filter(|entry| (from..to).contains(&entry.id.index)) {
                entries
                    .push(entry.into_log_entry().map_err(|fault| self.unreadable(StateError::Store(fault)))?);
            }
        }
        Ok(entries)
    }

    pub(crate) fn purged(&self) -> io::Result<Option<LogId>> {
        let purged = self.shared.log.purged(&self.shared.group);
        let purged = purged.map(|(_, mark)| self.decode("the mark of a purge", &mark)).transpose()?;
        Ok(purged.map(|id: format::LogId| id.into()))
    }
}

impl Recent {
    fn push(&mut self, entry: LogEntry) {
        if self.entries.back().is_some_and(|last| last.log_id.index + 1 != entry.log_id.index) {
            *self = Self::default();
        }
        self.bytes += size(&entry);
        self.entries.push_back(entry);
        while self.entries.len() > RECENT_ENTRIES_MAX || self.bytes > RECENT_BYTES_MAX {
            let Some(oldest) = self.entries.pop_front() else { break };
            self.bytes -= size(&oldest);
        }
    }

    /// Returns the cached entries of `from..to`, and the index up to which entries are missing.
    fn range(&self, from: u64, to: u64) -> (Vec<LogEntry>, u64) {
        let Some(first) = self.entries.front().map(|entry| entry.log_id.index).filter(|first| *first < to)
        else {
            return (Vec::new(), to);
        };
        let skip = usize::try_from(from.saturating_sub(first)).unwrap_or(usize::MAX);
        let take = usize::try_from(to - first).unwrap_or(usize::MAX).min(self.entries.len());
        let entries =
            if skip < take { self.entries.range(skip..take).cloned().collect() } else { Vec::new() };
        (entries, first)
    }

    fn truncate(&mut self, from: u64) {
        while self.entries.back().is_some_and(|last| last.log_id.index >= from) {
            self.bytes -= self.entries.pop_back().map_or(0, |last| size(&last));
        }
    }

    fn purge(&mut self, upto: u64) {
        while self.entries.front().is_some_and(|first| first.log_id.index <= upto) {
            self.bytes -= self.entries.pop_front().map_or(0, |first| size(&first));
        }
    }
}

impl RaftLogReader<Types> for Log {
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> io::Result<Vec<LogEntry>> {
        let from = match range.start_bound() {
            Bound::Included(from) => *from,
            Bound::Excluded(before) => before + 1,
            Bound::Unbounded => 0,
        };
        let to = match range.end_bound() {
            Bound::Included(last) => last + 1,
            Bound::Excluded(to) => *to,
            Bound::Unbounded => u64::MAX,
        };
        if from >= to { Ok(Vec::new()) } else { self.needed_entries(from, to) }
    }

    /// As many entries as fit into a message, at least one.
    async fn limited_get_log_entries(&mut self, from: u64, to: u64) -> io::Result<Vec<LogEntry>> {
        let step = |from: u64| self.needed_entries(from, to.min(from + STEP_ENTRIES));
        let mut entries = step(from)?;
        let mut next = from + STEP_ENTRIES;
        while next < to
            && entries.len() as u64 == next - from
            && entries.iter().map(size).sum::<usize>() < self.message_bytes_max
        {
            entries.extend(step(next)?);
            next += STEP_ENTRIES;
        }
        let mut bytes = 0;
        let fit = entries.iter().take_while(|entry| {
            let before = bytes;
            bytes += size(entry);
            before < self.message_bytes_max
        });
        let fit = fit.count();
        entries.truncate(fit);
        Ok(entries)
    }

    async fn read_vote(&mut self) -> io::Result<Option<Vote>> {
        let Some(bytes) = self.shared.log.vote(&self.shared.group) else { return Ok(None) };
        let vote: format::Vote = self.decode("the vote", &bytes)?;
        vote.try_into().map(Some).map_err(|fault| self.unreadable(StateError::Store(fault)))
    }
}

impl RaftLogStorage<Types> for Log {
    type LogReader = Self;

    async fn get_log_state(&mut self) -> io::Result<LogState<Types>> {
        let last_purged_log_id = self.purged()?;
        let last = match self.shared.log.last(&self.shared.group) {
            Some(last) => self.needed_entries(last, last + 1)?.pop().map(|entry| entry.log_id),
            None => None,
        };
        let last_log_id = last.max(last_purged_log_id);
        Ok(LogState { last_purged_log_id, last_log_id })
    }

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote) -> io::Result<()> {
        self.write(vote_record(*vote)).await
    }

    /// Not awaited: written with the next record, or after a short delay.
    async fn save_committed(&mut self, committed: Option<LogId>) -> io::Result<()> {
        if let Some(committed) = committed {
            self.submit(Record::Committed(mark(committed)), None);
        }
        Ok(())
    }

    async fn read_committed(&mut self) -> io::Result<Option<LogId>> {
        let committed = self.shared.log.committed(&self.shared.group);
        let committed = committed.map(|bytes| self.decode("the committed mark", &bytes)).transpose()?;
        Ok(committed.map(|id: format::LogId| id.into()))
    }

    /// Returns at once. The log's thread calls the callback after the shared flush.
    async fn append<I>(&mut self, entries: I, callback: IOFlushed<Types>) -> io::Result<()>
    where
        I: IntoIterator<Item = LogEntry> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let entries: Vec<LogEntry> = entries.into_iter().collect();
        let done = Box::new(move |result: Result<(), Fault>| {
            callback.io_completed(result.map_err(io::Error::other));
        });
        let Some(first) = entries.first().map(|entry| entry.log_id.index) else {
            self.shared.log.barrier(done);
            return Ok(());
        };
        self.submit(batch_record(first, &entries)?, Some(done));
        self.shared.appended.send_replace(first + entries.len() as u64 - 1);
        let mut recent = self.recent();
        entries.into_iter().for_each(|entry| recent.push(entry));
        Ok(())
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> io::Result<()> {
        let from = last.map_or(0, |last| last.index + 1);
        self.recent().truncate(from);
        self.write(Record::Truncate { from }).await
    }

    async fn purge(&mut self, upto: LogId) -> io::Result<()> {
        // Later purges follow a snapshot. At start-up, openraft purges up to the state if that is ahead of the log, and takes it to
        // be on disk. It need not be: a follower has applied entry 12 before the log failed to write it, and is opened again.
        if !self.shared.started.load(Ordering::Acquire) {
            self.shared.flush().await.map_err(io::Error::other)?;
        }
        self.recent().purge(upto.index);
        self.submit(Record::Purge { upto: upto.index, mark: mark(upto) }, None);
        Ok(())
    }
}

fn size(entry: &LogEntry) -> usize {
    const HEAD: usize = 32;
    match &entry.payload {
        EntryPayload::Blank | EntryPayload::Membership(_) => HEAD,
        EntryPayload::Normal(payload) => HEAD + payload.0.iter().map(|one| one.0.len()).sum::<usize>(),
    }
}

/// The record of consecutive entries, of which the first has the index `first`.
pub(crate) fn batch_record(first: u64, entries: &[LogEntry]) -> io::Result<Record> {
    let count = u32::try_from(entries.len()).map_err(io::Error::other)?;
    let length = entries.iter().map(size).sum();
    Ok(Record::Batch { first, count, bytes: format::encode_with_capacity(&Entries(entries), length).into() })
}

pub(crate) fn vote_record(vote: Vote) -> Record {
    Record::Vote(format::encode(&format::Vote::from(vote)).into())
}

pub(crate) fn mark(id: LogId) -> Arc<[u8]> {
    format::encode(&format::LogId::from(id)).into()
}
