//! A batch of entries that is being applied: the rows that will be committed, and the kernel's changes to its own rows.

use protocol::{Principal, Timestamp, codec};
use store::State;

use super::rows::{BUCKETS, Meta, OPEN_BUCKET, OUTBOX, PARKED, ParkReason, REPLIES, StoredParked, TIMERS};
use super::skip::Turns;
use super::{Committed, Digest, Entry};
use crate::service::Service;
use crate::source::FetchedRows;
use crate::turn::{Outgoing, Turn, TurnContext, TurnOutput};
use crate::turn_rows::{Overlay, TurnRows};

/// Idempotency keys in one row of [`BUCKETS`], at most.
const BUCKET_KEYS_MAX: usize = 32;

/// The last entry that was more than [upkeep](Turn::set_upkeep), and the last row number that had been given by then.
#[derive(Clone, Copy)]
pub(super) struct LastChange {
    pub index: u64,
    row: u64,
}

/// The effects of the entries applied so far, before the batch is committed.
pub(super) struct PendingBatch {
    pub overlay: Overlay,
    pub fetched: FetchedRows,
    pub meta: Meta,
    pub committed: Committed,
    /// The id of the awaited command that is being applied.
    pub cause: Option<u128>,
    pub turns: Turns,
    /// The index of the entry that is being applied.
    pub index: u64,
    /// The digest after each turn, with the index of its entry.
    pub digests: Vec<(Digest, u64)>,
    pub last_change: Option<LastChange>,
}

impl PendingBatch {
    pub fn new(meta: Meta, last_change: Option<LastChange>) -> Self {
        Self {
            overlay: Overlay::new(),
            fetched: FetchedRows::default(),
            meta,
            committed: Committed::default(),
            cause: None,
            turns: Turns::default(),
            index: 0,
            digests: Vec::new(),
            last_change,
        }
    }

    /// Notes an entry that is a change apart from its turns. So is the first after a start, because those before it are unknown.
    pub fn note_entry(&mut self, entry: &Entry<()>) {
        let is_change = self.last_change.is_none_or(|last| match entry {
            Entry::Command(..)
            | Entry::Deliver { .. }
            | Entry::Fire { .. }
            | Entry::Report(..)
            | Entry::Forget { .. }
            | Entry::ForgetRecent { .. }
            | Entry::Check { .. }
            | Entry::Checked(_) => false,
            // Later rows come from upkeep.
            Entry::Settle { done, parked } => !parked.is_empty() || done.iter().any(|row| *row <= last.row),
            _ => true,
        });
        self.note_change(is_change);
    }

    const fn note_change(&mut self, is_change: bool) {
        if is_change {
            self.last_change = Some(LastChange { index: self.index, row: self.meta.next_row });
        }
    }

    pub fn bytes(&self, state: &dyn State, key: &[u8]) -> Option<Vec<u8>> {
        match self.overlay.get(key) {
            Some(written) => written.clone(),
            None => crate::source::sound(state.get(key)),
        }
    }

    pub fn has_row(&self, state: &dyn State, row: u64) -> bool {
        self.bytes(state, &OUTBOX.key(&row)).is_some()
    }

    /// Adds a turn's writes and outputs.
    pub fn add(&mut self, now: Timestamp, writes: Overlay, output: TurnOutput) {
        self.meta.clock = now;
        self.meta.digest = self.meta.digest.with(&writes, &output);
        self.digests.push((self.meta.digest, self.index));
        self.overlay.extend(writes);
        if let Some(id) = self.cause {
            let effects =
                output.outgoing.iter().filter(|outgoing| matches!(outgoing, Outgoing::Effect { .. }));
            self.committed.causes.extend(output.created.iter().map(|key| (id, *key, true)));
            self.committed.causes.extend(effects.map(|effect| (id, effect.key(), false)));
        }
        for outgoing in output.outgoing {
            self.enqueue(outgoing);
        }
        for (at, timer) in output.timers {
            let row = self.meta.next_row();
            self.overlay.insert(TIMERS.key(&(at, row)), Some(codec::encode(&timer)));
            let earliest = &mut self.committed.earliest_timer;
            *earliest = Some(earliest.map_or(at, |earliest| earliest.min(at)));
        }
        self.note_change(!output.is_upkeep);
    }

    /// At most `limit` timers that are due, the earliest first. Few of the later ones are read.
    pub fn due_timers(
        &self,
        state: &dyn State,
        now: Timestamp,
        limit: usize,
    ) -> Vec<((Timestamp, u64), Vec<u8>)> {
        let reader = self.reader(state);
        let mut timers = reader.first(&TIMERS, 2);
        while let Some((last, _)) = timers.last().filter(|((at, _), _)| *at <= now && timers.len() < limit) {
            let next = reader.scan_after(&TIMERS, &(), last, timers.len().min(limit - timers.len()));
            if next.is_empty() {
                break;
            }
            timers.extend(next);
        }
        timers.retain(|((at, _), _)| *at <= now);
        timers
    }

