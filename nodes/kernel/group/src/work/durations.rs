//! The average duration of each kind of work. The same query or page is cheap for a small hotel and expensive for a large one.
//!
//! The average decides, not a single duration: when all processors are busy, the system occasionally preempts a thread for a few
//! milliseconds.

use std::hash::Hash;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

/// Kinds share this many averages, so that callers cannot make the table grow.
const AVERAGES: u64 = 4096;
/// The last duration is a sixteenth of the average.
const WEIGHT: u32 = 16;

/// Moving averages by kind of work.
#[derive(Debug)]
pub struct Durations(Box<[Average]>);

impl Default for Durations {
    fn default() -> Self {
        Self((0..AVERAGES).map(|_| Average::default()).collect())
    }
}

impl Durations {
    /// The average of a kind, which begins at zero.
    pub fn of(&self, kind: impl Hash) -> &Average {
        &self.0[(super::hash(kind) % AVERAGES) as usize]
    }
}

/// A moving average, in nanoseconds.
#[derive(Debug, Default)]
pub struct Average(AtomicU32);

impl Average {
    /// Whether the work takes longer than `limit`. Never on a runtime with one thread, which has no other thread to move it to.
    pub fn exceeds(&self, limit: Duration) -> bool {
        u128::from(self.0.load(Ordering::Relaxed)) > limit.as_nanos() && !super::is_single_threaded()
    }

    /// Adds a duration. Simultaneous ones may count as one.
    pub fn record(&self, took: Duration) {
        let took = u32::try_from(took.as_nanos()).unwrap_or(u32::MAX);
        let before = self.0.load(Ordering::Relaxed);
        self.0.store((before - before / WEIGHT).saturating_add(took / WEIGHT), Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kind_of_work_is_slow_while_it_takes_long_on_average() {
        let durations = Durations::default();
        let short = Duration::from_micros(20);
        let limit = Duration::from_millis(2);
        let small = durations.of(("GetOffers", 1));
        let large = durations.of(("GetOffers", 2));
        for _ in 0..1000 {
            // Every hundredth is preempted.
            small.record(Duration::from_millis(20));
            assert!(!small.exceeds(limit));
            (0..99).for_each(|_| small.record(short));
        }
        (0..10).for_each(|_| large.record(2 * limit));
        assert!(!large.exceeds(limit));
        (0..10).for_each(|_| large.record(2 * limit));
        assert!(large.exceeds(limit) && !small.exceeds(limit));
        (0..20).for_each(|_| large.record(short));
        assert!(!large.exceeds(limit));
    }
}
