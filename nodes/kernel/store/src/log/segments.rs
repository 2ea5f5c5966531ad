//! Rows on disk, in segment files of fixed size. Files are overwritten rather than appended to, since an fsync of
//! allocated blocks is about twice as fast as one that extends a file.
//!
//! `DIR/NUMBER.rows`: a segment, named by its first row (16 hexadecimal digits). It consists of frames (see
//! [`super::frame`]). Numbers of rows have no gaps, within a segment and between segments. Rows are written one at a
//! time, each synced before the next: this distinguishes a damaged row from one whose writing was interrupted (see
//! [`Segment::open`]).
//!
//! `DIR/newest-NUMBER`: an empty file that names the newest segment, to detect that it is missing. `DIR/spare-N`: files for reuse. `DIR/fresh`: a file that is being created.

use std::collections::VecDeque;
use std::hash::{BuildHasher, RandomState};
use std::io;
use std::mem::take;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use super::frame::{self, framed_length};
use super::segment::{ALLOCATED_BYTES, SEGMENT_BYTES, Segment, damaged};
use super::storage::{LogStorage, ReadRow, missing, part};
use crate::fault::Fault;
use crate::fs::io_fault;
use crate::volume::{Volume, VolumeFile};

/// Maximum number of files kept for reuse.
const SPARES_MAX: usize = 4;
const FRESH: &str = "fresh";
const NEWEST: &str = "newest-";

/// Rows in a directory. See the module documentation.
#[derive(Debug)]
pub struct SegmentLogStorage {
    volume: Arc<dyn Volume>,
    dir: PathBuf,
    state: Mutex<Segments>,
}

#[derive(Debug, Default)]
struct Segments {
    /// The id of the log, which each frame repeats.
    id: u64,
    /// Oldest first. All except the newest are full.
    live: VecDeque<Segment>,
    /// The last row is on disk.
    synced: bool,
    /// Rows before this one are removed, whether or not their segment still exists.
    tail: u64,
    /// The file that names the newest segment.
    newest: Option<PathBuf>,
    spares: Vec<PathBuf>,
    spares_made: u64,
    /// The next row that can begins a new segment.
    is_sealed: bool,
    /// The files of segments that begin before this row are deleted, not reused.
    reused_from: u64,
}

impl SegmentLogStorage {
    /// Opens the rows in `dir`, and creates the directory (mode 0700) if missing.
    ///
    /// # Errors
    /// [`Fault::Io`] if the file system fails; [`Fault::Corrupt`], with the file, if synced rows are damaged or
    /// missing.
    pub fn open(volume: Arc<dyn Volume>, dir: &Path) -> Result<Self, Fault> {
        volume.create_dir(dir)?;
        Ok(Self { state: Mutex::new(Segments::read(&*volume, dir)?), volume, dir: dir.to_owned() })
    }

    fn lock(&self) -> MutexGuard<'_, Segments> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The file, offset and length of a row.
    fn find(&self, row: u64) -> Option<(Arc<dyn VolumeFile>, u64, u64)> {
        let state = self.lock();
        if row < state.tail {
            return None;
        }
        let at = state.live.partition_point(|segment| segment.first <= row).checked_sub(1)?;
        let segment = &state.live[at];
        let (start, length) = *segment.rows.get(usize::try_from(row - segment.first).ok()?)?;
        Some((Arc::clone(&segment.file), start, length))
    }

    /// Reads a part of a row that [`SegmentLogStorage::find`] found. `None` if the row was removed meanwhile: its
    /// file may have been reused.
    fn read_at(
        &self,
        row: u64,
        file: &dyn VolumeFile,
        at: u64,
        length: u64,
    ) -> Result<Option<Vec<u8>>, Fault> {
        let mut bytes = vec![0; usize::try_from(length).map_err(|_| damaged(&self.dir, row))?];
        let read = file.read_from(at, &mut bytes);
        if self.find(row).is_none() {
            return Ok(None);
        }
        read.map_err(|error| io_fault(&self.dir, &error))?;
        Ok(Some(bytes))
    }

