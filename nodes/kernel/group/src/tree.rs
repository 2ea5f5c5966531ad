//! Trees: the rows that turns write. A declaration has everything that the kernel must know about them.

use std::fmt::Debug;
use std::ops::Deref;

use protocol::{Slot, codec};
use store::Fault;

use crate::catalog::{Declaration, Kind};
use crate::index::Derivation;
use crate::keyspace::{Key, Keyspace, Value};
use crate::migration::{Replacement, Rewrite};

/// A tree of a service's state, declared as a constant within [`trees!`](crate::trees).
pub struct Tree<K, V> {
    keyspace: Keyspace<K, V>,
    /// `None` in a service with one shard.
    sharding: Option<Sharding<K, V>>,
    finished: Finished<V>,
}

enum Sharding<K, V> {
    Owner(fn(&K) -> Slot),
    Any(fn(&K) -> Slot),
    Every(fn(V, V) -> V),
}

/// Which rows are finished, and so move from the live engine to the one that stores them more cheaply.
pub(crate) enum Finished<V> {
    Never,
    Always,
    If(fn(&V) -> bool),
}

impl<V: Value> Finished<V> {
    pub fn includes(&self, value: &[u8]) -> bool {
        match self {
            Self::Never => false,
            Self::Always => true,
            Self::If(is_finished) => codec::decode(value).is_ok_and(|value| is_finished(&value)),
        }
    }

    pub const fn is_possible(&self) -> bool {
        !matches!(self, Self::Never)
    }
}

impl<K: Key, V: Value> Tree<K, V> {
    /// A tree of a service. A prefix is unique within the service and never reused, since its rows are stored for years.
    ///
    /// # Panics
    /// At compile time, when the prefix belongs to the kernel.
    pub const fn new(prefix: u8, name: &'static str) -> Self {
        Self { keyspace: Keyspace::of_service(prefix, name), sharding: None, finished: Finished::Never }
    }

    pub(crate) const fn kernel(prefix: u8, name: &'static str) -> Self {
        Self { keyspace: Keyspace::of_kernel(prefix, name), sharding: None, finished: Finished::Never }
    }

    /// A row belongs to the shard of the slot that `slot` returns. A turn cannot write it in another.
    #[must_use]
    pub const fn by_slot(self, slot: fn(&K) -> Slot) -> Self {
        Self { sharding: Some(Sharding::Owner(slot)), ..self }
    }

    /// The rows are only in the shard of [`protocol::Route::SINGLE`].
    #[must_use]
    pub const fn in_first_shard(self) -> Self {
        self.by_slot(|_| Slot::default())
    }

    /// A row may be in any shard. A restore with another number of shards spreads the rows by `slot`.
    #[must_use]
    pub const fn in_any_shard(self, slot: fn(&K) -> Slot) -> Self {
        Self { sharding: Some(Sharding::Any(slot)), ..self }
    }

    /// Every shard has the rows. Where several shards become one, `combine` makes one value of two.
    #[must_use]
    pub const fn in_every_shard(self, combine: fn(V, V) -> V) -> Self {
        Self { sharding: Some(Sharding::Every(combine)), ..self }
    }

    /// The rows are rarely written again, and their number grows without limit. They are stored more cheaply than live rows.
    #[must_use]
    pub const fn finished(self) -> Self {
        Self { finished: Finished::Always, ..self }
    }

    /// As [`Tree::finished`], for the rows with certain values, such as past stays.
    #[must_use]
    pub const fn finished_if(self, is_finished: fn(&V) -> bool) -> Self {
        Self { finished: Finished::If(is_finished), ..self }
    }

    /// For [`trees!`](crate::trees).
    pub const fn declaration(&'static self) -> Declaration {
        Declaration {
            prefix: self.keyspace.prefix(),
            name: self.keyspace.name(),
            can_finish: self.finished.is_possible(),
            kind: Kind::Tree(self),
        }
    }
}

impl<K: Key + Debug, V: Value> Tree<K, V> {
    /// The function of an [`Index`](crate::Index) without values: the keys that a row of this tree has in it.
    pub const fn keys<I: IntoIterator>(self, keys: fn(&K, &V) -> I) -> Derivation<K, V, I, I::Item, ()> {
        Derivation { source: self.keyspace, items: keys, entry: |key| (key, ()) }
    }

    /// The function of an [`Index`](crate::Index) or a [`Counter`](crate::Counter): the keys and values that a row of this tree has
    /// in it.
    pub const fn entries<I, IndexKey, IndexValue>(
        self,
        entries: fn(&K, &V) -> I,
    ) -> Derivation<K, V, I, IndexKey, IndexValue>
    where
        I: IntoIterator<Item = (IndexKey, IndexValue)>,
    {
        Derivation { source: self.keyspace, items: entries, entry: |entry| entry }
    }

    /// The function of a [`Migration`](crate::Migration): it replaces each row of this tree by the rows that it puts. An error
    /// stops the migration, and is shown with the row's key.
    pub const fn rewrite(self, step: fn(K, V, &mut Replacement) -> Result<(), String>) -> Rewrite<K, V> {
        Rewrite { source: self.keyspace, step }
    }
}

impl<K, V> Deref for Tree<K, V> {
    type Target = Keyspace<K, V>;

    fn deref(&self) -> &Keyspace<K, V> {
        &self.keyspace
    }
}

/// The shards that have a row.
pub(crate) enum Place {
    /// That of the slot, and no other.
    Owner(Slot),
    /// Any one. A restore with another number of shards chooses that of the slot.
    Any(Slot),
    Every,
}

/// A [`Tree`] without its types.
pub(crate) trait AnyTree: Sync {
    fn is_finished(&self, value: &[u8]) -> bool;

    fn states_its_shard(&self) -> bool;

    fn place(&self, key: &[u8]) -> Result<Place, Fault>;

    /// One value for two rows of [`Place::Every`] with the same key.
    fn combine(&self, one: &[u8], other: &[u8]) -> Result<Vec<u8>, Fault>;
}

impl<K: Key, V: Value> AnyTree for Tree<K, V> {
    fn is_finished(&self, value: &[u8]) -> bool {
        self.finished.includes(value)
    }

    fn states_its_shard(&self) -> bool {
        self.sharding.is_some()
    }

    fn place(&self, key: &[u8]) -> Result<Place, Fault> {
        Ok(match self.sharding {
            None => Place::Owner(Slot::default()),
            Some(Sharding::Owner(slot)) => Place::Owner(slot(&self.decode_key(key)?)),
            Some(Sharding::Any(slot)) => Place::Any(slot(&self.decode_key(key)?)),
            Some(Sharding::Every(_)) => Place::Every,
        })
    }

    fn combine(&self, one: &[u8], other: &[u8]) -> Result<Vec<u8>, Fault> {
        let Some(Sharding::Every(combine)) = self.sharding else { return Ok(one.to_vec()) };
        Ok(codec::encode(&combine(self.decode_value(one)?, self.decode_value(other)?)))
    }
}
