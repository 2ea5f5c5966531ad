//! Reading all rows as of one point in time while commits continue.
//!
//! Before a commit changes a row, the row's previous value is preserved for each pin that may still read it. The reader
//! uses the preserved values instead of the current ones. A pin is read either once from its beginning to its end
//! ([`State::pinned`](crate::State::pinned), for snapshots and backups), or in any order ([`crate::PointInTime`]).
//!
//! The memory of a pin is limited. A commit never waits for a reader: when more than the limit has changed, the pin
//! ends, and its reader gets an error.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use crate::batch::{Batch, Row};
use crate::disk::PinTally;
use crate::fault::Fault;
use crate::memory::is_empty;
use crate::state::State;

/// The memory that the previous values of one pin may take, in bytes, unless [`Pin::limit`] sets another limit.
pub(crate) const PRESERVED_BYTES_MAX: usize = 256 << 20;
/// Approximate memory overhead per preserved row, in bytes.
const ROW_OVERHEAD_BYTES: usize = 96;

/// A row that has changed since a state was pinned, with its previous value; `None` if it did not exist.
pub(crate) type PreservedRow = (Vec<u8>, Option<Vec<u8>>);

/// A consistent view of a state that is being read. Until it is dropped, previous values of changed rows are kept in
/// memory.
#[derive(Debug)]
pub struct Pin {
    progress: Arc<Mutex<Progress>>,
    /// Of a state on disk, from the first call of [`State::pinned`] on.
    pub(crate) tally: Mutex<Option<PinTally>>,
}

#[derive(Debug)]
struct Progress {
    /// Where the unread rows begin. `None` if all were read.
    next: Option<Bound<Vec<u8>>>,
    /// Previous values of unread rows that have changed.
    previous: BTreeMap<Vec<u8>, Option<Vec<u8>>>,
    /// Approximate memory of `previous`.
    bytes: usize,
    bytes_max: usize,
    ended: Option<End>,
}

/// Why a pin cannot be read any more.
#[derive(Debug, Clone, Copy)]
enum End {
    Replaced,
    TooManyChanges,
}

/// Pins of one state.
#[derive(Debug, Default)]
pub(crate) struct Pins {
    pins: Mutex<Vec<Weak<Mutex<Progress>>>>,
}

/// Lock on the pins of a state. While it is held, nothing is committed and no pin is created.
pub(crate) struct PinsGuard<'a>(MutexGuard<'a, Vec<Weak<Mutex<Progress>>>>);

impl Pins {
    pub(crate) fn pin(&self, from: Bound<&[u8]>) -> Pin {
        let progress = Arc::new(Mutex::new(Progress {
            next: Some(from.map(<[u8]>::to_vec)),
            previous: BTreeMap::new(),
            bytes: 0,
            bytes_max: PRESERVED_BYTES_MAX,
            ended: None,
        }));
        let mut pins = self.lock();
        pins.0.retain(|pin| pin.strong_count() > 0);
        pins.0.push(Arc::downgrade(&progress));
        Pin { progress, tally: Mutex::default() }
    }

    pub(crate) fn lock(&self) -> PinsGuard<'_> {
        PinsGuard(self.pins.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl PinsGuard<'_> {
    /// Preserves the current values of the rows that `batch` changes.
    pub(crate) fn preserve(
        &mut self,
        batch: &Batch,
        get: impl Fn(&[u8]) -> Result<Option<Vec<u8>>, Fault>,
    ) -> Result<(), Fault> {
        self.0.retain(|pin| pin.strong_count() > 0);
        let pins: Vec<_> = self.0.iter().filter_map(Weak::upgrade).collect();
        for (key, _) in &batch.rows {
            if !pins.iter().any(|progress| lock(progress).needs(key)) {
                continue;
            }
            let value = get(key)?;
            for mut progress in pins.iter().map(|progress| lock(progress)).filter(|pin| pin.needs(key)) {
                progress.preserve(key.clone(), value.clone());
            }
        }
        Ok(())
    }

    /// Ends all pins, because the state is replaced.
    pub(crate) fn invalidate(&mut self) {
        for progress in self.0.drain(..).filter_map(|pin| pin.upgrade()) {
            lock(&progress).ended = Some(End::Replaced);
        }
    }
}

impl Pin {
    /// The next rows, for one reader at a time. `None` at the end. Commits continue during the scan, and preserve its rows.
    pub(crate) fn read(&self, state: &dyn State, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        let Some(next) = self.unread()? else { return Ok(None) };
        let present = state.scan(next.as_ref().map(Vec::as_slice), Bound::Unbounded, limit, false)?;
        let last = present.get(limit - 1).map(|(key, _)| key.clone());
        let mut rows: BTreeMap<Vec<u8>, Vec<u8>> = present.into_iter().collect();
        let mut progress = self.readable()?;
        // Split instead of iterated: there may be many more preserved rows than rows to read, and commits wait
        // meanwhile.
        let mut later = last.as_ref().map(|last| progress.previous.split_off(last)).unwrap_or_default();
        let at_last = last.as_ref().and_then(|last| later.remove_entry(last));
        let before = std::mem::replace(&mut progress.previous, later);
        for (key, old) in before.into_iter().chain(at_last) {
            progress.bytes = progress.bytes.saturating_sub(memory_of(&key, old.as_deref()));
            match old {
                Some(old) => rows.insert(key, old),
                None => rows.remove(&key),
            };
        }
        progress.next = last.map(Bound::Excluded);
        Ok(Some(rows.into_iter().collect()))
    }

