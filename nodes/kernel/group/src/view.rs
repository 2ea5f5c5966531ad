//! Reading a replica's state through typed trees.

use protocol::Timestamp;
use store::State;

use crate::keyspace::{Key, Keyspace, Value};
use crate::scan::{Rows, Scan};
use crate::source::{RowsRead, Source};

/// A consistent version of a replica's state. Later commits keep the rows that they replace in memory for it, so use it for a
/// bounded time.
pub struct View<'a> {
    state: &'a dyn State,
    now: Timestamp,
    rows_read: Option<&'a RowsRead>,
}

impl<'a> View<'a> {
    /// A view of `state` at the instant `now`.
    pub fn new(state: &'a dyn State, now: Timestamp) -> Self {
        Self { state, now, rows_read: None }
    }

    /// The same view, with its reads counted.
    pub(crate) fn counted(&self, rows_read: &'a RowsRead) -> Self {
        Self { rows_read: Some(rows_read), ..*self }
    }

    /// The time of the reader; never earlier than that of the last turn.
    pub fn now(&self) -> Timestamp {
        self.now
    }

    /// See [`crate::Turn::generation`].
    pub fn generation(&self) -> u32 {
        self.get(&crate::engine::META, &0).map_or(0, |meta| meta.generation)
    }

    /// The value under `key`.
    pub fn get<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, key: &K) -> Option<V> {
        self.source(tree).get(&tree.key(key)).map(|bytes| tree.read_value(&bytes))
    }

    /// Whether there is a value under `key`.
    pub fn has<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, key: &K) -> bool {
        self.source(tree).get(&tree.key(key)).is_some()
    }

    /// All rows of a tree, in key order.
    pub fn all<K: Key, V: Value>(&self, tree: &Keyspace<K, V>) -> Scan<'a, K, V> {
        self.rows(tree, tree.whole(), None, false)
    }

    /// The first key of a tree.
    pub(crate) fn first_key<K: Key, V: Value>(&self, tree: &Keyspace<K, V>) -> Option<K> {
        Rows::new(self.source(tree), tree.whole(), None, false).peek().map(|key| tree.read_key(key))
    }

    /// The rows of a tree whose key comes after `after`, in key order.
    pub fn all_after<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, after: &K) -> Scan<'a, K, V> {
        self.rows(tree, tree.whole(), Some(tree.key(after)), false)
    }

    /// The rows whose key begins with `part` (a prefix of the key's tuple), in key order.
    pub fn scan<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        part: &P,
    ) -> Scan<'a, K, V> {
        self.rows(tree, tree.prefixed(part), None, false)
    }

    /// As [`View::scan`], from the greatest key down.
    pub fn scan_back<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        part: &P,
    ) -> Scan<'a, K, V> {
        self.rows(tree, tree.prefixed(part), None, true)
    }

    /// The rows whose key begins with `part` and comes after `after`, in key order or in reverse: the next page.
    pub fn scan_after<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        part: &P,
        after: &K,
        reverse: bool,
    ) -> Scan<'a, K, V> {
        self.rows(tree, tree.prefixed(part), Some(tree.key(after)), reverse)
    }

    fn rows<K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        prefix: Vec<u8>,
        after: Option<Vec<u8>>,
        reverse: bool,
    ) -> Scan<'a, K, V> {
        Scan { tree: *tree, rows: Rows::new(self.source(tree), prefix, after, reverse) }
    }

    fn source<K: Key, V: Value>(&self, tree: &Keyspace<K, V>) -> Source<'a> {
        Source::new(self.state, self.rows_read, tree)
    }
}
