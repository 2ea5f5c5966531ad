//! An entry is run only by the rules that proposed it: barriers, activations and digests, with the engines of two releases.

use std::ops::Bound::Unbounded;
use std::sync::Arc;

use group::engine::{Engine, Entry, EntryResult, Halt, LogEntry, RELEASE, Stamp, Upgrade, Version, upgrade};
use group::testing::{Adder, AdderQuery, Zero};
use group::{Catalog, Declaration, Index, Migration, Service, Tree, Turn, View};
use protocol::{Principal, Timestamp, codec};
use store::{Memory, Row, State};

const FIRST: Version = Version { engine: 2, service: 1 };
const SECOND: Version = Version { engine: 2, service: 2 };

/// Each release stores a price for the command's number of nights. Its query returns the sum of the prices.
macro_rules! release {
    ($rules:literal, $per_night:literal, $migrations:expr) => {
        pub struct Release;

        impl Service for Release {
            type Contract = Adder;
            type Effect = ();
            type Timer = ();
            type Note = ();

            const RULES: u32 = $rules;
            const TREES: &[&[Declaration]] = &[TREES];
            const MIGRATIONS: &[Migration] = $migrations;

            fn apply(&self, turn: &mut Turn<'_, Self>, nights: u64) -> Result<u64, Zero> {
                turn.put(&PRICES, &nights, &(nights * $per_night));
                Ok(nights * $per_night)
            }

            fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

            fn query(&self, view: &View<'_>, _: &Principal, _: AdderQuery) -> Result<u64, Zero> {
                Ok(view.all(&PRICES).map(|(_, price)| price).sum())
            }
        }
    };
}

mod first {
    use super::*;

    group::trees!(
        pub const PRICES: Tree<u64, u64> = Tree::new(32, "prices");
    );
    release!(1, 10, &[]);
}

/// Another rule under the same number.
mod changed {
    use super::first::{PRICES, TREES};
    use super::*;

    release!(1, 11, &[]);
}

/// Another price, in cents.
mod second {
    use super::*;

    group::trees!(
        pub const PRICES: Tree<u64, u64> = Tree::new(32, "prices");
        pub const BY_PRICE: Index<(u64, u64)> =
            Index::new(33, "nights by price", &PRICES.keys(|nights, price| [(*price, *nights)]));
    );
    const MIGRATIONS: &[Migration] = &[Migration::new(
        "cents",
        &first::PRICES.rewrite(|nights, price, rows| {
            rows.put(&PRICES, &nights, &(price * 100));
            Ok(())
        }),
    )];
    release!(2, 1_200, MIGRATIONS);
}

/// The number of nights is also the idempotency key.
fn command(nights: u64) -> Vec<u8> {
    let stamp = Stamp { now: Timestamp(1_795_435_200_000), entropy: 7 };
    Entry::command(nights.into(), 1, &Principal::default(), stamp, &codec::encode(&nights))
}

fn barrier(next: Version) -> Vec<u8> {
    let upgrade = Upgrade { release: "next".to_owned(), rules: [("adder".to_owned(), next)].into() };
    codec::encode(&Entry::<()>::Barrier(upgrade))
}

fn activate(version: Version, rows: Option<u128>) -> Vec<u8> {
    codec::encode(&Entry::activate(version, rows))
}

fn open<S: Service>(release: S, state: &Arc<Memory>) -> Result<Engine<S>, Halt> {
    Engine::open(release, Arc::<Memory>::clone(state), Box::new(drop))
}

/// Applies one batch, whose first entry has the index `from`.
fn apply<S: Service<Contract = Adder>>(
    engine: &Engine<S>,
    from: u64,
    payloads: &[Vec<u8>],
) -> Result<Vec<EntryResult<u64, Zero>>, Halt> {
    let entries: Vec<_> =
        (from..).zip(payloads).map(|(index, payload)| LogEntry { index, payload, awaited: true }).collect();
    Ok(engine.apply(&entries, Vec::new())?.into_iter().flatten().collect())
}

fn total<S: Service<Contract = Adder>>(engine: &Engine<S>) -> Result<u64, Halt> {
    Ok(engine.query(&Principal::default(), Timestamp::default(), AdderQuery::Total)?.unwrap())
}

fn rows(state: &Memory) -> Vec<Row> {
    state.scan(Unbounded, Unbounded, usize::MAX, false).unwrap()
}

