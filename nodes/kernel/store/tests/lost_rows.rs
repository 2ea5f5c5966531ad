//! Rows that vanish, come back or return to an earlier value are damage, although each remaining row matches its checksum.

use std::ops::Bound::{Included, Unbounded};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use store::{Batch, Disk, Fault, PointInTime, Row, State, export};

use crate::disk::copy_dir;
use crate::power_loss::random::Random;

const LIVE: u8 = 0;
const FINISHED: u8 = 1;

fn open(path: &Path) -> Result<Disk, Fault> {
    Disk::open_with(path, 1 << 20, |_, value| value[0] == FINISHED)
}

fn key(number: u32) -> Vec<u8> {
    number.to_be_bytes().to_vec()
}

/// A directory, in memory where possible: these tests open many states.
fn directory() -> tempfile::TempDir {
    tempfile::tempdir_in("/dev/shm").or_else(|_| tempfile::tempdir()).unwrap()
}

/// Commits changes to rows with numbers below 3,000. They move between the engines, and some are large.
fn change(disk: &Disk, random: &mut Random, count: u32) {
    let rows = (0..count).map(|_| {
        let length = if random.below(100) == 0 { 9000 } else { random.below(400) as usize };
        let value = [vec![random.below(2) as u8], vec![random.next() as u8; length]].concat();
        (key(random.below(3000) as u32), (random.below(5) > 0).then_some(value))
    });
    disk.commit(Batch { rows: rows.collect() }).unwrap();
}

fn all(disk: &Disk) -> Result<Vec<Row>, Fault> {
    let pin = disk.pin(Unbounded).unwrap();
    let mut rows = Vec::new();
    while let Some(more) = disk.pinned(&pin, 500)? {
        rows.extend(more);
    }
    Ok(rows)
}

/// A closed state whose rows 0 to 99 are of this kind.
fn hundred_rows(kind: u8) -> tempfile::TempDir {
    let dir = directory();
    let disk = open(dir.path()).unwrap();
    disk.commit(Batch { rows: (0..100).map(|number| (key(number), Some(vec![kind, 1]))).collect() }).unwrap();
    disk.flush().unwrap();
    dir
}

/// sled gives up its lock a moment after the last handle was dropped.
pub fn open_sled(path: &Path) -> sled::Db {
    let attempt = |_| sled::open(path).inspect_err(|_| std::thread::sleep(Duration::from_millis(50))).ok();
    (0..100).find_map(attempt).expect("the files are still locked")
}

/// Sets or removes a row behind the state's back, with a valid checksum.
fn tamper(dir: &Path, kind: u8, key: &[u8], value: Option<&[u8]>) {
    if kind == LIVE {
        let db = open_sled(&dir.join("tree"));
        let rows = db.open_tree("rows").unwrap();
        let stored = |value| [value, &crc32fast::hash(&[key, value].concat()).to_le_bytes(), &[0]].concat();
        value.map_or_else(|| rows.remove(key), |value| rows.insert(key, stored(value))).unwrap();
        db.flush().unwrap();
    } else {
        let db = fjall::Database::builder(dir.join("finished")).open().unwrap();
        let rows = db.keyspace("rows", fjall::KeyspaceCreateOptions::default).unwrap();
        value.map_or_else(|| rows.remove(key), |value| rows.insert(key, value)).unwrap();
        db.persist(fjall::PersistMode::SyncAll).unwrap();
    }
}

/// States with a row that is missing, has another value, or should not exist.
fn damaged_states(kind: u8) -> [tempfile::TempDir; 3] {
    [(7, None), (7, Some(&[kind, 0][..])), (200, Some(&[kind, 1][..]))].map(|(number, value)| {
        let dir = hundred_rows(kind);
        tamper(dir.path(), kind, &key(number), value);
        dir
    })
}

#[track_caller]
fn assert_corrupt<T>(result: Result<T, Fault>) {
    assert!(matches!(result, Err(Fault::Corrupt(_))), "{:?}", result.err());
}

fn finish(mut step: impl FnMut() -> Result<bool, Fault>) -> Result<(), Fault> {
    while step()? {}
    Ok(())
}

