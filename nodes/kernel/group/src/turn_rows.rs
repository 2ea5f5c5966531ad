//! The rows as a turn reads them: its own writes, over those of the batch's earlier turns, over the stored state.

use std::collections::BTreeMap;
use std::ops::Bound;

use store::State;

use crate::scan::Rows;
use crate::source::{RowsRead, Source};
use crate::tree::{Key, Tree, Value};

/// Written keys and their new values; `None` removes the key.
pub(crate) type Overlay = BTreeMap<Vec<u8>, Option<Vec<u8>>>;

/// Takes a key and its value, and returns the number of rows that it has kept so far.
type Keep<'a> = &'a mut dyn FnMut(&[u8], &[u8]) -> usize;

/// The methods are those of [`Turn`](crate::Turn).
pub(crate) struct TurnRows<'a> {
    state: &'a dyn State,
    earlier: &'a Overlay,
    pub writes: Overlay,
    rows_read: Option<&'a RowsRead>,
}

impl<'a> TurnRows<'a> {
    /// `earlier`: the writes of earlier turns of the same batch, which are not in `state` yet.
    pub fn new(state: &'a dyn State, earlier: &'a Overlay, rows_read: Option<&'a RowsRead>) -> Self {
        Self { state, earlier, writes: Overlay::new(), rows_read }
    }

    pub fn get<K: Key, V: Value>(&self, tree: &Tree<K, V>, key: &K) -> Option<V> {
        self.bytes(self.source(tree), &tree.key(key)).map(|bytes| tree.read_value(&bytes))
    }

    pub fn has<K: Key, V: Value>(&self, tree: &Tree<K, V>, key: &K) -> bool {
        self.bytes(self.source(tree), &tree.key(key)).is_some()
    }

    pub fn scan<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Tree<K, V>,
        part: &P,
        limit: usize,
    ) -> Vec<(K, V)> {
        self.merged(self.source(tree), tree.prefixed(part), None, limit, |key, value| {
            Some((tree.read_key(key), tree.read_value(value)))
        })
    }

    pub fn scan_after<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Tree<K, V>,
        part: &P,
        after: &K,
        limit: usize,
    ) -> Vec<(K, V)> {
        self.merged(self.source(tree), tree.prefixed(part), Some(tree.key(after)), limit, |key, value| {
            Some((tree.read_key(key), tree.read_value(value)))
        })
    }

    pub fn first<K: Key, V: Value>(&self, tree: &Tree<K, V>, limit: usize) -> Vec<(K, V)> {
        self.merged(self.source(tree), tree.whole(), None, limit, |key, value| {
            Some((tree.read_key(key), tree.read_value(value)))
        })
    }

    /// The keys of at most `limit` first rows of a tree, in order, including this turn's writes.
    pub fn first_keys<K: Key, V: Value>(&self, tree: &Tree<K, V>, limit: usize) -> Vec<K> {
        self.merged(self.source(tree), tree.whole(), None, limit, |key, _| Some(tree.read_key(key)))
    }

    /// At most `limit` rows of a tree after a key, with their values as they are stored.
    pub fn encoded_after<K: Key, V: Value>(
        &self,
        tree: &Tree<K, V>,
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
        tree: &Tree<K, V>,
        matches: impl Fn(&K, &V) -> bool,
    ) -> Vec<(K, V)> {
        self.merged(self.source(tree), tree.whole(), None, usize::MAX, |key, value| {
            Some((tree.read_key(key), tree.read_value(value))).filter(|(key, value)| matches(key, value))
        })
    }

    fn source<K: Key, V: Value>(&self, tree: &Tree<K, V>) -> Source<'a> {
        Source::new(self.state, self.rows_read, tree)
    }

    fn bytes(&self, source: Source<'_>, key: &[u8]) -> Option<Vec<u8>> {
        match self.writes.get(key).or_else(|| self.earlier.get(key)) {
            Some(written) => written.clone(),
            None => source.get(key),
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
        while kept < limit {
            stored.expect(limit - kept);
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
