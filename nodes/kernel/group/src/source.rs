//! The state as views and turns read it, and the count of the rows that they fetch.

use std::cell::RefCell;
use std::collections::HashMap;
use std::ops::Bound;
use std::sync::OnceLock;

use metrics::Counter;
use store::{Fault, Row, State};

use crate::keyspace::{FIRST_PREFIX, Key, Keyspace, RowKey, Value};

/// Limits of [`FetchedRows`]: their number, and the bytes of each value.
const FETCHED_ROWS_MAX: usize = 1024;
const FETCHED_BYTES_MAX: usize = 1024;

/// Small stored rows that the turns of one batch have fetched, such as the settings, which each of them reads several times. The state
/// does not change during a batch.
#[derive(Default)]
pub(crate) struct FetchedRows(RefCell<HashMap<RowKey, Option<Vec<u8>>>>);

/// The series of `auberge_rows_read_total` for a service's trees, by prefix.
pub(crate) struct RowsRead {
    service: &'static str,
    trees: Vec<OnceLock<Counter>>,
}

impl RowsRead {
    pub fn new(service: &'static str) -> Self {
        Self { service, trees: (0..=u8::MAX).map(|_| OnceLock::new()).collect() }
    }

    /// `None` for the kernel's trees.
    fn counter(&self, prefix: u8, tree: &'static str) -> Option<&Counter> {
        let register =
            || metrics::counter!("auberge_rows_read_total", "service" => self.service, "tree" => tree);
        (prefix >= FIRST_PREFIX).then(|| self.trees[usize::from(prefix)].get_or_init(register))
    }
}

/// Reads the stored rows of one tree. Unwinds with the fault if the store fails.
#[derive(Clone, Copy)]
pub(crate) struct Source<'a> {
    state: &'a dyn State,
    counter: Option<&'a Counter>,
}

impl<'a> Source<'a> {
    pub fn new<K: Key, V: Value>(
        state: &'a dyn State,
        rows_read: Option<&'a RowsRead>,
        tree: &Keyspace<K, V>,
    ) -> Self {
        Self { state, counter: rows_read.and_then(|rows| rows.counter(tree.prefix(), tree.name())) }
    }

    pub fn uncounted(state: &'a dyn State) -> Self {
        Self { state, counter: None }
    }

    pub fn get(self, key: &[u8]) -> Option<Vec<u8>> {
        self.count(1);
        sound(self.state.get(key))
    }

    /// As [`Source::get`], but asks the store only for a row that is not among the `fetched` ones.
    pub fn get_once(self, key: &[u8], fetched: &FetchedRows) -> Option<Vec<u8>> {
        let mut fetched = fetched.0.borrow_mut();
        if let Some(known) = fetched.get(key) {
            self.count(1);
            return known.clone();
        }
        let value = self.get(key);
        if fetched.len() < FETCHED_ROWS_MAX && value.as_ref().map_or(0, Vec::len) <= FETCHED_BYTES_MAX {
            fetched.insert(key.to_vec(), value.clone());
        }
        value
    }

    /// At most `limit` rows from `from` up to, but without, `to`.
    pub fn scan(self, from: &[u8], to: &[u8], limit: usize, reverse: bool) -> Vec<Row> {
        let rows = sound(self.state.scan(Bound::Included(from), Bound::Excluded(to), limit, reverse));
        self.count(rows.len());
        rows
    }

    fn count(self, rows: usize) {
        if let Some(counter) = self.counter {
            counter.increment(rows as u64);
        }
    }
}

/// Returns the value, or unwinds with the fault. The kernel catches and reports it, so no panic message is printed.
pub(crate) fn sound<T>(result: Result<T, Fault>) -> T {
    result.unwrap_or_else(|fault| std::panic::resume_unwind(Box::new(fault)))
}
