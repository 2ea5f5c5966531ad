//! The application of one command: its reads, and the writes, messages, effects and timers that are committed together
//! or not at all.

use std::rc::Rc;

use jiff::tz::TimeZone;
use protocol::{Contract, Principal, RequestMessage, Slot, Timestamp, Urgency, Variant, codec};
use serde::{Deserialize, Serialize};
use store::State;

use crate::catalog::Catalog;
use crate::engine::{TIME_ZONES, TimeZoneCache, VACUUM};
use crate::keyspace::{Key, Keyspace, Value};
use crate::service::Service;
use crate::source::{FetchedRows, RowsRead};
use crate::tree::Tree;
use crate::turn_rows::{Overlay, TurnRows};

/// A row of the outbox: the leader processes it after the turn is committed, at least once, in order for each key.
#[derive(Debug, Clone, Serialize, Deserialize, PartialEq, Eq)]
pub enum Outgoing {
    /// A command to another service.
    Event {
        service: String,
        slot: u16,
        key: u128,
        #[serde(with = "serde_bytes")]
        command: Vec<u8>,
    },
    /// An effect outside the group.
    Effect {
        key: u128,
        #[serde(with = "serde_bytes")]
        effect: Vec<u8>,
    },
}

impl Outgoing {
    /// A command to the service of `C`.
    ///
    /// # Panics
    /// When it is routed to all shards.
    pub fn event<C: Contract>(key: u128, command: &C::Command) -> Self {
        let slot = match C::route_command(command) {
            protocol::Route::Slot(slot) => slot.number(),
            protocol::Route::AllShards => panic!("a command goes to one shard"),
        };
        Self::Event {
            service: C::SERVICE.to_owned(),
            slot,
            key,
            command: C::codecs().command.encode(command),
        }
    }

    /// The key by which rows are ordered.
    pub fn key(&self) -> u128 {
        match self {
            Self::Event { key, .. } | Self::Effect { key, .. } => *key,
        }
    }

    /// The encoded command or effect.
    pub fn content(&self) -> &[u8] {
        match self {
            Self::Event { command: content, .. } | Self::Effect { effect: content, .. } => content,
        }
    }

    /// Whether the two rows are processed in order: the later one waits for the earlier one.
    pub fn is_ordered_with(&self, other: &Self) -> bool {
        match (self, other) {
            (
                Self::Event { service, slot, key, .. },
                Self::Event { service: of_service, slot: of_slot, key: of_key, .. },
            ) => (service, slot, key) == (of_service, of_slot, of_key),
            (Self::Effect { key, .. }, Self::Effect { key: of_key, .. }) => key == of_key,
            (Self::Event { .. }, Self::Effect { .. }) | (Self::Effect { .. }, Self::Event { .. }) => false,
        }
    }
}

/// A turn's output other than its writes and notes.
#[derive(Default)]
pub(crate) struct TurnOutput {
    pub outgoing: Vec<Outgoing>,
    /// Encoded.
    pub timers: Vec<(Timestamp, Vec<u8>)>,
    /// The ids from [`Turn::fresh_id`].
    pub created: Vec<u128>,
    /// See [`Turn::audit`].
    pub is_sensitive: bool,
    /// See [`Turn::set_upkeep`].
    pub is_upkeep: bool,
}

/// A turn's inputs from the engine, other than the state.
pub(crate) struct TurnContext<'a> {
    pub caller: Principal,
    pub now: Timestamp,
    pub entropy: u128,
    pub generation: u32,
    pub series: u32,
    pub time_zones: Option<&'a TimeZoneCache>,
    pub fetched: &'a FetchedRows,
    pub rows_read: Option<&'a RowsRead>,
    /// `None` if the turn only reads.
    pub catalog: Option<&'a Catalog>,
}

/// The application of one command, timer or event.
pub struct Turn<'a, S: Service> {
    pub(crate) rows: TurnRows<'a>,
    pub(crate) output: TurnOutput,
    pub(crate) notes: Vec<S::Note>,
    context: TurnContext<'a>,
    generated: u64,
}

