//! Which first bytes the keys of an engine have. Most trees are in only one of a generation's engines, and many in neither, so most
//! reads need not ask both.

use std::ops::Bound::{self, Excluded, Included, Unbounded};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

/// The keys between two bounds.
pub(super) type KeyRange<'a> = (Bound<&'a [u8]>, Bound<&'a [u8]>);

#[derive(derive_more::Debug)]
#[debug("Prefixes")]
pub(super) struct Prefixes {
    /// Whether the engine had such a row when that was first asked.
    found: [OnceLock<bool>; 256],
    written: [AtomicBool; 256],
}

impl Prefixes {
    pub fn new() -> Self {
        Self { found: [const { OnceLock::new() }; _], written: [const { AtomicBool::new(false) }; _] }
    }

    /// To be called before the engine gets a row.
    pub fn add(&self, key: &[u8]) {
        if let Some(prefix) = key.first() {
            self.written[usize::from(*prefix)].store(true, Ordering::Release);
        }
    }

    /// Whether the engine may have a row in `range`. `has_rows` asks it, once for each prefix, and counts a fault as a row.
    pub fn may_have(&self, range: KeyRange<'_>, has_rows: impl FnOnce(KeyRange<'_>) -> bool) -> bool {
        let Some(prefix) = common_prefix(range) else { return true };
        let ask = || {
            let next = prefix.checked_add(1).map(|next| [next]);
            has_rows((Included(&[prefix]), next.as_ref().map_or(Unbounded, |next| Excluded(&next[..]))))
        };
        let position = usize::from(prefix);
        self.written[position].load(Ordering::Acquire) || *self.found[position].get_or_init(ask)
    }
}

/// The first byte of all keys in a range, if they have the same.
fn common_prefix((from, to): KeyRange<'_>) -> Option<u8> {
    let (Included(&[first, ..]) | Excluded(&[first, ..])) = from else { return None };
    match to {
        Included(&[last, ..]) | Excluded(&[last, ..]) if last == first => Some(first),
        Excluded(&[next]) if first.checked_add(1) == Some(next) => Some(first),
        Included(_) | Excluded(_) | Unbounded => None,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::prelude::*;

    use super::*;
    use crate::memory::is_empty;

    fn key() -> impl Strategy<Value = Vec<u8>> {
        prop::collection::vec(prop::sample::select(&[0, 1, 2, 254, 255][..]), 0..3)
    }

    fn bound() -> impl Strategy<Value = Bound<Vec<u8>>> {
        prop_oneof![Just(Unbounded), key().prop_map(Included), key().prop_map(Excluded)]
    }

    proptest! {
        #[test]
        fn no_range_with_a_row_is_skipped(
            mut rows in prop::collection::btree_set(key(), 0..4),
            steps in prop::collection::vec((prop::option::of(key()), bound(), bound()), 1..30),
        ) {
            let prefixes = Prefixes::new();
            for (new, from, to) in steps {
                new.iter().for_each(|new| prefixes.add(new));
                rows.extend(new);
                let range = (from.as_ref().map(Vec::as_slice), to.as_ref().map(Vec::as_slice));
                let has_rows = |range: KeyRange<'_>| rows.range::<[u8], _>(range).next().is_some();
                if !is_empty(range.0, range.1) && has_rows(range) {
                    prop_assert!(prefixes.may_have(range, has_rows));
                }
            }
        }
    }

    #[test]
    fn an_engine_is_asked_once_for_a_tree_that_it_lacks() {
        let rows = BTreeSet::from([vec![6, 255], vec![8]]);
        let prefixes = Prefixes::new();
        let tree: KeyRange<'_> = (Included(&[7]), Excluded(&[8]));
        assert!(!prefixes.may_have(tree, |range| rows.range::<[u8], _>(range).next().is_some()));
        assert!(!prefixes.may_have((Included(&[7, 1]), Included(&[7, 1])), |_| unreachable!()));
        prefixes.add(&[7, 2]);
        assert!(prefixes.may_have(tree, |_| unreachable!()));
    }
}
