//! Scans fetch no more rows than their limit and bounds allow, and delay no commit.

use std::ops::Bound;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Arc, Mutex, mpsc};
use std::time::Duration;

use group::engine::{CommandHead, Engine, Entry, EntryResult, Halt, LogEntry, Stamp};
use group::testing::{Adder, AdderQuery, Zero};
use group::{Scan, Service, Tree, Turn, View};
use protocol::{Principal, Timestamp, codec};
use store::{Batch, Fault, Memory, Pin, Row, State};

/// The numbers below 1,000, by their tens and their last digit.
const NUMBERS: Tree<(u16, u16), u64> = Tree::new(255, "numbers");

/// A command removes so many of the first numbers, and replies with the last if that was there. A query adds up the rest.
struct Numbers;

impl Service for Numbers {
    type Contract = Adder;
    type Effect = ();
    type Timer = ();
    type Note = ();

    fn apply(&self, turn: &mut Turn<'_, Self>, count: u64) -> Result<u64, Zero> {
        let last = turn.get(&NUMBERS, &(99, 9));
        for (key, _) in turn.first(&NUMBERS, count as usize) {
            turn.remove(&NUMBERS, &key);
        }
        last.ok_or(Zero)
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn query(&self, view: &View<'_>, _: &Principal, _: AdderQuery) -> Result<u64, Zero> {
        Ok(view.all(&NUMBERS).map(|(_, number)| number).sum())
    }
}

#[derive(Default)]
struct Observed {
    rows: Memory,
    fetched: AtomicUsize,
    scans: AtomicUsize,
    gets: AtomicUsize,
    during_next_scan: Mutex<Option<Box<dyn FnOnce() + Send>>>,
}

impl Observed {
    /// Blocks the next scan until `work` has completed on another thread.
    fn block_next_scan(&self, work: impl FnOnce() + Send + 'static) {
        *self.during_next_scan.lock().unwrap() = Some(Box::new(|| {
            let (done, completed) = mpsc::channel();
            std::thread::spawn(move || {
                work();
                done.send(())
            });
            completed.recv_timeout(Duration::from_secs(60)).expect("the work waits for the scan");
        }));
    }
}

impl State for Observed {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        self.gets.fetch_add(NUMBERS.contains(key).into(), Relaxed);
        self.rows.get(key)
    }
    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        let block = self.during_next_scan.lock().unwrap().take();
        block.into_iter().for_each(|block| block());
        let rows = self.rows.scan(from, to, limit, reverse)?;
        self.fetched.fetch_add(rows.len(), Relaxed);
        self.scans.fetch_add(1, Relaxed);
        Ok(rows)
    }
    fn commit(&self, batch: Batch) -> Result<(), Fault> {
        self.rows.commit(batch)
    }
    fn flush(&self) -> Result<(), Fault> {
        self.rows.flush()
    }
    fn size(&self) -> u64 {
        self.rows.size()
    }
    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        self.rows.pin(from)
    }
}

fn open() -> (Arc<Observed>, Arc<Engine<Numbers>>) {
    let state = Arc::new(Observed::default());
    let row = |n: u16| (NUMBERS.key(&(n / 10, n % 10)), Some(codec::encode(&u64::from(n))));
    state.commit(Batch { rows: (0..1000).map(row).collect() }).unwrap();
    (state.clone(), Arc::new(Engine::open(Numbers, state, Box::new(|_| {})).unwrap()))
}

fn removal(count: u64) -> Vec<u8> {
    let stamp = Stamp { now: Timestamp(1), entropy: 0 };
    let head = CommandHead { id: count.into(), digest: 0, caller: Principal::default(), stamp };
    codec::encode(&Entry::Command(head, count))
}

fn remove_first(engine: &Engine<Numbers>, count: u64) {
    engine.apply(&[LogEntry { index: count, payload: &removal(count), awaited: false }], Vec::new()).unwrap();
}

fn total(engine: &Engine<Numbers>) -> Result<u64, Halt> {
    engine.query(&Principal::default(), Timestamp(0), AdderQuery::Total).map(Result::unwrap)
}

