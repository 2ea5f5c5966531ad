//! New rows of large flushes and snapshots, which are written to files instead of the database.

use std::ops::{Bound, Range};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};

use store::{Batch, Disk, Fault, Row, State};

const CACHE: u64 = 8 << 20;
/// Rows of one flush: enough for a file, also when the filters of many files take some of them for known ones.
const ROWS: u32 = 300;

/// A state whose flushes write files.
fn open(path: &Path, compact_from: u64) -> Disk {
    let disk = Disk::open(path, CACHE).unwrap().compact_from(compact_from);
    disk.compact().unwrap();
    disk
}

/// The keys of consecutive rows are far apart, so that all files overlap.
fn row(n: u32) -> Row {
    (n.reverse_bits().to_be_bytes().to_vec(), n.to_be_bytes().repeat(25))
}

fn rows(numbers: Range<u32>) -> Vec<Row> {
    let mut rows: Vec<Row> = numbers.map(row).collect();
    rows.sort();
    rows
}

fn write(disk: &Disk, nth: u32) {
    let rows = (nth * ROWS..(nth + 1) * ROWS).map(row).map(|(key, value)| (key, Some(value))).collect();
    disk.commit(Batch { rows }).unwrap();
    disk.flush().unwrap();
}

fn all(disk: &Disk) -> Vec<Row> {
    disk.scan(Bound::Unbounded, Bound::Unbounded, usize::MAX, false).unwrap()
}

fn added(dir: &Path) -> Vec<PathBuf> {
    let files = std::fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().path());
    files.filter(|path| path.file_stem().is_some_and(|stem| stem == "added")).collect()
}

#[test]
fn a_state_that_is_not_compacted_gets_no_files() {
    let dir = tempfile::tempdir().unwrap();
    let disk = Disk::open(dir.path(), CACHE).unwrap().compact_from(1 << 20);
    write(&disk, 0);
    assert_eq!(added(dir.path()).len(), 0);
    disk.compact().unwrap();
    write(&disk, 1);
    assert_eq!(added(dir.path()).len(), 1);
}

#[test]
fn files_are_limited_in_number_and_small_ones_are_merged() {
    let dir = tempfile::tempdir().unwrap();
    let disk = open(dir.path(), 1 << 20);
    (0..35).for_each(|nth| write(&disk, nth));
    assert_eq!(added(dir.path()).len(), 32);
    let expected = rows(0..35 * ROWS);
    let reversed = disk.scan(Bound::Unbounded, Bound::Unbounded, usize::MAX, true).unwrap();
    assert!(reversed.iter().rev().eq(&expected));
    while disk.compact().unwrap() {}
    assert!((1..8).contains(&added(dir.path()).len()));
    drop(disk);
    assert!(all(&open(dir.path(), 1 << 20)) == expected);
}

#[test]
fn rows_of_a_file_can_be_removed_and_written_again() {
    let dir = tempfile::tempdir().unwrap();
    let disk = open(dir.path(), 1 << 20);
    (0..2).for_each(|nth| write(&disk, nth));
    disk.commit(Batch { rows: (0..ROWS).map(|n| (row(n).0, None)).collect() }).unwrap();
    disk.flush().unwrap();
    assert!(all(&disk) == rows(ROWS..2 * ROWS));
    assert_eq!(disk.get(&row(0).0).unwrap(), None);
    (0..2).for_each(|nth| write(&disk, nth));
    assert_eq!(added(dir.path()).len(), 2, "no key is in two files");
    assert!(all(&disk) == rows(0..2 * ROWS));
}

#[test]
fn no_row_is_missing_while_flushes_and_compactions_run_at_the_same_time() {
    const FLUSHES: u32 = 60;
    let dir = tempfile::tempdir().unwrap();
    let (disk, written) = (open(dir.path(), 40 << 10), AtomicU32::new(0));
    std::thread::scope(|scope| {
        let writer = scope.spawn(|| {
            for nth in 0..FLUSHES {
                write(&disk, nth);
                written.fetch_add(ROWS, Ordering::SeqCst);
            }
        });
        let compactor = scope.spawn({
            let disk = &disk;
            move || {
                while !writer.is_finished() {
                    disk.compact().unwrap();
                }
            }
        });
        while !compactor.is_finished() {
            let count = written.load(Ordering::SeqCst);
            let found = all(&disk).len() as u32;
            assert!(found >= count && found.is_multiple_of(ROWS), "{found} of {count}");
            for (key, value) in (0..count).step_by(97).map(row) {
                assert_eq!(disk.get(&key).unwrap(), Some(value));
            }
        }
    });
    drop(disk);
    assert!(all(&open(dir.path(), 40 << 10)) == rows(0..FLUSHES * ROWS));
}

#[test]
fn a_missing_file_is_reported_and_one_that_no_flush_has_recorded_is_removed() {
    let dir = tempfile::tempdir().unwrap();
    write(&open(dir.path(), 1 << 20), 0);
    let recorded = added(dir.path());
    std::fs::write(dir.path().join("added.2"), "interrupted").unwrap();
    assert!(all(&open(dir.path(), 1 << 20)) == rows(0..ROWS));
    assert_eq!(added(dir.path()), recorded);
    std::fs::remove_file(&recorded[0]).unwrap();
    let fault = Disk::open(dir.path(), CACHE).unwrap_err();
    assert!(matches!(&fault, Fault::Corrupt(text) if text.contains("added.1 is missing")), "{fault}");
}

#[test]
fn a_large_snapshot_becomes_a_file_and_rows_out_of_order_are_kept_too() {
    let dir = tempfile::tempdir().unwrap();
    let disk = open(dir.path(), 1 << 20);
    write(&disk, 100);
    let mut expected = rows(0..5000);
    let late = (expected[4000].0.clone(), b"late".to_vec());
    let staged = disk.stage(&mut expected.iter().chain([&late]).cloned().map(Ok)).unwrap();
    assert_eq!(all(&disk).len(), ROWS as usize);
    disk.install(staged, Vec::new()).unwrap();
    expected[4000] = late;
    assert!(all(&disk) == expected);
    assert!(dir.path().join("sorted.1").exists() && added(dir.path()).is_empty());

    disk.stage(&mut rows(0..2000).into_iter().map(Ok)).unwrap();
    drop(disk);
    assert!(all(&open(dir.path(), 1 << 20)) == expected);
    assert!(!dir.path().join("staged").exists());
}

/// A replica that waits for a snapshot applies nothing, so that its state counts as not in use.
#[test]
fn staged_rows_can_be_installed_after_a_call_to_shorten_the_opening() {
    let dir = tempfile::tempdir().unwrap();
    let disk = Disk::open(dir.path(), CACHE).unwrap();
    // So much that the opening would be shortened.
    let large = (0..65_u8).map(|n| (vec![n], Some(vec![n; 1 << 20])));
    disk.commit(Batch { rows: large.collect() }).unwrap();
    disk.flush().unwrap();
    let staged = disk.stage(&mut rows(0..10).into_iter().map(Ok)).unwrap();
    disk.shorten_opening().unwrap();
    disk.install(staged, Vec::new()).unwrap();
    assert_eq!(all(&disk), rows(0..10));
}
