//! Rows that move to a sorted file while the state is in use.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use proptest::prelude::*;
use store::{Batch, Disk, Fault, PointInTime, Row, State};

const CACHE: u64 = 8 << 20;
const COMPACT_FROM_BYTES: u64 = 100 << 10;
const KEYS: u16 = 500;

type Model = BTreeMap<Vec<u8>, Vec<u8>>;

fn open(path: &Path) -> Disk {
    Disk::open(path, CACHE).unwrap().compact_from(COMPACT_FROM_BYTES)
}

fn all(state: &dyn State) -> Vec<Row> {
    state.scan(Bound::Unbounded, Bound::Unbounded, usize::MAX, false).unwrap()
}

fn rows(model: &Model) -> Vec<Row> {
    model.iter().map(|(key, value)| (key.clone(), value.clone())).collect()
}

fn compact(disk: &Disk) {
    while disk.compact().unwrap() {}
}

fn sorted_file(dir: &Path) -> Option<PathBuf> {
    let files = std::fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path());
    let sorted: Vec<_> = files.filter(|path| path.to_string_lossy().contains("sorted.")).collect();
    assert!(sorted.len() <= 1, "{sorted:?}");
    sorted.into_iter().next()
}

/// A state with so many rows of 2 KB, all of them in a sorted file.
fn sorted(dir: &Path, count: u16) -> Disk {
    let disk = open(dir);
    let mut batch = Batch::default();
    for n in 0..count {
        batch.put(n.to_be_bytes().to_vec(), value(n, 2000));
    }
    disk.commit(batch).unwrap();
    disk.flush().unwrap();
    compact(&disk);
    assert!(sorted_file(dir).is_some());
    disk
}

/// Bytes that do not compress.
fn value(seed: u16, length: usize) -> Vec<u8> {
    let mut state = u64::from(seed) + 1;
    let next = || {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 56) as u8
    };
    std::iter::repeat_with(next).take(length).collect()
}

/// Timers, for example: the first ones are read and removed again and again. Reading all marks of removed rows each time would take
/// minutes.
#[test]
fn a_queue_is_read_past_the_rows_that_were_taken() {
    let dir = tempfile::tempdir().unwrap();
    let disk = open(dir.path());
    let key = |n: u32| [&b"queue"[..], &n.to_be_bytes()].concat();
    let mut batch = Batch::default();
    (0..40_000).for_each(|n| batch.put(key(n), vec![0; 8]));
    batch.put(b"z".to_vec(), vec![1]);
    disk.commit(batch).unwrap();
    disk.flush().unwrap();
    compact(&disk);
    let end = b"queuf".to_vec();
    let first = |disk: &Disk, limit| {
        disk.scan(Bound::Included(b"queue"), Bound::Excluded(&end), limit, false).unwrap()
    };
    for taken in 0..4_000 {
        let rows = first(&disk, 10);
        assert_eq!(rows[0].0, key(taken * 10));
        let mut batch = Batch::default();
        rows.into_iter().for_each(|(key, _)| batch.remove(key));
        disk.commit(batch).unwrap();
        if taken % 50 == 49 {
            disk.flush().unwrap();
        }
    }
    assert_eq!(first(&disk, 10), []);
    assert_eq!(first(&disk, 10), []);
    // What is added later is found, wherever it is.
    for added in [39_999, 7, 20_000] {
        let mut batch = Batch::default();
        batch.put(key(added), vec![2]);
        disk.commit(batch).unwrap();
        disk.flush().unwrap();
        assert!(first(&disk, 10).iter().any(|(found, _)| *found == key(added)), "{added}");
    }
    assert_eq!(first(&disk, 10).len(), 3);
    assert_eq!(all(&disk).len(), 4);
}

