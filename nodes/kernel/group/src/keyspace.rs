//! Typed rows in the ordered map of a replica's state. A key is a prefix byte, followed by an encoding that preserves
//! the order of keys.

use std::marker::PhantomData;

use protocol::codec::{self, DecodeError};
use serde::{Serialize, de::DeserializeOwned};
use store::Fault;

use crate::engine::Halt;

/// A key, encoded by `storekey`.
pub trait Key: storekey::Encode + storekey::Decode + Clone + 'static {}
impl<T: storekey::Encode + storekey::Decode + Clone + 'static> Key for T {}

/// A value, encoded by `protocol::codec`.
pub trait Value: Serialize + DeserializeOwned + 'static {}
impl<T: Serialize + DeserializeOwned + 'static> Value for T {}

/// The first prefix for services; smaller ones belong to the kernel.
pub const FIRST_PREFIX: u8 = 32;

/// Most keys have fewer bytes, and are allocated once.
const KEY_BYTES: usize = 48;

/// The encoded key of a row, with the prefix of its tree.
pub type RowKey = Vec<u8>;

/// The keys with one prefix: the common part of a [`Tree`](crate::Tree) and an [`Index`](crate::Index). Both dereference to it,
/// so every read takes either.
pub struct Keyspace<K, V> {
    prefix: u8,
    name: &'static str,
    types: PhantomData<fn() -> (K, V)>,
}

impl<K, V> Clone for Keyspace<K, V> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<K, V> Copy for Keyspace<K, V> {}

impl<K: Key, V: Value> Keyspace<K, V> {
    pub(crate) const fn of_service(prefix: u8, name: &'static str) -> Self {
        assert!(prefix >= FIRST_PREFIX, "prefixes below 32 belong to the kernel");
        Self::of_kernel(prefix, name)
    }

    pub(crate) const fn of_kernel(prefix: u8, name: &'static str) -> Self {
        Self { prefix, name, types: PhantomData }
    }

    /// The name in error messages and metrics.
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// The key of a row in the state.
    pub fn key(&self, key: &K) -> RowKey {
        self.prefixed(key)
    }

    /// Whether a row of the state is in this tree.
    pub fn contains(&self, key: &[u8]) -> bool {
        key.first() == Some(&self.prefix)
    }

    /// The value of a row of the state, if it is in this tree and can be read.
    pub fn value_of(&self, key: &[u8], value: &[u8]) -> Option<V> {
        self.contains(key).then(|| codec::decode(value).ok())?
    }

    /// The prefix of all keys whose first fields are `part`.
    pub(crate) fn prefixed<P: storekey::Encode>(&self, part: &P) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(KEY_BYTES);
        bytes.push(self.prefix);
        storekey::encode(&mut bytes, part).expect("keys encode into memory");
        bytes
    }

    pub(crate) fn whole(&self) -> Vec<u8> {
        vec![self.prefix]
    }

    pub(crate) const fn prefix(&self) -> u8 {
        self.prefix
    }

    /// As [`Keyspace::read_key`], for rows outside a running replica.
    pub(crate) fn decode_key(&self, bytes: &[u8]) -> Result<K, Fault> {
        storekey::decode(&bytes[1..])
            .map_err(|error| Fault::Corrupt(format!("a key of `{}` cannot be read: {error}", self.name)))
    }

    /// As [`Keyspace::read_value`], for rows outside a running replica.
    pub(crate) fn decode_value(&self, bytes: &[u8]) -> Result<V, Fault> {
        codec::decode(bytes)
            .map_err(|error| Fault::Corrupt(format!("a value of `{}` cannot be read: {error}", self.name)))
    }

    pub(crate) fn read_key(&self, bytes: &[u8]) -> K {
        storekey::decode(&bytes[1..])
            .unwrap_or_else(|error| panic!("a key of `{}` is damaged: {error}", self.name))
    }

    pub(crate) fn read_value(&self, bytes: &[u8]) -> V {
        codec::decode(bytes).unwrap_or_else(|error| unreadable(self.name, &error))
    }
}

/// Stops the replica. A value that a newer program wrote is not damage: upgrading this program is enough.
fn unreadable(tree: &str, error: &DecodeError) -> ! {
    if matches!(error, DecodeError::NewerDefinition(_)) {
        std::panic::resume_unwind(Box::new(Halt::Unsupported {
            what: format!("a value of `{tree}` ({error})"),
        }));
    }
    panic!("a value of `{tree}` is damaged: {error}")
}
