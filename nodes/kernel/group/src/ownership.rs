//! The rows that a shard owns. Requests are routed by their keys, so a row in another shard would be stored but never found.

use std::collections::BTreeMap;

use crate::distribution::Distribution;
use crate::scan::Rows;
use crate::source::{Source, sound};
use crate::turn_rows::Overlay;

/// One of the shards of a service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Shard {
    /// From 0.
    pub index: u16,
    /// The service's number of shards.
    pub count: u16,
}

impl Shard {
    /// The shard of a group, such as `reservations/3`, of a service with `count` shards.
    pub fn of_group(group: &str, count: u16) -> Self {
        let index = group.rsplit_once('/').and_then(|(_, index)| index.parse().ok());
        Self { index: index.unwrap_or_default(), count }
    }
}

/// A shard of a service that has several.
pub(crate) struct Ownership {
    pub shard: Shard,
    pub distribution: Distribution,
}

impl Ownership {
    /// The tree of the first written row that another shard owns. Removing such a row is allowed.
    pub fn foreign_write(&self, writes: &Overlay) -> Option<&'static str> {
        writes.iter().filter(|(_, value)| value.is_some()).find_map(|(key, _)| self.foreign(key))
    }

    /// One line for each tree that has rows of other shards.
    pub fn violations(&self, state: &dyn store::State) -> Vec<String> {
        let rows = self
            .distribution
            .prefixes()
            .flat_map(|prefix| Rows::new(Source::uncounted(state), vec![prefix], None, false));
        let mut counts = BTreeMap::<&str, u64>::new();
        for tree in rows.filter_map(|(key, _)| self.foreign(&key)) {
            *counts.entry(tree).or_default() += 1;
        }
        counts
            .iter()
            .map(|(tree, count)| format!("rows of `{tree}` belong to other shards: {count}"))
            .collect()
    }

    /// The tree of a row, if another shard owns the row.
    fn foreign(&self, key: &[u8]) -> Option<&'static str> {
        let (tree, slot) = sound(self.distribution.owner(key))?;
        (slot.shard(self.shard.count) != self.shard.index).then_some(tree)
    }
}
