//! Whether this process has more new bookings in progress than it can make in a reasonable time.
//!
//! A booking waits for a CPU several times: to be read, proposed, written, applied and answered. When more are asked for than
//! can be made, these waits grow until every client times out, and refusing a booking that was read costs nearly half as much as
//! making it. The edge therefore asks [`Channel::is_overloaded`] before it reads one.
//!
//! Each channel is counted and refused by itself, so that the load of partners does not stop the few guests on the website.
//!
//! Bookings that wait for a shard without a leader use no CPU. They do not count, or they would stop the bookings of all other shards.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use protocol::Slot;

/// So many bookings in progress are never too many.
const IN_PROGRESS_MIN: u64 = 256;
/// The longest time that the bookings in progress may take. Short enough that responses are fast again within a second after an
/// overload; long enough that a sudden crowd is served and not refused.
const WAIT_MAX: Duration = Duration::from_millis(500);
/// The shortest time over which bookings are counted. Commands are applied in batches, so that many bookings end at once.
const INTERVAL: Duration = Duration::from_millis(250);
/// A shard is stalled when it has bookings in progress, and has answered none for this long.
const STALL: Duration = Duration::from_secs(1);

/// Those of the whole process by channel, since they share its processors.
static BOOKINGS: LazyLock<[Congestion; 2]> = LazyLock::new(Default::default);

/// Where a booking comes from.
#[derive(Debug, Clone, Copy)]
pub enum Channel {
    Api,
    Website,
}

impl Channel {
    /// Whether its new bookings should be refused until some of those in progress have ended.
    pub fn is_overloaded(self) -> bool {
        self.bookings().is_overloaded(Instant::now())
    }

    fn bookings(self) -> &'static Congestion {
        &BOOKINGS[self as usize]
    }
}

/// A booking that is being made, until this is dropped.
pub(crate) struct InProgress {
    channel: Channel,
    shard: Option<u16>,
    /// Whether the shard has accepted or refused it.
    pub is_answered: bool,
}

impl InProgress {
    /// `shards` is the number of shards. If the only one stalls, there are no other bookings to protect.
    pub fn begin(channel: Channel, slot: Slot, shards: u16) -> Self {
        let shard = (shards > 1).then(|| slot.shard(shards));
        channel.bookings().begin(Instant::now(), shard);
        Self { channel, shard, is_answered: false }
    }
}

impl Drop for InProgress {
    fn drop(&mut self) {
        self.channel.bookings().end(Instant::now(), self.shard, self.is_answered);
    }
}

/// The bookings in progress, and how many of them there may be.
struct Congestion {
    in_progress: AtomicU64,
    allowed: AtomicU64,
    interval: Mutex<Interval>,
    /// The shards with bookings in progress.
    shards: Mutex<BTreeMap<u16, Shard>>,
}

struct Shard {
    in_progress: u64,
    /// The time of its last answer, or else of its first booking.
    waits_since: Instant,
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
            shards: Mutex::default(),
        }
    }
}

impl Congestion {
    fn is_overloaded(&self, now: Instant) -> bool {
        let all = self.in_progress.load(Ordering::Relaxed);
        let allowed = self.allowed.load(Ordering::Relaxed);
        all >= allowed && all.saturating_sub(self.stalled(now)) >= allowed
    }

    /// The number of bookings that wait for a stalled shard.
    fn stalled(&self, now: Instant) -> u64 {
        let is_stalled = |shard: &&Shard| now.saturating_duration_since(shard.waits_since) > STALL;
        self.shards().values().filter(is_stalled).map(|shard| shard.in_progress).sum()
    }

    fn begin(&self, now: Instant, shard: Option<u16>) {
        if let Some(shard) = shard {
            self.shards().entry(shard).or_insert(Shard { in_progress: 0, waits_since: now }).in_progress += 1;
        }
        if self.in_progress.fetch_add(1, Ordering::Relaxed) == 0 {
            // The time without bookings says nothing about how many can be made.
            *self.interval() = Interval { since: now, ended: 0 };
            self.allowed.store(u64::MAX, Ordering::Relaxed);
        }
    }

    fn end(&self, now: Instant, shard: Option<u16>, is_answered: bool) {
        if let Some(number) = shard
            && let Entry::Occupied(mut shard) = self.shards().entry(number)
        {
            shard.get_mut().in_progress -= 1;
            if shard.get().in_progress == 0 {
                shard.remove();
            } else if is_answered {
                shard.get_mut().waits_since = now;
            }
        }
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

    fn shards(&self) -> MutexGuard<'_, BTreeMap<u16, Shard>> {
        self.shards.lock().unwrap_or_else(PoisonError::into_inner)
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
        let bookings = Congestion::default();
        let start = Instant::now();
        let mut queue = VecDeque::new();
        let mut longest = Duration::ZERO;
        let mut refused = 0;
        for milli in 0..3_000 {
            let now = start + Duration::from_millis(milli);
            for _ in 0..per_milli {
                if bookings.is_overloaded(now) {
                    refused += 1;
                } else {
                    bookings.begin(now, Some(0));
                    queue.push_back(now);
                }
            }
            let batch = if milli % 100 == 99 { queue.len().min(300) } else { 0 };
            for begun in queue.drain(..batch) {
                bookings.end(now, Some(0), true);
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
    fn a_crowd_is_refused_on_its_own_channel_only() {
        for (crowded, other) in [(Channel::Api, Channel::Website), (Channel::Website, Channel::Api)] {
            let begin = |_| InProgress::begin(crowded, Slot::default(), 1);
            let crowd: Vec<_> = (0..2 * IN_PROGRESS_MIN).map(begin).collect();
            crowded.bookings().begin(Instant::now(), None);
            crowded.bookings().end(Instant::now() + INTERVAL, None, true);
            assert!(crowded.is_overloaded() && !other.is_overloaded(), "{crowded:?}");
            drop(crowd);
            assert!(!crowded.is_overloaded());
        }
    }

    #[test]
    fn few_bookings_are_never_too_many_however_slow_they_are() {
        let bookings = Congestion::default();
        let start = Instant::now();
        (0..IN_PROGRESS_MIN).for_each(|_| bookings.begin(start, None));
        for second in 1..=5 {
            let now = start + Duration::from_secs(second);
            bookings.end(now, None, true);
            assert!(!bookings.is_overloaded(now));
            bookings.begin(now, None);
        }
    }

    #[test]
    fn a_shard_without_a_leader_does_not_stop_the_bookings_of_the_others() {
        let bookings = Congestion::default();
        let start = Instant::now();
        let mut refused = 0;
        // Shard 0 answers at once. Shard 1 never does, and its clients give up after two seconds.
        let mut waiting = VecDeque::new();
        for milli in 0..5_000 {
            let now = start + Duration::from_millis(milli);
            if waiting.front().is_some_and(|begun| now - *begun > Duration::from_secs(2)) {
                waiting.pop_front();
                bookings.end(now, Some(1), false);
            }
            if bookings.is_overloaded(now) {
                refused += u32::from(now - start > STALL);
                continue;
            }
            bookings.begin(now, Some(1));
            waiting.push_back(now);
            bookings.begin(now, Some(0));
            bookings.end(now, Some(0), true);
        }
        assert_eq!(refused, 0, "bookings of shard 0 were refused");
    }
}