/// A state of the first release with prices of 10 and 20, up to entry 3.
fn running() -> Arc<Memory> {
    let state = Arc::new(Memory::new());
    apply(&open(first::Release, &state).unwrap(), 1, &[activate(FIRST, None), command(1), command(2)])
        .unwrap();
    state
}

/// The same, with a barrier as entry 4.
fn at_barrier() -> Arc<Memory> {
    let state = running();
    apply(&open(first::Release, &state).unwrap(), 4, &[barrier(SECOND)]).unwrap();
    state.flush().unwrap();
    state
}

/// The activation that a leader with the second release proposes behind that barrier.
fn activation() -> Vec<u8> {
    let rehearsed = open(second::Release, &at_barrier()).unwrap().rehearse(&mut |_| {}).unwrap();
    activate(SECOND, Some(rehearsed))
}

#[test]
fn behind_a_barrier_a_command_is_not_run_and_stores_no_reply_until_the_upgrade_is_called_off() {
    let state = running();
    let engine = open(first::Release, &state).unwrap();
    let results = apply(&engine, 4, &[barrier(SECOND), command(3)]).unwrap();
    assert!(matches!(results[..], [EntryResult::Done, EntryResult::Paused]), "{results:?}");
    assert_eq!(rows(&state), rows(&at_barrier()));
    assert_eq!(engine.rules().barrier.unwrap().release, "next");

    let results = apply(&engine, 6, &[activate(FIRST, None), command(3)]).unwrap();
    assert!(matches!(results[..], [EntryResult::Done, EntryResult::Reply(30)]), "{results:?}");
    let rules = engine.rules();
    assert_eq!((rules.version, rules.since, rules.barrier), (FIRST, 0, None));
}

#[test]
fn a_barrier_for_rules_that_are_not_later_has_no_effect() {
    let state = running();
    let engine = open(first::Release, &state).unwrap();
    apply(&engine, 4, &[barrier(FIRST), barrier(Version { engine: 0, service: 2 })]).unwrap();
    assert_eq!(rows(&state), rows(&running()));
}

#[test]
fn the_later_release_changes_nothing_until_it_applies_the_activation() {
    let state = at_barrier();
    let engine = open(second::Release, &state).unwrap();
    assert!(engine.is_dormant());
    assert!(matches!(total(&engine), Err(Halt::Dormant)));
    engine.rehearse(&mut |_| {}).unwrap();
    assert!(matches!(apply(&engine, 5, &[command(3)]).unwrap()[..], [EntryResult::Paused]));
    assert_eq!(rows(&state), rows(&at_barrier()));

    let results = apply(&engine, 6, &[activation(), command(3), command(2)]).unwrap();
    assert!(
        matches!(results[1..], [EntryResult::Reply(3_600), EntryResult::Repeated(Ok(20))]),
        "{results:?}"
    );
    assert_eq!(total(&engine).unwrap(), 6_600);
    assert_eq!(engine.violations().unwrap(), [""; 0]);
    let rules = engine.rules();
    assert_eq!((rules.version, rules.since, rules.barrier), (SECOND, 6, None));
}

#[test]
fn a_state_of_other_rules_is_refused_with_the_release_to_use() {
    let earlier = running();
    let later = at_barrier();
    apply(&open(second::Release, &later).unwrap(), 5, &[activation()]).unwrap();
    let before = [rows(&earlier), rows(&later)];

    let refused = open(second::Release, &earlier).err().unwrap().to_string();
    assert!(refused.contains(&format!("start {RELEASE} again, and run `auberge upgrade`")), "{refused}");
    let downgrade = upgrade(&Catalog::of::<first::Release>(), &*later, &mut |_| {});
    for refused in [open(first::Release, &later).err(), downgrade.err()] {
        let refused = refused.unwrap().to_string();
        assert!(refused.ends_with(&format!("use {RELEASE} or a later release")), "{refused}");
    }
    assert_eq!([rows(&earlier), rows(&later)], before);
}

#[test]
fn each_release_stops_at_the_activation_of_the_other() {
    let state = at_barrier();
    let upgraded = apply(&open(first::Release, &state).unwrap(), 5, &[activation(), command(3)]);
    assert!(matches!(upgraded, Err(Halt::OtherRules(other)) if other.version == SECOND));
    // The activation that follows the call-off is stale, and must not start the migration.
    let called_off =
        apply(&open(second::Release, &state).unwrap(), 5, &[activate(FIRST, None), activation()]);
    assert!(matches!(called_off, Err(Halt::OtherRules(other)) if other.version == FIRST));
    assert_eq!(rows(&state), rows(&at_barrier()));
}