    /// Creates a segment for rows from `first` on: reuses a spare file, or creates a new one.
    fn begin(&self, first: u64, spare: Option<PathBuf>) -> io::Result<Segment> {
        let path = self.dir.join(format!("{first:016x}.rows"));
        let file = match spare {
            Some(spare) => {
                let file = self.volume.open(&spare)?;
                self.volume.rename(&spare, &path)?;
                file
            }
            None => {
                let fresh = self.dir.join(FRESH);
                // On a full disk, a part of a file would take space that other files need.
                let file =
                    allocate(&*self.volume, &fresh).inspect_err(|_| drop(self.volume.remove(&fresh)))?;
                self.volume.rename(&fresh, &path)?;
                file
            }
        };
        // After the segment, so that it never names one that does not exist.
        let newest = self.dir.join(format!("{NEWEST}{first:016x}"));
        match self.lock().newest.replace(newest.clone()) {
            Some(before) => self.volume.rename(&before, &newest)?,
            None => drop(self.volume.create(&newest)?),
        }
        self.volume.sync_dir(&self.dir)?;
        Ok(Segment::empty(first, file, path))
    }

    /// Prepares the segment for the next row. Returns its file and the offset.
    fn place(&self, row: u64, framed: u64) -> Result<(Arc<dyn VolumeFile>, u64), Fault> {
        let spare = {
            let mut state = self.lock();
            if let Some(newest) = state.live.back() {
                if newest.next() != row {
                    let what = format!("row {row} does not follow the last row");
                    return Err(Fault::Corrupt(format!("{}: {what}", newest.path.display())));
                }
                if newest.rows.is_empty() || (!state.is_sealed && newest.end + framed <= SEGMENT_BYTES) {
                    return Ok((Arc::clone(&newest.file), newest.end));
                }
            }
            if take(&mut state.is_sealed) {
                state.reused_from = row;
            }
            state.spares.pop()
        };
        let segment = self.begin(row, spare).map_err(|error| io_fault(&self.dir, &error))?;
        let place = (Arc::clone(&segment.file), segment.end);
        self.lock().live.push_back(segment);
        Ok(place)
    }
}

/// Creates a file for a segment.
fn allocate(volume: &dyn Volume, path: &Path) -> io::Result<Arc<dyn VolumeFile>> {
    let file = volume.create(path)?;
    file.write_to(0, &vec![0; ALLOCATED_BYTES as usize])?;
    file.sync().map(|()| file)
}

impl Segments {
    /// Reads the segments in `dir`.
    fn read(volume: &dyn Volume, dir: &Path) -> Result<Self, Fault> {
        let mut found = Vec::new();
        let mut newest = None;
        for path in volume.list(dir).map_err(|error| io_fault(dir, &error))? {
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            if let Some(first) = name.strip_suffix(".rows") {
                let wrong = |_| Fault::Corrupt(format!("{}: its name is not a number", path.display()));
                found.push((u64::from_str_radix(first, 16).map_err(wrong)?, path));
            } else if let Some(first) = name.strip_prefix(NEWEST) {
                newest = Some((u64::from_str_radix(first, 16).unwrap_or_default(), path));
            } else if name.starts_with("spare-") || name == FRESH {
                // Spare files are only used by a running process. Removing them is cheaper than checking them.
                volume.remove(&path).map_err(|error| io_fault(&path, &error))?;
            }
        }
        found.sort();
        let (mut live, mut id): (VecDeque<Segment>, _) = (VecDeque::new(), None);
        for (first, path) in found {
            if let Some(before) = live.back()
                && before.next() != first
            {
                return Err(damaged(&before.path, before.next()));
            }
            live.push_back(Segment::open(volume, first, path, &mut id)?);
        }
        if let Some((first, _)) = &newest
            && live.back().is_none_or(|segment| segment.first < *first)
        {
            return Err(damaged(dir, *first));
        }
        live.back().map_or(Ok(()), Segment::secure_last_row)?;
        // The same applies to the name of the newest segment.
        volume.sync_dir(dir).map_err(|error| io_fault(dir, &error))?;
        let id = id.unwrap_or_else(|| RandomState::new().hash_one(dir));
        let newest = newest.map(|(_, path)| path);
        Ok(Self { id, live, synced: true, newest, ..Self::default() })
    }

