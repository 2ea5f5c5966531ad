//! This crate's own storage and wire types: openraft can be upgraded or replaced without changing a byte.
//!
//! A value is one version byte, then bincode. The version increases with every change to a type below, even when a variant
//! is appended: an older program then reports the value as unsupported rather than damaged. A value is
//! written with the lowest version that has all it contains, so that programs of two versions work together until the
//! newer one needs more. Golden bytes in the tests prove that everything written so far is still read.

#[cfg(test)]
mod goldens;
mod log;
mod message;

pub(crate) use log::{AppliedMembership, Entries, Entry, Identity, LogId, Vote};
pub(crate) use message::{Append, Refused, Request, Response, Settled, SnapshotEnd};

use protocol::codec::{DecodeError, positional};
use serde::Serialize;
use serde::de::DeserializeOwned;
use store::Fault;

use crate::error::StateError;

/// The newest version that this program reads, and the one that it writes.
const VERSION: u8 = 1;

/// Encodes a value with its version.
pub(crate) fn encode<T: Serialize + ?Sized>(value: &T) -> Vec<u8> {
    encode_with_capacity(value, 0)
}

/// The same for a value whose approximate length in bytes is known, so that the bytes are not moved while they grow.
pub(crate) fn encode_with_capacity<T: Serialize + ?Sized>(value: &T, capacity: usize) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(capacity + 1);
    bytes.push(VERSION);
    positional::encode_into(&mut bytes, value);
    bytes
}

/// Decodes a value. `what` names it in errors.
pub(crate) fn decode<T: DeserializeOwned>(what: &str, bytes: &[u8]) -> Result<T, StateError> {
    let damaged = |error: DecodeError| Fault::Corrupt(format!("{what}: {error}")).into();
    match bytes.split_first() {
        Some((&VERSION, value)) => positional::decode_prefix(value).map(|(value, _)| value).map_err(damaged),
        Some((&version, _)) if version > VERSION => {
            Err(StateError::Unsupported(format!("{what} of format {version}")))
        }
        Some(_) | None => Err(damaged(DecodeError::Empty)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_newer_format_is_told_from_damage() {
        let bytes = encode(&LogId { term: 3, index: 9 });
        assert_eq!(decode::<LogId>("the mark", &bytes).unwrap(), LogId { term: 3, index: 9 });
        let newer = decode::<LogId>("the mark", &[VERSION + 1, 3, 9]).unwrap_err();
        assert!(matches!(&newer, StateError::Unsupported(what) if what == "the mark of format 2"), "{newer}");
        for damaged in [&[][..], &[0, 3, 9], &[VERSION, 3]] {
            let error = decode::<LogId>("the mark", damaged).unwrap_err();
            assert!(matches!(error, StateError::Store(Fault::Corrupt(_))), "{damaged:?}: {error}");
        }
    }
}
