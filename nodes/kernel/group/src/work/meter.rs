//! The time that threads have worked for a caller.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// Adds up the work for one address, user or client. Waiting in a queue is not work. Clones share the sum.
#[derive(Debug, Clone)]
pub struct Meter(Arc<Sum>);

#[derive(Debug)]
struct Sum {
    caller: u64,
    nanos: AtomicU64,
}

impl Meter {
    /// `caller` is a hash that is the same on all nodes.
    pub fn new(caller: u64) -> Self {
        Self(Arc::new(Sum { caller, nanos: AtomicU64::new(0) }))
    }

    /// The hash of the caller.
    pub fn caller(&self) -> u64 {
        self.0.caller
    }

    /// Adds work.
    pub fn charge(&self, work: Duration) {
        self.0.nanos.fetch_add(work.as_nanos() as u64, Ordering::Relaxed);
    }

    /// Runs `work`, and charges its duration if there is a meter.
    pub fn time<T>(meter: Option<&Self>, work: impl FnOnce() -> T) -> T {
        let Some(meter) = meter else { return work() };
        let begun = Instant::now();
        let result = work();
        meter.charge(begun.elapsed());
        result
    }

    /// Returns the sum, and resets it.
    pub fn take(&self) -> Duration {
        Duration::from_nanos(self.0.nanos.swap(0, Ordering::Relaxed))
    }

    /// Whether a clone exists, which may still add work.
    pub fn is_shared(&self) -> bool {
        Arc::strong_count(&self.0) > 1
    }
}
