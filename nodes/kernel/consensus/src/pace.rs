//! A new replica catches up with a third of a core, so that it does not hold up the other replicas of its machine.
//!
//! It rests for twice as long as each step has taken. At that pace it might never catch up with a busy leader, so only a finite amount
//! of work is paced: its first snapshot, the entries from before it was added, and those that arrive meanwhile. Say it is added at entry
//! 7,000, and has received 9,000 when it applies that one. From entry 9,000 on it runs at full speed.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

const REST_FACTOR: u32 = 2;
/// A step that has waited for a disk or a core is no reason for a long rest.
const REST_MAX: Duration = Duration::from_millis(500);
/// Timers are no finer.
const REST_MIN: Duration = Duration::from_millis(1);

#[derive(Debug, Default)]
pub(crate) struct Pace {
    /// See [`crate::Replica::hurry`].
    pub is_urgent: AtomicBool,
    /// The first entry that is not paced, once the replica is a member.
    until: OnceLock<u64>,
    /// The transfer of the first snapshot.
    transfer: OnceLock<u64>,
}

impl Pace {
    /// Records that the applied entries make the replica a member, while its log ends at `last`. Only the first call counts.
    pub fn joined(&self, last: u64) {
        self.until.get_or_init(|| last);
    }

    /// The rest after the entries up to `index` were applied.
    pub fn after_entries(&self, index: u64, worked: Duration) -> Option<Duration> {
        self.rest(worked).filter(|_| self.until.get().is_none_or(|until| index < *until))
    }

    /// The rest after a part of a snapshot was stored.
    pub fn after_part(&self, transfer: u64, worked: Duration) -> Option<Duration> {
        let is_first = self.until.get().is_none() && *self.transfer.get_or_init(|| transfer) == transfer;
        self.rest(worked).filter(|_| is_first)
    }

    fn rest(&self, worked: Duration) -> Option<Duration> {
        let rest = (worked * REST_FACTOR).min(REST_MAX);
        (rest >= REST_MIN && !self.is_urgent.load(Ordering::Relaxed)).then_some(rest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STEP: Duration = Duration::from_millis(30);
    const REST: Option<Duration> = Some(Duration::from_millis(60));

    #[test]
    fn only_the_entries_that_it_has_when_it_joins_are_paced() {
        let pace = Pace::default();
        assert_eq!(pace.after_entries(6_000, STEP), REST);
        assert_eq!(pace.after_entries(6_500, Duration::from_secs(9)), Some(REST_MAX));
        pace.joined(9_000);
        assert_eq!(pace.after_entries(8_999, STEP), REST);
        pace.joined(12_000);
        assert_eq!(pace.after_entries(9_000, STEP), None);
        assert_eq!(pace.after_part(1, STEP), None, "a member that has fallen behind");
    }

    #[test]
    fn a_snapshot_that_is_sent_again_is_not_paced() {
        let pace = Pace::default();
        assert_eq!([1, 1, 2].map(|transfer| pace.after_part(transfer, STEP)), [REST, REST, None]);
    }

    #[test]
    fn a_replica_that_is_needed_does_not_rest() {
        let pace = Pace { is_urgent: true.into(), ..Pace::default() };
        assert_eq!((pace.after_entries(1, STEP), pace.after_part(1, STEP)), (None, None));
    }
}
