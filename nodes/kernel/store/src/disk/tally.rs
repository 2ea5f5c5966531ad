//! Detects rows that have vanished, come back, or returned to an earlier value. The checksum of a value cannot: when sled opens its
//! file, it skips a damaged part without an error, and each page is then as it was at some earlier time.
//!
//! A generation therefore records the [`Tally`] of the rows that it should have. A flush never counts the stored rows again: it
//! subtracts the row that it finds, and adds the one that it writes. So a loss stays visible. If a row with checksum 5 has vanished
//! and is written anew with checksum 8, nothing is subtracted: the tally has two rows and 13, and the generation has one row and 8.
//!
//! The tally is compared with the live rows when a state is opened, and with all rows at the end of a pin, of a vacuum and of
//! [`crate::State::verify`].

use std::ops::Bound::{self, Excluded, Included, Unbounded};

use super::generation::Generation;
use super::{Disk, lock};
use crate::batch::Row;
use crate::fault::Fault;
use crate::pin::Pin;

/// Preserved rows that are copied from a pin at a time. Commits wait meanwhile.
const PRESERVED_ROWS: usize = 256;

/// The number of some rows, and the sum of their checksums. It does not depend on their order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Tally {
    pub rows: u64,
    pub sum: u64,
}

impl Tally {
    /// Accounts for the change of a row, given its checksums. `None`: the row does not exist.
    pub fn change(&mut self, before: Option<u32>, after: Option<u32>) {
        self.rows = self.rows.wrapping_sub(before.is_some().into()).wrapping_add(after.is_some().into());
        self.sum = self.sum.wrapping_sub(before.unwrap_or(0).into()).wrapping_add(after.unwrap_or(0).into());
    }

    pub fn plus(self, other: Self) -> Self {
        Self { rows: self.rows.wrapping_add(other.rows), sum: self.sum.wrapping_add(other.sum) }
    }
}

/// Covers key and value, so that a value stored under another key is detected.
pub(super) fn checksum(key: &[u8], value: &[u8]) -> u32 {
    let mut hasher = crc32fast::Hasher::new();
    hasher.update(key);
    hasher.update(value);
    hasher.finalize()
}

/// The progress of [`crate::State::verify`] in a generation. Flushes keep `found` up to date, so a pass can take any time.
#[derive(Debug, Default)]
pub(super) struct Verified {
    /// The last key that was read.
    pub last: Option<Vec<u8>>,
    /// The rows up to that key.
    pub found: Tally,
}

/// The progress of the reader of a pin.
#[derive(Debug)]
pub(crate) struct PinTally {
    expected: Tally,
    found: Tally,
}

impl Disk {
    /// See [`crate::State::verify`].
    pub(super) fn verify_step(&self, limit: usize) -> Result<bool, Fault> {
        let _writer = lock(&self.writer);
        let current = self.current()?;
        let mut verified = lock(&current.verified);
        // After a fault, the next step begins a new pass.
        let Verified { last, mut found } = std::mem::take(&mut *verified);
        let rows = current.range((last.as_deref().map_or(Unbounded, Excluded), Unbounded), false, |_| false);
        for (row, count) in rows.zip(1..) {
            let (key, value) = row?;
            found.change(None, value.map(|value| checksum(&key, &value)));
            if count >= limit {
                *verified = Verified { last: Some(key), found };
                return Ok(true);
            }
        }
        current.compare(found, current.tally()?).map(|()| false)
    }

    /// See [`crate::State::pinned`].
    pub(super) fn read_pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        let mut tally = lock(&pin.tally);
        let PinTally { expected, found } = match &mut *tally {
            Some(tally) => tally,
            None => tally.insert(PinTally { expected: self.expected_of(pin)?, found: Tally::default() }),
        };
        let rows = pin.read(self, limit)?;
        for (key, value) in rows.iter().flatten() {
            found.change(None, Some(checksum(key, value)));
        }
        if rows.is_none() {
            self.with_current(|current| current.compare(*found, *expected))?;
        }
        Ok(rows)
    }

    /// The tally of a pin of which nothing was read yet: that of the generation, corrected for each row that differs between the two.
    /// Such a row is unflushed, or was changed after it was pinned, or is before the pin's first key. Flushes wait meanwhile.
    fn expected_of(&self, pin: &Pin) -> Result<Tally, Fault> {
        let _writer = lock(&self.writer);
        let current = self.current()?;
        let Some(from) = pin.unread()? else { return Ok(Tally::default()) };
        let from = from.as_ref().map(Vec::as_slice);
        let mut expected = current.tally()?;
        subtract_before(from, &current, &mut expected)?;
        let mut correct = |key: &[u8], value: Option<Vec<u8>>| {
            let pinned = value.map(|value| checksum(key, &value));
            current.checksum_of(key).map(|stored| expected.change(stored, pinned))
        };
        // Copied first: a commit preserves a row before it changes it.
        let mut unflushed = self.read_overlay().changes_from(from);
        let mut last: Option<Vec<u8>> = None;
        loop {
            let preserved =
                pin.changed((last.as_deref().map_or(from, Excluded), Unbounded), PRESERVED_ROWS, false)?;
            let Some((key, _)) = preserved.last() else { break };
            last = Some(key.clone());
            for (key, value) in preserved {
                unflushed.remove(&key);
                correct(&key, value)?;
            }
        }
        unflushed.into_iter().try_for_each(|(key, value)| correct(&key, value))?;
        Ok(expected)
    }
}

/// Subtracts the rows before `from`.
fn subtract_before(from: Bound<&[u8]>, generation: &Generation, tally: &mut Tally) -> Result<(), Fault> {
    let end = match from {
        Included(key) => Excluded(key),
        Excluded(key) => Included(key),
        Unbounded => return Ok(()),
    };
    generation.range((Unbounded, end), false, |_| false).try_for_each(|row| {
        row.map(|(key, value)| tally.change(value.map(|value| checksum(&key, &value)), None))
    })
}
