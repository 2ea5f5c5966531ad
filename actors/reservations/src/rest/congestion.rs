//! Whether this process has more new bookings in progress than it can make in a reasonable time.
//!
//! A booking waits for a CPU several times: to be read, proposed, written, applied and answered. When more are asked for than
//! can be made, these waits grow until every client times out, and refusing a booking that was read costs nearly half as much as
//! making it. The edge therefore asks [`is_overloaded`] before it reads one.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// So many bookings in progress are never too many.
const IN_PROGRESS_MIN: u64 = 256;
/// The longest time that the bookings in progress may take. Short enough that responses are fast again within a second after an
/// overload; long enough that a sudden crowd is served and not refused.
const WAIT_MAX: Duration = Duration::from_millis(500);
/// The shortest time over which bookings are counted. Commands are applied in batches, so that many bookings end at once.
const INTERVAL: Duration = Duration::from_millis(250);

/// Those of the whole process, since they share its processors.
static BOOKINGS: LazyLock<Congestion> = LazyLock::new(Congestion::default);

/// Whether new bookings should be refused until some of those in progress have ended.
pub fn is_overloaded() -> bool {
    BOOKINGS.is_overloaded()
}

/// A booking that is being made, until this is dropped.
pub(super) struct InProgress(());

impl InProgress {
    pub fn begin() -> Self {
        BOOKINGS.begin(Instant::now());
        Self(())
    }
}

impl Drop for InProgress {
    fn drop(&mut self) {
        BOOKINGS.end(Instant::now());
    }
}

/// The bookings in progress, and how many of them there may be.
struct Congestion {
    in_progress: AtomicU64,
    allowed: AtomicU64,
    interval: Mutex<Interval>,
}

/// The bookings that have ended since a moment.
struct Interval {
    since: Instant,
    ended: u32,
}

impl Default for Congestion {
    fn default() -> Self {
        Self {
            in_progress: AtomicU64::new(0),
            allowed: AtomicU64::new(u64::MAX),
            interval: Mutex::new(Interval { since: Instant::now(), ended: 0 }),
        }
    }
}

impl Congestion {
    fn is_overloaded(&self) -> bool {
        self.in_progress.load(Ordering::Relaxed) >= self.allowed.load(Ordering::Relaxed)
    }

    fn begin(&self, now: Instant) {
        if self.in_progress.fetch_add(1, Ordering::Relaxed) == 0 {
            // The time without bookings says nothing about how many can be made.
            *self.interval() = Interval { since: now, ended: 0 };
            self.allowed.store(u64::MAX, Ordering::Relaxed);
        }
    }

    fn end(&self, now: Instant) {
        let left = self.in_progress.fetch_sub(1, Ordering::Relaxed) - 1;
        let mut interval = self.interval();
        interval.ended += 1;
        let passed = now.saturating_duration_since(interval.since);
        if passed < INTERVAL {
            return;
        }
        let allowed = if left < IN_PROGRESS_MIN {
            u64::MAX
        } else {
            let in_time = f64::from(interval.ended) * WAIT_MAX.div_duration_f64(passed);
            (in_time as u64).max(IN_PROGRESS_MIN)
        };
        self.allowed.store(allowed, Ordering::Relaxed);
        *interval = Interval { since: now, ended: 0 };
    }

    fn interval(&self) -> MutexGuard<'_, Interval> {
        self.interval.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::VecDeque;

    use super::*;

    /// Asks for so many bookings in each millisecond, for three seconds, of a process that makes 300 in 100 ms. Returns the longest time
    /// that one took in the last second, and how many were refused in all.
    fn ask_for(per_milli: u32) -> (Duration, u32) {
        let (bookings, start) = (Congestion::default(), Instant::now());
        let (mut queue, mut longest, mut refused) = (VecDeque::new(), Duration::ZERO, 0);
        for milli in 0..3_000 {
            let now = start + Duration::from_millis(milli);
            for _ in 0..per_milli {
                if bookings.is_overloaded() {
                    refused += 1;
                } else {
                    bookings.begin(now);
                    queue.push_back(now);
                }
            }
            let batch = if milli % 100 == 99 { queue.len().min(300) } else { 0 };
            for begun in queue.drain(..batch) {
                bookings.end(now);
                if milli >= 2_000 {
                    longest = longest.max(now - begun);
                }
            }
        }
        (longest, refused)
    }

    #[test]
    fn bookings_are_refused_when_those_in_progress_would_take_too_long() {
        let (longest, refused) = ask_for(2);
        assert!(longest <= Duration::from_millis(100) && refused == 0, "{longest:?}, {refused}");
        let (longest, refused) = ask_for(9);
        assert!(longest > WAIT_MAX / 2 && longest < WAIT_MAX * 3 / 2, "{longest:?}");
        // Of 27,000 bookings, 9,000 can be made.
        assert!((15_000..18_000).contains(&refused), "{refused}");
    }

    #[test]
    fn few_bookings_are_never_too_many_however_slow_they_are() {
        let (bookings, start) = (Congestion::default(), Instant::now());
        (0..IN_PROGRESS_MIN).for_each(|_| bookings.begin(start));
        for second in 1..=5 {
            bookings.end(start + Duration::from_secs(second));
            assert!(!bookings.is_overloaded());
            bookings.begin(start + Duration::from_secs(second));
        }
    }
}