    pub fn enqueue(&mut self, outgoing: Outgoing) {
        let row = self.meta.next_row();
        if let (Some(id), Outgoing::Event { .. }) = (self.cause, &outgoing) {
            self.committed.causes.push((id, row.into(), false));
        }
        self.overlay.insert(OUTBOX.key(&row), Some(codec::encode(&outgoing)));
        self.committed.outgoing.push((row, outgoing));
    }

    /// Removes and parks outbox rows.
    pub fn settle(&mut self, state: &dyn State, done: &[u64], parked: Vec<(u64, ParkReason)>) {
        for (row, why) in parked {
            if let Some(bytes) = self.bytes(state, &OUTBOX.key(&row)) {
                let outgoing = OUTBOX.read_value(&bytes);
                self.overlay.insert(PARKED.key(&row), Some(codec::encode(&StoredParked { outgoing, why })));
                self.overlay.insert(OUTBOX.key(&row), None);
            }
        }
        for row in done {
            self.overlay.insert(OUTBOX.key(row), None);
        }
    }

    /// Releases a parked row: to be tried again, or dropped. The rows behind it follow. All get new numbers, since the
    /// sender's floor may have passed the old ones.
    pub fn release(&mut self, state: &dyn State, row: u64, retry: bool) {
        let Some(bytes) = self.bytes(state, &PARKED.key(&row)) else { return };
        self.overlay.insert(PARKED.key(&row), None);
        let parked = PARKED.read_value(&bytes).outgoing;
        let behind = |later: &u64, outgoing: &Outgoing| *later > row && outgoing.is_ordered_with(&parked);
        let waiting = self.reader(state).matching(&OUTBOX, behind);
        for (later, _) in &waiting {
            self.overlay.insert(OUTBOX.key(later), None);
        }
        let released = retry.then_some(parked);
        for outgoing in released.into_iter().chain(waiting.into_iter().map(|(_, outgoing)| outgoing)) {
            self.enqueue(outgoing);
        }
    }

    /// Registers an idempotency key under the hour after which it expires. The rows depend on the log only, never on how
    /// its entries are batched: every replica numbers its rows alike.
    pub fn remember(&mut self, state: &dyn State, hour: u32, id: u128) {
        let open = self.bytes(state, &OPEN_BUCKET.key(&0)).map(|bytes| OPEN_BUCKET.read_value(&bytes));
        let current = open.filter(|bucket| bucket.0 == hour).and_then(|bucket| {
            let keys = BUCKETS.read_value(&self.bytes(state, &BUCKETS.key(&bucket))?);
            (keys.len() < BUCKET_KEYS_MAX).then_some((bucket, keys))
        });
        let (bucket, mut keys) = current.unwrap_or_else(|| ((hour, self.meta.next_row()), Vec::new()));
        if keys.is_empty() {
            self.overlay.insert(OPEN_BUCKET.key(&0), Some(codec::encode(&bucket)));
        }
        keys.push(id);
        self.overlay.insert(BUCKETS.key(&bucket), Some(codec::encode(&keys)));
    }

    /// Removes the replies of `hour` and earlier, of at most `rows_max` rows of keys. Returns whether there may be more.
    pub fn forget(&mut self, state: &dyn State, hour: u32, rows_max: u16) -> bool {
        let limit = usize::from(rows_max);
        let old: Vec<_> = self
            .reader(state)
            .first(&BUCKETS, limit)
            .into_iter()
            .take_while(|((of, _), _)| *of <= hour)
            .collect();
        for (bucket, keys) in &old {
            for key in keys {
                self.overlay.insert(REPLIES.key(key), None);
            }
            self.overlay.insert(BUCKETS.key(bucket), None);
        }
        old.len() == limit
    }

    /// Reads the state including what earlier entries of the batch have written.
    pub fn reader<'a>(&'a self, state: &'a dyn State) -> TurnRows<'a> {
        TurnRows::new(state, &self.overlay, &self.fetched, None, None)
    }

    /// As [`Self::reader`], for a service's code.
    pub fn reading_turn<'a, S: Service>(&'a self, state: &'a dyn State) -> Turn<'a, S> {
        let context = TurnContext {
            caller: Principal::default(),
            now: self.meta.clock,
            entropy: 0,
            generation: self.meta.generation,
            series: self.meta.series,
            time_zones: None,
            fetched: &self.fetched,
            rows_read: None,
            catalog: None,
        };
        Turn::new(state, &self.overlay, context)
    }
}
