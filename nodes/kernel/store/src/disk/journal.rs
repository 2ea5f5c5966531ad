//! Journal: the changes of one flush are on disk completely before the first of them is applied to the tree. sled
//! applies single changes atomically, but a batch of thousands would block all readers of all trees in the process.
//!
//! One file, overwritten by each flush. Its parts begin on blocks of their own, so that each is written or not:
//! - block 0, the head: `crc32 of the rest u32 | magic 8 | number of the flush u64 | length of the rows u64 | crc32 of
//!   the rows u32`;
//! - block 1, the end: `crc32 of the number u32 | number u64` when the flush is completed, else zeroes. Not synced;
//! - from block 2 on, the rows: `key length u32 | key | value length u32, or u32::MAX for a removed row | value`.
//!
//! All little-endian.

use std::fs::{File, OpenOptions};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use super::overlay::Changes;
use crate::fault::Fault;
use crate::fs::{io_fault, rewrite, sync_dir};

const JOURNAL_FILE: &str = "journal";
const MAGIC: &[u8; 8] = b"aubjour2";
const BLOCK_BYTES: usize = 4096;
const HEAD_BYTES: usize = 32;
const ROWS_AT: usize = 2 * BLOCK_BYTES;
const REMOVED: u32 = u32::MAX;
/// A file that has grown beyond this is truncated to it by the next flush.
const RETAINED_BYTES: u64 = 8 << 20;

/// Journal of one state.
#[derive(Debug)]
pub(crate) struct Journal {
    file: File,
    path: PathBuf,
}

/// The content of a journal.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Content {
    /// No flush was written.
    Nothing,
    /// The changes of a flush.
    Flush(u64, Changes),
    /// The changes of this flush are in the tree, which was synced.
    Completed(u64),
    /// The changes of a flush cannot be read, because their writing was interrupted, or because they were damaged
    /// later. With the number of the flush, if the head can be read.
    Unreadable(Option<u64>),
}

impl Journal {
    /// Opens the journal in the state's directory, and creates it if missing.
    pub(crate) fn open(dir: &Path) -> Result<Self, Fault> {
        let path = dir.join(JOURNAL_FILE);
        let failed = |error| io_fault(&path, &error);
        let new = !path.exists();
        let mut options = OpenOptions::new();
        let file = options.read(true).write(true).create(true).truncate(false).open(&path).map_err(failed)?;
        if new {
            sync_dir(dir).map_err(failed)?;
        }
        Ok(Self { file, path })
    }

    /// Writes and syncs the changes of flush `number`, overwriting those of an earlier one.
    pub(crate) fn write(&self, number: u64, changes: &Changes) -> Result<(), Fault> {
        let bytes = encode(number, changes)?;
        let written = (|| {
            if self.file.metadata()?.len() > RETAINED_BYTES.max(bytes.len() as u64) {
                self.file.set_len(RETAINED_BYTES)?;
            }
            self.file.write_all_at(&bytes, 0)?;
            self.file.sync_data()
        })();
        written.map_err(|error| io_fault(&self.path, &error))
    }

    /// Notes that the changes of flush `number` are in the tree, which is synced.
    pub(crate) fn complete(&self, number: u64) -> Result<(), Fault> {
        let number = number.to_le_bytes();
        let mut end = [0; 12];
        end[..4].copy_from_slice(&crc32fast::hash(&number).to_le_bytes());
        end[4..].copy_from_slice(&number);
        self.file.write_all_at(&end, BLOCK_BYTES as u64).map_err(|error| io_fault(&self.path, &error))
    }

    /// Removes the rows. The last flush must be completed.
    pub(crate) fn remove_rows(&self) -> Result<(), Fault> {
        let removed = (|| {
            if self.file.metadata()?.len() > ROWS_AT as u64 {
                // The end reaches the disk first: it says that the rows are not needed.
                self.file.sync_data()?;
                self.file.set_len(ROWS_AT as u64)?;
            }
            self.file.sync_all()
        })();
        removed.map_err(|error| io_fault(&self.path, &error))
    }

    /// Reads the last flush. Its changes are on disk then: a killed process or a failed sync may have left them in the page
    /// cache only.
    pub(crate) fn read(&self) -> Result<Content, Fault> {
        let failed = |error| io_fault(&self.path, &error);
        let file_length = self.file.metadata().map_err(failed)?.len();
        if file_length == 0 {
            return Ok(Content::Nothing);
        }
        if file_length < ROWS_AT as u64 {
            return Ok(Content::Unreadable(None));
        }
        let mut head = vec![0; ROWS_AT];
        self.file.read_exact_at(&mut head, 0).map_err(failed)?;
        let (head, end) = (&head[..HEAD_BYTES], &head[BLOCK_BYTES..BLOCK_BYTES + 12]);
        let field = |bytes: &[u8]| u64::from_le_bytes(bytes.try_into().expect("eight bytes"));
        if head.iter().all(|byte| *byte == 0) {
            return Ok(Content::Nothing);
        }
        if crc32fast::hash(&head[4..]).to_le_bytes() != head[..4] || head[4..12] != *MAGIC {
            return Ok(Content::Unreadable(None));
        }
        let number = field(&head[12..20]);
        let length = field(&head[20..28]);
        if end[4..] == number.to_le_bytes() && end[..4] == crc32fast::hash(&end[4..]).to_le_bytes() {
            return Ok(Content::Completed(number));
        }
        let unreadable = Ok(Content::Unreadable(Some(number)));
        if length > file_length - ROWS_AT as u64 {
            return unreadable;
        }
        let mut rows = vec![0; usize::try_from(length).map_err(|error| Fault::Corrupt(error.to_string()))?];
        self.file.read_exact_at(&mut rows, ROWS_AT as u64).map_err(failed)?;
        if crc32fast::hash(&rows).to_le_bytes() != head[28..] {
            return unreadable;
        }
        rewrite(&self.file, 0..ROWS_AT as u64 + length).map_err(failed)?;
        Ok(decode(&rows).map_or(Content::Unreadable(Some(number)), |flush| Content::Flush(number, flush)))
    }
}