#[test]
fn a_query_fetches_exactly_the_rows_within_its_limit_and_bounds() {
    let (state, engine) = open();
    let check = |scan: Scan<'_, (u16, u16), u64>, expected: Vec<u64>| {
        assert_eq!(scan.map(|(_, number)| number).collect::<Vec<_>>(), expected);
        assert_eq!(state.fetched.swap(0, Relaxed), expected.len());
    };
    let read = engine.read(Timestamp(0), |view| {
        for limit in [0, 1, 7, 256, 300, 2000] {
            check(view.all(&NUMBERS).take(limit), (0..1000).take(limit).collect());
        }
        check(view.all(&NUMBERS).starting_at(&3_u16).until(&5_u16), (30..50).collect());
        check(view.all_after(&NUMBERS, &(3, 4)).through(&5_u16), (35..60).collect());
        check(view.all(&NUMBERS).starting_at(&5_u16).until(&3_u16), vec![]);
        check(view.scan(&NUMBERS, &4_u16).starting_at(&1_u16).through(&9_u16), (40..50).collect());
        let back = || view.scan_back(&NUMBERS, &4_u16);
        check(back().take(2), vec![49, 48]);
        check(back().starting_at(&(4_u16, 6_u16)).until(&(4_u16, 3_u16)), vec![46, 45, 44]);
        check(back().through(&(4_u16, 7_u16)), vec![49, 48, 47]);
        check(view.scan_after(&NUMBERS, &4_u16, &(4, 2), true), vec![41, 40]);
        for (last, fetched) in [(0, 1), (1, 5), (20, 21), (400, 597)] {
            assert!(view.all(&NUMBERS).any(|(_, number)| number == last));
            assert_eq!(state.fetched.swap(0, Relaxed), fetched, "without a limit");
        }
    });
    read.unwrap();
}

#[test]
fn a_turn_fetches_no_more_rows_than_its_limit() {
    let (state, engine) = open();
    for count in [0, 3, 300] {
        remove_first(&engine, count);
        assert_eq!(state.fetched.swap(0, Relaxed) as u64, count);
    }
}

#[test]
fn a_turn_passes_the_rows_that_its_batch_has_removed_in_chunks() {
    let (state, engine) = open();
    let payloads = [removal(900), removal(1)];
    let entries: Vec<_> =
        (1..).zip(&payloads).map(|(index, payload)| LogEntry { index, payload, awaited: false }).collect();
    engine.apply(&entries, Vec::new()).unwrap();
    let scans = state.scans.load(Relaxed);
    assert!(scans < 30, "{scans} scans of the store");
    assert_eq!(total(&engine).unwrap(), (901..1000).sum::<u64>());
}

#[test]
fn the_turns_of_a_batch_fetch_a_row_once_and_see_its_changes() {
    let (state, engine) = open();
    let payloads = [removal(1), removal(999), removal(2)];
    let entries: Vec<_> =
        (1..).zip(&payloads).map(|(index, payload)| LogEntry { index, payload, awaited: true }).collect();
    let results = engine.apply(&entries, Vec::new()).unwrap();
    let found: Vec<_> =
        results.iter().map(|result| matches!(result, Some(EntryResult::Reply(999)))).collect();
    assert_eq!(found, [true, true, false]);
    assert_eq!(state.gets.load(Relaxed), 1);
}

#[test]
fn a_commit_completes_while_a_scan_is_blocked_and_the_query_sees_none_of_it() {
    let (state, engine) = open();
    let writer = Arc::clone(&engine);
    state.block_next_scan(move || remove_first(&writer, 999));
    assert_eq!(total(&engine).unwrap(), (0..1000).sum::<u64>());
    assert_eq!(total(&engine).unwrap(), 999);
}

#[test]
fn a_query_fails_if_a_snapshot_replaces_its_state() {
    let (state, engine) = open();
    let (writer, replaced) = (Arc::clone(&engine), Arc::clone(&state));
    state.block_next_scan(move || {
        writer.replace(&mut || replaced.rows.replace(&mut std::iter::empty())).unwrap();
    });
    assert!(matches!(total(&engine), Err(Halt::Replacing)));
    assert_eq!(total(&engine).unwrap(), 0);
}
