//! The rows as a turn reads them: its own writes, over those of the batch's earlier turns, over the stored state. Each write
//! also updates the indexes of its tree.

use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::Bound;
use std::rc::Rc;

use protocol::codec;
use store::{Row, State};

use crate::catalog::Catalog;
use crate::index::{AnyIndex, TypedRow, amount};
use crate::keyspace::{Key, Keyspace, RowKey, Value};
use crate::scan::Rows;
use crate::source::{FetchedRows, RowsRead, Source, sound};
use crate::tree::Tree;

/// Written keys and their new values; `None` removes the key.
pub(crate) type Overlay = BTreeMap<Vec<u8>, Option<Vec<u8>>>;

/// Takes a key and its value, and returns the number of rows that it has kept so far.
type Keep<'a> = &'a mut dyn FnMut(&[u8], &[u8]) -> usize;

/// The methods are those of [`Turn`](crate::Turn).
pub(crate) struct TurnRows<'a> {
    state: &'a dyn State,
    earlier: &'a Overlay,
    fetched: &'a FetchedRows,
    pub writes: Overlay,
    rows_read: Option<&'a RowsRead>,
    /// `None` for readers.
    catalog: Option<&'a Catalog>,
    /// The latest result of [`Self::get_shared`], until its row is written.
    shared: RefCell<Option<(RowKey, Rc<dyn Any>)>>,
    /// The latest written row that has indexes, with its entries in each.
    indexed: Option<(RowKey, Vec<Vec<Row>>)>,
}

impl<'a> TurnRows<'a> {
    /// `earlier`: the writes of earlier turns of the same batch, which are not in `state` yet.
    pub fn new(
        state: &'a dyn State,
        earlier: &'a Overlay,
        fetched: &'a FetchedRows,
        rows_read: Option<&'a RowsRead>,
        catalog: Option<&'a Catalog>,
    ) -> Self {
        let (shared, indexed) = Default::default();
        Self { state, earlier, fetched, writes: Overlay::new(), rows_read, catalog, shared, indexed }
    }

    /// Sets or removes a row.
    pub fn write<K: Key, V: Value>(&mut self, tree: &Keyspace<K, V>, key: &K, value: Option<&V>) {
        let typed = (key as &dyn Any, value.map(|value| value as &dyn Any));
        self.write_encoded(self.source(tree), tree.key(key), value.map(codec::encode), typed);
    }

    /// Not generic, so that it is compiled once for all trees.
    fn write_encoded(
        &mut self,
        source: Source<'_>,
        key: RowKey,
        value: Option<Vec<u8>>,
        (typed_key, typed_value): (&dyn Any, Option<&dyn Any>),
    ) {
        let shared = self.shared.get_mut().take_if(|(known, _)| *known == key);
        let indexes = self.catalog.map_or(&[][..], |catalog| catalog.indexes_of(key[0]));
        let entries = |value: Option<&dyn Any>| -> Vec<Vec<Row>> {
            let row = value.map(|value| TypedRow { key: typed_key, value });
            indexes.iter().map(|index| row.map_or_default(|row| index.entries(row))).collect()
        };
        if let Some(first) = indexes.first() {
            let stored = self.bytes(source, &key);
            if stored != value {
                let before = match (self.indexed.take_if(|(known, _)| *known == key), shared, stored) {
                    (Some((_, before)), ..) => before,
                    (_, Some((_, before)), _) => entries(Some(&*before)),
                    (.., Some(stored)) => {
                        entries(Some(sound(first.source().decode(&key, &stored)).typed().value))
                    }
                    (None, None, None) => entries(None),
                };
                let after = entries(typed_value);
                for ((index, before), after) in indexes.iter().zip(before).zip(&after) {
                    self.update(*index, before, after);
                }
                self.indexed = Some((key.clone(), after));
            }
        }
        self.writes.insert(key, value);
    }

    /// Replaces a row's entries in an index. Both lists are in order.
    fn update(&mut self, index: &dyn AnyIndex, before: Vec<Row>, after: &[Row]) {
        if before == after {
            return;
        }
        if index.is_counter() {
            return self.update_sums(before, after.to_vec());
        }
        for (key, value) in &before {
            let is_kept = after.binary_search_by(|(other, _)| other.cmp(key)).is_ok();
            if !is_kept && !self.is_taken_over(key, value) {
                self.writes.insert(key.clone(), None);
            }
        }
        for (key, value) in after.iter().filter(|entry| before.binary_search(entry).is_err()) {
            self.writes.insert(key.clone(), Some(value.clone()));
        }
    }

    /// Whether this turn has given the key of an entry to another row. For example, a turn moves the code "ACME" from company 1
    /// to company 2, and writes company 2 first. Writing company 1 must then not remove the entry, which already points to 2.
    fn is_taken_over(&self, key: &[u8], value: &[u8]) -> bool {
        self.writes.get(key).is_some_and(|written| written.as_deref() != Some(value))
    }

    fn update_sums(&mut self, before: Vec<Row>, after: Vec<Row>) {
        let mut changes = BTreeMap::<RowKey, i128>::new();
        for (sign, entries) in [(-1, before), (1, after)] {
            for (key, value) in entries {
                *changes.entry(key).or_default() += sign * i128::from(amount(&value));
            }
        }
        for (key, change) in changes.into_iter().filter(|(_, change)| *change != 0) {
            let stored = self.bytes(Source::uncounted(self.state), &key).map_or(0, |value| amount(&value));
            // Only a counter that was wrong before can fall below 0. The check reports that, and the group keeps running.
            let sum = u64::try_from(i128::from(stored) + change).unwrap_or_default();
            self.writes.insert(key, (sum > 0).then(|| codec::encode(&sum)));
        }
    }

