//! Moves older rows from the trees of a state to a sorted file, in steps, while the state stays in use.
//!
//! sled keeps its page table in memory and leaves the segments of its file partially filled, so a row that stays there takes about four
//! times its size on disk. Most rows are not changed again soon after they were written. When the current trees have grown, they are
//! therefore frozen, and merged with all sorted files into the next base file.

use std::cmp::Ordering;
use std::ops::Bound;

use crate::fault::Fault;
use crate::files::Numbered;
use crate::sorted::{Block, Writer};
use crate::tree::Current;

/// The amount that a step reads from the frozen trees and added files, or writes: a few milliseconds of work.
const STEP_BYTES: usize = 512 << 10;

/// A merge in progress.
#[derive(Debug)]
pub(crate) struct Compaction {
    number: u64,
    /// The added files that are merged: those that the state had when this began.
    pub(crate) added: Vec<Numbered>,
    writer: Writer,
    /// Where the unread rows of the frozen trees and added files begin.
    from: Bound<Vec<u8>>,
    /// The next block of the present file, and the remainder of the previous one: its next row.
    block: usize,
    rest: Option<(Block, usize)>,
}

impl Compaction {
    pub(crate) fn begin(current: &Current) -> Result<Self, Fault> {
        let (number, writer) = current.files.create_base()?;
        let added = current.files.added().to_vec();
        Ok(Self { number, added, writer, from: Bound::Unbounded, block: 0, rest: None })
    }

    /// Merges some rows. Returns whether all are merged.
    pub(crate) fn step(&mut self, current: &Current) -> Result<bool, Fault> {
        let (changes, are_last) =
            current.rows_to_merge(&self.added, self.from.as_ref().map(Vec::as_slice), STEP_BYTES)?;
        let mut changes = changes.into_iter().peekable();
        let end = self.writer.written() + STEP_BYTES as u64;
        while self.writer.written() < end && (are_last || changes.peek().is_some()) {
            let change = changes.peek().map(|(key, _)| key.as_slice());
            if self.rest.is_none() && self.copy_or_read(current, change)? {
                continue;
            }
            let older = self.rest.as_ref().map(|(block, row)| block.key(*row));
            let next = match (change, older) {
                (None, None) => return Ok(true),
                (Some(_), None) => Ordering::Less,
                (None, Some(_)) => Ordering::Greater,
                (Some(change), Some(older)) => change.cmp(older),
            };
            if next != Ordering::Less
                && let Some((block, row)) = &mut self.rest
            {
                if next == Ordering::Greater {
                    self.writer.add(block.key(*row), block.value(*row))?;
                }
                *row += 1;
                if *row == block.len() {
                    self.rest = None;
                }
            }
            if next != Ordering::Greater
                && let Some((key, value)) = changes.next()
            {
                // Nothing is below the file, so it needs no marks of removed rows.
                if let Some(value) = value {
                    self.writer.add(&key, &value)?;
                }
                self.from = Bound::Excluded(key);
            }
        }
        Ok(false)
    }

    /// Continues with the next block of the present file, unless `change` comes first. Returns whether the block was copied, because it has no
    /// changes.
    fn copy_or_read(&mut self, current: &Current, change: Option<&[u8]>) -> Result<bool, Fault> {
        let Some((file, first)) =
            current.files.base().and_then(|(_, file)| Some((file, file.first_key(self.block)?)))
        else {
            return Ok(false);
        };
        if change.is_some_and(|change| change < first) {
            return Ok(false);
        }
        let next = file.first_key(self.block + 1);
        let is_unchanged = change.is_none_or(|change| next.is_some_and(|next| change >= next));
        let failed = |fault: &Fault| current.file_failed(fault);
        if is_unchanged {
            let stored = file.read_stored(self.block).inspect_err(failed)?;
            self.writer.copy(file, self.block, &stored)?;
        } else {
            self.rest = Some((file.read(self.block).inspect_err(failed)?, 0));
        }
        self.block += 1;
        Ok(is_unchanged)
    }

    /// Completes the file when all rows are merged. Returns its number when it is on disk, and the added files that it contains.
    pub(crate) fn finish(self) -> Result<(u64, Vec<Numbered>), Fault> {
        self.writer.finish()?;
        Ok((self.number, self.added))
    }

    /// Gives up, and removes the incomplete file.
    pub(crate) fn discard(self) {
        self.writer.discard();
    }
}