fn encode(number: u64, changes: &Changes) -> Result<Vec<u8>, Fault> {
    let rows_bytes: usize =
        changes.iter().map(|(key, value)| 8 + key.len() + value.as_ref().map_or(0, Vec::len)).sum();
    let mut bytes = Vec::with_capacity(ROWS_AT + rows_bytes);
    bytes.resize(ROWS_AT, 0);
    let length = |bytes: &[u8]| {
        u32::try_from(bytes.len())
            .ok()
            .filter(|length| *length < REMOVED)
            .ok_or_else(|| Fault::Io("a row is longer than 4 GiB".to_owned()))
    };
    for (key, value) in changes {
        bytes.extend_from_slice(&length(key)?.to_le_bytes());
        bytes.extend_from_slice(key);
        match value {
            Some(value) => {
                bytes.extend_from_slice(&length(value)?.to_le_bytes());
                bytes.extend_from_slice(value);
            }
            None => bytes.extend_from_slice(&REMOVED.to_le_bytes()),
        }
    }
    let sum = crc32fast::hash(&bytes[ROWS_AT..]);
    bytes[4..12].copy_from_slice(MAGIC);
    bytes[12..20].copy_from_slice(&number.to_le_bytes());
    bytes[20..28].copy_from_slice(&(rows_bytes as u64).to_le_bytes());
    bytes[28..HEAD_BYTES].copy_from_slice(&sum.to_le_bytes());
    let sum = crc32fast::hash(&bytes[4..HEAD_BYTES]);
    bytes[..4].copy_from_slice(&sum.to_le_bytes());
    Ok(bytes)
}

fn decode(mut rows: &[u8]) -> Option<Changes> {
    fn length(rows: &mut &[u8]) -> Option<u32> {
        let (length, rest) = rows.split_first_chunk::<4>()?;
        *rows = rest;
        Some(u32::from_le_bytes(*length))
    }
    fn field(rows: &mut &[u8], length: u32) -> Option<Vec<u8>> {
        let (field, rest) = rows.split_at_checked(length as usize)?;
        *rows = rest;
        Some(field.to_vec())
    }
    let mut changes = Changes::new();
    while !rows.is_empty() {
        let key = length(&mut rows)?;
        let key = field(&mut rows, key)?;
        let value = match length(&mut rows)? {
            REMOVED => None,
            length => Some(field(&mut rows, length)?),
        };
        changes.insert(key, value);
    }
    Some(changes)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn flush(count: u32) -> Changes {
        let value = |n: u32| (!n.is_multiple_of(3)).then(|| vec![n as u8; (n as usize * 7) % 900]);
        (0..count).map(|n| (n.to_be_bytes().to_vec(), value(n))).collect()
    }

    fn write(journal: &Journal, number: u64, flush: &Changes) {
        journal.write(number, flush).unwrap();
    }

    #[test]
    fn the_last_flush_is_read_back_completely_or_not_at_all() {
        let dir = tempfile::tempdir().unwrap();
        let journal = Journal::open(dir.path()).unwrap();
        assert_eq!(journal.read().unwrap(), Content::Nothing);
        for (number, count) in [(1, 3000), (2, 10), (3, 0), (4, 500)] {
            write(&journal, number, &flush(count));
            let again = Journal::open(dir.path()).unwrap();
            assert_eq!(again.read().unwrap(), Content::Flush(number, flush(count)));
        }
        let complete = std::fs::read(dir.path().join(JOURNAL_FILE)).unwrap();
        let length = encode(4, &flush(500)).unwrap().len();
        let places = [(0, None), (9, None), (15, None), (24, None), (31, None)];
        for (at, number) in
            places.into_iter().chain([ROWS_AT, length / 2, length - 1].map(|at| (at, Some(4))))
        {
            let mut torn = complete.clone();
            torn[at] ^= 1;
            std::fs::write(dir.path().join(JOURNAL_FILE), torn).unwrap();
            let read = Journal::open(dir.path()).unwrap().read().unwrap();
            assert_eq!(read, Content::Unreadable(number), "byte {at}");
        }
        std::fs::write(dir.path().join(JOURNAL_FILE), &complete[..length - 1]).unwrap();
        assert_eq!(Journal::open(dir.path()).unwrap().read().unwrap(), Content::Unreadable(Some(4)));
        let journal = Journal::open(dir.path()).unwrap();
        journal.complete(4).unwrap();
        assert_eq!(journal.read().unwrap(), Content::Completed(4));
        write(&journal, 5, &flush(7));
        assert_eq!(journal.read().unwrap(), Content::Flush(5, flush(7)));
    }

    #[test]
    fn the_file_shrinks_after_a_large_flush() {
        let dir = tempfile::tempdir().unwrap();
        let journal = Journal::open(dir.path()).unwrap();
        let large = Changes::from([(vec![1], Some(vec![7; 3 * RETAINED_BYTES as usize]))]);
        write(&journal, 1, &large);
        assert_eq!(journal.read().unwrap(), Content::Flush(1, large));
        write(&journal, 2, &flush(5));
        assert_eq!(journal.read().unwrap(), Content::Flush(2, flush(5)));
        assert!(journal.file.metadata().unwrap().len() <= RETAINED_BYTES);
    }
}
