//! Writes committed changes to disk, and completes a flush that a crash interrupted.
//!
//! A flush with many new rows first writes these to a file. It writes the other changes and the number of that file to the journal, then
//! applies them to the tree one by one, and then syncs the tree. After a crash in between, the tree may contain some of them: opening
//! applies all of them again. The state on disk is therefore that of the last completed flush or of the one in progress, never a mixture.
//!
//! The tree records which flushes it contains, and the journal has the number of the last one. Opening fails if these show that
//! flushed data is missing: see [`to_repeat`].

use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::Instant;

use super::compact::ADDED_FILES_MAX;
use super::{Database, Disk, lock};
use crate::fault::Fault;
use crate::journal::{Content, Flush, Journal};
use crate::overlay::{Change, Changes};
use crate::state::State;
use crate::tree::{Current, Divided, Flushes};

pub(super) const LOST: &str = "flushed data is missing";

/// New rows get a file if they have this share of the bytes at which a compaction begins: 256 KiB.
const FILE_SHARE: u64 = 64;

#[derive(Debug)]
pub(super) struct Flushed {
    journal: Journal,
    /// The number of the last flush.
    pub(super) last: u64,
}

impl Disk {
    /// See [`State::flush`].
    pub(super) fn flush_changes(&self) -> Result<(), Fault> {
        let mut flushed = lock(&self.flushes);
        if self.is_unloaded() && self.read_overlay().is_empty() {
            return Ok(());
        }
        let current = self.copy_current()?;
        current.backend.health()?;
        let Some(changes) = self.write_overlay().begin_flush() else { return Ok(()) };
        let (number, begun) = (flushed.last + 1, Instant::now());
        // The journal may be partially written. Nothing may be written over it.
        self.write(&current, &flushed.journal, number, &changes)
            .inspect_err(|fault| current.backend.poison(fault))?;
        self.write_overlay().end_flush();
        flushed.last = number;
        metrics::histogram!("auberge_store_flush_seconds").record(begun.elapsed().as_secs_f64());
        Ok(())
    }

    /// Removes the rows of earlier flushes from the journal.
    pub(super) fn empty_journal(&self) -> Result<(), Fault> {
        let flushed = lock(&self.flushes);
        // A flush that failed is completed from the journal.
        self.copy_current()?.health()?;
        flushed.journal.remove_rows()
    }

    fn write(
        &self,
        current: &Current,
        journal: &Journal,
        number: u64,
        changes: &Changes,
    ) -> Result<(), Fault> {
        let Divided { known: mut for_trees, new } = current.divide(changes)?;
        let file = self.write_file(current, &new)?;
        if file.is_none() {
            for_trees.extend(new);
        }
        journal.write(number, &for_trees, file)?;
        let current = with_file(current, file)?;
        if file.is_some() {
            *self.write_database() = Database::Open(current.clone());
        }
        current.apply(number, changes, &for_trees, false)?;
        journal.complete(number)
    }

    /// Writes new rows to a file if that is cheaper than inserting them. Returns its number.
    fn write_file(&self, current: &Current, new: &[Change<'_>]) -> Result<Option<u64>, Fault> {
        let rows = || new.iter().filter_map(|(key, value)| Some((*key, value.as_ref()?)));
        let bytes: usize = rows().map(|(key, value)| key.len() + value.len()).sum();
        let is_allowed =
            self.is_compacted.load(Ordering::Relaxed) && current.files.added().len() < ADDED_FILES_MAX;
        if !is_allowed || bytes as u64 <= self.compaction_bytes / FILE_SHARE {
            return Ok(None);
        }
        current.files.write_added(|file| rows().try_for_each(|(key, value)| file.add(key, value))).map(Some)
    }
}

/// Opens the files of a state, completes a flush that a crash interrupted, and removes the files that are not part of the state.
pub(super) fn open(path: &Path, cache_bytes: u64) -> Result<(Current, Flushed), Fault> {
    let (mut current, flushes) = Current::open(path, cache_bytes)?;
    let journal = Journal::open(path)?;
    let repeated = to_repeat(flushes, journal.read()?);
    let repeated = repeated.map_err(|what| Fault::Corrupt(format!("{}: {what}", path.display())))?;
    let last = match repeated {
        None => flushes.completed,
        Some((number, Flush { changes, file })) => {
            // The record that a flush has begun names its file, which may even have been merged since.
            current = with_file(&current, file.filter(|_| number > flushes.begun))?;
            current.apply(number, &changes, &Vec::from_iter(&changes), true)?;
            journal.complete(number)?;
            number
        }
    };
    current.remove_others()?;
    Ok((current, Flushed { journal, last }))
}

fn with_file(current: &Current, file: Option<u64>) -> Result<Current, Fault> {
    match file {
        Some(number) => Ok(current.with_files(current.files.clone().with_added(number)?)),
        None => Ok(current.clone()),
    }
}

/// The flush that must be applied to the tree again, if any.
///
/// A flush is written to the journal when the tree contains all earlier ones, and applied when the journal has it. So the
/// tree lacks the journal's flush at most. Where the journal is unreadable, the flush was not begun in the tree if a crash
/// interrupted the writing of the journal, and the tree is complete without it.
fn to_repeat(tree: Flushes, journal: Content) -> Result<Option<(u64, Flush)>, &'static str> {
    const INCOMPLETE: &str = "the journal is damaged, and a flush is incomplete without it";
    match journal {
        Content::Flush(number, _) | Content::Unreadable(Some(number)) if number > tree.completed + 1 => {
            Err(LOST)
        }
        Content::Completed(number) if number > tree.completed => Err(LOST),
        // All rows were replaced since the flush if it has a lower number. If it has the same, sled has lost nothing that
        // is not in the journal.
        Content::Flush(number, _) if number < tree.begun && tree.begun > tree.completed => Err(INCOMPLETE),
        Content::Flush(number, flush) => Ok((number >= tree.completed).then_some((number, flush))),
        Content::Nothing | Content::Completed(_) | Content::Unreadable(_) if tree.begun == tree.completed => {
            Ok(None)
        }
        Content::Nothing | Content::Completed(_) | Content::Unreadable(_) => Err(INCOMPLETE),
    }
}
