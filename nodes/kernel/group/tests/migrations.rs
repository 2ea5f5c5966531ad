//! A state of an earlier release is migrated, and gets its new indexes, in one step or not at all.

use std::collections::BTreeMap;
use std::ops::Bound::Unbounded;
use std::sync::Arc;

use group::engine::{Contents, Division, Engine, Halt, upgrade};
use group::testing::{Adder, AdderQuery, Bench, Zero};
use group::{
    Catalog, Counter, Declaration, Distribution, Index, Migration, Service, Shard, Tree, Turn, View,
};
use protocol::{Principal, Slot, Timestamp};
use serde::{Deserialize, Serialize};
use store::{Batch, Disk, Memory, Row, State};

/// More than one chunk of rows.
const GUESTS: u64 = 600;

fn slot(number: &u64) -> Slot {
    Slot::of(u128::from(number % 2 * (u64::from(protocol::SLOTS) - 1)) << 112)
}

/// Each release stores a guest under the command's number.
macro_rules! release {
    ($guest:expr, $migrations:expr) => {
        pub struct Release;

        impl Service for Release {
            type Contract = Adder;
            type Effect = ();
            type Timer = ();
            type Note = ();

            const TREES: &[&[Declaration]] = &[TREES];
            const MIGRATIONS: &[Migration] = $migrations;

            fn distribution() -> Option<Distribution> {
                Some(Distribution::new::<Self>(|()| Slot::default(), |()| Slot::default()))
            }

            fn apply(&self, turn: &mut Turn<'_, Self>, number: u64) -> Result<u64, Zero> {
                turn.put(&GUESTS, &number, &$guest(number));
                Ok(number)
            }

            fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

            fn query(&self, _: &View<'_>, _: &Principal, _: AdderQuery) -> Result<u64, Zero> {
                Err(Zero)
            }
        }
    };
}

mod first {
    use super::*;

    #[derive(Serialize, Deserialize)]
    pub struct Guest {
        pub fax: String,
        pub nights: u64,
    }

    group::trees!(
        pub const GUESTS: Tree<u64, Guest> = Tree::new(32, "guests").by_slot(slot).finished();
        pub const BY_FAX: Index<(String, u64)> =
            Index::new(33, "guests by fax", &GUESTS.keys(|number, guest| [(guest.fax.clone(), *number)]));
        pub const NIGHTS: Counter<u8> =
            Index::counter(34, "nights", &GUESTS.entries(|_, guest| [(0, guest.nights)]));
    );
    release!(|number: u64| Guest { fax: format!("+351 {number}"), nights: number % 5 }, &[]);
}

/// No migration: the counter has another function, and one index replaces another.
mod reindexed {
    use super::*;

    group::trees!(
        pub const GUESTS: Tree<u64, first::Guest> = Tree::new(32, "guests").by_slot(slot);
        pub const NIGHTS: Counter<u8> =
            Index::counter(34, "nights", &GUESTS.entries(|_, guest| [(0, guest.nights * 2)])).version(2);
        pub const BY_NIGHTS: Index<(u64, u64)> =
            Index::new(35, "guests by nights", &GUESTS.keys(|number, guest| [(guest.nights, *number)]));
    );
    release!(|number: u64| first::Guest { fax: String::new(), nights: number % 5 }, &[]);
}

/// Removes a field, and then repairs rows: guests without nights are deleted.
mod second {
    use super::*;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    pub struct Guest {
        pub nights: u64,
    }