impl<'a, S: Service> Turn<'a, S> {
    /// `earlier`: the writes of earlier turns of the same batch, which are not in `state` yet.
    pub(crate) fn new(state: &'a dyn State, earlier: &'a Overlay, context: TurnContext<'a>) -> Self {
        Self {
            rows: TurnRows::new(state, earlier, context.fetched, context.rows_read, context.catalog),
            notes: Vec::new(),
            output: TurnOutput::default(),
            context,
            generated: 0,
        }
    }

    /// The verified sender of the command, which the contract allows to send it. The service checks ownership.
    pub fn caller(&self) -> &Principal {
        &self.context.caller
    }

    /// The proposer's time; never earlier than in any earlier turn.
    pub fn now(&self) -> Timestamp {
        self.context.now
    }

    /// 0 at first. It grows when the state is restored, recovered or copied, has gone back in time, or takes over: it may then
    /// lack turns, see [`Service::catch_up`]. Two states with a common past can have the same generation.
    pub fn generation(&self) -> u32 {
        self.context.generation
    }

    /// As [`Turn::generation`], except that it does not grow at the take-over that follows a restore or a copy. Documents begin a new
    /// series of numbers when it has changed.
    pub fn series(&self) -> u32 {
        self.context.series
    }

    /// The time zone of this IANA name, by the rules that the group stores. `None` if there is no such time zone. Only for
    /// services with [`Service::TIME_ZONES`].
    pub fn time_zone(&self, name: &str) -> Option<TimeZone> {
        let read = |name: &String| self.get(&TIME_ZONES, name);
        match self.context.time_zones {
            Some(cache) => cache.get(name, read),
            None => TimeZone::tzif(name, &read(&name.to_ascii_lowercase())?).ok(),
        }
    }

    /// A new id: the slot in the 16 high bits, then 48 bits of milliseconds, then 64 unpredictable bits.
    pub fn fresh_id(&mut self, slot: Slot) -> u128 {
        let random = self.fresh_random() as u64;
        let millis = (self.now().millis() as u128) & 0xffff_ffff_ffff;
        let id = u128::from(slot.number()) << 112 | millis << 64 | u128::from(random);
        self.output.created.push(id);
        id
    }

    /// 128 bits derived from the proposer's random source: different for each call, equal on every replica.
    pub fn fresh_random(&mut self) -> u128 {
        self.generated += 1;
        codec::hash128(&[&self.context.entropy.to_be_bytes(), &self.generated.to_be_bytes()])
    }

