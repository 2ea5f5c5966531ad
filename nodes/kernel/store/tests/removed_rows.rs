//! Reading where many rows were removed.

use std::collections::BTreeSet;
use std::ops::Bound::{Excluded, Included, Unbounded};
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

use proptest::prelude::*;
use store::{Batch, Disk, PointInTime, Row, State};

const KEYS: u16 = 3000;

/// A state with all keys, in a sorted file.
fn filled(dir: &Path) -> Arc<Disk> {
    let disk = Disk::open(dir, 8 << 20).unwrap().compact_from(4 << 10);
    disk.replace(&mut (0..KEYS).map(|key| Ok(row(key)))).unwrap();
    Arc::new(disk)
}

fn row(key: u16) -> Row {
    (key.to_be_bytes().to_vec(), vec![1])
}

fn remove(disk: &Disk, keys: Range<u16>) {
    disk.commit(Batch { rows: keys.map(|key| (row(key).0, None)).collect() }).unwrap();
}

/// Commits wait for each step. One that passed the timers of 300,000 expired holds stopped all bookings for more than a second.
#[test]
fn background_readers_pass_removed_rows_in_several_steps() {
    for is_flushed in [false, true] {
        let dir = tempfile::tempdir().unwrap();
        let disk = filled(dir.path());
        remove(&disk, 1..KEYS - 1);
        if is_flushed {
            disk.flush().unwrap();
        }
        assert!(disk.verify(Unbounded, 100).unwrap().is_some());

        let pin = disk.pin(Unbounded).unwrap();
        let steps: Vec<_> = std::iter::from_fn(|| disk.pinned(&pin, 100).unwrap()).collect();
        assert!(steps.len() > 3, "{steps:?}");
        assert_eq!(steps.concat(), [row(0), row(KEYS - 1)]);
    }
}

#[test]
fn removed_rows_are_passed_only_once_even_behind_a_row_that_stays() {
    let dir = tempfile::tempdir().unwrap();
    let disk = filled(dir.path());
    remove(&disk, 1..KEYS - 1);
    let slice = || disk.scan_slice(Unbounded, Unbounded, 100, false).unwrap().rows;
    assert_eq!(slice(), [row(0)]);
    let all = disk.scan(Unbounded, Unbounded, 100, false).unwrap();
    assert_eq!(slice(), all);

    disk.replace(&mut [Ok(row(7))].into_iter()).unwrap();
    assert_eq!(disk.scan(Included(&row(5).0), Unbounded, 100, false).unwrap(), [row(7)]);
}

#[derive(Debug, Clone)]
enum Step {
    Put(u16),
    Remove(Range<u16>),
    Scan { keys: Range<u16>, limit: usize, reverse: bool },
    Flush,
    Compact,
}

fn step() -> impl Strategy<Value = Step> {
    // Few different keys, so that rows and ranges often meet the ends of gaps.
    let key = || (0..KEYS / 300, 0..3u16).prop_map(|(part, offset)| part * 300 + offset);
    let keys = move || (key(), key()).prop_map(|(one, other)| one.min(other)..one.max(other));
    prop_oneof![
        4 => key().prop_map(Step::Put),
        2 => keys().prop_map(Step::Remove),
        8 => (keys(), 0..6usize, prop::bool::weighted(0.2)).prop_map(|(keys, limit, reverse)| Step::Scan { keys, limit, reverse }),
        1 => Just(Step::Flush),
        1 => Just(Step::Compact),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(40))]

    #[test]
    fn scans_find_exactly_the_rows_that_are_left(steps in prop::collection::vec(step(), 80)) {
        let dir = tempfile::tempdir().unwrap();
        let disk = filled(dir.path());
        let view = || PointInTime::new(Arc::clone(&disk) as Arc<dyn State>, 8 << 20).unwrap();
        let (first, pin) = (view(), disk.pin(Unbounded).unwrap());
        let mut model: BTreeSet<u16> = (0..KEYS).collect();
        for step in steps {
            match step {
                Step::Put(key) => {
                    model.insert(key);
                    disk.commit(Batch { rows: vec![(row(key).0, Some(row(key).1))] }).unwrap();
                }
                Step::Remove(keys) => {
                    model.retain(|key| !keys.contains(key));
                    remove(&disk, keys);
                }
                Step::Scan { keys, limit, reverse } => {
                    let (from, to) = (keys.start.to_be_bytes(), keys.end.to_be_bytes());
                    let rows = model.range(keys).copied().map(row);
                    let expected: Vec<_> = if reverse { rows.rev().take(limit).collect() } else { rows.take(limit).collect() };
                    for state in [&view() as &dyn State, &*disk] {
                        prop_assert_eq!(&state.scan(Included(&from), Excluded(&to), limit, reverse).unwrap(), &expected);
                    }
                }
                Step::Flush => disk.flush().unwrap(),
                Step::Compact => drop(disk.compact().unwrap()),
            }
        }
        let all: Vec<_> = (0..KEYS).map(row).collect();
        prop_assert_eq!(&first.scan(Unbounded, Unbounded, usize::MAX, false).unwrap(), &all);
        prop_assert_eq!(std::iter::from_fn(|| disk.pinned(&pin, 100).unwrap()).flatten().collect::<Vec<_>>(), all);
    }
}
