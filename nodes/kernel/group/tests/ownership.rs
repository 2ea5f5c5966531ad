//! A shard stores only the rows that requests will look for in it.

use std::sync::Arc;

use group::engine::{CommandHead, Dropped, Engine, Entry, EntryResult, LogEntry, Stamp};
use group::testing::{Adder, AdderQuery, Zero};
use group::{Distribution, Service, Shard, StoreLimit, Tree, Turn, View};
use protocol::{Principal, SLOTS, Slot, Timestamp, codec};
use store::Memory;

group::trees!(
    const SEEN: Tree<u64, ()> = Tree::new(32, "seen").by_slot(|number| Slot::of(u128::from(*number) << 112));
    const LAST: Tree<u8, u64> = Tree::new(33, "last").in_every_shard(u64::max);
);

/// The first slot of the second of two shards.
const HALF: u64 = SLOTS as u64 / 2;

/// Stores each number in the slot of that number.
struct Numbers;

impl Service for Numbers {
    type Contract = Adder;
    type Effect = ();
    type Timer = ();
    type Note = ();

    const TREES: &[&[group::Declaration]] = &[TREES];

    fn distribution() -> Option<Distribution> {
        Some(Distribution::new::<Self>(|()| Slot::default(), |()| Slot::default()))
    }

    fn apply(&self, turn: &mut Turn<'_, Self>, number: u64) -> Result<u64, Zero> {
        turn.put(&LAST, &0, &number);
        turn.put(&SEEN, &number, &());
        // The largest number overflows.
        Ok(number + 1 - 1)
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn query(&self, view: &View<'_>, _: &Principal, _: AdderQuery) -> Result<u64, Zero> {
        view.get(&LAST, &0).ok_or(Zero)
    }
}

fn open(state: &Arc<Memory>, shard: Shard) -> Engine<Numbers> {
    let engine = Engine::open(Numbers, Arc::<Memory>::clone(state), Box::new(drop)).unwrap();
    engine.set_shard(shard);
    engine
}

fn store(engine: &Engine<Numbers>, number: u64) -> EntryResult<u64, Zero> {
    let stamp = Stamp { now: Timestamp::default(), entropy: 7 };
    let head = CommandHead { id: number.into(), digest: 1, caller: Principal::default(), stamp };
    let entry = LogEntry { index: 1, payload: &codec::encode(&Entry::Command(head, number)), awaited: true };
    engine.apply(&[entry], Vec::new()).unwrap().remove(0).unwrap()
}

#[test]
fn a_turn_that_writes_a_row_of_another_shard_leaves_nothing() {
    let engine = open(&Arc::new(Memory::new()), Shard::of_group("adder/1", 2));
    assert!(matches!(store(&engine, HALF), EntryResult::Reply(HALF)));
    assert!(matches!(store(&engine, HALF - 1), EntryResult::Dropped(Dropped::TooLarge(StoreLimit::Shard))));
    let last = engine.query(&Principal::default(), Timestamp::default(), AdderQuery::Total).unwrap();
    assert_eq!((last, engine.violations().unwrap()), (Ok(HALF), Vec::new()));
}

#[test]
fn a_turn_that_overflows_is_refused_and_the_group_goes_on() {
    let engine = open(&Arc::new(Memory::new()), Shard { index: 0, count: 1 });
    assert!(matches!(store(&engine, u64::MAX), EntryResult::Dropped(Dropped::TooLarge(StoreLimit::Number))));
    assert_eq!(
        engine.query(&Principal::default(), Timestamp::default(), AdderQuery::Total).unwrap(),
        Err(Zero)
    );
}

#[test]
fn a_check_finds_the_rows_of_other_shards() {
    let state = Arc::new(Memory::new());
    let whole = open(&state, Shard { index: 0, count: 1 });
    for number in [1, HALF, HALF + 1] {
        assert!(matches!(store(&whole, number), EntryResult::Reply(_)));
    }
    let half = open(&state, Shard { index: 0, count: 2 });
    let expected = ["rows of `seen` belong to other shards: 2"];
    assert_eq!(half.violations().unwrap(), expected);
    assert_eq!(half.violations_at(&*state, Timestamp::default()).unwrap(), expected);
}
