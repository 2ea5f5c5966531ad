//! Indexes and counters: rows that are a function of a tree's rows. The kernel maintains, checks and builds them.

use std::any::Any;
use std::fmt::Debug;
use std::ops::Deref;

use protocol::codec;
use store::{Fault, Row};

use crate::catalog::{Declaration, Kind};
use crate::keyspace::{Key, Keyspace, Value};
use crate::tree::Finished;

/// An index of a tree, declared as a constant within [`trees!`](crate::trees). It is read like a tree, and a turn sees the effect of
/// its own writes at once. Its entries are in the shard of their row.
///
/// ```text
/// const BY_ARRIVAL: Index<(HotelId, Date, ReservationId)> = Index::new(
///     38,
///     "reservations by arrival",
///     &RESERVATIONS.keys(|id, found| found.is_confirmed().then_some((found.hotel, found.arrival, *id))),
/// );
/// ```
///
/// The function depends on the row alone, and two rows must not have the same key in the index. Raise the [version](Index::version)
/// whenever the function changes.
pub struct Index<K: 'static, V: 'static = ()> {
    keyspace: Keyspace<K, V>,
    function: &'static dyn Derive<K, V>,
    is_counter: bool,
    version: u32,
    finished: Finished<V>,
}

/// An index in which many rows can have the same key. Its value is the sum of their amounts, and a sum of 0 is absent.
pub type Counter<K> = Index<K, u64>;

impl<K: Key, V: Value> Index<K, V> {
    /// `function` comes from [`Tree::keys`](crate::Tree::keys) or [`Tree::entries`](crate::Tree::entries). No tree and no other index
    /// of the service has the same prefix.
    ///
    /// # Panics
    /// At compile time, when the prefix belongs to the kernel.
    pub const fn new(prefix: u8, name: &'static str, function: &'static dyn Derive<K, V>) -> Self {
        let keyspace = Keyspace::of_service(prefix, name);
        Self { keyspace, function, is_counter: false, version: 1, finished: Finished::Never }
    }

    /// 1 at first. The index is built again in each state that has it in another version.
    #[must_use]
    pub const fn version(self, version: u32) -> Self {
        Self { version, ..self }
    }

    /// See [`Tree::finished`](crate::Tree::finished).
    #[must_use]
    pub const fn finished(self) -> Self {
        Self { finished: Finished::Always, ..self }
    }

    /// See [`Tree::finished_if`](crate::Tree::finished_if).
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
            kind: Kind::Index(self),
        }
    }
}

impl<K: Key> Counter<K> {
    /// As [`Index::new`]. `amounts` gives the keys that a row adds to, each with its amount.
    pub const fn counter(prefix: u8, name: &'static str, amounts: &'static dyn Derive<K, u64>) -> Self {
        Self { is_counter: true, ..Self::new(prefix, name, amounts) }
    }
}

impl<K, V> Deref for Index<K, V> {
    type Target = Keyspace<K, V>;

    fn deref(&self) -> &Keyspace<K, V> {
        &self.keyspace
    }
}

/// A row's key and value, in the types of its tree.
#[derive(Clone, Copy)]
pub struct TypedRow<'a> {
    pub(crate) key: &'a dyn Any,
    pub(crate) value: &'a dyn Any,
}

/// A stored row that was decoded, once for all indexes of its tree.
pub struct DecodedRow {
    key: Box<dyn Any>,
    value: Box<dyn Any>,
}

impl DecodedRow {
    pub(crate) fn typed(&self) -> TypedRow<'_> {
        TypedRow { key: &*self.key, value: &*self.value }
    }
}

/// The tree from which an index is derived.
pub trait SourceTree: Sync {
    /// The tree's prefix.
    fn prefix(&self) -> u8;

    /// Decodes a stored row.
    ///
    /// # Errors
    /// When it is damaged.
    fn decode(&self, key: &[u8], value: &[u8]) -> Result<DecodedRow, Fault>;