#[test]
fn a_state_with_other_live_rows_does_not_open() {
    for dir in damaged_states(LIVE) {
        assert_corrupt(open(dir.path()));
        assert_corrupt(open(dir.path()));
    }
}

#[test]
fn repeating_a_flush_does_not_hide_a_loss() {
    let dir = hundred_rows(LIVE);
    let disk = open(dir.path()).unwrap();
    disk.commit(Batch { rows: vec![(key(1), None)] }).unwrap();
    disk.flush().unwrap();
    drop(disk);
    tamper(dir.path(), LIVE, &key(7), None);
    forget_completion(dir.path());
    assert_corrupt(open(dir.path()));
}

#[test]
fn each_full_pass_reports_other_finished_rows() {
    type Pass = fn(Arc<Disk>) -> Result<(), Fault>;
    let passes: [Pass; 5] = [
        |disk| export(&*disk, Unbounded, &mut std::io::sink()).map(drop),
        |disk| export(&*disk, Included(&key(3)), &mut std::io::sink()).map(drop),
        |disk| finish(|| disk.vacuum(false)),
        |disk| finish(|| disk.verify(10)),
        |disk| PointInTime::new(disk, 1 << 20).and_then(|view| finish(|| view.verify(10))),
    ];
    for dir in damaged_states(FINISHED) {
        // The last round overwrites the rows in question, which must not hide the damage.
        for overwritten in [&[][..], &[7, 200]] {
            for pass in passes {
                let disk = Arc::new(open(dir.path()).unwrap());
                let rows = overwritten.iter().map(|number| (key(*number), Some(vec![LIVE, 2])));
                disk.commit(Batch { rows: rows.collect() }).unwrap();
                assert_corrupt(pass(Arc::clone(&disk)));
                assert!(disk.damage().is_some());
                disk.flush().unwrap();
            }
        }
    }
}

#[test]
fn a_snapshot_repairs_a_state() {
    let [dir, ..] = damaged_states(FINISHED);
    let disk = open(dir.path()).unwrap();
    // Of two rows with one key, the last applies.
    let rows = [(1, LIVE), (1, FINISHED), (2, FINISHED), (2, FINISHED), (3, LIVE), (3, LIVE)];
    disk.replace(&mut rows.into_iter().map(|(number, kind)| Ok((key(number), vec![kind])))).unwrap();
    drop(disk);
    assert_eq!(all(&open(dir.path()).unwrap()).unwrap().len(), 3);
}

#[test]
fn passes_find_no_damage_while_rows_change() {
    let dir = directory();
    let disk = open(dir.path()).unwrap();
    let random = &mut Random::new(1, 0);
    let meanwhile = |random: &mut Random| {
        change(&disk, random, 100);
        if random.below(2) == 0 {
            disk.flush().unwrap();
        }
    };
    change(&disk, random, 9000);
    for from in [0, 1, 1500] {
        meanwhile(random);
        let pin = disk.pin(Included(&key(from))).unwrap();
        meanwhile(random);
        while disk.pinned(&pin, 400).unwrap().is_some() {
            meanwhile(random);
        }
        while disk.verify(400).unwrap() {
            meanwhile(random);
        }
        disk.verify(400).unwrap();
        while disk.vacuum(false).unwrap() {
            meanwhile(random);
        }
    }
    assert!(disk.damage().is_none());
}

/// Clears the journal's mark of a completed flush.
fn forget_completion(dir: &Path) {
    let journal = std::fs::File::options().write(true).open(dir.join("journal")).unwrap();
    std::os::unix::fs::FileExt::write_all_at(&journal, &[0; 12], 4096).unwrap();
}

/// The length of a file without the zeroes at its end.
fn used(bytes: &[u8]) -> usize {
    bytes.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1)
}

