//! Compares each index with its tree.

use std::collections::BTreeMap;

use protocol::codec;
use store::{Row, State};

use crate::catalog::Catalog;
use crate::index::{AnyIndex, amount};
use crate::keyspace::RowKey;
use crate::scan::Rows;
use crate::source::{Source, sound};

/// One line for each index that is not the function of its tree. Unwinds if the store fails.
///
/// Both are read once, in the order of their keys, and only their digests are compared. Entries are looked up one by one only
/// to describe a difference.
pub(crate) fn violations(catalog: &Catalog, state: &dyn State) -> Vec<String> {
    let mut violations = Vec::new();
    for (tree, indexes) in catalog.indexed_trees() {
        let mut expected: Vec<Expected> = indexes.iter().map(|_| Expected::default()).collect();
        for (key, value) in rows(state, tree) {
            let row = sound(indexes[0].source().decode(&key, &value));
            for (index, expected) in indexes.iter().zip(&mut expected) {
                expected.add(index.entries(row.typed()), index.is_counter());
            }
        }
        for (index, expected) in indexes.iter().zip(expected) {
            violations.extend(match index.is_counter() {
                true => wrong_sums(*index, state, expected.sums),
                false => wrong_entries(*index, state, expected.digest),
            });
        }
    }
    violations
}

/// The contents of an index according to its tree.
#[derive(Default)]
struct Expected {
    digest: u128,
    /// Only for a counter.
    sums: BTreeMap<RowKey, u64>,
}

impl Expected {
    fn add(&mut self, entries: Vec<Row>, is_counter: bool) {
        for entry in entries {
            if is_counter {
                *self.sums.entry(entry.0).or_default() += amount(&entry.1);
            } else {
                self.digest = with_entry(self.digest, &entry);
            }
        }
    }
}

/// A sum of hashes, so that the order of the entries does not matter.
fn with_entry(digest: u128, (key, value): &Row) -> u128 {
    digest.wrapping_add(codec::hash128(&[key, value]))
}

fn wrong_entries(index: &dyn AnyIndex, state: &dyn State, expected: u128) -> Option<String> {
    if rows(state, index.prefix()).fold(0, |digest, entry| with_entry(digest, &entry)) == expected {
        return None;
    }
    let name = index.name();
    let mut derived = 0_usize;
    for (key, value) in rows(state, index.source().prefix()) {
        let row = sound(index.source().decode(&key, &value));
        for (index_key, index_value) in index.entries(row.typed()) {
            if Source::uncounted(state).get(&index_key) != Some(index_value) {
                let row = index.source().describe(&key);
                return Some(format!("the index `{name}` has a missing or wrong entry for {row}"));
            }
            derived += 1;
        }
    }
    let stored = rows(state, index.prefix()).count();
    Some(format!("the number of entries in the index `{name}` is {stored} instead of {derived}"))
}

fn wrong_sums(counter: &dyn AnyIndex, state: &dyn State, mut sums: BTreeMap<RowKey, u64>) -> Option<String> {
    sums.retain(|_, sum| *sum > 0);
    let stored = rows(state, counter.prefix());
    let wrong = stored.filter(|(key, value)| sums.remove(key) != Some(amount(value))).count() + sums.len();
    (wrong > 0).then(|| format!("the counter `{}` has wrong sums: {wrong}", counter.name()))
}

fn rows(state: &dyn State, prefix: u8) -> Rows<'_> {
    Rows::new(Source::uncounted(state), vec![prefix], None, false)
}
