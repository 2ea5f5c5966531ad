//! The kernel maintains indexes and counters on each write, and a check finds those that differ from their trees.

use std::collections::BTreeMap;

use group::engine::is_finished;
use group::testing::{Adder, AdderQuery, Bench, Zero};
use group::{Catalog, Counter, Declaration, Index, Service, Tree, Turn, View};
use protocol::{Principal, Timestamp, codec};
use serde::{Deserialize, Serialize};
use store::{Batch, State};

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
struct Room {
    floor: u8,
    beds: u8,
    /// Unique among the rooms, unless it is 0.
    door_code: u8,
}

group::trees!(
    const ROOMS: Tree<u8, Room> = Tree::new(32, "rooms").finished_if(|room| room.beds == 0);
    const BY_FLOOR: Index<(u8, u8)> =
        Index::new(33, "rooms by floor", &ROOMS.keys(|number, room| [(room.floor, *number)])).finished();
    const BY_CODE: Index<u8, u8> = Index::new(
        34,
        "rooms by code",
        &ROOMS.entries(|number, room| (room.door_code > 0).then_some((room.door_code, *number))),
    );
    const BEDS: Counter<u8> =
        Index::counter(35, "beds by floor", &ROOMS.entries(|_, room| [(room.floor, u64::from(room.beds))]));
);

/// A command has two writes of four bytes each: see [`put`]. The reply is the number of beds on floor 1 after them.
struct Rooms;

/// Number 0 writes nothing, and floor 0 removes the room.
const fn put(number: u8, floor: u8, beds: u8, door_code: u8) -> u64 {
    u32::from_be_bytes([number, floor, beds, door_code]) as u64
}

const fn both(first: u64, second: u64) -> u64 {
    first << 32 | second
}

impl Service for Rooms {
    type Contract = Adder;
    type Effect = ();
    type Timer = ();
    type Note = ();

    const TREES: &[&[Declaration]] = &[TREES];

