//! Committed changes that are not in the tree yet.
//!
//! A row that changes many times between two flushes is written to the tree once, and one that is created and removed
//! (an outbox event) never: each change of a row in the tree copies its page.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::ops::Bound;
use std::sync::Arc;

use crate::batch::Batch;
use crate::layers::{Found, directed, merge};

/// Key, and the value, or `None` if the row is removed.
pub(crate) type Changes = BTreeMap<Vec<u8>, Option<Vec<u8>>>;

/// Approximate memory overhead per row.
const ROW_OVERHEAD_BYTES: usize = 96;

/// Two layers above the tree: `flushing` holds the changes that a flush is writing, `active` those committed since.
#[derive(Debug, Default)]
pub(crate) struct Overlay {
    active: Changes,
    flushing: Arc<Changes>,
    /// Approximate memory of `active`.
    bytes: usize,
}

impl Overlay {
    pub(crate) fn commit(&mut self, batch: Batch) {
        for (key, value) in batch.rows {
            let new = value.as_ref().map_or(0, Vec::len);
            match self.active.entry(key) {
                Entry::Occupied(mut known) => {
                    self.bytes = self.bytes + new - known.insert(value).map_or(0, |old| old.len());
                }
                Entry::Vacant(unknown) => {
                    self.bytes += unknown.key().len() + new + ROW_OVERHEAD_BYTES;
                    unknown.insert(value);
                }
            }
        }
    }

    /// The change of a row, if there is one: its value, or `None` if it is removed.
    pub(crate) fn find(&self, key: &[u8]) -> Option<&Option<Vec<u8>>> {
        self.active.get(key).or_else(|| self.flushing.get(key))
    }

    pub(crate) fn active_bytes(&self) -> usize {
        self.bytes
    }

    /// Begins a flush: returns all changes, including those of a failed flush. `None` if there are none.
    pub(crate) fn begin_flush(&mut self) -> Option<Arc<Changes>> {
        let active = std::mem::take(&mut self.active);
        self.bytes = 0;
        if self.flushing.is_empty() {
            self.flushing = Arc::new(active);
        } else {
            Arc::make_mut(&mut self.flushing).extend(active);
        }
        (!self.flushing.is_empty()).then(|| Arc::clone(&self.flushing))
    }

    /// Ends a flush: its changes are in the tree.
    pub(crate) fn end_flush(&mut self) {
        self.flushing = Arc::default();
    }

    /// A copy with the changes that can affect the first `limit` rows of a range. Those that are being flushed are shared.
    pub(super) fn excerpt(&self, range: (Bound<&[u8]>, Bound<&[u8]>), limit: usize, reverse: bool) -> Self {
        let mut rows = 0;
        let needed = directed(self.active.range::<[u8], _>(range), reverse).take_while(|(_, value)| {
            let is_needed = rows < limit;
            rows += usize::from(value.is_some());
            is_needed
        });
        let active = needed.map(|(key, value)| (key.clone(), value.clone())).collect();
        Self { active, flushing: Arc::clone(&self.flushing), bytes: 0 }
    }

    /// A copy of the changes from a key on.
    pub(super) fn changes_from(&self, from: Bound<&[u8]>) -> Changes {
        let layers = [&*self.flushing, &self.active].into_iter();
        let changes = layers.flat_map(|changes| changes.range::<[u8], _>((from, Bound::Unbounded)));
        changes.map(|(key, value)| (key.clone(), value.clone())).collect()
    }

    /// The changes between two keys, in ascending order, or descending if `reverse`.
    pub(super) fn range(
        &self,
        range: (Bound<&[u8]>, Bound<&[u8]>),
        reverse: bool,
    ) -> impl Iterator<Item = Found> {
        let [active, flushing] = [&self.active, &*self.flushing].map(|changes| {
            directed(changes.range::<[u8], _>(range), reverse)
                .map(|(key, value)| Ok((key.clone(), value.clone())))
        });
        merge(active, flushing, reverse)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    type Model = BTreeMap<Vec<u8>, Vec<u8>>;

    fn scan(overlay: &Overlay, tree: &Model, from: u8, to: u8, limit: usize, reverse: bool) -> Vec<u8> {
        let from = [from];
        let to = [to];
        let bounds: (Bound<&[u8]>, Bound<&[u8]>) = (Bound::Included(&from), Bound::Excluded(&to));
        let rows = tree.range::<[u8], _>(bounds).map(|(key, value)| Ok((key.clone(), Some(value.clone()))));
        let overlay = overlay.excerpt(bounds, limit, reverse);
        assert!(overlay.active.values().flatten().count() <= limit);
        let found =
            merge(overlay.range(bounds, reverse), directed(rows, reverse), reverse).map(Result::unwrap);
        let found = found.filter_map(|(key, value)| Some([key[0], value?[0]]));
        found.take(limit).flatten().collect()
    }

    proptest! {
        #[test]
        fn reads_are_the_same_as_if_all_changes_were_in_the_tree(
            steps in prop::collection::vec((0..4u8, prop::collection::vec((0..20u8, prop::option::of(0..9u8)), 0..12)), 0..20),
            (from, to, limit) in (0..10u8, 10..21u8, 0..12usize),
            reverse in any::<bool>(),
        ) {
            let mut overlay = Overlay::default();
            let mut tree = Model::new();
            let mut model = Model::new();
            for (step, changes) in steps {
                let rows: Vec<_> =
                    changes.iter().map(|(key, value)| (vec![*key], value.map(|value| vec![value]))).collect();
                for (key, value) in rows.iter().cloned() {
                    match value {
                        Some(value) => model.insert(key, value),
                        None => model.remove(&key),
                    };
                }
                overlay.commit(Batch { rows });
                // A flush, completed or interrupted.
                if step > 1 && let Some(changes) = overlay.begin_flush() {
                    let done = if step == 2 { changes.len() / 2 } else { changes.len() };
                    for (key, value) in changes.iter().take(done) {
                        match value {
                            Some(value) => tree.insert(key.clone(), value.clone()),
                            None => tree.remove(key),
                        };
                    }
                    if step == 3 {
                        overlay.end_flush();
                    }
                }
                let expected = model.range(vec![from]..vec![to]);
                let expected: Vec<_> = if reverse { expected.rev().take(limit).collect() } else { expected.take(limit).collect() };
                let expected: Vec<u8> = expected.into_iter().flat_map(|(key, value)| [key[0], value[0]]).collect();
                prop_assert_eq!(scan(&overlay, &tree, from, to, limit, reverse), expected);
            }
        }
    }
}
