//! The rows that a shard owns. Requests are routed by their keys, so a row in another shard would be stored but never found.

use crate::catalog::Catalog;
use crate::scan::Rows;
use crate::source::{Source, sound};
use crate::tree::{AnyTree, Place};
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

    /// The tree of the first written row that another shard owns. Removing such a row is allowed.
    pub(crate) fn foreign_write(self, catalog: &Catalog, writes: &Overlay) -> Option<&'static str> {
        writes.iter().filter(|(_, value)| value.is_some()).find_map(|(key, _)| {
            let (name, tree) = catalog.tree(*key.first()?)?;
            self.is_foreign(tree, key).then_some(name)
        })
    }

    /// One line for each tree that has rows of other shards.
    pub(crate) fn violations(self, catalog: &Catalog, state: &dyn store::State) -> Vec<String> {
        let violation = |(prefix, name, tree): (u8, &str, &dyn AnyTree)| {
            let rows = Rows::new(Source::uncounted(state), vec![prefix], None, false);
            let count = rows.filter(|(key, _)| self.is_foreign(tree, key)).count();
            (count > 0).then(|| format!("rows of `{name}` belong to other shards: {count}"))
        };
        catalog.trees().filter_map(violation).collect()
    }

    fn is_foreign(self, tree: &dyn AnyTree, key: &[u8]) -> bool {
        matches!(sound(tree.place(key)), Place::Owner(slot) if slot.shard(self.count) != self.index)
    }
}
