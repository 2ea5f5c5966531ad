//! Ranges of keys in which a state has nothing but marks of removed rows.
//!
//! A removed row leaves a mark until it is flushed, and then while an older one with its key is in a layer below (see [`crate::tree`]). Some
//! rows are used as a queue: timers, for example, are read from the first one on, and removed. Without this record, each read would pass the
//! marks of all those before it.
//!
//! Flushes and compactions do not change which rows a state has. Only commits can end a gap, and they never run during a scan.

use std::ops::Range;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The gap that was used least recently is forgotten when there are more: queues are few.
const GAPS_MAX: usize = 64;

type Gap = Range<Vec<u8>>;

/// The gaps that scans have found, in the order of their last use. They do not overlap.
#[derive(Debug, Default)]
pub(crate) struct Gaps(Mutex<Vec<Gap>>);

impl Gaps {
    fn lock(&self) -> MutexGuard<'_, Vec<Gap>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The first key after the gap that contains `key`, if one does.
    pub(crate) fn end(&self, key: &[u8]) -> Option<Vec<u8>> {
        let mut gaps = self.lock();
        let at = gaps.iter().position(|gap| contains(gap, key))?;
        gaps[at..].rotate_left(1);
        gaps.last().map(|gap| gap.end.clone())
    }

    /// Records that the state has no row in a range.
    pub(crate) fn record(&self, mut gap: Gap) {
        let mut gaps = self.lock();
        while let Some(at) = gaps.iter().position(|other| other.start <= gap.end && gap.start <= other.end) {
            let other = gaps.remove(at);
            gap = gap.start.min(other.start)..gap.end.max(other.end);
        }
        if gaps.len() == GAPS_MAX {
            gaps.remove(0);
        }
        gaps.push(gap);
    }

    /// Ends the gap that contains `key` before it, because the state gets a row there.
    pub(crate) fn cut_at(&mut self, key: &[u8]) {
        let gaps = self.0.get_mut().unwrap_or_else(PoisonError::into_inner);
        if let Some(gap) = gaps.iter_mut().find(|gap| contains(gap, key)) {
            gap.end = key.to_vec();
        }
    }
}

fn contains(gap: &Gap, key: &[u8]) -> bool {
    (&*gap.start..&*gap.end).contains(&key)
}