    pub fn get<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, key: &K) -> Option<V> {
        self.bytes(self.source(tree), &tree.key(key)).map(|bytes| tree.read_value(&bytes))
    }

    pub fn get_shared<K: Key, V: Value>(&self, tree: &Tree<K, V>, key: &K) -> Option<Rc<V>> {
        let key = tree.key(key);
        let known =
            self.shared.borrow().as_ref().filter(|(known, _)| *known == key).map(|row| Rc::clone(&row.1));
        known.and_then(|value| value.downcast().ok()).or_else(|| {
            let value = Rc::new(tree.read_value(&self.bytes(self.source(tree), &key)?));
            self.shared.replace(Some((key, value.clone())));
            Some(value)
        })
    }

    pub fn has<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, key: &K) -> bool {
        self.bytes(self.source(tree), &tree.key(key)).is_some()
    }

    pub fn scan<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        part: &P,
        limit: usize,
    ) -> Vec<(K, V)> {
        self.merged(self.source(tree), tree.prefixed(part), None, limit, |key, value| {
            Some((tree.read_key(key), tree.read_value(value)))
        })
    }

    pub fn scan_after<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        part: &P,
        after: &K,
        limit: usize,
    ) -> Vec<(K, V)> {
        self.merged(self.source(tree), tree.prefixed(part), Some(tree.key(after)), limit, |key, value| {
            Some((tree.read_key(key), tree.read_value(value)))
        })
    }

    pub fn first<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, limit: usize) -> Vec<(K, V)> {
        self.merged(self.source(tree), tree.whole(), None, limit, |key, value| {
            Some((tree.read_key(key), tree.read_value(value)))
        })
    }

    /// The keys of at most `limit` first rows of a tree, in order, including this turn's writes.
    pub fn first_keys<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, limit: usize) -> Vec<K> {
        self.merged(self.source(tree), tree.whole(), None, limit, |key, _| Some(tree.read_key(key)))
    }

    /// At most `limit` rows of a tree after a key, with their values as they are stored.
    pub fn encoded_after<K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        after: Option<&K>,
        limit: usize,
    ) -> Vec<(K, Vec<u8>)> {
        self.merged(
            self.source(tree),
            tree.whole(),
            after.map(|after| tree.key(after)),
            limit,
            |key, value| Some((tree.read_key(key), value.to_vec())),
        )
    }

    /// The rows of a tree that `matches` accepts, in key order, including this turn's writes. Others are not kept in memory.
    pub fn matching<K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        matches: impl Fn(&K, &V) -> bool,
    ) -> Vec<(K, V)> {
        self.merged(self.source(tree), tree.whole(), None, usize::MAX, |key, value| {
            Some((tree.read_key(key), tree.read_value(value))).filter(|(key, value)| matches(key, value))
        })
    }

    fn source<K: Key, V: Value>(&self, tree: &Keyspace<K, V>) -> Source<'a> {
        Source::new(self.state, self.rows_read, tree)
    }

    fn bytes(&self, source: Source<'_>, key: &[u8]) -> Option<Vec<u8>> {
        match self.writes.get(key).or_else(|| self.earlier.get(key)) {
            Some(written) => written.clone(),
            None => source.get_once(key, self.fetched),
        }
    }

    /// At most `limit` results of `read`, for the rows under `prefix` in key order.
    fn merged<T>(
        &self,
        source: Source<'_>,
        prefix: Vec<u8>,
        after: Option<Vec<u8>>,
        limit: usize,
        read: impl Fn(&[u8], &[u8]) -> Option<T>,
    ) -> Vec<T> {
        let mut found = Vec::new();
        self.visit(source, prefix, after, limit, &mut |key, value| {
            found.extend(read(key, value));
            found.len()
        });
        found
    }

    /// Passes rows to `keep` until it has kept `limit`. Not generic, so that it is compiled once for all trees.
    fn visit(
        &self,
        source: Source<'_>,
        prefix: Vec<u8>,
        after: Option<Vec<u8>>,
        limit: usize,
        keep: Keep<'_>,
    ) {
        let mut recent: BTreeMap<&[u8], Option<&[u8]>> = BTreeMap::new();
        let from = after.clone().map_or(Bound::Included(prefix.clone()), Bound::Excluded);
        for overlay in [self.earlier, &self.writes] {
            for (key, value) in overlay
                .range((from.clone(), Bound::Unbounded))
                .take_while(|(key, _)| key.starts_with(&prefix))
            {
                recent.insert(key, value.as_deref());
            }
        }
        let mut stored = Rows::new(source, prefix, after, false);
        let mut recent = recent.into_iter().peekable();
        let mut kept = 0;
        // Stored rows that this batch has removed. A queue that is read one row at a time may begin with thousands, and each
        // chunk is a seek in the store, so chunks grow with their number.
        let mut removed = 0;
        while kept < limit {
            stored.expect((limit - kept).max(removed));
            let written_first = match (stored.peek(), recent.peek()) {
                (None, None) => break,
                (Some(stored), Some((written, _))) => *written <= stored,
                (None, Some(_)) => true,
                (Some(_), None) => false,
            };
            if written_first {
                let (key, value) = recent.next().expect("peeked");
                if stored.peek() == Some(key) {
                    stored.next();
                    removed += usize::from(value.is_none());
                }
                if let Some(value) = value {
                    kept = keep(key, value);
                }
            } else {
                let (key, value) = stored.next().expect("peeked");
                kept = keep(&key, &value);
            }
        }
    }
}
