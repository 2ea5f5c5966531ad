//! The shard to which each row of a service belongs.

use std::collections::BTreeMap;

use protocol::{Slot, codec};
use serde::de::DeserializeOwned;
use store::Fault;

use crate::engine::StoredReply;
use crate::service::{Reply, Service};
use crate::tree::{Key, Tree, Value};

type SlotOf = Box<dyn Fn(&[u8]) -> Result<Slot, Fault> + Send + Sync>;
type SlotOfReply = Box<dyn Fn(&[u8]) -> Option<Slot> + Send + Sync>;
type Combine = Box<dyn Fn(&[u8], &[u8]) -> Result<Vec<u8>, Fault> + Send + Sync>;

/// Where the rows of a service belong. Turns and checks are held to it, and a restore with another number of shards follows it. It
/// names every tree of the service: a row of any other tree cannot be restored. A conformance test finds trees that are missing.
pub struct Distribution {
    trees: BTreeMap<u8, Rule>,
    timer: SlotOf,
    effect: SlotOf,
    reply: SlotOfReply,
}

/// Where the rows of a tree belong.
pub(crate) enum Rule {
    /// In one shard, by the row's key. Unless `is_owner`, that is only where a restore puts it.
    Slot { tree: &'static str, slot: SlotOf, is_owner: bool },
    /// In every shard. Where several shards become one, the values of a key are combined.
    EveryShard(Combine),
    /// Under key 0: the number of rows of the tree with this prefix.
    Count(u8),
}

impl Rule {
    fn slot<K: Key + 'static, V: Value + 'static>(
        tree: Tree<K, V>,
        slot: fn(&K) -> Slot,
        is_owner: bool,
    ) -> Self {
        let name = tree.name();
        Self::Slot {
            tree: name,
            slot: Box::new(move |key| tree.decode_key(key).map(|key| slot(&key))),
            is_owner,
        }
    }
}

impl Distribution {
    /// Timers and effects belong to the shard whose state they need.
    pub fn new<S: Service>(timer: fn(&S::Timer) -> Slot, effect: fn(&S::Effect) -> Slot) -> Self {
        Self {
            trees: BTreeMap::new(),
            timer: Box::new(move |bytes| decode::<S::Timer>("a timer", bytes).map(|value| timer(&value))),
            effect: Box::new(move |bytes| {
                decode::<S::Effect>("an effect", bytes).map(|value| effect(&value))
            }),
            reply: Box::new(|_| None),
        }
    }

    /// The rows of `tree` belong to the shard of the slot that `slot` returns.
    #[must_use]
    pub fn by_slot<K: Key + 'static, V: Value + 'static>(
        self,
        tree: Tree<K, V>,
        slot: fn(&K) -> Slot,
    ) -> Self {
        self.with(tree.prefix(), Rule::slot(tree, slot, true))
    }

    /// The rows of `tree` may be in any shard. A restore with another number of shards spreads them by `slot`.
    #[must_use]
    pub fn in_any_shard<K: Key + 'static, V: Value + 'static>(
        self,
        tree: Tree<K, V>,
        slot: fn(&K) -> Slot,
    ) -> Self {
        self.with(tree.prefix(), Rule::slot(tree, slot, false))
    }

    /// The rows of `tree` are in the shard of [`protocol::Route::SINGLE`] only.
    #[must_use]
    pub fn in_first_shard<K: Key + 'static, V: Value + 'static>(self, tree: Tree<K, V>) -> Self {
        self.by_slot(tree, |_| Slot::default())
    }

    /// Every shard has the rows of `tree`. Where several shards become one, `combine` makes one value of two.
    #[must_use]
    pub fn in_every_shard<K: Key + 'static, V: Value + 'static>(
        self,
        tree: Tree<K, V>,
        combine: fn(V, V) -> V,
    ) -> Self {
        let prefix = tree.prefix();
        let combined = move |one: &[u8], other: &[u8]| {
            Ok(codec::encode(&combine(tree.decode_value(one)?, tree.decode_value(other)?)))
        };
        self.with(prefix, Rule::EveryShard(Box::new(combined)))
    }

    /// `count` has the number of rows of `tree` in the same shard, under key 0.
    #[must_use]
    pub fn counts<K: Key, V: Value>(self, count: &Tree<u8, u32>, tree: &Tree<K, V>) -> Self {
        self.with(count.prefix(), Rule::Count(tree.prefix()))
    }

    /// The shard that would get the command with this reply again, if the reply tells. All shards get the other replies, so only
    /// large ones matter.
    #[must_use]
    pub fn replies<S: Service>(mut self, slot: fn(&Reply<S>) -> Option<Slot>) -> Self {
        self.reply =
            Box::new(move |bytes| slot(&StoredReply::<S::Contract>::decode(bytes).ok()?.result.ok()?));
        self
    }

    /// The prefixes of the trees that it names.
    pub fn prefixes(&self) -> impl Iterator<Item = u8> {
        self.trees.keys().copied()
    }

    fn with(mut self, prefix: u8, rule: Rule) -> Self {
        let earlier = self.trees.insert(prefix, rule);
        assert!(earlier.is_none(), "the tree {prefix} is named twice");
        self
    }

    pub(crate) fn rule(&self, prefix: u8) -> Option<&Rule> {
        self.trees.get(&prefix)
    }

    /// The tree and the slot of a row, if one shard owns it.
    pub(crate) fn owner(&self, key: &[u8]) -> Result<Option<(&'static str, Slot)>, Fault> {
        match key.first().and_then(|prefix| self.rule(*prefix)) {
            Some(Rule::Slot { tree, slot, is_owner: true }) => Ok(Some((tree, slot(key)?))),
            Some(Rule::Slot { .. } | Rule::EveryShard(_) | Rule::Count(_)) | None => Ok(None),
        }
    }

    /// The trees that have the number of rows of others: prefix, and that of the counted tree.
    pub(crate) fn counted(&self) -> impl Iterator<Item = (u8, u8)> {
        self.trees.iter().filter_map(|(prefix, rule)| match rule {
            Rule::Count(of) => Some((*prefix, *of)),
            Rule::Slot { .. } | Rule::EveryShard(_) => None,
        })
    }

    pub(crate) fn timer(&self, timer: &[u8]) -> Result<Slot, Fault> {
        (self.timer)(timer)
    }

    pub(crate) fn effect(&self, effect: &[u8]) -> Result<Slot, Fault> {
        (self.effect)(effect)
    }

    pub(crate) fn reply(&self, stored: &[u8]) -> Option<Slot> {
        (self.reply)(stored)
    }
}

fn decode<T: DeserializeOwned>(what: &str, bytes: &[u8]) -> Result<T, Fault> {
    codec::decode(bytes).map_err(|error| Fault::Corrupt(format!("{what} cannot be read: {error}")))
}