    fn last(&self) -> Option<u64> {
        self.live.back().and_then(|segment| segment.next().checked_sub(1)).filter(|last| *last > 0)
    }
}

/// Moves all rows of the log in `dir` into a new directory below it, whose path is returned. For a log that is damaged:
/// the node begins a new one, and the files stay for examination until an operator deletes them.
///
/// # Errors
/// If the file system fails.
pub fn set_log_aside(volume: &dyn Volume, dir: &Path) -> Result<PathBuf, Fault> {
    let failed = |error: io::Error| io_fault(dir, &error);
    let aside = (1..).map(|number| dir.join(format!("damaged-{number}"))).find(|path| !volume.exists(path));
    let aside = aside.unwrap_or_else(|| dir.join("damaged"));
    volume.create_dir(&aside)?;
    for path in volume.list(dir).map_err(failed)? {
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        if name.ends_with(".rows") || name.starts_with(NEWEST) {
            volume.rename(&path, &aside.join(name)).map_err(failed)?;
        }
    }
    volume.sync_dir(&aside).and_then(|()| volume.sync_dir(dir)).map_err(failed)?;
    Ok(aside)
}

impl LogStorage for SegmentLogStorage {
    fn put(&self, row: u64, bytes: Vec<u8>) -> Result<(), Fault> {
        if !self.lock().synced {
            self.sync()?;
        }
        let length = bytes.len() as u64;
        let (file, at) = self.place(row, framed_length(length))?;
        let id = {
            let mut state = self.lock();
            state.synced = false;
            state.id
        };
        file.write_to(at, &frame::row(id, row, &bytes)).map_err(|error| io_fault(&self.dir, &error))?;
        if let Some(newest) = self.lock().live.back_mut() {
            newest.add(length);
        }
        Ok(())
    }

    fn sync(&self) -> Result<(), Fault> {
        let newest = {
            let state = self.lock();
            state
                .live
                .back()
                .map(|newest| (Arc::clone(&newest.file), newest.next() - 1, newest.end, state.id))
        };
        let Some((file, last, end, id)) = newest else { return Ok(()) };
        file.sync().map_err(|error| io_fault(&self.dir, &error))?;
        self.lock().synced = true;
        file.write_to(end, &frame::synced(id, last)).map_err(|error| io_fault(&self.dir, &error))
    }

    fn read(&self, row: u64, offset: u32, length: u32) -> Result<Option<Vec<u8>>, Fault> {
        let Some((file, start, row_length)) = self.find(row) else { return Ok(None) };
        if u64::from(offset) + u64::from(length) > row_length {
            return part(&[], offset, length).map(Some);
        }
        self.read_at(row, &*file, start + u64::from(offset), length.into())
    }

    fn row(&self, row: u64) -> Result<Option<Vec<u8>>, Fault> {
        let Some((file, start, length)) = self.find(row) else { return Ok(None) };
        self.read_at(row, &*file, start, length)
    }

    /// From what [`Segment::open`] has read, if it is the first time.
    fn read_from(&self, first: u64, read: &mut ReadRow<'_>) -> Result<(), Fault> {
        let opened: Vec<_> = {
            let mut state = self.lock();
            let segments = state.live.iter_mut();
            segments
                .map(|segment| (segment.first, segment.rows.clone(), take(&mut segment.content)))
                .collect()
        };
        for (begins, rows, content) in opened {
            for (row, (at, length)) in (begins..).zip(rows).filter(|(row, _)| *row >= first) {
                match content.get(at as usize..(at + length) as usize) {
                    Some(bytes) => read(row, bytes)?,
                    None => read(row, &self.row(row)?.ok_or_else(|| missing(row))?)?,
                }
            }
        }
        Ok(())
    }

    fn last(&self) -> Result<Option<u64>, Fault> {
        Ok(self.lock().last())
    }

    fn remove(&self, rows: &[u64]) -> Result<(), Fault> {
        rows.last().map_or(Ok(()), |last| self.remove_before(last + 1))
    }

