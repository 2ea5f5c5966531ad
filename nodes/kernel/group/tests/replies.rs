//! How long replies to commands are stored: a day under an idempotency key, minutes without one.

use std::sync::Arc;

use group::engine::{CommandHead, Engine, Entry, EntryResult, LogEntry, Stamp};
use group::testing::{Sum, Zero};
use protocol::{Principal, Timestamp, codec};
use store::Memory;

const NOON: Timestamp = Timestamp(1_795_435_200_000);

struct Group(Engine<Sum>);

impl Group {
    fn new() -> Self {
        Self(Engine::open(Sum, Arc::new(Memory::new()), Box::new(drop)).unwrap())
    }

    fn apply(&self, entry: &Entry<u64>) -> EntryResult<u64, Zero> {
        let entry = LogEntry { index: 1, payload: &codec::encode(entry), awaited: true };
        self.0.apply(&[entry], Vec::new()).unwrap().remove(0).unwrap()
    }

    /// Adds 1. `digest` is 0 for a command without a key.
    fn add(&self, id: u128, digest: u64, now: Timestamp) -> EntryResult<u64, Zero> {
        let stamp = Stamp { now, entropy: 7 };
        self.apply(&Entry::Command(CommandHead { id, digest, caller: Principal::default(), stamp }, 1))
    }

    /// Removes expired rows, two rows at a time.
    fn forget(&self, now: Timestamp) {
        while let Some(before) = self.0.expired_before(now).unwrap() {
            self.apply(&Entry::ForgetRecent { before, rows_max: 2 });
        }
    }

    fn rows(&self) -> usize {
        self.0
            .state()
            .scan(std::ops::Bound::Unbounded, std::ops::Bound::Unbounded, 1000, false)
            .unwrap()
            .len()
    }
}

/// As those that clients generate.
fn id_of(at: Timestamp, random: u128) -> u128 {
    u128::from(at.millis().unsigned_abs()) << 80 | random
}

#[test]
fn replies_to_commands_without_a_key_are_stored_for_minutes() {
    let group = Group::new();
    let keyed = group.add(u128::MAX / 5, 99, NOON);
    assert!(matches!(keyed, EntryResult::Reply(1)), "{keyed:?}");
    let before = group.rows();
    for nth in 0..5 {
        let reply = group.add(id_of(NOON, nth), 0, NOON.plus_secs(1));
        assert!(matches!(reply, EntryResult::Reply(total) if total == nth as u64 + 2), "{reply:?}");
    }
    assert_eq!(group.rows(), before + 5, "a row for each");
    // No deadline is longer.
    group.forget(NOON.plus_secs(120));
    for nth in 0..5 {
        let again = group.add(id_of(NOON, nth), 0, NOON.plus_secs(120));
        assert!(matches!(again, EntryResult::Repeated(Ok(total)) if total == nth as u64 + 2), "{again:?}");
    }
    group.forget(NOON.plus_secs(600));
    assert_eq!(group.rows(), before);
    let again = group.add(u128::MAX / 5, 99, NOON.plus_secs(600));
    assert!(matches!(again, EntryResult::Repeated(Ok(1))), "{again:?}");
}

#[test]
fn a_command_is_applied_once_whatever_the_clock_of_its_client_says() {
    let group = Group::new();
    for (nth, ahead) in [-7200, -61, -59, 0, 59, 61, 7200].into_iter().enumerate() {
        let id = id_of(NOON.plus_secs(ahead), nth as u128);
        let total = nth as u64 + 1;
        let reply = group.add(id, 0, NOON);
        assert!(matches!(reply, EntryResult::Reply(found) if found == total), "{ahead} s: {reply:?}");
        // Also when it was too far from the time of the first entry, and is not from that of the second.
        for later in [0, 5, 90] {
            group.forget(NOON.plus_secs(later));
            let again = group.add(id, 0, NOON.plus_secs(later));
            assert!(
                matches!(again, EntryResult::Repeated(Ok(found)) if found == total),
                "{ahead} s, after {later} s: {again:?}"
            );
        }
    }
}