#[derive(Debug, Clone)]
enum Step {
    /// From this key on, so many: removed if the length is `None`.
    Change(u16, u16, Option<usize>),
    Flush,
    Compact(u8),
    Reopen,
    ShortenOpening,
    Replace,
    StageAndInstallLater,
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let length = prop_oneof![5 => 0..300usize, 3 => 1000..3000usize, 1 => 5000..40_000usize];
    let step = prop_oneof![
        8 => (0..KEYS, 1..80u16, prop::option::weighted(0.7, length)).prop_map(|(from, count, length)| Step::Change(from, count, length)),
        6 => Just(Step::Flush),
        8 => (1..4u8).prop_map(Step::Compact),
        1 => Just(Step::Reopen),
        1 => Just(Step::ShortenOpening),
        1 => Just(Step::Replace),
        1 => Just(Step::StageAndInstallLater),
    ];
    prop::collection::vec(step, 1..60)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(30))]

    #[test]
    fn reads_are_the_same_whatever_was_moved(
        steps in steps(),
        (from, to, limit) in (0..KEYS, 0..KEYS, 1..200usize),
    ) {
        let dir = tempfile::tempdir().unwrap();
        let mut disk = open(dir.path());
        let (mut model, mut staged) = (Model::new(), None);
        for (number, step) in steps.into_iter().enumerate() {
            match step {
                Step::Change(from, count, length) => {
                    let mut batch = Batch::default();
                    for key in from..(from + count).min(KEYS) {
                        let (key, value) = (key.to_be_bytes().to_vec(), length.map(|length| value(key ^ number as u16, length)));
                        match value.clone() {
                            Some(value) => model.insert(key.clone(), value),
                            None => model.remove(&key),
                        };
                        batch.rows.push((key, value));
                    }
                    disk.commit(batch).unwrap();
                }
                Step::Flush => disk.flush().unwrap(),
                Step::Compact(times) => (0..times).for_each(|_| assert!(disk.compact().is_ok())),
                Step::Reopen => {
                    disk.flush().unwrap();
                    drop(disk);
                    staged = None;
                    disk = open(dir.path());
                }
                Step::ShortenOpening => disk.shorten_opening().unwrap(),
                Step::Replace => {
                    model.retain(|key, _| key[1] % 3 > 0);
                    disk.replace(&mut rows(&model).into_iter().map(Ok)).unwrap();
                    staged = None;
                }
                Step::StageAndInstallLater => match staged.take() {
                    None => staged = Some((disk.stage(&mut rows(&model).into_iter().map(Ok)).unwrap(), model.clone())),
                    Some((rows, then)) => {
                        disk.install(rows, Vec::new()).unwrap();
                        model = then;
                    }
                },
            }
            let bounds = (Bound::Included(from.min(to).to_be_bytes()), Bound::Excluded(from.max(to).to_be_bytes()));
            let between = |reverse| {
                let slices = (bounds.0.as_ref().map(|key| &key[..]), bounds.1.as_ref().map(|key| &key[..]));
                disk.scan(slices.0, slices.1, limit, reverse).unwrap()
            };
            let expected: Vec<Row> = model
                .range(from.min(to).to_be_bytes().to_vec()..from.max(to).to_be_bytes().to_vec())
                .map(|(key, value)| (key.clone(), value.clone()))
                .collect();
            prop_assert!(between(false).iter().eq(expected.iter().take(limit)));
            prop_assert!(between(true).iter().eq(expected.iter().rev().take(limit)));
            for key in [from, to, from / 2].map(|key| key.to_be_bytes()) {
                let found = disk.get(&key).unwrap();
                prop_assert!(found.as_ref() == model.get(&key[..]));
            }
        }
        prop_assert!(all(&disk) == rows(&model));
        disk.flush().unwrap();
        compact(&disk);
        prop_assert!(all(&disk) == rows(&model));
        drop(disk);
        prop_assert!(all(&open(dir.path())) == rows(&model));
    }
}

#[test]
fn a_view_of_one_point_in_time_does_not_change_while_rows_move() {
    let dir = tempfile::tempdir().unwrap();
    let disk: Arc<dyn State> = Arc::new(sorted(dir.path(), 300));
    let before = all(&*disk);
    let view = PointInTime::new(Arc::clone(&disk), 64 << 20).unwrap();
    let file = sorted_file(dir.path());
    for n in 0..200u16 {
        let mut batch = Batch::default();
        batch.put((n * 2).to_be_bytes().to_vec(), value(n, 3000));
        batch.remove((n * 2 + 1).to_be_bytes().to_vec());
        disk.commit(batch).unwrap();
        if n % 10 == 0 {
            disk.flush().unwrap();
        }
        disk.compact().unwrap();
    }
    assert_ne!(sorted_file(dir.path()), file, "nothing was compacted");
    assert!(all(&view) == before);
    assert_eq!(all(&*disk).len(), 200);
}

