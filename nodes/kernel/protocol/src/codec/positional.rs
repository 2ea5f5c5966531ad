//! Plain bincode, whose structs cannot grow: for Raft's messages, which have a format version of their own.

use serde::{Serialize, de::DeserializeOwned};

use super::{CONFIG, DecodeError, SERIALISES};

/// Appends `value` to `bytes`.
///
/// # Panics
/// See [`super::encode`].
pub fn encode_into<T: Serialize + ?Sized>(bytes: &mut Vec<u8>, value: &T) {
    bincode::serde::encode_into_std_write(value, bytes, CONFIG).expect(SERIALISES);
}

/// Decodes a value of [`encode_into`]. Returns it with the number of bytes read.
///
/// # Errors
/// When the bytes are not a `T`.
pub fn decode_prefix<T: DeserializeOwned>(bytes: &[u8]) -> Result<(T, usize), DecodeError> {
    bincode::serde::decode_from_slice(bytes, CONFIG)
        .map_err(|error| DecodeError::Malformed(error.to_string()))
}
