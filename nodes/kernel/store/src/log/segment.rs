//! One segment file: its rows, and whether the first row that is missing was never written or is damaged.

use std::path::PathBuf;
use std::sync::Arc;

use super::frame::{BLOCK_BYTES, FRAME_BYTES, Frame, framed_length};
use crate::fault::Fault;
use crate::fs::{io_fault, rewrite};
use crate::volume::{Volume, VolumeFile};

/// Size of the rows in a segment. A longer row has a segment of its own.
pub(super) const SEGMENT_BYTES: u64 = 4 << 20;
/// Size of a segment's file: the last synced mark follows the rows.
pub(super) const ALLOCATED_BYTES: u64 = SEGMENT_BYTES + BLOCK_BYTES;

#[derive(Debug)]
pub(super) struct Segment {
    pub(super) first: u64,
    /// Offset and length of the content of each row.
    pub(super) rows: Vec<(u64, u64)>,
    pub(super) end: u64,
    /// The file as it was read when the log was opened, until the rows were read from it.
    pub(super) content: Vec<u8>,
    pub(super) file: Arc<dyn VolumeFile>,
    pub(super) path: PathBuf,
}

impl Segment {
    pub(super) fn empty(first: u64, file: Arc<dyn VolumeFile>, path: PathBuf) -> Self {
        Self { first, rows: Vec::new(), end: 0, content: Vec::new(), file, path }
    }

    /// Reads the rows of a segment, up to the first that is not complete. `log` is the id of the log, which the first
    /// frame determines if it is `None`.
    ///
    /// At most one row is being written at a time. If the first incomplete row is followed by a later row, or by a mark
    /// that it was synced, it is damaged. Else a crash interrupted its writing, and it was never acknowledged.
    pub(super) fn open(
        volume: &dyn Volume,
        first: u64,
        path: PathBuf,
        log: &mut Option<u64>,
    ) -> Result<Self, Fault> {
        let failed = |error| io_fault(&path, &error);
        let bytes = volume.read(&path).map_err(failed)?;
        let file = volume.open(&path).map_err(failed)?;
        let mut segment = Self::empty(first, file, path.clone());
        let own = |found: u64, log: Option<u64>| log.is_none_or(|log| log == found);
        loop {
            let rest = bytes.get(segment.end as usize..).unwrap_or_default();
            match Frame::read(rest) {
                Some((Frame::Row { number, length }, found))
                    if number == segment.next() && own(found, *log) =>
                {
                    *log = Some(found);
                    segment.add(length);
                }
                _ => break,
            }
        }
        let next = segment.next();
        // Files are reused: frames with lower numbers are of an earlier use.
        let later = blocks(&bytes, segment.end).find(|(frame, found)| {
            own(*found, *log)
                && match frame {
                    Frame::Row { number, .. } => *number > next,
                    Frame::Synced { number } => *number >= next,
                }
        });
        // The whole file is allocated before its first use.
        if later.is_some() || bytes.len() < ALLOCATED_BYTES as usize {
            return Err(damaged(&segment.path, next));
        }
        segment.content = bytes;
        Ok(segment)
    }

    /// Returns once the last row is on disk. Without a synced mark behind it, it may be in the page cache only: the process was
    /// killed while it wrote the row, or the sync failed.
    pub(super) fn secure_last_row(&self) -> Result<(), Fault> {
        let Some((start, _)) = self.rows.last() else { return Ok(()) };
        let behind = self.content.get(self.end as usize..).and_then(Frame::read);
        if matches!(behind, Some((Frame::Synced { number }, _)) if number + 1 == self.next()) {
            return Ok(());
        }
        rewrite(&*self.file, start - FRAME_BYTES as u64..self.end)
            .map_err(|error| io_fault(&self.path, &error))
    }

    /// Adds a row that was written at the end.
    pub(super) fn add(&mut self, length: u64) {
        self.rows.push((self.end + FRAME_BYTES as u64, length));
        self.end += framed_length(length);
    }

    /// Number of the row after the last one.
    pub(super) fn next(&self) -> u64 {
        self.first + self.rows.len() as u64
    }
}

/// The valid frames at the beginning of each block from `from` on.
fn blocks(bytes: &[u8], from: u64) -> impl Iterator<Item = (Frame, u64)> {
    let rest = bytes.get(from as usize..).unwrap_or_default();
    (0..rest.len()).step_by(BLOCK_BYTES as usize).filter_map(|at| Frame::read(&rest[at..]))
}

/// The fault of a row that was synced and cannot be read.
pub(super) fn damaged(path: &std::path::Path, row: u64) -> Fault {
    Fault::Corrupt(format!("{}: row {row} is damaged or missing", path.display()))
}
