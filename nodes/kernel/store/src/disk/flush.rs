//! Writes committed changes to disk, and completes a flush that a crash interrupted.
//!
//! A flush writes its changes to the journal, and then applies them to the generation. After a crash in between, that may contain
//! some of them: opening applies all of them again. The state on disk is therefore that of the last completed flush or of the one in
//! progress, never a mixture.
//!
//! The generation records which flushes it contains, and the journal has the number of the last one. Opening fails if these show that
//! flushed data is missing: see [`to_repeat`].

use std::path::Path;
use std::time::Instant;

use super::generation::{Flushes, Generation, LOST};
use super::journal::{Content, Journal};
use super::overlay::Changes;
use super::replace::{self, Vacuum};
use super::{Disk, IsFinished, lock};
use crate::fault::Fault;
use crate::fs::{io_fault, private_dir, sync_dir};

/// The part of a state that only one thread at a time may use.
#[derive(Debug)]
pub(super) struct Writer {
    pub journal: Journal,
    /// The number of the last flush.
    pub last: u64,
    /// The highest number that a generation has had.
    pub generations: u64,
    /// The latest stage's generation.
    pub staged: Option<u64>,
    pub vacuum: Option<Vacuum>,
}

impl Disk {
    /// See [`crate::State::flush`].
    pub(super) fn flush_changes(&self) -> Result<(), Fault> {
        let mut writer = lock(&self.writer);
        let current = self.current()?;
        let Some(changes) = self.write_overlay().begin_flush() else { return Ok(()) };
        let number = writer.last + 1;
        let begun = Instant::now();
        let written = writer.journal.write(number, &changes).and_then(|()| {
            // Earlier reads may expect these rows unchanged in the generation.
            self.readers.wait_for_earlier();
            current.apply(number, borrowed(&changes), false)?;
            writer.journal.complete(number)
        });
        // The journal may be partially written. Nothing may be written over it.
        written.inspect_err(|fault| current.database.poison(fault))?;
        self.write_overlay().end_flush();
        writer.last = number;
        if let Some(vacuum) = &mut writer.vacuum {
            vacuum.follow(borrowed(&changes));
        }
        metrics::histogram!("auberge_store_flush_seconds").record(begun.elapsed().as_secs_f64());
        Ok(())
    }
}

fn borrowed(changes: &Changes) -> impl Iterator<Item = (&[u8], Option<&[u8]>)> {
    changes.iter().map(|(key, value)| (key.as_slice(), value.as_deref()))
}

/// Opens the files of a state, completes a flush that a crash interrupted, verifies the live rows, and removes the generations that
/// are not current.
pub(super) fn open(
    path: &Path,
    cache_bytes: u64,
    is_finished: IsFinished,
) -> Result<(Generation, Writer), Fault> {
    private_dir(path)?;
    // A killed process may have made a generation current without syncing its name.
    sync_dir(path).map_err(|error| io_fault(path, &error))?;
    let number = replace::current_number(path)?;
    let numbers = Generation::numbers(path)?;
    let open = if number == 0 && numbers.is_empty() { Generation::create } else { Generation::open };
    let current = open(path, number, cache_bytes, is_finished)?;
    let flushes = current.flushes()?;
    let journal = Journal::open(path)?;
    let last = match to_repeat(flushes, journal.read()?).map_err(|what| current.database.damaged(what))? {
        None => flushes.completed,
        Some((number, changes)) => {
            current.apply(number, borrowed(&changes), true)?;
            journal.complete(number)?;
            number
        }
    };
    current.verify_live()?;
    numbers
        .iter()
        .filter(|other| **other != number)
        .try_for_each(|other| Generation::remove(path, *other))?;
    let generations = numbers.into_iter().max().unwrap_or_default();
    Ok((current, Writer { journal, last, generations, staged: None, vacuum: None }))
}

/// The flush that must be applied again, if any.
///
/// A flush is written to the journal when the generation contains all earlier ones, and applied when the journal has it. So the
/// generation lacks the journal's flush at most. Where the journal is unreadable, the flush was not begun if a crash interrupted the
/// writing of the journal, and the generation is complete without it.
fn to_repeat(stored: Flushes, journal: Content) -> Result<Option<(u64, Changes)>, &'static str> {
    const INCOMPLETE: &str = "the journal is damaged, and a flush is incomplete without it";
    match journal {
        Content::Flush(number, _) | Content::Unreadable(Some(number)) if number > stored.completed + 1 => {
            Err(LOST)
        }
        Content::Completed(number) if number > stored.completed => Err(LOST),
        // All rows were replaced since the flush if it has a lower number. If it has the same, sled has lost nothing that is
        // not in the journal.
        Content::Flush(number, _) if number < stored.begun && stored.begun > stored.completed => {
            Err(INCOMPLETE)
        }
        Content::Flush(number, changes) => Ok((number >= stored.completed).then_some((number, changes))),
        Content::Nothing | Content::Completed(_) | Content::Unreadable(_)
            if stored.begun == stored.completed =>
        {
            Ok(None)
        }
        Content::Nothing | Content::Completed(_) | Content::Unreadable(_) => Err(INCOMPLETE),
    }
}