    group::trees!(
        pub const GUESTS: Tree<u64, Guest> = Tree::new(32, "guests").by_slot(slot);
        pub const NIGHTS: Counter<u8> =
            Index::counter(34, "nights", &GUESTS.entries(|_, guest| [(0, guest.nights)]));
        pub const BY_NIGHTS: Index<(u64, u64)> =
            Index::new(35, "guests by nights", &GUESTS.keys(|number, guest| [(guest.nights, *number)]));
    );
    const MIGRATIONS: &[Migration] = &[
        Migration::new(
            "no fax",
            &first::GUESTS.rewrite(|number, old, rows| {
                assert_ne!(number, 9_001, "a defect");
                if number == 9_000 {
                    return Err("this guest has only a fax".to_owned());
                }
                rows.put(&GUESTS, &number, &Guest { nights: old.nights });
                Ok(())
            }),
        ),
        Migration::new(
            "no guests without nights",
            &GUESTS.rewrite(|number, guest, rows| {
                if guest.nights > 0 {
                    rows.put(&GUESTS, &number, &guest);
                }
                Ok(())
            }),
        ),
    ];
    release!(|number: u64| Guest { nights: number % 5 }, MIGRATIONS);
}

fn state_of<S: Service<Contract = Adder>>(release: S, numbers: impl Iterator<Item = u64>) -> Arc<Memory> {
    let bench = Bench::new(release);
    for number in numbers {
        bench.command(&Principal::service("till"), number).unwrap();
    }
    bench.memory()
}

fn rows(state: &dyn State) -> Vec<Row> {
    state.scan(Unbounded, Unbounded, usize::MAX, false).unwrap()
}

/// The rows of the service, and the recorded layout.
fn contents(state: &dyn State) -> Vec<Row> {
    rows(state).into_iter().filter(|(key, _)| key[0] >= 16).collect()
}

fn migrate_to<S: Service>(state: &dyn State) -> Result<Vec<String>, Halt> {
    upgrade(&Catalog::of::<S>(), state, &mut |_| {})
}

fn open<S: Service>(release: S, state: Arc<dyn State>) -> Result<Engine<S>, Halt> {
    Engine::open(release, state, Box::new(drop))
}

/// The state that the second release would have written itself.
fn expected() -> Arc<Memory> {
    state_of(second::Release, (0..GUESTS).filter(|number| number % 5 > 0))
}

#[test]
fn a_migrated_state_equals_one_that_the_new_release_wrote() {
    let state = state_of(first::Release, 0..GUESTS);
    let of_kernel =
        |state: &Memory| rows(state).into_iter().filter(|(key, _)| key[0] < 16).collect::<Vec<_>>();
    let before = of_kernel(&state);
    let mut progress = Vec::new();
    let steps = upgrade(&Catalog::of::<second::Release>(), &*state, &mut |percent| progress.push(percent));
    assert_eq!(
        steps.unwrap(),
        [
            "migration \"no fax\"",
            "migration \"no guests without nights\"",
            "index `nights`",
            "index `guests by nights`"
        ]
    );
    assert!(progress.len() > 2 && progress.is_sorted(), "{progress:?}");
    assert_eq!((progress.first(), progress.last()), (Some(&0), Some(&100)));
    assert_eq!(contents(&*state), contents(&*expected()));
    assert_eq!(of_kernel(&state), before, "replies, timers and the outbox stay");
    assert_eq!(migrate_to::<second::Release>(&*state).unwrap(), [""; 0], "each step runs once");
}

#[test]
fn a_new_state_needs_no_migration() {
    assert_eq!(migrate_to::<second::Release>(&Memory::new()).unwrap(), [""; 0]);
    assert_eq!(migrate_to::<second::Release>(&*expected()).unwrap(), [""; 0]);
}

#[test]
fn an_index_is_built_when_it_is_new_or_has_another_version_and_dropped_when_it_is_gone() {
    let state = state_of(first::Release, 0..GUESTS);
    assert_eq!(
        migrate_to::<reindexed::Release>(&*state).unwrap(),
        ["index `nights`", "index `guests by nights`"]
    );
    let view = View::new(&*state, Timestamp::default());
    assert_eq!(view.get(&reindexed::NIGHTS, &0), Some(2_400));
    assert_eq!(view.scan(&reindexed::BY_NIGHTS, &4_u64).count(), 120);
    assert_eq!(view.all(&first::BY_FAX).count(), 0);
    assert_eq!(open(reindexed::Release, state).unwrap().violations().unwrap(), [""; 0]);
}

