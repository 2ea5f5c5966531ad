//! The CPU time of the process and of each replica, by which the directory balances nodes.
//!
//! Elapsed time would not do: on a busy machine it mostly measures the wait for a core.

use std::cell::Cell;
use std::future::poll_fn;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use rustix::time::{ClockId, clock_gettime};

/// A rate is measured over at least this time.
const WINDOW: Duration = Duration::from_millis(500);

thread_local! {
    /// The part of this thread's CPU time that meters have counted. Work that is nested in other work counts once.
    static COUNTED: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

/// The CPU time of the calling thread so far.
pub(crate) fn thread_time() -> Duration {
    read(ClockId::ThreadCPUTime)
}

/// The CPU time of this process so far.
pub(crate) fn process_time() -> Duration {
    read(ClockId::ProcessCPUTime)
}

fn read(clock: ClockId) -> Duration {
    clock_gettime(clock).try_into().unwrap_or_default()
}

/// Adds up the CPU time of a replica's work. Clones share the sum.
#[derive(Debug, Clone, Default)]
pub(crate) struct CpuMeter {
    nanos: Arc<AtomicU64>,
}

impl CpuMeter {
    /// Runs `work`, and counts its CPU time.
    pub fn run<T>(&self, work: impl FnOnce() -> T) -> T {
        let uncounted = || thread_time().saturating_sub(COUNTED.get());
        let before = uncounted();
        let result = work();
        let used = uncounted().saturating_sub(before);
        COUNTED.set(COUNTED.get() + used);
        self.nanos.fetch_add(used.as_nanos() as u64, Ordering::Relaxed);
        result
    }

    /// Awaits `work`, and counts the CPU time of its polls.
    pub async fn track<F: Future>(self, work: F) -> F::Output {
        let mut work = pin!(work);
        poll_fn(|context| self.run(|| work.as_mut().poll(context))).await
    }

    pub fn total(&self) -> Duration {
        Duration::from_nanos(self.nanos.load(Ordering::Relaxed))
    }
}

/// The recent rate of a counter.
#[derive(Debug, Default)]
pub(crate) struct Rate {
    pub per_second: u32,
    last: Option<(Instant, u128)>,
}

impl Rate {
    /// Takes the counter's current value.
    pub fn update(&mut self, total: u128) {
        let now = Instant::now();
        let (at, before) = *self.last.get_or_insert((now, total));
        if now - at >= WINDOW {
            self.per_second = (total.saturating_sub(before) as f64 / (now - at).as_secs_f64()).round() as u32;
            self.last = Some((now, total));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_meter_counts_neither_waiting_nor_the_work_of_another_meter() {
        let outer = CpuMeter::default();
        let inner = CpuMeter::default();
        let long = Duration::from_millis(50);
        outer.run(|| {
            std::thread::sleep(long);
            inner.run(|| {
                let until = thread_time() + long;
                while thread_time() < until {}
            });
        });
        assert!(inner.total() >= long && outer.total() < long / 2, "{inner:?}, {outer:?}");
    }
}
