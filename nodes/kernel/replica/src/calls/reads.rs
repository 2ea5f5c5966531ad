//! Where short reads of the store run: on the worker thread itself, while they are fast.
//!
//! Moving work to another thread costs more than a read of pages that are in memory. A disk can be slow, though, or a hotel
//! large: then its reads leave the worker free.

use std::hash::Hash;
use std::time::{Duration, Instant};

use consensus::blocking;
use group::work::Durations;

/// Reads that take longer on average are slow.
const SLOW: Duration = Duration::from_millis(2);

/// How long each kind of read of a replica takes on average.
#[derive(Debug, Default)]
pub(crate) struct SlowReads(Durations);

impl SlowReads {
    /// Runs a read that cannot wait in a queue. Must be called on a thread that may block.
    pub fn run<T>(&self, kind: &'static str, read: impl FnOnce() -> T) -> T {
        let timed = || self.time(kind, read);
        if self.is_slow(kind) { blocking::in_place(timed) } else { timed() }
    }

    pub fn is_slow(&self, kind: impl Hash) -> bool {
        self.0.of(kind).exceeds(SLOW)
    }

    /// Runs a read on this thread, and records its duration.
    pub fn time<T>(&self, kind: impl Hash, read: impl FnOnce() -> T) -> T {
        let begun = Instant::now();
        let result = read();
        self.0.of(kind).record(begun.elapsed());
        result
    }
}