    /// Where the unread rows begin. `None` if all were read.
    pub(crate) fn unread(&self) -> Result<Option<Bound<Vec<u8>>>, Fault> {
        Ok(self.readable()?.next.clone())
    }

    /// Sets the memory that previous values may take, in bytes.
    #[must_use]
    pub fn limit(self, bytes_max: usize) -> Self {
        lock(&self.progress).bytes_max = bytes_max;
        self
    }

    /// Adds rows to the view that the state does not have yet. Changes that are committed later do not affect them.
    pub(crate) fn add(&self, rows: impl IntoIterator<Item = PreservedRow>) {
        let mut progress = lock(&self.progress);
        for (key, value) in rows {
            progress.preserve(key, value);
        }
    }

    pub(crate) fn is_replaced(&self) -> bool {
        matches!(lock(&self.progress).ended, Some(End::Replaced))
    }

    pub(crate) fn memory_used_percent(&self) -> usize {
        let progress = lock(&self.progress);
        progress.bytes.saturating_mul(100) / progress.bytes_max.max(1)
    }

    /// The value that a row had before it changed. `None` if it has not changed.
    pub(crate) fn previous(&self, key: &[u8]) -> Result<Option<Option<Vec<u8>>>, Fault> {
        Ok(self.readable()?.previous.get(key).cloned())
    }

    /// The first `limit` rows between two keys that have changed, in key order or in reverse.
    pub(crate) fn changed(
        &self,
        (from, to): (Bound<&[u8]>, Bound<&[u8]>),
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<PreservedRow>, Fault> {
        let progress = self.readable()?;
        if is_empty(from, to) {
            return Ok(Vec::new());
        }
        let rows = progress.previous.range::<[u8], _>((from, to));
        let own = |(key, value): (&Vec<u8>, &Option<Vec<u8>>)| (key.clone(), value.clone());
        Ok(if reverse {
            rows.rev().take(limit).map(own).collect()
        } else {
            rows.take(limit).map(own).collect()
        })
    }

    /// # Errors
    /// If the pin has ended.
    fn readable(&self) -> Result<MutexGuard<'_, Progress>, Fault> {
        let progress = lock(&self.progress);
        match progress.ended {
            None => Ok(progress),
            Some(End::Replaced) => {
                Err(Fault::Io("the state was replaced while its rows were read".to_owned()))
            }
            Some(End::TooManyChanges) => Err(Fault::Io(format!(
                "more than {} MiB of rows changed while the state was read: read it again when there is less load",
                progress.bytes_max >> 20
            ))),
        }
    }
}

impl Drop for Pin {
    fn drop(&mut self) {
        // Freed here and not by a commit that is using the pin at this moment: that would delay the commit.
        let mut progress = lock(&self.progress);
        progress.next = None;
        let preserved = std::mem::take(&mut progress.previous);
        drop(progress);
        drop(preserved);
    }
}

impl Progress {
    /// Whether the value of a row must be preserved before it changes.
    fn needs(&self, key: &[u8]) -> bool {
        self.ended.is_none() && self.is_unread(key) && !self.previous.contains_key(key)
    }

    fn is_unread(&self, key: &[u8]) -> bool {
        match &self.next {
            None => false,
            Some(Bound::Unbounded) => true,
            Some(Bound::Included(from)) => key >= from.as_slice(),
            Some(Bound::Excluded(from)) => key > from.as_slice(),
        }
    }

    fn preserve(&mut self, key: Vec<u8>, value: Option<Vec<u8>>) {
        self.bytes += memory_of(&key, value.as_deref());
        if self.bytes > self.bytes_max {
            // Values that are already preserved are freed by the reader.
            self.ended = Some(End::TooManyChanges);
        } else {
            self.previous.insert(key, value);
        }
    }
}

fn memory_of(key: &[u8], value: Option<&[u8]>) -> usize {
    key.len() + value.map_or(0, <[u8]>::len) + ROW_OVERHEAD_BYTES
}

fn lock(progress: &Mutex<Progress>) -> MutexGuard<'_, Progress> {
    progress.lock().unwrap_or_else(PoisonError::into_inner)
}