    /// The value under `key`, including this turn's writes.
    pub fn get<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, key: &K) -> Option<V> {
        self.rows.get(tree, key)
    }

    /// As [`Turn::get`], for a large row that several steps of a turn read. The turn keeps the latest one until it is written, so it
    /// is decoded once for those steps and for the tree's indexes.
    pub fn get_shared<K: Key, V: Value>(&self, tree: &Tree<K, V>, key: &K) -> Option<Rc<V>> {
        self.rows.get_shared(tree, key)
    }

    /// Whether there is a value under `key`.
    pub fn has<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, key: &K) -> bool {
        self.rows.has(tree, key)
    }

    /// Sets the value under `key`, and updates the tree's indexes.
    pub fn put<K: Key, V: Value>(&mut self, tree: &Tree<K, V>, key: &K, value: &V) {
        self.rows.write(tree, key, Some(value));
    }

    /// Removes the value under `key`, if there is one, and its entries in the tree's indexes.
    pub fn remove<K: Key, V: Value>(&mut self, tree: &Tree<K, V>, key: &K) {
        self.rows.write(tree, key, None);
    }

    /// At most `limit` rows whose key begins with `part`, in key order, including this turn's writes.
    pub fn scan<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        part: &P,
        limit: usize,
    ) -> Vec<(K, V)> {
        self.rows.scan(tree, part, limit)
    }

    /// As [`Turn::scan`], of the rows whose key comes after `after`.
    pub fn scan_after<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        part: &P,
        after: &K,
        limit: usize,
    ) -> Vec<(K, V)> {
        self.rows.scan_after(tree, part, after, limit)
    }

    /// As [`Turn::scan`], up to the first key that `wanted` rejects. It reads little more than it returns: for 6 rows, 1, 4 and 16.
    pub fn scan_while<P: storekey::Encode, K: Key, V: Value>(
        &self,
        tree: &Keyspace<K, V>,
        part: &P,
        after: Option<&K>,
        limit: usize,
        wanted: impl Fn(&K) -> bool,
    ) -> Vec<(K, V)> {
        let mut found: Vec<(K, V)> = Vec::new();
        while found.len() < limit {
            let size = (3 * found.len() + 1).min(limit - found.len());
            let page = match found.last().map(|(key, _)| key).or(after) {
                Some(after) => self.scan_after(tree, part, after, size),
                None => self.scan(tree, part, size),
            };
            let full = found.len() + size;
            found.extend(page.into_iter().take_while(|(key, _)| wanted(key)));
            if found.len() < full {
                break;
            }
        }
        found
    }

    /// At most `limit` first rows of a tree, in key order, including this turn's writes.
    pub fn first<K: Key, V: Value>(&self, tree: &Keyspace<K, V>, limit: usize) -> Vec<(K, V)> {
        self.rows.first(tree, limit)
    }

    /// Sends a command to another service after this turn is committed. Commands with one `key` to one service arrive in
    /// order; each is applied once.
    pub fn send<C: Contract>(&mut self, key: u128, command: &C::Command) {
        self.output.outgoing.push(Outgoing::event::<C>(key, command));
    }

    /// Sends a command to another service, once this turn is committed. Commands under one `key` to one service are
    /// delivered in order, and each is applied once.
    pub fn emit<M: Variant>(&mut self, key: u128, request: M) {
        match request.into_message() {
            RequestMessage::Command(command) => self.send::<M::Contract>(key, &command),
            RequestMessage::Query(_) => panic!("an outbox carries commands, not queries"),
        }
    }

    /// Declares whether this turn only records that a routine has run, so that backups need not ship it at once.
    pub const fn set_upkeep(&mut self, is_upkeep: bool) {
        self.output.is_upkeep = is_upkeep;
    }

    /// Emits the security log's entry about a [sensitive](protocol::Access::sensitive) effect of this turn. If the caller's
    /// sign-in is not recent, the turn leaves nothing, and the call fails with [`Failure::StaleSignIn`](crate::Failure::StaleSignIn).
    pub fn audit<M: Variant>(&mut self, key: u128, entry: M) {
        self.output.is_sensitive = true;
        self.emit(key, entry);
    }

    /// Has the leader perform an effect after this turn is committed. Effects with one `key` are performed in order.
    pub fn effect(&mut self, key: u128, effect: &S::Effect) {
        self.output.outgoing.push(Outgoing::Effect { key, effect: codec::encode(effect) });
    }

    /// Sets a timer that fires at `at` or soon after.
    pub fn schedule(&mut self, at: Timestamp, timer: S::Timer) {
        self.output.timers.push((at, codec::encode(&timer)));
    }

    /// Has the earlier versions of all rows removed from every replica's files and log. For turns that erase personal data. See
    /// [`Service::redact`] and [`Service::is_erased`].
    pub fn request_vacuum(&mut self, urgency: Urgency) {
        let vacuum = self.get(&VACUUM, &0).unwrap_or_default().requested(urgency, self.now());
        self.put(&VACUUM, &0, &vacuum);
    }

    /// Gives a vacuum that waits the urgency of a request. A person's erasure no longer finds the rows that retention has erased, but
    /// their old bytes may be that person's.
    pub fn hasten_vacuum(&mut self) {
        if self.get(&VACUUM, &0).is_some_and(|vacuum| vacuum.is_waiting()) {
            self.request_vacuum(Urgency::Request);
        }
    }

    /// Passes a note to [`Service::summarise`], and to [`Service::committed`] once this turn is committed.
    pub fn note(&mut self, note: S::Note) {
        self.notes.push(note);
    }
}
