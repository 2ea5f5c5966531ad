//! The index of a file, as it is stored.

use std::ops::Bound;

use super::filter::{self, HashedKey};

const HEAD_BYTES: usize = 24;

/// One entry a block, in the order of the keys.
#[derive(Debug, Default)]
pub(super) struct Index {
    bytes: Vec<u8>,
    /// Where each entry begins.
    entries: Vec<u32>,
}

/// Where a block is.
#[derive(Debug, Clone, Copy)]
pub(super) struct Place {
    pub(super) offset: u64,
    /// As it is stored.
    pub(super) length: u32,
    /// Of its rows.
    pub(super) rows_length: u32,
    /// Of the stored bytes.
    pub(super) sum: u32,
}

impl Index {
    /// `None` if the bytes are not an index.
    pub(super) fn parse(bytes: Vec<u8>) -> Option<Self> {
        let mut entries = Vec::new();
        let mut at = 0;
        while at < bytes.len() {
            entries.push(u32::try_from(at).ok()?);
            let head = bytes.get(at..at + HEAD_BYTES)?;
            at += HEAD_BYTES + length(head, 20) + length(head, 22);
        }
        (at == bytes.len()).then_some(Self { bytes, entries })
    }

    pub(super) fn push(&mut self, place: Place, first_key: &[u8], filter: &[u8]) {
        self.entries.push(self.bytes.len() as u32);
        self.bytes.extend_from_slice(&place.offset.to_le_bytes());
        for number in [place.length, place.rows_length, place.sum] {
            self.bytes.extend_from_slice(&number.to_le_bytes());
        }
        for part in [first_key, filter] {
            self.bytes.extend_from_slice(&(part.len() as u16).to_le_bytes());
        }
        self.bytes.extend_from_slice(first_key);
        self.bytes.extend_from_slice(filter);
    }

    pub(super) fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// The number of blocks.
    pub(super) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(super) fn place(&self, block: usize) -> Place {
        let head = &self.bytes[self.entries[block] as usize..][..HEAD_BYTES];
        let number = |at: usize| u32::from_le_bytes([head[at], head[at + 1], head[at + 2], head[at + 3]]);
        Place {
            offset: u64::from(number(0)) | u64::from(number(4)) << 32,
            length: number(8),
            rows_length: number(12),
            sum: number(16),
        }
    }

    pub(super) fn first_key(&self, block: usize) -> &[u8] {
        let entry = &self.bytes[self.entries[block] as usize..];
        &entry[HEAD_BYTES..][..length(entry, 20)]
    }

    pub(super) fn filter(&self, block: usize) -> &[u8] {
        let entry = &self.bytes[self.entries[block] as usize..];
        &entry[HEAD_BYTES + length(entry, 20)..][..length(entry, 22)]
    }

    /// The block that has this key, if any has it.
    pub(super) fn find(&self, HashedKey { key, hash }: HashedKey<'_>) -> Option<usize> {
        let block = self.last_from(Bound::Included(key))?;
        filter::may_contain(self.filter(block), hash).then_some(block)
    }

    /// The last block that begins before the end `to` of a range.
    pub(super) fn last_from(&self, to: Bound<&[u8]>) -> Option<usize> {
        let begins = |at: &u32| {
            let entry = &self.bytes[*at as usize..];
            let key = &entry[HEAD_BYTES..][..length(entry, 20)];
            match to {
                Bound::Unbounded => true,
                Bound::Included(to) => key <= to,
                Bound::Excluded(to) => key < to,
            }
        };
        self.entries.partition_point(begins).checked_sub(1)
    }
}

fn length(entry: &[u8], at: usize) -> usize {
    usize::from(u16::from_le_bytes([entry[at], entry[at + 1]]))
}