    fn remove_before(&self, tail: u64) -> Result<(), Fault> {
        let mut state = self.lock();
        state.tail = state.tail.max(tail);
        while state.live.len() > 1 && state.live[0].next() <= tail {
            let Some(Segment { first, path, end, .. }) = state.live.pop_front() else { break };
            let is_reusable = !state.is_sealed && first >= state.reused_from && end <= SEGMENT_BYTES;
            let done = if is_reusable && state.spares.len() < SPARES_MAX {
                state.spares_made += 1;
                let spare = self.dir.join(format!("spare-{}", state.spares_made));
                let renamed = self.volume.rename(&path, &spare);
                renamed.map(|()| state.spares.push(spare))
            } else {
                self.volume.remove(&path)
            };
            done.map_err(|error| io_fault(&path, &error))?;
        }
        Ok(())
    }

    fn seal(&self) -> Result<(), Fault> {
        let mut state = self.lock();
        state.is_sealed = true;
        let remove = |spare: &PathBuf| self.volume.remove(spare).map_err(|error| io_fault(spare, &error));
        take(&mut state.spares).iter().try_for_each(remove)
    }

    fn reopen(&self) -> Result<(), Fault> {
        let read = Segments::read(&*self.volume, &self.dir)?;
        *self.lock() = read;
        Ok(())
    }

    fn set_aside(&self) -> Result<(), Fault> {
        set_log_aside(&*self.volume, &self.dir)?;
        self.reopen()
    }
}

#[cfg(test)]
mod tests {
    use super::frame::{BLOCK_BYTES, FRAME_BYTES};
    use std::fs::OpenOptions;
    use std::os::unix::fs::FileExt;

    use super::*;

    fn row(number: u64) -> Vec<u8> {
        vec![number as u8; 1 + (number as usize * 37_813) % 300_000]
    }