#[test]
fn only_the_first_activation_behind_a_barrier_counts() {
    let old = open(first::Release, &at_barrier()).unwrap();
    apply(&old, 5, &[activate(FIRST, None), activation(), command(3)]).unwrap();
    assert_eq!((old.rules().version, total(&old).unwrap()), (FIRST, 60));

    let new = open(second::Release, &at_barrier()).unwrap();
    let stale = [activate(FIRST, None), activate(SECOND, Some(0)), barrier(SECOND)];
    apply(&new, 5, &[&[activation()][..], &stale, &[command(3)]].concat()).unwrap();
    assert_eq!((new.rules().version, new.rules().since, total(&new).unwrap()), (SECOND, 5, 6_600));
}

#[test]
fn a_crash_between_the_migration_and_the_activation_changes_no_result() {
    let batch = [command(3), activation(), command(4)];
    let expected = at_barrier();
    apply(&open(second::Release, &expected).unwrap(), 5, &batch).unwrap();

    // An unreadable entry keeps the batch from being committed.
    let interrupted = at_barrier();
    let failing = [command(3), activation(), vec![99]];
    apply(&open(second::Release, &interrupted).unwrap(), 5, &failing).unwrap_err();
    assert_ne!(rows(&interrupted), rows(&at_barrier()), "it has migrated");
    for state in [Arc::new(interrupted.crash()), interrupted] {
        let engine = open(second::Release, &state).unwrap();
        let results = apply(&engine, 5, &batch).unwrap();
        assert!(matches!(results[..], [EntryResult::Paused, _, EntryResult::Reply(4_800)]), "{results:?}");
        assert_eq!(rows(&state), rows(&expected));
    }
}

#[test]
fn a_replica_whose_migration_differs_from_the_rehearsal_stops_unchanged() {
    let state = Arc::new(Memory::new());
    let log = [activate(FIRST, None), command(1), command(2), barrier(SECOND)];
    apply(&open(changed::Release, &state).unwrap(), 1, &log).unwrap();
    let before = rows(&state);
    let engine = open(second::Release, &state).unwrap();
    assert!(matches!(apply(&engine, 5, &[activation()]), Err(Halt::Diverged)));
    assert_eq!(rows(&state), before);
}

#[test]
fn a_snapshot_of_earlier_rules_is_accepted_only_behind_a_barrier() {
    let state = Arc::new(Memory::new());
    let engine = open(second::Release, &state).unwrap();
    let install = |from: &Memory| engine.replace(&mut || state.replace(&mut rows(from).into_iter().map(Ok)));
    assert!(matches!(install(&running()), Err(Halt::OtherRules(_))));
    install(&at_barrier()).unwrap();
    assert!(engine.is_dormant());
    apply(&engine, 5, &[activation()]).unwrap();
    assert_eq!(total(&engine).unwrap(), 3_000);
}

#[test]
fn digests_depend_on_the_rules_and_not_on_batches_or_restarts() {
    let log: Vec<_> = [activate(FIRST, None)].into_iter().chain([0, 1, 2, 2, 3].map(command)).collect();
    let whole = open(first::Release, &Arc::new(Memory::new())).unwrap();
    apply(&whole, 1, &log).unwrap();
    assert_eq!(whole.digest().turns, 4, "a repeated command has no turn");

    let state = Arc::new(Memory::new());
    for (index, entry) in (1..).zip(log.chunks(1)) {
        apply(&open(first::Release, &state).unwrap(), index, entry).unwrap();
    }
    assert_eq!(open(first::Release, &state).unwrap().digest(), whole.digest());

    // Both rules have the same price for 0 nights.
    let other = open(changed::Release, &Arc::new(Memory::new())).unwrap();
    apply(&other, 1, &log).unwrap();
    let differs = |turns: &u64| other.digest_after(*turns) != whole.digest_after(*turns);
    assert_eq!((0..=4).filter(differs).collect::<Vec<_>>(), [2, 3, 4]);
    assert_eq!(other.digest_after(2).map(|(_, entry)| entry), Some(3));
}
