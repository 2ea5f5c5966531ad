//! The rows of a block.

use std::ops::{Bound, Range};
use std::sync::Arc;

const HEAD_BYTES: usize = 6;

/// A block in memory, decompressed.
#[derive(Debug)]
pub(crate) struct Block {
    bytes: Vec<u8>,
    /// Where each row begins.
    rows: Vec<u32>,
}

/// A row, with the block that it is in.
#[derive(Debug, Clone)]
pub(crate) struct RowOfBlock {
    pub(super) block: Arc<Block>,
    pub(super) row: usize,
}

impl RowOfBlock {
    pub(crate) fn key(&self) -> &[u8] {
        self.block.key(self.row)
    }

    pub(crate) fn value(&self) -> &[u8] {
        self.block.value(self.row)
    }
}

impl Block {
    /// `None` if the bytes are not rows.
    pub(super) fn parse(bytes: Vec<u8>) -> Option<Self> {
        let mut rows = Vec::new();
        let mut at = 0;
        while at < bytes.len() {
            rows.push(u32::try_from(at).ok()?);
            let (key, value) = lengths(bytes.get(at..at + HEAD_BYTES)?);
            at = at.checked_add(HEAD_BYTES + key)?.checked_add(value)?;
        }
        (at == bytes.len() && !rows.is_empty()).then_some(Self { bytes, rows })
    }

    pub(super) fn bytes(&self) -> usize {
        self.bytes.len() + 4 * self.rows.len()
    }

    pub(crate) fn len(&self) -> usize {
        self.rows.len()
    }

    pub(crate) fn key(&self, row: usize) -> &[u8] {
        let (key, _, at) = self.row(row);
        &self.bytes[at..at + key]
    }

    pub(crate) fn value(&self, row: usize) -> &[u8] {
        let (key, value, at) = self.row(row);
        &self.bytes[at + key..at + key + value]
    }

    /// The lengths of key and value, and where the key begins.
    fn row(&self, row: usize) -> (usize, usize, usize) {
        let at = self.rows[row] as usize;
        let (key, value) = lengths(&self.bytes[at..at + HEAD_BYTES]);
        (key, value, at + HEAD_BYTES)
    }

    pub(super) fn find(&self, key: &[u8]) -> Option<usize> {
        let row = self.rows_before(|found| found < key);
        (row < self.len() && self.key(row) == key).then_some(row)
    }

    /// The rows between two keys.
    pub(super) fn between(&self, from: Bound<&[u8]>, to: Bound<&[u8]>) -> Range<usize> {
        let start = match from {
            Bound::Unbounded => 0,
            Bound::Included(from) => self.rows_before(|key| key < from),
            Bound::Excluded(from) => self.rows_before(|key| key <= from),
        };
        let end = match to {
            Bound::Unbounded => self.len(),
            Bound::Included(to) => self.rows_before(|key| key <= to),
            Bound::Excluded(to) => self.rows_before(|key| key < to),
        };
        start..end.max(start)
    }

    fn rows_before(&self, is_before: impl Fn(&[u8]) -> bool) -> usize {
        let (mut from, mut to) = (0, self.len());
        while from < to {
            let middle = usize::midpoint(from, to);
            if is_before(self.key(middle)) { from = middle + 1 } else { to = middle }
        }
        from
    }
}

/// Appends a row to those of a block. The key has less than 64 KiB and the value less than 4 GiB.
pub(super) fn append(bytes: &mut Vec<u8>, key: &[u8], value: &[u8]) {
    bytes.extend_from_slice(&(key.len() as u16).to_le_bytes());
    bytes.extend_from_slice(&(value.len() as u32).to_le_bytes());
    bytes.extend_from_slice(key);
    bytes.extend_from_slice(value);
}

fn lengths(head: &[u8]) -> (usize, usize) {
    let key = u16::from_le_bytes([head[0], head[1]]);
    let value = u32::from_le_bytes([head[2], head[3], head[4], head[5]]);
    (usize::from(key), value as usize)
}