    fn apply(&self, turn: &mut Turn<'_, Self>, writes: u64) -> Result<u64, Zero> {
        for write in [writes >> 32, writes] {
            let write = (write as u32).to_be_bytes();
            // The indexes use a shared row instead of the stored one.
            if write[0] % 2 == 1 {
                assert_eq!(
                    turn.get_shared(&ROOMS, &write[0]).as_deref(),
                    turn.get(&ROOMS, &write[0]).as_ref()
                );
            }
            match write {
                [0, ..] => {}
                [u8::MAX, ..] => return Err(Zero),
                [number, 0, ..] => turn.remove(&ROOMS, &number),
                [number, floor, beds, door_code] => {
                    turn.put(&ROOMS, &number, &Room { floor, beds, door_code });
                }
            }
        }
        Ok(turn.get(&BEDS, &1).unwrap_or_default())
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn query(&self, _: &View<'_>, _: &Principal, _: AdderQuery) -> Result<u64, Zero> {
        Err(Zero)
    }
}

fn send(bench: &Bench<Rooms>, writes: u64) -> Result<u64, Zero> {
    bench.command(&Principal::service("till"), writes)
}

type Indexes = (Vec<(u8, u8)>, Vec<(u8, u8)>, Vec<(u8, u64)>);

/// The entries by floor and by code, and the beds.
fn indexes(bench: &Bench<Rooms>) -> Indexes {
    let memory = bench.memory();
    let view = View::new(&*memory, Timestamp::default());
    let by_floor = view.all(&BY_FLOOR).map(|(key, ())| key).collect();
    (by_floor, view.all(&BY_CODE).collect(), view.all(&BEDS).collect())
}

#[test]
fn each_write_updates_the_indexes_within_its_turn() {
    let bench = Bench::new(Rooms);
    let table: [(&str, u64, Result<u64, Zero>, Indexes); 6] = [
        (
            "added",
            both(put(7, 1, 2, 0), put(8, 1, 3, 5)),
            Ok(5),
            (vec![(1, 7), (1, 8)], vec![(5, 8)], vec![(1, 5)]),
        ),
        ("moved", put(7, 2, 2, 0), Ok(3), (vec![(1, 8), (2, 7)], vec![(5, 8)], vec![(1, 3), (2, 2)])),
        (
            "refused",
            both(put(7, 1, 9, 9), put(u8::MAX, 0, 0, 0)),
            Err(Zero),
            (vec![(1, 8), (2, 7)], vec![(5, 8)], vec![(1, 3), (2, 2)]),
        ),
        (
            "a key changes rows",
            both(put(7, 2, 2, 5), put(8, 1, 3, 0)),
            Ok(3),
            (vec![(1, 8), (2, 7)], vec![(5, 7)], vec![(1, 3), (2, 2)]),
        ),
        (
            "written twice",
            both(put(8, 3, 1, 6), put(8, 2, 4, 0)),
            Ok(0),
            (vec![(2, 7), (2, 8)], vec![(5, 7)], vec![(2, 6)]),
        ),
        ("removed", both(put(7, 0, 0, 0), put(8, 0, 0, 0)), Ok(0), (vec![], vec![], vec![])),
    ];
    for (case, writes, reply, expected) in table {
        assert_eq!((send(&bench, writes), indexes(&bench)), (reply, expected), "{case}");
        assert_eq!(bench.violations(), [""; 0], "{case}");
    }
}

#[test]
fn indexes_equal_a_model_after_any_writes() {
    let bench = Bench::new(Rooms);
    let mut rooms = BTreeMap::new();
    for step in 0..500_u32 {
        let random = codec::hash128(&[&step.to_be_bytes()]).to_be_bytes();
        let writes = [&random[..4], &random[4..]].map(|random| {
            let number = random[0] % 6 + 1;
            let floor = random[1] % 4;
            let beds = random[2] % 3;
            let door_code = random[3] % 3 * (number * 2 + 1);
            // Multiples of different odd numbers by 1 or 2 never meet.
            rooms.insert(number, Room { floor, beds, door_code });
            put(number, floor, beds, door_code)
        });
        send(&bench, both(writes[0], writes[1])).unwrap();
        rooms.retain(|_, room| room.floor > 0);
        let mut expected = Indexes::default();
        let mut beds = BTreeMap::new();
        for (number, room) in &rooms {
            expected.0.push((room.floor, *number));
            expected.1.extend((room.door_code > 0).then_some((room.door_code, *number)));
            *beds.entry(room.floor).or_default() += u64::from(room.beds);
        }
        expected.0.sort_unstable();
        expected.1.sort_unstable();
        expected.2.extend(beds.into_iter().filter(|(_, beds)| *beds > 0));
        assert_eq!(indexes(&bench), expected, "step {step}");
    }
}

#[test]
fn a_check_finds_an_index_that_differs_from_its_tree() {
    let table = [
        (
            BY_FLOOR.key(&(1, 7)),
            None,
            "the index `rooms by floor` has a missing or wrong entry for 7 of `rooms`",
        ),
        (
            BY_FLOOR.key(&(2, 7)),
            Some(codec::encode(&())),
            "the number of entries in the index `rooms by floor` is 2 instead of 1",
        ),
        (
            BY_CODE.key(&5),
            Some(codec::encode(&8_u8)),
            "the index `rooms by code` has a missing or wrong entry for 7 of `rooms`",
        ),
        (BEDS.key(&1), Some(codec::encode(&3_u64)), "the counter `beds by floor` has wrong sums: 1"),
        (BEDS.key(&1), None, "the counter `beds by floor` has wrong sums: 1"),
        (BEDS.key(&2), Some(codec::encode(&1_u64)), "the counter `beds by floor` has wrong sums: 1"),
    ];
    for (key, value, violation) in table {
        let bench = Bench::new(Rooms);
        send(&bench, put(7, 1, 2, 5)).unwrap();
        bench.memory().commit(Batch { rows: vec![(key, value)] }).unwrap();
        assert_eq!(bench.violations(), [violation]);
    }
}

#[test]
fn a_check_finds_two_rows_with_one_key() {
    let bench = Bench::new(Rooms);
    send(&bench, both(put(7, 1, 2, 5), put(8, 1, 2, 5))).unwrap();
    assert_eq!(
        bench.violations(),
        ["the index `rooms by code` has a missing or wrong entry for 7 of `rooms`"]
    );
}

#[test]
fn a_declaration_says_which_rows_are_finished() {
    let room = |beds| codec::encode(&Room { floor: 1, beds, door_code: 0 });
    let rows = [
        (ROOMS.key(&7), room(0)),
        (ROOMS.key(&7), room(2)),
        (BY_FLOOR.key(&(1, 7)), codec::encode(&())),
        (BY_CODE.key(&5), codec::encode(&7_u8)),
    ];
    assert_eq!(rows.map(|(key, value)| is_finished::<Rooms>(&key, &value)), [true, false, true, false]);
}

#[test]
#[should_panic(expected = "`rooms` and `floors` have the same prefix")]
fn a_prefix_is_declared_once() {
    const FLOORS: Tree<u8, ()> = Tree::new(32, "floors");
    const OTHERS: &[Declaration] = &[FLOORS.declaration()];
    Catalog::new(&[TREES, OTHERS], &[]);
}

#[test]
#[should_panic(expected = "`rooms` does not state its shard")]
fn a_service_with_shards_places_each_tree() {
    group::Distribution::new::<Rooms>(|()| protocol::Slot::default(), |()| protocol::Slot::default());
}
