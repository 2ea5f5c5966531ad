//! How rows are stored in sled's trees: small values as they are, large ones in parts.
//!
//! sled stores a page, which has up to 20 rows, as one message, and a message of more than about 128 KiB in a file of its
//! own that it never syncs. A row of a tree therefore has [`PART_BYTES`] at most.
//!
//! Two trees:
//! - `rows`. Key: the row's key. Value: the value if it is small, or its length in bytes (8 bytes, little-endian);
//!   then 4 bytes of checksum over key and value; then 0 or 1, which tells them apart.
//! - `parts` of large values. Key: length of the row's key (2 bytes), the row's key, number of the part (4 bytes), both
//!   big-endian. Value: up to [`PART_BYTES`] of the value.

use super::database::Database;
use super::tally::checksum;
use crate::fault::Fault;

/// Longest part of a value, in bytes. 20 of them are below sled's limit.
pub(crate) const PART_BYTES: usize = 4096;
const CHECKSUM_BYTES: usize = 4;
const SMALL: u8 = 0;
const LARGE: u8 = 1;

/// The trees of a state.
#[derive(Debug, Clone)]
pub(crate) struct Rows {
    pub(crate) rows: sled::Tree,
    pub(crate) parts: sled::Tree,
}

/// A stored row that was decoded.
pub(crate) enum Stored<'a> {
    Value(&'a [u8]),
    /// The value is in parts, and has this length in bytes.
    Parts(usize, u32),
}

impl Rows {
    /// Sets a row to a value with its checksum, or removes it. `repeated`: a crash may have interrupted the same change before.
    pub(crate) fn set(
        &self,
        database: &Database,
        key: &[u8],
        value: Option<(&[u8], u32)>,
        repeated: bool,
    ) -> Result<(), Fault> {
        let mut parts = 0;
        let stored = match value {
            Some((value, sum)) if key.len() + value.len() <= PART_BYTES => Some(encode(value, sum, SMALL)),
            Some((value, sum)) => {
                for part in value.chunks(PART_BYTES) {
                    database.change(&self.parts, &part_key(key, parts), Some(part))?;
                    parts += 1;
                }
                Some(encode(&(value.len() as u64).to_le_bytes(), sum, LARGE))
            }
            None => None,
        };
        let before = database.change(&self.rows, key, stored.as_deref())?;
        // If the change is repeated, the row may be changed already, and its parts still there.
        if repeated || before.as_ref().is_some_and(|before| before.last() == Some(&LARGE)) {
            let mut unused = self.parts.range(part_key(key, parts)..=part_key(key, u32::MAX)).keys();
            while let Some(part) = database.run(|_| unused.next().transpose())? {
                database.change(&self.parts, &part, None)?;
            }
        }
        Ok(())
    }

    /// Reads a value that is stored in parts. The caller ensures that the row is not changed meanwhile.
    pub(crate) fn join(&self, key: &[u8], length: usize) -> sled::Result<Vec<u8>> {
        let mut value = Vec::new();
        for part in self.parts.range(part_key(key, 0)..=part_key(key, u32::MAX)).values() {
            if value.len() >= length {
                break;
            }
            value.extend_from_slice(&part?);
        }
        Ok(value)
    }
}

/// Decodes a row of the tree `rows`. `None` if it is damaged.
pub(crate) fn decode<'a>(key: &[u8], stored: &'a [u8]) -> Option<Stored<'a>> {
    let (content, sum, kind) = split(stored)?;
    match kind {
        SMALL => (checksum(key, content) == sum).then_some(Stored::Value(content)),
        LARGE => Some(Stored::Parts(u64::from_le_bytes(content.try_into().ok()?).try_into().ok()?, sum)),
        _ => None,
    }
}

/// The checksum in a row of the tree `rows`, which is not verified. 0 if the row is too short to have one.
pub(crate) fn stored_checksum(stored: &[u8]) -> u32 {
    split(stored).map_or(0, |(_, sum, _)| sum)
}

fn split(stored: &[u8]) -> Option<(&[u8], u32, u8)> {
    let (kind, rest) = stored.split_last()?;
    let (content, sum) = rest.split_last_chunk::<CHECKSUM_BYTES>()?;
    Some((content, u32::from_le_bytes(*sum), *kind))
}

fn encode(content: &[u8], sum: u32, kind: u8) -> Vec<u8> {
    [content, &sum.to_le_bytes(), &[kind]].concat()
}

fn part_key(key: &[u8], number: u32) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(key.len() + 6);
    bytes.extend_from_slice(&(key.len() as u16).to_be_bytes());
    bytes.extend_from_slice(key);
    bytes.extend_from_slice(&number.to_be_bytes());
    bytes
}
