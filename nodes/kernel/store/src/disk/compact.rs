//! When the trees and files of a state are merged, and how the result becomes current.

use std::ops::Bound;
use std::sync::atomic::Ordering;
use std::time::Duration;

use super::flush::Flushed;
use super::{Database, Disk, lock};
use crate::compaction::Compaction;
use crate::fault::Fault;
use crate::files::{self, Numbered};
use crate::state::State;
use crate::tree::{Current, Flushes};

/// The trees and added files are merged into the base file when they have so many bytes, and a quarter of its size. So a row is written
/// again about five times while its state grows.
pub(super) const COMPACTION_BYTES: u64 = 16 << 20;
const COMPACTION_SHARE: u64 = 4;
/// Or when a file is so old and a row was changed, so that removed rows do not stay in it for ever.
const COMPACTION_AGE: Duration = Duration::from_secs(14 * 24 * 3600);
/// Each scan reads all files. With so many added ones, flushes write to the trees only.
pub(super) const ADDED_FILES_MAX: usize = 32;
/// So many small added files are merged into one.
const SMALL_FILES: usize = 8;

impl Disk {
    /// See [`State::vacuum`]. The progress is the number of the last database with old bytes. Merging it also rewrites all files.
    pub(super) fn vacuum_step(&self, progress: Option<u64>) -> Result<Option<u64>, Fault> {
        let Some(old) = progress else {
            return self.with_current(|current| Ok(Some(current.backend.number())));
        };
        let has_old_bytes = || self.with_current(|current| Ok(current.oldest_database() <= old));
        if !has_old_bytes()? {
            return self.empty_journal().map(|()| None);
        }
        let is_merging = self.compact_step(Some(old))?;
        if !is_merging
            && self.with_current(|current| Ok(current.backend.number() <= old && !current.is_frozen()))?
        {
            // Either an earlier merge has just ended, or staged rows are in the way.
            if self.stages.try_lock().map_or(true, |stages| stages.are_awaited()) {
                return Err(Fault::Io("a snapshot is being received".to_owned()));
            }
        }
        Ok(progress)
    }

    /// See [`State::compact`]. The database with the number `forced` is merged even if that is not due.
    pub(super) fn compact_step(&self, forced: Option<u64>) -> Result<bool, Fault> {
        self.is_compacted.store(true, Ordering::Relaxed);
        let mut compaction = lock(&self.compaction);
        if self.is_unloaded() {
            return Ok(false);
        }
        if self.merge_small_files(compaction.as_ref().map_or(&[], |merging| &merging.added))? {
            return Ok(true);
        }
        if !self.freeze(forced)? {
            return Ok(false);
        }
        let current = self.copy_current()?;
        let mut merging = match compaction.take() {
            Some(merging) => merging,
            None => Compaction::begin(&current)?,
        };
        match merging.step(&current) {
            Ok(false) => {
                *compaction = Some(merging);
                Ok(true)
            }
            Ok(true) => {
                drop(current);
                self.complete(merging).map(|()| false)
            }
            Err(fault) => {
                merging.discard();
                Err(fault)
            }
        }
    }

    /// Merges small added files, other than those of the compaction in progress. Returns whether there were enough of them.
    fn merge_small_files(&self, in_compaction: &[Numbered]) -> Result<bool, Fault> {
        let current = self.copy_current()?;
        let others = current.files.clone().without(in_compaction);
        let small = others.added().iter().filter(|(_, file)| file.size() < self.compaction_bytes / 2);
        let small: Vec<Numbered> = small.take(SMALL_FILES).cloned().collect();
        if small.len() < SMALL_FILES {
            return Ok(false);
        }
        let number = others.write_added(|merged| {
            files::rows_of(&small, Bound::Unbounded).try_for_each(|row| {
                let row = row.inspect_err(|fault| current.file_failed(fault))?;
                merged.add(row.key(), row.value())
            })
        })?;
        self.switch(&lock(&self.flushes), |current| {
            Ok(current.with_files(current.files.clone().without(&small).with_added(number)?))
        })?;
        files::remove(&small);
        Ok(true)
    }

    fn is_due(&self, current: &Current) -> bool {
        let (files, in_trees) = (&current.files, u64::try_from(current.bytes()).unwrap_or(0));
        let base = files.base().map_or(0, |(_, file)| file.size());
        in_trees + files.size() - base >= self.compaction_bytes.max(base / COMPACTION_SHARE)
            || (in_trees > 0 && files.age() > COMPACTION_AGE)
    }

    /// Freezes the current trees if a compaction is due. Returns whether there are frozen trees.
    fn freeze(&self, forced: Option<u64>) -> Result<bool, Fault> {
        let (is_frozen, is_due) = self.with_current(|current| {
            Ok((current.is_frozen(), self.is_due(current) || forced == Some(current.backend.number())))
        })?;
        if is_frozen || !is_due {
            return Ok(is_frozen);
        }
        let flushed = lock(&self.flushes);
        // Later, if the database has staged rows.
        let Ok(stages) = self.stages.try_lock() else { return Ok(false) };
        if stages.are_awaited() {
            return Ok(false);
        }
        let current = self.copy_current()?;
        // The last flush may have failed.
        current.health()?;
        let frozen = current.freeze(flushed.last, self.cache_bytes)?;
        *self.write_database() = Database::Open(frozen);
        Ok(true)
    }

    /// Makes a complete base file current.
    fn complete(&self, compaction: Compaction) -> Result<(), Fault> {
        let (number, added) = compaction.finish()?;
        // Until the end, or the file that a flush is writing would be removed.
        let flushed = lock(&self.flushes);
        let merged = self.switch(&flushed, |current| {
            Ok(current.with_files(current.files.clone().without(&added).with_base(number)?).without_frozen())
        })?;
        if let Err(fault) = merged.remove_others() {
            // The next compaction or opening tries it again.
            tracing::warn!(%fault, "a database that is not needed any more was not removed");
        }
        Ok(())
    }

    /// Makes other layers with the same rows current, on disk and for readers.
    fn switch(
        &self,
        flushed: &Flushed,
        change: impl FnOnce(&Current) -> Result<Current, Fault>,
    ) -> Result<Current, Fault> {
        // This copy closes the merged sources, after readers have the lock again.
        let current = self.copy_current()?;
        current.health()?;
        let next = change(&current)?;
        next.record(Flushes { begun: flushed.last, completed: flushed.last })?;
        next.backend.sync()?;
        *self.write_database() = Database::Open(next.clone());
        Ok(next)
    }
}