#[test]
fn a_step_that_fails_names_the_row_and_changes_nothing() {
    for (number, why) in [(9_000, "this guest has only a fax"), (9_001, "a defect")] {
        let state = state_of(first::Release, (0..GUESTS).chain([number]));
        let before = rows(&*state);
        let failure = migrate_to::<second::Release>(&*state).unwrap_err().to_string();
        let start = format!("the migration \"no fax\" failed at {number} of `guests`: ");
        assert!(failure.starts_with(&start) && failure.contains(why), "{failure}");
        assert_eq!(rows(&*state), before);
        assert_eq!(open(first::Release, state).unwrap().violations().unwrap(), [""; 0]);
    }
}

#[test]
fn opening_changes_neither_an_older_nor_a_newer_state() {
    let older = state_of(first::Release, 0..3);
    let newer = expected();
    let before = [rows(&*older), rows(&*newer)];
    assert!(matches!(open(second::Release, older.clone()), Err(Halt::Outdated)));
    assert!(matches!(open(first::Release, newer.clone()), Err(Halt::Unsupported { .. })));
    let refused = migrate_to::<first::Release>(&*newer).unwrap_err().to_string();
    assert_eq!(refused, "this program does not support data after the migration \"no fax\": upgrade it");
    assert_eq!([rows(&*older), rows(&*newer)], before);
}

/// Copies the store's files while the migration runs, as a crash would leave them.
#[test]
fn after_a_crash_the_migration_starts_again() {
    let folder = tempfile::tempdir().unwrap();
    let open_disk = |name: &str| {
        Disk::open_with(&folder.path().join(name), 1 << 20, group::engine::is_finished::<first::Release>)
            .unwrap()
    };
    let before = rows(&*state_of(first::Release, 0..GUESTS));
    let disk = open_disk("running");
    disk.replace(&mut before.iter().cloned().map(Ok)).unwrap();
    let mut crash = |percent| {
        if percent == 100 {
            copy(&folder.path().join("running"), &folder.path().join("crashed"));
        }
    };
    upgrade(&Catalog::of::<second::Release>(), &disk, &mut crash).unwrap();
    drop(disk);
    assert_eq!(contents(&open_disk("running")), contents(&*expected()));

    let crashed = open_disk("crashed");
    assert_eq!(rows(&crashed), before);
    migrate_to::<second::Release>(&crashed).unwrap();
    assert_eq!(contents(&crashed), contents(&*expected()));
}

fn copy(from: &std::path::Path, to: &std::path::Path) {
    std::fs::create_dir(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap().map(Result::unwrap) {
        if entry.path().is_dir() {
            copy(&entry.path(), &to.join(entry.file_name()));
        } else {
            std::fs::copy(entry.path(), to.join(entry.file_name())).unwrap();
        }
    }
}

#[test]
fn a_restore_to_more_shards_migrates_and_counts_in_each() {
    let archived = Contents::new(BTreeMap::from([("adder".to_owned(), 1)]), 1);
    let mut division = Division::new(&archived, second::Release::distribution().unwrap(), "adder", 2);
    let shards = [Arc::new(Memory::new()), Arc::new(Memory::new())];
    let put = &mut |shard: u16, (key, value): Row| {
        shards[usize::from(shard)].commit(Batch { rows: vec![(key, Some(value))] })
    };
    division.begin();
    for row in rows(&*state_of(first::Release, 0..GUESTS)) {
        division.divide(0, row, put).unwrap();
    }
    for index in 0..2 {
        division.complete(index).unwrap().into_iter().try_for_each(|row| put(index, row)).unwrap();
        let state = Arc::clone(&shards[usize::from(index)]);
        let own = (0..GUESTS).filter(|number| number % 5 > 0 && number % 2 == u64::from(index));
        assert_eq!(contents(&*state), contents(&*state_of(second::Release, own)));
        let engine = open(second::Release, state).unwrap();
        engine.set_shard(Shard { index, count: 2 });
        assert_eq!(engine.violations().unwrap(), [""; 0]);
    }
}
