//! A view of one point in time against a model, while the state changes.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use proptest::prelude::*;
use store::{Batch, Disk, Memory, PointInTime, Row, State};

const CACHE: u64 = 8 << 20;
const VIEW_BYTES: usize = 64 << 20;

type Model = BTreeMap<Vec<u8>, Vec<u8>>;
type Change = (u8, Option<u8>);

#[derive(Debug, Clone)]
enum Step {
    Commit(Vec<Change>),
    Flush,
    /// Take another view, of the present rows and of changes that are committed right after.
    View(Vec<Change>),
    /// Read from a view: which one, from, to, limit, reverse.
    Scan(usize, u8, u8, usize, bool),
    Get(usize, u8),
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let changes = || prop::collection::vec((0..40_u8, prop::option::of(any::<u8>())), 0..16);
    let step = prop_oneof![
        4 => changes().prop_map(Step::Commit),
        1 => Just(Step::Flush),
        1 => changes().prop_map(Step::View),
        6 => (any::<usize>(), 0..41_u8, 0..41_u8, 1..50_usize, any::<bool>())
            .prop_map(|(view, from, to, limit, reverse)| Step::Scan(view, from, to, limit, reverse)),
        3 => (any::<usize>(), 0..40_u8).prop_map(|(view, key)| Step::Get(view, key)),
    ];
    prop::collection::vec(step, 1..60)
}

fn batch(changes: &[Change]) -> Batch {
    Batch { rows: changes.iter().map(|(key, value)| (vec![*key], value.map(|value| vec![value]))).collect() }
}

fn apply(model: &mut Model, changes: &[Change]) {
    for (key, value) in changes {
        match value {
            Some(value) => model.insert(vec![*key], vec![*value]),
            None => model.remove(&vec![*key]),
        };
    }
}

fn scan_model(model: &Model, from: u8, to: u8, limit: usize, reverse: bool) -> Vec<Row> {
    let rows = model.iter().filter(|(key, _)| (from..to).contains(&key[0]));
    let rows = rows.map(|(key, value)| (key.clone(), value.clone()));
    if reverse { rows.rev().take(limit).collect() } else { rows.take(limit).collect() }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, ..ProptestConfig::default() })]

    #[test]
    fn a_view_has_the_rows_of_its_time_whatever_is_committed_later(steps in steps()) {
        let directory = tempfile::tempdir().unwrap();
        let states: [Arc<dyn State>; 2] =
            [Arc::new(Memory::new()), Arc::new(Disk::open(directory.path(), CACHE).unwrap())];
        for state in states {
            let mut model = Model::new();
            let mut views = vec![(PointInTime::new(Arc::clone(&state), VIEW_BYTES).unwrap(), Model::new())];
            for step in &steps {
                match step {
                    Step::Commit(changes) => {
                        state.commit(batch(changes)).unwrap();
                        apply(&mut model, changes);
                    }
                    Step::Flush => state.flush().unwrap(),
                    Step::View(changes) => {
                        // The last of several changes to a row applies, as in a batch.
                        let pending: BTreeMap<_, _> = batch(changes).rows.into_iter().collect();
                        let view = PointInTime::with_changes(Arc::clone(&state), pending, VIEW_BYTES).unwrap();
                        state.commit(batch(changes)).unwrap();
                        apply(&mut model, changes);
                        views.push((view, model.clone()));
                    }
                    Step::Scan(view, from, to, limit, reverse) => {
                        let (view, model) = &views[view % views.len()];
                        let bounds = ([*from], [*to]);
                        let (low, high) = (Bound::Included(&bounds.0[..]), Bound::Excluded(&bounds.1[..]));
                        let rows = view.scan(low, high, *limit, *reverse).unwrap();
                        prop_assert_eq!(rows, scan_model(model, *from, *to, *limit, *reverse));
                    }
                    Step::Get(view, key) => {
                        let (view, model) = &views[view % views.len()];
                        prop_assert_eq!(view.get(&[*key]).unwrap(), model.get(&vec![*key]).cloned());
                    }
                }
            }
        }
    }
}

