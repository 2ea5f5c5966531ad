//! Replaces all rows of a state, by those of a snapshot or a backup. They are staged in the trees that are not in use and in a file, and
//! become current with one record.

use std::sync::{Arc, Weak};

use super::{Database, Disk, lock};
use crate::batch::Row;
use crate::fault::Fault;
use crate::overlay::Overlay;
use crate::sorted::Writer;
use crate::state::{Stage, Staged};
use crate::tree::{Current, Flushes};

/// The first rows go to the trees, up to this share of the bytes at which a compaction begins: 1 MiB. So small states have no file.
const TREES_SHARE: u64 = 16;
/// Staged rows are synced after this many bytes: one large sync at the end would delay other writers of the disk, in particular the log.
const SYNC_BYTES: u64 = 4 << 20;

#[derive(Debug, Default)]
pub(super) struct Stages {
    /// Counts the stages.
    number: u64,
    /// The size of the rows that are staged, and the mark that is dropped with the [`Staged`] of the caller.
    staged: Option<(i64, Weak<()>)>,
    /// Some of these rows are in a file.
    has_file: bool,
}

impl Stages {
    /// Ends the present stage, if there is one.
    pub(super) fn discard(&mut self) {
        *self = Self { number: self.number + 1, ..Self::default() };
    }

    /// Whether staged rows can still be installed.
    pub(super) fn are_awaited(&self) -> bool {
        self.staged.as_ref().is_some_and(|(_, mark)| mark.strong_count() > 0)
    }
}

impl Disk {
    /// See [`crate::State::stage`].
    pub(super) fn stage_rows(
        &self,
        rows: &mut dyn Iterator<Item = Result<Row, Fault>>,
    ) -> Result<Staged, Fault> {
        let mut stages = lock(&self.stages);
        stages.discard();
        let staged = self.copy_current()?.stage()?;
        // The disk may be full, so an incomplete file is removed.
        stages.has_file =
            self.write_staged(&staged, rows).inspect_err(|_| drop(staged.files.remove_staged()))?;
        staged.backend.sync()?;
        let mark = Arc::new(());
        stages.staged = Some((staged.bytes(), Arc::downgrade(&mark)));
        Ok(Staged(Stage::Trees { backend: Arc::downgrade(&staged.backend), number: stages.number, mark }))
    }

    /// Returns whether a file was written. It gets the rows that arrive in ascending order, as all of a snapshot do.
    fn write_staged(
        &self,
        staged: &Current,
        rows: &mut dyn Iterator<Item = Result<Row, Fault>>,
    ) -> Result<bool, Fault> {
        let (mut file, mut highest, mut in_trees, mut synced) = (None, Vec::new(), 0, 0);
        for row in rows {
            let (key, value) = row?;
            if key > highest && in_trees > self.compaction_bytes / TREES_SHARE {
                let file = match &mut file {
                    Some(file) => file,
                    None => file.insert(staged.files.create_staged()?),
                };
                file.add(&key, &value)?;
            } else {
                staged.set(&key, Some(&value), false)?;
                in_trees += (key.len() + value.len()) as u64;
                if in_trees - synced >= SYNC_BYTES {
                    staged.backend.sync()?;
                    synced = in_trees;
                }
            }
            highest = highest.max(key);
        }
        Ok(file.map(Writer::finish).transpose()?.is_some())
    }

    /// See [`crate::State::install`].
    pub(super) fn install_staged(&self, staged: Staged, more: Vec<Row>) -> Result<(), Fault> {
        let Stage::Trees { backend, number, mark: _mark } = staged.0 else {
            return Err(Fault::Io("the rows were staged by another state".to_owned()));
        };
        let mut compaction = lock(&self.compaction);
        let mut flushed = lock(&self.flushes);
        let mut stages = lock(&self.stages);
        let current = self.copy_current()?;
        let bytes = stages.staged.as_ref().map(|(bytes, _)| *bytes);
        let Some(bytes) =
            bytes.filter(|_| number == stages.number && std::ptr::eq(backend.as_ptr(), &*current.backend))
        else {
            return Err(Fault::Io("the staged rows were discarded".to_owned()));
        };
        *compaction = None;
        let mut staged = current.other(bytes)?;
        if stages.has_file {
            staged.files = current.files.replaced_by_staged()?;
        }
        stages.discard();
        for (key, value) in more {
            staged.set(&key, Some(&value), false)?;
        }
        staged.backend.sync()?;
        // A number that the journal does not contain, so that the journal is not applied again.
        let flush = flushed.last + 1;
        staged.record(Flushes { begun: flush, completed: flush })?;
        staged.backend.sync()?;
        flushed.last = flush;
        self.pins.lock().invalidate();
        {
            let mut overlay = self.write_overlay();
            *self.write_database() = Database::Open(staged.clone());
            *overlay = Overlay::default();
        }
        staged.drop_others()?;
        staged.remove_others()
    }
}
