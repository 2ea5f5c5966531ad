//! Migrations: named steps that rewrite the rows of a state which an earlier release wrote.

use std::fmt::Debug;

use protocol::codec;
use store::Row;

use crate::index::SourceTree;
use crate::keyspace::{Key, Keyspace, Value};
use crate::tree::Tree;

/// A pure function over the rows of one tree. Each state runs it once: see [`Service::MIGRATIONS`](crate::Service::MIGRATIONS).
///
/// ```text
/// const OLD_ROOMS: Tree<RoomId, OldRoom> = Tree::new(53, "rooms");
///
/// Migration::new(
///     "rooms lose their floor",
///     &OLD_ROOMS.rewrite(|id, old, rows| {
///         rows.put(&ROOMS, &id, &Room { number: old.number });
///         Ok(())
///     }),
/// )
/// ```
pub struct Migration {
    pub(crate) name: &'static str,
    pub(crate) step: &'static dyn Step,
}

impl Migration {
    /// `step` comes from [`Tree::rewrite`]. States record the name, so it never changes.
    pub const fn new(name: &'static str, step: &'static dyn Step) -> Self {
        Self { name, step }
    }
}

/// The rows that replace one row in a migration. If there are none, the row is removed.
#[derive(Default)]
pub struct Replacement {
    pub(crate) rows: Vec<Row>,
}

impl Replacement {
    /// Adds a row, of any tree. No other row may lead to the same key.
    pub fn put<K: Key, V: Value>(&mut self, tree: &Tree<K, V>, key: &K, value: &V) {
        self.rows.push((tree.key(key), codec::encode(value)));
    }
}

/// The function of a migration, without the types of its tree.
pub trait Step: Sync {
    /// The tree.
    fn source(&self) -> &dyn SourceTree;

    /// Rewrites an encoded row of that tree.
    ///
    /// # Errors
    /// Why the row cannot be migrated.
    fn run(&self, key: &[u8], value: &[u8]) -> Result<Replacement, String>;
}

/// A function from a row of a tree to the rows that replace it.
pub struct Rewrite<K, V> {
    pub(crate) source: Keyspace<K, V>,
    pub(crate) step: fn(K, V, &mut Replacement) -> Result<(), String>,
}

impl<K: Key + Debug, V: Value> Step for Rewrite<K, V> {
    fn source(&self) -> &dyn SourceTree {
        &self.source
    }

    fn run(&self, key: &[u8], value: &[u8]) -> Result<Replacement, String> {
        let key = self.source.decode_key(key).map_err(|fault| fault.to_string())?;
        let value = self.source.decode_value(value).map_err(|fault| fault.to_string())?;
        let mut replacement = Replacement::default();
        (self.step)(key, value, &mut replacement)?;
        Ok(replacement)
    }
}
