//! Where short reads of the store run: on the worker thread itself, while they are fast.
//!
//! `block_in_place` moves the other tasks of a worker to another thread, which costs more than a read of pages that are in memory. A
//! disk can be slow, though, or a kind of read long: then its reads leave the worker free.
//!
//! The average decides, not a single read. When all processors are busy, the system occasionally preempts a thread in the middle
//! of a read for a few milliseconds. Moving tasks for that reason created hundreds of threads, each of which keeps memory of its
//! own.

use consensus::blocking;
use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{PoisonError, RwLock};
use std::time::{Duration, Instant};

/// Reads that take longer on average are slow.
const SLOW: Duration = Duration::from_millis(2);
/// How much of the average the last read is: a sixteenth.
const WEIGHT: u64 = 16;

/// How long each kind of read of a replica takes on average, in nanoseconds.
#[derive(Debug, Default)]
pub(crate) struct SlowReads(RwLock<HashMap<&'static str, AtomicU64>>);

impl SlowReads {
    /// Runs a read of this kind. Must be called on a thread that may block.
    pub fn run<T>(&self, kind: &'static str, read: impl FnOnce() -> T) -> T {
        let timed = || {
            let begun = Instant::now();
            let result = read();
            self.record(kind, begun.elapsed());
            result
        };
        if self.is_slow(kind) { blocking::in_place(timed) } else { timed() }
    }

    fn is_slow(&self, kind: &'static str) -> bool {
        let averages = self.0.read().unwrap_or_else(PoisonError::into_inner);
        averages.get(kind).is_some_and(|average| average.load(Ordering::Relaxed) > SLOW.as_nanos() as u64)
    }

    /// Reads that end at the same time may count as one.
    fn record(&self, kind: &'static str, took: Duration) {
        let took = took.as_nanos() as u64 / WEIGHT;
        let averages = self.0.read().unwrap_or_else(PoisonError::into_inner);
        if let Some(average) = averages.get(kind) {
            let before = average.load(Ordering::Relaxed);
            average.store(before - before / WEIGHT + took, Ordering::Relaxed);
            return;
        }
        drop(averages);
        self.0.write().unwrap_or_else(PoisonError::into_inner).insert(kind, took.into());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kind_of_read_is_slow_while_its_reads_take_long_on_average() {
        let (reads, short) = (SlowReads::default(), Duration::from_micros(20));
        for _ in 0..1000 {
            // The processor was taken away in the middle of every hundredth.
            reads.record("GetPayment", Duration::from_millis(20));
            assert!(!reads.is_slow("GetPayment"));
            (0..99).for_each(|_| reads.record("GetPayment", short));
        }
        (0..10).for_each(|_| reads.record("ListPayments", 2 * SLOW));
        assert!(!reads.is_slow("ListPayments"));
        (0..10).for_each(|_| reads.record("ListPayments", 2 * SLOW));
        assert!(reads.is_slow("ListPayments"));
        assert!(!reads.is_slow("GetPayment"));
        (0..20).for_each(|_| reads.record("ListPayments", short));
        assert!(!reads.is_slow("ListPayments"));
    }
}