#[test]
fn rows_that_were_removed_leave_the_disk_with_the_next_compaction() {
    let dir = tempfile::tempdir().unwrap();
    let disk = sorted(dir.path(), 1000);
    let mut batch = Batch::default();
    for n in 0..900u16 {
        batch.remove(n.to_be_bytes().to_vec());
    }
    for n in 2000..2060u16 {
        batch.put(n.to_be_bytes().to_vec(), value(n, 9000));
    }
    disk.commit(batch).unwrap();
    disk.flush().unwrap();
    assert_eq!(all(&disk).len(), 160);
    compact(&disk);
    assert_eq!(all(&disk).len(), 160);
    let bytes = std::fs::read(sorted_file(dir.path()).unwrap()).unwrap();
    let removed = value(3, 2000);
    assert!(bytes.len() < 900_000 && !bytes.windows(100).any(|window| *window == removed[..100]));
}

#[test]
fn rows_that_were_removed_leave_the_disk_after_two_weeks_even_if_little_else_changes() {
    let dir = tempfile::tempdir().unwrap();
    drop(sorted(dir.path(), 100));
    let contains_removed = || {
        let bytes = std::fs::read(sorted_file(dir.path()).unwrap()).unwrap();
        bytes.windows(100).any(|window| *window == value(3, 2000)[..100])
    };
    for (days, is_left) in [(13, true), (15, false)] {
        let file = std::fs::File::options().write(true).open(sorted_file(dir.path()).unwrap()).unwrap();
        file.set_modified(SystemTime::now() - Duration::from_secs(days * 24 * 3600)).unwrap();
        let disk = open(dir.path());
        let mut batch = Batch::default();
        batch.remove(3_u16.to_be_bytes().to_vec());
        disk.commit(batch).unwrap();
        disk.flush().unwrap();
        compact(&disk);
        assert_eq!(all(&disk).len(), 99);
        assert_eq!(contains_removed(), is_left, "after {days} days");
    }
}

#[test]
fn damage_of_a_sorted_file_is_detected_and_other_rows_stay_readable() {
    let dir = tempfile::tempdir().unwrap();
    drop(sorted(dir.path(), 400));
    let path = sorted_file(dir.path()).unwrap();
    let bytes = std::fs::read(&path).unwrap();
    for at in [100, bytes.len() / 2, bytes.len() - 3000, bytes.len() - 15, bytes.len() - 1] {
        let mut damaged = bytes.clone();
        damaged[at] ^= 1;
        std::fs::write(&path, damaged).unwrap();
        let disk = match Disk::open(dir.path(), CACHE) {
            Ok(disk) => disk,
            Err(fault) => {
                assert!(matches!(&fault, Fault::Corrupt(text) if text.contains("sorted.")), "{fault}");
                continue;
            }
        };
        let read: Vec<_> = (0..400u16).map(|n| disk.get(&n.to_be_bytes())).collect();
        let lost = read.iter().filter(|row| matches!(row, Err(Fault::Corrupt(_)))).count();
        assert!((1..30).contains(&lost), "{lost} rows are lost by a change of byte {at}");
        assert!(
            (0u16..)
                .zip(&read)
                .all(|(n, row)| row.as_ref().is_ok_and(|row| *row == Some(value(n, 2000))) || row.is_err())
        );
        assert!(matches!(disk.damage(), Some(Fault::Corrupt(_))));
        disk.health().unwrap();
    }
    std::fs::remove_file(&path).unwrap();
    let fault = Disk::open(dir.path(), CACHE).unwrap_err();
    assert!(matches!(&fault, Fault::Corrupt(text) if text.contains("is missing")), "{fault}");
}
