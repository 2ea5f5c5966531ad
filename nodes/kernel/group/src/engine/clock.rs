//! The clock of a group: the latest stamp of its log. It never goes back by itself, so a proposer whose clock was ahead leaves the
//! group ahead; an operator can set it back.

use std::sync::atomic::Ordering;

use protocol::{Principal, Timestamp, codec};
use store::State;

use super::apply::decode_timer;
use super::batch::PendingBatch;
use super::rows::{BUCKETS, LAST_CHECK, OPEN_BUCKET, TIMERS};
use super::{Engine, EngineCore, Stamp};
use crate::service::Service;
use crate::turn::Turn;

/// A group whose clock is further ahead of its leader's than this is reported, and can be set back; in milliseconds. Clocks of
/// successive leaders differ by less.
pub const AHEAD_MAX_MILLIS: i64 = 60_000;

impl EngineCore {
    /// The time of the last turn.
    pub fn clock(&self) -> Timestamp {
        Timestamp(self.clock.load(Ordering::Acquire))
    }

    /// The time for readers whose clock shows `now`: not before the last turn, unless the group is ahead. What is signed and
    /// compared with the readers' clocks would not be valid then.
    pub(super) fn time_of_read(&self, now: Timestamp) -> Timestamp {
        let clock = self.clock();
        let ahead = clock.millis().saturating_sub(now.millis()) > AHEAD_MAX_MILLIS;
        if ahead && now != Timestamp::default() { now } else { now.max(clock) }
    }
}

impl<S: Service> Engine<S> {
    /// Sets the clock back to the time of the stamp. Timers that were set while it was ahead would be due far too late: they fire
    /// now, at the time for which they were set, so that rows with the same time expire as well.
    pub(super) fn reset_clock(&self, batch: &mut PendingBatch, notes: &mut Vec<S::Note>, stamp: Stamp) {
        if batch.meta.clock <= stamp.now {
            return;
        }
        let state = &**self.state();
        let before = batch.meta.last_row();
        let latest = |batch: &PendingBatch, timer: &S::Timer| {
            let context = self.context(batch, Principal::default(), stamp.now, 0);
            let turn = Turn::new(state, &batch.overlay, context);
            let secs = self.service().timer_secs_max(&turn, timer);
            secs.map(|secs| stamp.now.plus_secs(secs))
        };
        let timers = batch.reader(state).first(&TIMERS, usize::MAX);
        for (nth, (key, timer)) in timers.into_iter().enumerate() {
            let timer = decode_timer::<S>(&timer);
            if latest(batch, &timer).is_some_and(|latest| key.0 > latest) {
                self.fire_one(batch, notes, key, timer, Stamp { now: key.0, ..stamp.nth(nth as u64) });
            }
        }
        // Some timers set themselves again.
        for ((at, row), bytes) in batch.reader(state).first(&TIMERS, usize::MAX) {
            let latest =
                latest(batch, &decode_timer::<S>(&bytes)).filter(|latest| row > before && at > *latest);
            if let Some(latest) = latest {
                batch.overlay.insert(TIMERS.key(&(at, row)), None);
                batch.overlay.insert(TIMERS.key(&(latest, row)), Some(codec::encode(&bytes)));
                batch.committed.earliest_timer =
                    Some(batch.committed.earliest_timer.map_or(latest, |earliest| earliest.min(latest)));
            }
        }
        batch.set_clock_back(state, stamp.now);
    }
}

impl PendingBatch {
    /// Sets the clock back to `now`, with the kernel's own rows except timers.
    fn set_clock_back(&mut self, state: &dyn State, now: Timestamp) {
        // The idempotency keys of later hours expire as if they had been used in this one.
        let hour = u32::try_from(now.seconds() / 3600).unwrap_or_default();
        for (bucket, keys) in self.reader(state).first(&BUCKETS, usize::MAX) {
            if bucket.0 > hour {
                self.overlay.insert(BUCKETS.key(&bucket), None);
                self.overlay.insert(BUCKETS.key(&(hour, bucket.1)), Some(codec::encode(&keys)));
            }
        }
        self.overlay.insert(OPEN_BUCKET.key(&0), None);
        self.forget_later(state, now);
        // It may have reported that the clock is ahead. A group without a check is checked soon.
        self.overlay.insert(LAST_CHECK.key(&0), None);
        self.meta.clock = now;
    }
}
