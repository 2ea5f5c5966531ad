//! Live and finished rows read as one map, whatever happens to them.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::ops::Bound::{Excluded, Included, Unbounded};
use std::os::unix::fs::{FileExt, MetadataExt};
use std::path::Path;

use proptest::prelude::*;
use store::{Batch, Disk, Fault, Row, State};

fn open(path: &Path) -> Result<Disk, Fault> {
    Disk::open_with(path, 1 << 20, |_, value| value[0] % 2 == 1)
}

fn set(disk: &Disk, key: u8, value: Option<Vec<u8>>) {
    disk.commit(Batch { rows: vec![(vec![key], value)] }).unwrap();
}

#[derive(Debug, Clone)]
enum Step {
    Set(u8, Option<u8>),
    Scan { from: u8, to: u8, limit: usize, reverse: bool },
    Flush,
    Vacuum,
    Reopen,
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        16 => (0..24u8, prop::option::weighted(0.8, any::<u8>())).prop_map(|(key, value)| Step::Set(key, value)),
        4 => (0..12u8, 12..24u8, 0..9usize, any::<bool>()).prop_map(|(from, to, limit, reverse)| Step::Scan { from, to, limit, reverse }),
        4 => Just(Step::Flush),
        3 => Just(Step::Vacuum),
        1 => Just(Step::Reopen),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(8))]

    #[test]
    fn reads_are_the_same_wherever_a_row_is(steps in prop::collection::vec(step(), 150)) {
        // In memory where possible: on a disk, the syncs of 1,000 cases take over an hour.
        let dir = tempfile::tempdir_in("/dev/shm").or_else(|_| tempfile::tempdir()).unwrap();
        let (mut disk, mut model) = (open(dir.path()).unwrap(), BTreeMap::new());
        for step in steps {
            match step {
                Step::Set(key, value) => {
                    // So long that a vacuum takes several steps.
                    let value = value.map(|byte| vec![byte; 150_000]);
                    set(&disk, key, value.clone());
                    match value {
                        Some(value) => model.insert(vec![key], value),
                        None => model.remove(&vec![key]),
                    };
                }
                Step::Scan { from, to, limit, reverse } => {
                    let rows = model.range(vec![from]..vec![to]).map(|(key, value)| (key.clone(), value.clone()));
                    let expected: Vec<Row> = if reverse { rows.rev().take(limit).collect() } else { rows.take(limit).collect() };
                    prop_assert!(disk.scan(Included(&[from]), Excluded(&[to]), limit, reverse).unwrap() == expected);
                    prop_assert!(disk.get(&[from]).unwrap().as_ref() == model.get(&vec![from]));
                }
                Step::Flush => disk.flush().unwrap(),
                Step::Vacuum => drop(disk.vacuum(false).unwrap()),
                Step::Reopen => {
                    disk.flush().unwrap();
                    drop(disk);
                    disk = open(dir.path()).unwrap();
                }
            }
        }
        prop_assert!(disk.scan(Unbounded, Unbounded, usize::MAX, false).unwrap() == Vec::from_iter(model));
    }
}

#[test]
fn a_state_without_finished_rows_has_only_sled() {
    let dir = tempfile::tempdir().unwrap();
    let disk = open(dir.path()).unwrap();
    set(&disk, 1, Some(vec![2]));
    disk.flush().unwrap();
    assert!(!dir.path().join("finished").exists());
}

#[test]
fn the_loss_of_finished_rows_is_noticed() {
    let losses: [fn(&Path); 2] = [
        |finished| std::fs::remove_dir_all(finished).unwrap(),
        // fjall takes the rest for a write that a crash interrupted.
        |finished| {
            let journal = std::fs::File::options().write(true).open(finished.join("0.jnl")).unwrap();
            journal.set_len(journal.metadata().unwrap().len() - 20).unwrap();
        },
    ];
    for lose in losses {
        let dir = tempfile::tempdir().unwrap();
        let disk = open(dir.path()).unwrap();
        for key in 0..3 {
            set(&disk, key, Some(vec![1]));
            disk.flush().unwrap();
        }
        drop(disk);
        lose(&dir.path().join("finished"));
        let opened = open(dir.path());
        assert!(matches!(&opened, Err(Fault::Corrupt(text)) if text.contains("missing")), "{opened:?}");
    }
}

/// Bytes that cannot be compressed, of a finished row.
fn noise(length: usize) -> Vec<u8> {
    let word = |n: usize| BuildHasherDefault::<DefaultHasher>::default().hash_one(n).to_be_bytes();
    std::iter::once(1).chain((0..length / 8).flat_map(word)).collect()
}

/// Writes zeroes over a part of a file.
fn clear(file: &Path, at: u64, length: usize) {
    std::fs::File::options().write(true).open(file).unwrap().write_all_at(&vec![0; length], at).unwrap();
}

#[test]
fn a_flush_of_which_fjall_lacks_a_sector_is_repeated_and_other_holes_are_damage() {
    // Each flush has about 3,500 bytes in fjall's journal.
    for (hole, is_interrupted, opens) in [(4096, true, true), (4096, false, false), (512, true, false)] {
        let dir = tempfile::tempdir().unwrap();
        let file = |name: &str| dir.path().join(name);
        let disk = open(dir.path()).unwrap();
        set(&disk, 1, Some(noise(3000)));
        disk.flush().unwrap();
        let sled_before = std::fs::read(file("tree/db")).unwrap();
        set(&disk, 2, Some(noise(3000)));
        disk.flush().unwrap();
        drop(disk);
        if is_interrupted {
            std::fs::write(file("tree/db"), sled_before).unwrap();
            // The mark of a completed flush.
            clear(&file("journal"), 4096, 12);
        }
        clear(&file("finished/0.jnl"), hole, 512);
        match open(dir.path()) {
            Ok(disk) if opens => {
                assert!([1, 2].iter().all(|key| disk.get(&[*key]).unwrap() == Some(noise(3000))));
            }
            Err(Fault::Corrupt(_)) if !opens => {}
            other => panic!("hole at {hole}, interrupted: {is_interrupted}: {:?}", other.err()),
        }
    }
}

fn bytes_below(path: &Path) -> u64 {
    match path.read_dir() {
        Ok(entries) => entries.flatten().map(|entry| bytes_below(&entry.path())).sum(),
        Err(_) => path.metadata().map_or(0, |file| file.blocks() * 512),
    }
}

#[test]
fn large_finished_rows_stay_out_of_sled_and_their_space_is_reclaimed() {
    const KEPT: u16 = 4;
    let dir = tempfile::tempdir().unwrap();
    let (disk, value) = (open(dir.path()).unwrap(), noise(1 << 20));
    let megabytes = |name: &str| bytes_below(&dir.path().join(name)) >> 20;
    // Each new row replaces an old one with another key, as photos and the undo history do.
    for number in KEPT..300 {
        let [new, old] = [number, number - KEPT].map(|number| number.to_be_bytes().to_vec());
        disk.commit(Batch { rows: vec![(new, Some(value.clone())), (old, None)] }).unwrap();
        disk.flush().unwrap();
    }
    assert!(megabytes("tree") < 3, "{} MB", megabytes("tree"));
    assert!(megabytes("finished/keyspaces") < 150, "{} MB", megabytes("finished/keyspaces"));
    while disk.vacuum(false).unwrap() {}
    assert!(megabytes("") < 8, "{} MB", megabytes(""));
    assert_eq!(disk.scan(Unbounded, Unbounded, usize::MAX, false).unwrap().len(), usize::from(KEPT));
}
