//! The shard to which each row, timer, effect and reply of a service belongs.

use protocol::{Slot, codec};
use serde::de::DeserializeOwned;
use store::Fault;

use crate::catalog::Catalog;
use crate::engine::StoredReply;
use crate::service::{Reply, Service};

type SlotOf = Box<dyn Fn(&[u8]) -> Result<Slot, Fault> + Send + Sync>;
type SlotOfReply = Box<dyn Fn(&[u8]) -> Option<Slot> + Send + Sync>;

/// Where the state of a service with several shards belongs. A restore with another number of shards follows it.
pub struct Distribution {
    /// Each tree states its own shard.
    pub(crate) catalog: Catalog,
    timer: SlotOf,
    effect: SlotOf,
    reply: SlotOfReply,
}

impl Distribution {
    /// Timers and effects belong to the shard whose state they need.
    ///
    /// # Panics
    /// When a tree of the service does not state its shard.
    pub fn new<S: Service>(timer: fn(&S::Timer) -> Slot, effect: fn(&S::Effect) -> Slot) -> Self {
        let catalog = Catalog::of::<S>();
        for (_, name, tree) in catalog.trees() {
            assert!(tree.states_its_shard(), "`{name}` does not state its shard: see `Tree::by_slot`");
        }
        Self {
            catalog,
            timer: Box::new(move |bytes| decode::<S::Timer>("a timer", bytes).map(|value| timer(&value))),
            effect: Box::new(move |bytes| {
                decode::<S::Effect>("an effect", bytes).map(|value| effect(&value))
            }),
            reply: Box::new(|_| None),
        }
    }

    /// The shard that would get the command with this reply again, if the reply tells. All shards get the other replies, so only
    /// large ones matter.
    #[must_use]
    pub fn replies<S: Service>(mut self, slot: fn(&Reply<S>) -> Option<Slot>) -> Self {
        self.reply =
            Box::new(move |bytes| slot(&StoredReply::<S::Contract>::decode(bytes).ok()?.result.ok()?));
        self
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
