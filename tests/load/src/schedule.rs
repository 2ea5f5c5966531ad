//! When requests are due at a given rate. Users do not wait for each other's responses, so neither do these requests: the rate
//! stays the same when the server becomes slow (an open loop).

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use tokio::sync::Semaphore;

/// The shortest pause of [`Schedule::release`]. At more than 5,000 requests a second, several are released at once.
const PAUSE_MIN: Duration = Duration::from_micros(200);
/// The longest pause, after which it checks whether the run has ended.
const PAUSE_MAX: Duration = Duration::from_millis(20);
const NANOS_PER_SECOND: u64 = 1_000_000_000;

/// A time with a constant rate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Phase {
    pub per_second: u64,
    pub lasts: Duration,
}

/// The times at which requests are due, and which of them were taken.
#[derive(Debug)]
pub(super) struct Schedule {
    start: Instant,
    phases: Vec<Phase>,
    /// The number of requests that were due so far.
    released: AtomicU64,
    /// The number of requests taken.
    taken: AtomicU64,
    /// A permit for each request that is due and was not taken.
    due: Semaphore,
}

impl Schedule {
    pub fn new(start: Instant, phases: Vec<Phase>) -> Self {
        Self { start, phases, released: AtomicU64::new(0), taken: AtomicU64::new(0), due: Semaphore::new(0) }
    }

    /// Waits until a request is due, and returns that moment. `None` after the end.
    pub async fn next(&self) -> Option<Instant> {
        self.due.acquire().await.ok()?.forget();
        self.due_at(self.taken.fetch_add(1, Ordering::Relaxed))
    }

    /// The moments of requests that were due and not taken.
    pub fn not_taken(&self) -> impl Iterator<Item = Instant> + '_ {
        let not_taken = self.taken.load(Ordering::Relaxed)..self.released.load(Ordering::Relaxed);
        not_taken.filter_map(|nth| self.due_at(nth))
    }

    /// Releases requests when they are due, until the end or until `is_over`. Blocks the thread, because timers of the async
    /// runtime have a resolution of a millisecond.
    pub fn release(&self, is_over: impl Fn(Instant) -> bool) {
        let mut released = 0;
        loop {
            let now = Instant::now();
            let due = self.due_until(now);
            self.due.add_permits(usize::try_from(due - released).unwrap_or(Semaphore::MAX_PERMITS));
            released = due;
            self.released.store(due, Ordering::Relaxed);
            let next = self.due_at(released).filter(|_| !is_over(now));
            let Some(next) = next else { break };
            std::thread::sleep(next.saturating_duration_since(now).clamp(PAUSE_MIN, PAUSE_MAX));
        }
        self.due.close();
    }

    /// When request number `nth` (from 0) is due.
    fn due_at(&self, mut nth: u64) -> Option<Instant> {
        let mut from = self.start;
        for phase in &self.phases {
            if nth < phase.requests() {
                return Some(
                    from + Duration::from_nanos((nth * NANOS_PER_SECOND).div_ceil(phase.per_second)),
                );
            }
            nth -= phase.requests();
            from += phase.lasts;
        }
        None
    }

    /// The number of requests that are due until `now`.
    fn due_until(&self, now: Instant) -> u64 {
        let mut from = self.start;
        let mut due = 0;
        for phase in &self.phases {
            let Some(passed) = now.checked_duration_since(from) else { break };
            // The first one is due at once.
            due += (requests_in(passed, phase.per_second) + 1).min(phase.requests());
            from += phase.lasts;
        }
        due
    }
}

impl Phase {
    fn requests(self) -> u64 {
        requests_in(self.lasts, self.per_second)
    }
}

fn requests_in(time: Duration, per_second: u64) -> u64 {
    let requests = time.as_nanos() * u128::from(per_second) / u128::from(NANOS_PER_SECOND);
    u64::try_from(requests).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;

    fn phase(per_second: u64, millis: u64) -> Phase {
        Phase { per_second, lasts: Duration::from_millis(millis) }
    }

    #[test]
    fn each_second_has_as_many_requests_as_asked_for() {
        let start = Instant::now();
        for per_second in [1, 3, 700, 1_001, 99_999, 100_000] {
            let schedule = Schedule::new(start, vec![phase(per_second, 5_000)]);
            for second in 0..5 {
                let at = start + Duration::from_secs(second);
                assert_eq!(schedule.due_until(at), per_second * second + 1, "{per_second}");
                assert_eq!(schedule.due_at(per_second * second), Some(at), "{per_second}");
            }
            assert_eq!(schedule.due_until(start + Duration::from_secs(9)), per_second * 5);
            assert_eq!(schedule.due_at(per_second * 5), None);
        }
    }

    #[test]
    fn phases_follow_each_other() {
        let start = Instant::now();
        let at = |ms| start + Duration::from_millis(ms);
        let schedule = Schedule::new(start, vec![phase(10, 1_000), phase(1_000, 500), phase(10, 1_000)]);
        for (ms, due) in
            [(0, 1), (99, 1), (100, 2), (999, 10), (1_000, 11), (1_001, 12), (1_500, 511), (9_000, 520)]
        {
            assert_eq!(schedule.due_until(at(ms)), due, "{ms} ms");
        }
        for (nth, ms) in [(0, 0), (9, 900), (10, 1_000), (509, 1_499), (510, 1_500), (519, 2_400)] {
            assert_eq!(schedule.due_at(nth), Some(at(ms)), "{nth}");
        }
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn every_request_is_taken_once_and_never_too_early() {
        let schedule = Arc::new(Schedule::new(Instant::now(), vec![phase(20_000, 3_600_000)]));
        let releasing = Arc::clone(&schedule);
        let thread = std::thread::spawn(move || {
            releasing.release(|_| releasing.taken.load(Ordering::Relaxed) >= 1_000);
        });
        let mut taken = 0;
        while let Some(due) = schedule.next().await {
            assert!(due <= Instant::now());
            taken += 1;
        }
        thread.join().unwrap();
        assert_eq!(taken + schedule.not_taken().count() as u64, schedule.released.load(Ordering::Relaxed));
        assert!(taken >= 1_000);
    }

    #[tokio::test]
    async fn an_interrupted_run_releases_no_more() {
        let schedule = Schedule::new(Instant::now(), vec![phase(1, 3_600_000)]);
        schedule.release(|_| true);
        assert_eq!(schedule.next().await, None);
    }
}
