//! Live and finished rows read as one map, whatever happens to them.

use std::collections::BTreeMap;
use std::ops::Bound::{Excluded, Included, Unbounded};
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
        let dir = tempfile::tempdir().unwrap();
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