    /// The tree and the key of a row, for operators.
    fn describe(&self, key: &[u8]) -> String;
}

impl<K: Key + Debug, V: Value> SourceTree for Keyspace<K, V> {
    fn prefix(&self) -> u8 {
        Self::prefix(self)
    }

    fn decode(&self, key: &[u8], value: &[u8]) -> Result<DecodedRow, Fault> {
        Ok(DecodedRow { key: Box::new(self.decode_key(key)?), value: Box::new(self.decode_value(value)?) })
    }

    fn describe(&self, key: &[u8]) -> String {
        match self.decode_key(key) {
            Ok(key) => format!("{key:?} of `{}`", self.name()),
            Err(_) => format!("{key:02x?} of `{}`", self.name()),
        }
    }
}

/// The function of an index, without the types of its tree.
pub trait Derive<K, V>: Sync {
    /// The tree.
    fn source(&self) -> &dyn SourceTree;

    /// Passes the entries of a row of that tree to `visit`.
    fn derive(&self, row: TypedRow<'_>, visit: &mut dyn FnMut(K, V));
}

/// A function from a row of a tree to its entries in an index.
pub struct Derivation<TreeKey, TreeValue, Items: IntoIterator, K, V> {
    pub(crate) source: Keyspace<TreeKey, TreeValue>,
    pub(crate) items: fn(&TreeKey, &TreeValue) -> Items,
    pub(crate) entry: fn(Items::Item) -> (K, V),
}

impl<TreeKey: Key + Debug, TreeValue: Value, Items: IntoIterator, K, V> Derive<K, V>
    for Derivation<TreeKey, TreeValue, Items, K, V>
{
    fn source(&self) -> &dyn SourceTree {
        &self.source
    }

    fn derive(&self, row: TypedRow<'_>, visit: &mut dyn FnMut(K, V)) {
        let (Some(key), Some(value)) = (row.key.downcast_ref(), row.value.downcast_ref()) else {
            panic!("`{}` is declared with two different types", self.source.name())
        };
        for item in (self.items)(key, value) {
            let (key, value) = (self.entry)(item);
            visit(key, value);
        }
    }
}

/// An [`Index`] without its types.
pub(crate) trait AnyIndex: Sync {
    fn prefix(&self) -> u8;

    fn name(&self) -> &'static str;

    fn version(&self) -> u32;

    fn is_counter(&self) -> bool;

    fn is_finished(&self, value: &[u8]) -> bool;

    fn source(&self) -> &dyn SourceTree;

    /// The encoded entries of a row, in order. A counter can have a key several times.
    fn entries(&self, row: TypedRow<'_>) -> Vec<Row>;
}

impl<K: Key, V: Value> AnyIndex for Index<K, V> {
    fn prefix(&self) -> u8 {
        self.keyspace.prefix()
    }

    fn name(&self) -> &'static str {
        self.keyspace.name()
    }

    fn version(&self) -> u32 {
        self.version
    }

    fn is_counter(&self) -> bool {
        self.is_counter
    }

    fn is_finished(&self, value: &[u8]) -> bool {
        self.finished.includes(value)
    }

    fn source(&self) -> &dyn SourceTree {
        self.function.source()
    }

    fn entries(&self, row: TypedRow<'_>) -> Vec<Row> {
        let mut entries = Vec::new();
        self.function.derive(row, &mut |key, value| entries.push((self.key(&key), codec::encode(&value))));
        in_order(entries, self.is_counter)
    }
}

#[inline(never)]
fn in_order(mut entries: Vec<Row>, is_counter: bool) -> Vec<Row> {
    entries.sort_unstable();
    if !is_counter {
        entries.dedup_by(|one, other| one.0 == other.0);
    }
    entries
}

/// The amount in an entry of a counter.
pub(crate) fn amount(value: &[u8]) -> u64 {
    codec::decode(value).unwrap_or_else(|error| panic!("a value of a counter is damaged: {error}"))
}