    fn filled(dir: &Path, rows: u64) -> SegmentLogStorage {
        let storage = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir).unwrap();
        for number in 1..=rows {
            storage.put(number, row(number)).unwrap();
            storage.sync().unwrap();
        }
        storage
    }

    fn segments(dir: &Path) -> Vec<PathBuf> {
        let mut found: Vec<_> = dir.read_dir().unwrap().map(|entry| entry.unwrap().path()).collect();
        found.retain(|path| path.extension().is_some_and(|extension| extension == "rows"));
        found.sort();
        found
    }

    #[test]
    fn rows_survive_reopening_and_files_are_reused() {
        let dir = tempfile::tempdir().unwrap();
        let storage = filled(dir.path(), 100);
        assert!(segments(dir.path()).len() > 2, "several segments");
        assert_eq!(storage.last().unwrap(), Some(100));
        storage.remove_before(90).unwrap();
        assert_eq!(storage.row(89).unwrap(), None);
        assert!(!storage.lock().spares.is_empty());
        for number in 101..=250 {
            storage.put(number, row(number)).unwrap();
            storage.remove(&[number - 10]).unwrap();
        }
        storage.sync().unwrap();
        drop(storage);
        let storage = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap();
        assert_eq!(storage.last().unwrap(), Some(250));
        for number in 241..=250 {
            assert_eq!(storage.row(number).unwrap().as_deref(), Some(&row(number)[..]), "row {number}");
        }
        let some = storage.read(250, 3, 5).unwrap().unwrap();
        assert_eq!(some, row(250)[3..8]);
        assert!(storage.read(250, 1, u32::MAX).is_err());
    }

    #[test]
    fn a_row_longer_than_a_segment_has_its_own_segment() {
        let dir = tempfile::tempdir().unwrap();
        let storage = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap();
        let long = vec![7; SEGMENT_BYTES as usize + 1];
        for (number, bytes) in [(1, vec![1]), (2, long.clone()), (3, vec![3])] {
            storage.put(number, bytes).unwrap();
        }
        storage.sync().unwrap();
        drop(storage);
        let storage = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap();
        assert_eq!(storage.row(2).unwrap(), Some(long));
        assert_eq!(storage.row(3).unwrap(), Some(vec![3]));
    }

    #[test]
    fn a_torn_last_row_is_dropped_and_overwritten() {
        let dir = tempfile::tempdir().unwrap();
        let storage = filled(dir.path(), 5);
        storage.put(6, row(6)).unwrap();
        let (_, start, _) = storage.find(6).unwrap();
        drop(storage);
        // Row 6 was never synced. Half of it is missing.
        let path = segments(dir.path()).pop().unwrap();
        OpenOptions::new().write(true).open(path).unwrap().write_all_at(&[0; 100], start + 50).unwrap();
        let storage = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap();
        assert_eq!(storage.last().unwrap(), Some(5));
        storage.put(6, vec![6]).unwrap();
        storage.sync().unwrap();
        drop(storage);
        assert_eq!(
            SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap().row(6).unwrap(),
            Some(vec![6])
        );
    }

    #[test]
    fn damaged_and_missing_rows_are_reported_with_their_file() {
        for (what, nth) in [("the newest", usize::MAX), ("the oldest", 0)] {
            let dir = tempfile::tempdir().unwrap();
            drop(filled(dir.path(), 60));
            let paths = segments(dir.path());
            let path = &paths[nth.min(paths.len() - 1)];
            damage(path, FRAME_BYTES as u64 + 40);
            let fault = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap_err();
            let name = path.file_name().unwrap().to_string_lossy().into_owned();
            assert!(matches!(&fault, Fault::Corrupt(text) if text.contains(&name)), "{what}: {fault}");
            std::fs::remove_file(path).unwrap();
            let reopened = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path());
            // Without its oldest segment the rest is valid. A reader that needs a row of it gets an error.
            assert_eq!(reopened.is_ok(), nth == 0, "{what} removed");
        }
    }

    fn damage(path: &Path, at: u64) {
        let file = OpenOptions::new().read(true).write(true).open(path).unwrap();
        let mut byte = [0];
        file.read_exact_at(&mut byte, at).unwrap();
        file.write_all_at(&[!byte[0]], at).unwrap();
    }

    #[test]
    fn damage_of_any_row_of_the_newest_segment_is_told_from_its_end() {
        let dir = tempfile::tempdir().unwrap();
        let storage = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap();
        for number in 1..=6 {
            storage.put(number, vec![number as u8; number as usize * 1500]).unwrap();
            storage.sync().unwrap();
        }
        let places: Vec<u64> = (1..=6).map(|number| storage.find(number).unwrap().1).collect();
        drop(storage);
        let path = segments(dir.path()).pop().unwrap();
        for (number, at) in (1..).zip(places) {
            // The beginning of the frame, its length, its number, and the content.
            for at in [at - FRAME_BYTES as u64, at - 24, at - 8, at, at + 1499] {
                damage(&path, at);
                let fault = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path())
                    .unwrap_err()
                    .to_string();
                assert!(fault.contains(&format!("row {number} is damaged")), "byte {at}: {fault}");
                damage(&path, at);
            }
        }
        assert_eq!(
            SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap().last().unwrap(),
            Some(6)
        );
    }

    #[test]
    fn rows_share_no_block() {
        let dir = tempfile::tempdir().unwrap();
        let storage = filled(dir.path(), 30);
        for number in 1..=30 {
            let (_, start, length) = storage.find(number).unwrap();
            assert_eq!((start - FRAME_BYTES as u64) % BLOCK_BYTES, 0, "row {number}");
            let after = storage.find(number + 1).map_or(u64::MAX, |(_, start, _)| start - FRAME_BYTES as u64);
            assert!(after == 0 || after >= (start + length).next_multiple_of(BLOCK_BYTES), "row {number}");
        }
    }

    #[test]
    fn stored_bytes_that_look_like_a_later_row_are_no_proof_of_damage() {
        let dir = tempfile::tempdir().unwrap();
        let storage = SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap();
        storage.put(1, vec![1]).unwrap();
        storage.sync().unwrap();
        // A caller stores a frame of row 9, placed on a block of its own. It cannot know the id of the log.
        let mut content = vec![0; BLOCK_BYTES as usize - FRAME_BYTES];
        content.extend(frame::row(7, 9, b"forged"));
        storage.put(2, content).unwrap();
        let (_, start, _) = storage.find(2).unwrap();
        drop(storage);
        // Its writing was interrupted: its first block did not reach the disk.
        damage(&segments(dir.path()).pop().unwrap(), start);
        assert_eq!(
            SegmentLogStorage::open(Arc::new(crate::LocalVolume), dir.path()).unwrap().last().unwrap(),
            Some(1)
        );
    }
}