/// Two rows of each batch have the same value: a reader that sees parts of a batch finds a difference.
#[test]
fn a_view_is_consistent_while_another_thread_commits() {
    let directory = tempfile::tempdir().unwrap();
    let states: [Arc<dyn State>; 2] =
        [Arc::new(Memory::new()), Arc::new(Disk::open(directory.path(), CACHE).unwrap())];
    for state in states {
        let (stop, committed) = (AtomicBool::new(false), AtomicU64::new(0));
        let write = |round: u64| {
            let mut batch = Batch::default();
            for key in 0..400_u32 {
                match (u64::from(key % 200) + round) % 3 {
                    0 => batch.remove(key.to_be_bytes().to_vec()),
                    _ => batch.put(key.to_be_bytes().to_vec(), round.to_be_bytes().to_vec()),
                }
            }
            state.commit(batch).unwrap();
            if round.is_multiple_of(50) {
                state.flush().unwrap();
            }
            committed.store(round, Ordering::SeqCst);
        };
        write(1);
        std::thread::scope(|scope| {
            scope.spawn(|| (2..).take_while(|_| !stop.load(Ordering::SeqCst)).for_each(write));
            for _ in 0..20 {
                let view = PointInTime::new(Arc::clone(&state), VIEW_BYTES).unwrap();
                let before = committed.load(Ordering::SeqCst);
                let all =
                    |reverse| view.scan(Bound::Unbounded, Bound::Unbounded, usize::MAX, reverse).unwrap();
                let rows = all(false);
                // Until other values were committed several times.
                while committed.load(Ordering::SeqCst) < before + 5 {
                    std::thread::yield_now();
                }
                let mut again = all(true);
                again.reverse();
                assert!(rows == again, "the view has changed");
                assert!(rows.iter().all(|(_, value)| *value == rows[0].1), "rows of several batches");
                for (key, value) in &rows {
                    assert_eq!(view.get(key).unwrap().as_ref(), Some(value));
                }
            }
            stop.store(true, Ordering::SeqCst);
        });
    }
}

#[test]
fn a_view_ends_when_too_much_has_changed_or_the_state_is_replaced() {
    let state: Arc<dyn State> = Arc::new(Memory::new());
    let put = |first: u32| {
        let mut batch = Batch::default();
        (first..first + 100).for_each(|key| batch.put(key.to_be_bytes().to_vec(), vec![1; 1000]));
        state.commit(batch).unwrap();
    };
    put(0);
    let small = PointInTime::new(Arc::clone(&state), 50_000).unwrap();
    let large = PointInTime::new(Arc::clone(&state), VIEW_BYTES).unwrap();
    let pin = state.pin(Bound::Unbounded).unwrap().limit(50_000);
    let first = 0_u32.to_be_bytes();
    assert!(small.get(&first).unwrap().is_some());
    put(0);
    let why = small.get(&first).unwrap_err().to_string();
    assert!(why.contains("changed while the state was read"), "{why}");
    assert!(small.scan(Bound::Unbounded, Bound::Unbounded, 1, false).is_err());
    assert!(state.pinned(&pin, 10).is_err());
    assert!(large.get(&first).unwrap().is_some());
    assert!(large.commit(Batch::default()).is_err());
    state.replace(&mut std::iter::empty()).unwrap();
    let why = large.get(&first).unwrap_err().to_string();
    assert!(why.contains("replaced"), "{why}");
}

/// The memory of a pin that is read from its beginning to its end counts only what is still to be read.
#[test]
fn rows_that_were_read_do_not_count_for_the_limit() {
    let state = Memory::new();
    let put = || {
        let mut batch = Batch::default();
        (0..100_u32).for_each(|key| batch.put(key.to_be_bytes().to_vec(), vec![1; 1000]));
        state.commit(batch).unwrap();
    };
    put();
    let pin = state.pin(Bound::Unbounded).unwrap().limit(150_000);
    put();
    let mut rows = 0;
    while let Some(read) = state.pinned(&pin, 10).unwrap() {
        rows += read.len();
        put();
    }
    assert_eq!(rows, 100);
}