#[test]
fn a_flush_is_counted_once_wherever_a_crash_interrupts_it() {
    let (dir, before) = (directory(), directory());
    let disk = open(dir.path()).unwrap();
    let random = &mut Random::new(2, 0);
    change(&disk, random, 100);
    disk.flush().unwrap();
    copy_dir(dir.path(), before.path());
    change(&disk, random, 900);
    disk.flush().unwrap();
    let expected = all(&disk).unwrap();
    drop(disk);
    forget_completion(dir.path());
    let [first, last] = [&before, &dir].map(|dir| std::fs::read(dir.path().join("tree/db")).unwrap());
    for part in 0..=12 {
        let end = used(&first) + (used(&last) - used(&first)) * part / 12;
        let crashed = directory();
        // fjall has all of the flush or nothing, and all of it before sled's last write.
        copy_dir(if part % 2 == 0 { dir.path() } else { before.path() }, crashed.path());
        std::fs::copy(dir.path().join("journal"), crashed.path().join("journal")).unwrap();
        std::fs::write(crashed.path().join("tree/db"), &last[..end]).unwrap();
        for _ in 0..2 {
            assert!(all(&open(crashed.path()).unwrap()).unwrap() == expected, "part {part}");
            forget_completion(crashed.path());
        }
    }
}

/// The journal has no flush that would show the loss.
#[test]
fn a_new_generation_that_lacks_its_last_rows_does_not_open() {
    for (kind, file) in [(LIVE, "tree.1/db"), (FINISHED, "finished.1/0.jnl")] {
        let dir = directory();
        let disk = open(dir.path()).unwrap();
        let mut staged = disk.stage().unwrap();
        staged.add(vec![(key(1), vec![kind])]).unwrap();
        let file = dir.path().join(file);
        let earlier = std::fs::read(&file).unwrap();
        staged.add(vec![(key(2), vec![kind])]).unwrap();
        disk.install(staged).unwrap();
        drop(disk);
        std::fs::write(file, earlier).unwrap();
        assert_corrupt(open(dir.path()));
    }
}

fn files(dir: &Path) -> Vec<PathBuf> {
    let Ok(entries) = dir.read_dir() else { return vec![dir.to_owned()] };
    let mut files: Vec<_> = entries.flat_map(|entry| files(&entry.unwrap().path())).collect();
    files.sort();
    files
}

/// `BIT_FLIPS` sets the number of flips. Most are in sled's data file.
#[test]
fn a_flipped_bit_is_harmless_or_reported() {
    let flips = std::env::var("BIT_FLIPS").map_or(40, |flips| flips.parse().unwrap());
    let intact = directory();
    let random = &mut Random::new(3, 0);
    let disk = open(intact.path()).unwrap();
    for round in 0..40 {
        change(&disk, random, 300);
        // sled mostly notices when it has lost a whole page. So later rounds add few rows, and therefore few pages.
        let numbers = if round == 0 { 3000..9000 } else { 3000 + round * 150..3000 + round * 150 + 150 };
        let rows = numbers.map(|number| (key(number), Some([LIVE, round as u8].repeat(100))));
        disk.commit(Batch { rows: rows.collect() }).unwrap();
        disk.flush().unwrap();
    }
    let expected = all(&disk).unwrap();
    drop(disk);
    let mut files = files(intact.path());
    files.retain(|file| used(&std::fs::read(file).unwrap()) > 0);
    for flip in 0..flips {
        let copy = directory();
        copy_dir(intact.path(), copy.path());
        let name = match flip % 4 {
            0 => files[random.below(files.len() as u64) as usize].strip_prefix(intact.path()).unwrap(),
            _ => Path::new("tree/db"),
        };
        let file = copy.path().join(name);
        let mut bytes = std::fs::read(&file).unwrap();
        let at = random.below(used(&bytes) as u64) as usize;
        bytes[at] ^= 1 << random.below(8);
        std::fs::write(&file, bytes).unwrap();
        let place = format!("byte {at} of {}", name.display());
        match open(copy.path()).and_then(|disk| all(&disk)) {
            Ok(rows) => assert!(rows == expected, "{place}: {} of {} rows", rows.len(), expected.len()),
            Err(Fault::Corrupt(why)) => println!("{place}: {why}"),
            Err(fault) => panic!("{place}: {fault}"),
        }
    }
}
