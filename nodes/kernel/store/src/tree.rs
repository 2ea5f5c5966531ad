//! A state's on-disk layers, and the record that describes them.
//!
//! Rows are in three layers. Each hides the rows with the same keys in those below:
//! - the current trees, to which flushes write (see [`crate::large`]);
//! - the frozen trees, if there are any: they were current before, and are being merged into the next base file
//!   (see [`crate::compaction`]);
//! - the sorted files (see [`crate::files`]).
//!
//! Frozen trees are in a database of their own, which is removed afterwards: sled's file hardly shrinks when its rows are removed, and
//! opening it takes longer the more of its pages are free. Directories of databases: `tree`, `tree.1`, `tree.2` and so on. The one with the
//! highest number has the current trees.
//!
//! Trees of a database: `a` and `a.parts`, or `b` and `b.parts`. One pair is in use. The other holds staged rows that are to replace the
//! state.
//!
//! The default tree has two rows. `state` changes atomically: which pair is current (1 byte), the number of the last
//! flush that was begun, and of the last that is complete; then, if there are frozen trees or sorted files: the number of the frozen
//! trees' database and 1, or 0 for none, the number of the base file, or 0 for none, and those of the added files (8 bytes each,
//! little-endian). `size` is the approximate size of the rows in the current trees (8 bytes).

use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use crate::backend::{self, Backend};
use crate::batch::Row;
use crate::fault::Fault;
use crate::files::{self, Files, Numbered};
use crate::fs::{io_fault, remove_if_exists};
use crate::large::{Rows, Stored, checksum, decode, is_removed};
use crate::layers::{Keyed, Layers};
use crate::overlay::{Change, Changes};
use crate::row_cache::RowCache;
use crate::sorted::RowOfBlock;

const STATE: &[u8] = b"state";
const SIZE: &[u8] = b"size";
const TREES: [[&[u8]; 2]; 2] = [[b"a", b"a.parts"], [b"b", b"b.parts"]];

/// A state's on-disk layers.
#[derive(Debug, Clone)]
pub(crate) struct Current {
    which: usize,
    trees: Rows,
    /// Approximate size of the rows in `trees`.
    bytes: Arc<AtomicI64>,
    frozen: Option<Frozen>,
    pub(crate) files: Files,
    cache: Arc<RowCache>,
    /// Last, so that it is dropped after its trees.
    pub(crate) backend: Arc<Backend>,
}

#[derive(Debug, Clone)]
struct Frozen {
    trees: Rows,
    backend: Arc<Backend>,
}

/// The flushes of a state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Flushes {
    pub(crate) begun: u64,
    pub(crate) completed: u64,
}

/// The row `state`.
#[derive(Default)]
struct Record {
    which: usize,
    flushes: Flushes,
    /// The number of the database.
    frozen: Option<u64>,
    /// The numbers of the files.
    base: Option<u64>,
    added: Vec<u64>,
}

/// A row as it is stored.
pub(crate) enum StoredRow {
    Tree { key: sled::IVec, value: sled::IVec, is_frozen: bool },
    File(RowOfBlock),
}

/// Why a row cannot be read.
pub(crate) enum ReadError {
    Tree(sled::Error),
    File(Fault),
}

impl Keyed for StoredRow {
    fn key(&self) -> Option<&[u8]> {
        Some(match self {
            Self::Tree { key, .. } => key,
            Self::File(row) => row.key(),
        })
    }
}

/// A key, and its value, or `None` if the row is removed.
type OwnedChange = (Vec<u8>, Option<Vec<u8>>);

/// The changes of a flush, by whether the state has their keys. Removals of rows that it does not have are in neither.
#[derive(Default)]
pub(crate) struct Divided<'a> {
    pub(crate) known: Vec<Change<'a>>,
    pub(crate) new: Vec<Change<'a>>,
}

impl StoredRow {
    /// Whether it is the mark of a removed row.
    pub(crate) fn is_mark(&self) -> bool {
        match self {
            Self::Tree { key, value, .. } => is_removed(key, value),
            Self::File(_) => false,
        }
    }
}

type StoredRows<'a> = Box<dyn Iterator<Item = Result<StoredRow, ReadError>> + 'a>;

impl Current {
    /// Opens the state in `path`. Removes rows that were staged before a crash.
    pub(crate) fn open(path: &Path, cache_bytes: u64) -> Result<(Self, Flushes), Fault> {
        let backend = Arc::new(Backend::open(path, cache_bytes)?);
        let record = Record::read(&backend)?;
        drop_trees(&backend, 1 - record.which)?;
        let frozen = record.frozen.map(|number| {
            let backend = Arc::new(Backend::open_number(path, number, cache_bytes)?);
            let trees = open_trees(&backend, Record::read(&backend)?.which)?;
            Ok(Frozen { backend, trees })
        });
        let files = Files::open(path, record.base, &record.added)?;
        files.remove_staged()?;
        let trees = open_trees(&backend, record.which)?;
        let size = backend.run(|db| db.get(SIZE))?;
        let size = size.and_then(|size| Some(i64::from_le_bytes(size.as_ref().try_into().ok()?)));
        let bytes = Arc::new(AtomicI64::new(size.unwrap_or(0)));
        let frozen = frozen.transpose()?;
        let current =
            Self { backend, which: record.which, trees, bytes, frozen, files, cache: Arc::default() };
        Ok((current, record.flushes))
    }

    /// The trees that are not in use, for staged rows of this size.
    pub(crate) fn other(&self, bytes: i64) -> Result<Self, Fault> {
        let (backend, which) = (Arc::clone(&self.backend), 1 - self.which);
        let (trees, bytes) = (open_trees(&backend, which)?, Arc::new(AtomicI64::new(bytes)));
        Ok(Self {
            backend,
            which,
            trees,
            bytes,
            frozen: None,
            files: self.files.emptied(),
            cache: Arc::default(),
        })
    }

    /// Empties the trees that are not in use, and returns them.
    pub(crate) fn stage(&self) -> Result<Self, Fault> {
        self.drop_others()?;
        self.files.remove_staged()?;
        self.other(0)
    }

    /// Removes the trees that are not in use.
    pub(crate) fn drop_others(&self) -> Result<(), Fault> {
        drop_trees(&self.backend, 1 - self.which)
    }

    /// Approximate size of the rows in the current trees.
    pub(crate) fn bytes(&self) -> i64 {
        self.bytes.load(Ordering::Relaxed)
    }

    pub(crate) fn is_frozen(&self) -> bool {
        self.frozen.is_some()
    }

    /// The number of the frozen database, or else of the current one.
    pub(crate) fn oldest_database(&self) -> u64 {
        self.frozen.as_ref().map_or(&self.backend, |frozen| &frozen.backend).number()
    }

    fn backends(&self) -> impl Iterator<Item = &Arc<Backend>> {
        std::iter::once(&self.backend).chain(self.frozen.iter().map(|frozen| &frozen.backend))
    }

    /// Fails with the fault that made it fail, if any.
    pub(crate) fn health(&self) -> Result<(), Fault> {
        self.backends().try_for_each(|backend| backend.health())
    }

    pub(crate) fn damage(&self) -> Option<Fault> {
        self.backends().find_map(|backend| backend.damage())
    }

    /// Size on disk, in bytes.
    pub(crate) fn size(&self) -> Result<u64, Fault> {
        self.backends()
            .try_fold(self.files.size(), |size, backend| Ok(size + backend.run(sled::Db::size_on_disk)?))
    }

    /// Freezes the current trees, and makes those of a new database current. `flush` is the last one.
    pub(crate) fn freeze(&self, flush: u64, cache_bytes: u64) -> Result<Self, Fault> {
        let flushes = Flushes { begun: flush, completed: flush };
        let record = Record { which: 0, frozen: Some(self.backend.number()), ..self.to_record(flushes) };
        let rows = [(STATE, record.encode()), (SIZE, 0_i64.to_le_bytes().to_vec())];
        let (backend, trees) = self.backend.create_next(&rows, cache_bytes, |backend| {
            let trees = open_trees(&backend, 0)?;
            Ok((Arc::new(backend), trees))
        })?;
        let frozen = Some(Frozen { backend: Arc::clone(&self.backend), trees: self.trees.clone() });
        Ok(Self { backend, which: 0, trees, bytes: Arc::default(), frozen, ..self.clone() })
    }

    /// With other files, which are not recorded yet.
    pub(crate) fn with_files(&self, files: Files) -> Self {
        Self { files, ..self.clone() }
    }

    /// Without the frozen trees, which the files contain. They are not removed.
    pub(crate) fn without_frozen(self) -> Self {
        Self { frozen: None, ..self }
    }

    /// Removes the databases and files that are not part of the state. Open ones can still be read. No file may be written
    /// meanwhile.
    pub(crate) fn remove_others(&self) -> Result<(), Fault> {
        let path = self.backend.path();
        let files = self.files.iter().map(|file| file.path().to_owned());
        let kept: Vec<PathBuf> = self.backends().map(|backend| backend.dir()).chain(files).collect();
        let remove = || {
            for entry in std::fs::read_dir(path)? {
                let entry = entry?;
                if kept.contains(&entry.path()) {
                    continue;
                }
                if Files::is_name(&entry.file_name().to_string_lossy()) {
                    remove_if_exists(&entry.path())?;
                } else if backend::number_of(&entry.file_name()).is_some() {
                    std::fs::remove_dir_all(entry.path())?;
                }
            }
            Ok(())
        };
        remove().map_err(|error| io_fault(path, &error))
    }

    fn to_record(&self, flushes: Flushes) -> Record {
        Record {
            which: self.which,
            flushes,
            frozen: self.frozen.as_ref().map(|frozen| frozen.backend.number()),
            base: self.files.base().map(|(number, _)| *number),
            added: self.files.added().iter().map(|(number, _)| *number).collect(),
        }
    }

    /// Records these trees and files as current, and the flushes that they contain.
    pub(crate) fn record(&self, flushes: Flushes) -> Result<(), Fault> {
        let record = self.to_record(flushes);
        self.backend.run(|db| {
            db.insert(SIZE, &self.bytes().to_le_bytes())?;
            db.insert(STATE, record.encode()).map(drop)
        })
    }

    /// Divides the changes of a flush. A few new rows count as known, because the filters of files are not exact.
    pub(crate) fn divide<'a>(&self, changes: &'a Changes) -> Result<Divided<'a>, Fault> {
        let (mut divided, mut may_be_in_files) = (Divided::default(), self.files.ascending_filter());
        for change @ (key, value) in changes {
            if may_be_in_files(key) || self.in_trees(key)?.is_some() {
                divided.known.push(change);
            } else if value.is_some() {
                divided.new.push(change);
            }
        }
        Ok(divided)
    }

    /// Applies flush `number`, and syncs it. Of `all` its changes, those that are not for the trees are in the files already. Safe to
    /// repeat, as `repeated` tells.
    pub(crate) fn apply(
        &self,
        number: u64,
        all: &Changes,
        for_trees: &[Change<'_>],
        repeated: bool,
    ) -> Result<(), Fault> {
        // sled recovers its writes in order: if any of the changes is there after a crash, this record is as well.
        self.record(Flushes { begun: number, completed: number - 1 })?;
        all.keys().for_each(|key| self.cache.remove(key));
        for (key, value) in for_trees {
            self.set(key, value.as_deref(), repeated)?;
        }
        self.record(Flushes { begun: number, completed: number })?;
        self.backend.sync()
    }

    /// Sets or removes a row: see [`Rows::set`].
    pub(crate) fn set(&self, key: &[u8], value: Option<&[u8]>, repeated: bool) -> Result<(), Fault> {
        let is_below = value.is_none() && (self.frozen.is_some() || self.files.may_contain(key));
        let grown = self.backend.run(|_| self.trees.set(key, value, repeated, is_below))?;
        self.bytes.fetch_add(grown, Ordering::Relaxed);
        self.backend.changed(value.map_or(0, <[u8]>::len))
    }

    /// The value of a row. The caller ensures that no flush writes this row meanwhile.
    pub(crate) fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        self.backend.health()?;
        self.cache.get_or(key, || self.find(key)?.map(|row| Ok(self.read(row)?.1)).transpose())
    }

    /// The row with this key in the uppermost layer that has one.
    fn find(&self, key: &[u8]) -> Result<Option<StoredRow>, Fault> {
        match self.in_trees(key)? {
            Some(row) => Ok(Some(row).filter(|row| !row.is_mark())),
            None => {
                Ok(self.files.get(key).inspect_err(|fault| self.file_failed(fault))?.map(StoredRow::File))
            }
        }
    }

    /// The row with this key, or the mark of its removal, in the current or else in the frozen trees.
    fn in_trees(&self, key: &[u8]) -> Result<Option<StoredRow>, Fault> {
        let frozen = self.frozen.iter().map(|frozen| (&frozen.backend, &frozen.trees, true));
        for (backend, trees, is_frozen) in std::iter::once((&self.backend, &self.trees, false)).chain(frozen)
        {
            if let Some(value) = backend.run(|_| trees.rows.get(key))? {
                return Ok(Some(StoredRow::Tree { key: key.into(), value, is_frozen }));
            }
        }
        Ok(None)
    }

    /// The rows and the marks of removed rows in a range that is not empty, in ascending order, or descending if `reverse`.
    pub(crate) fn range<'a>(
        &'a self,
        from: Bound<&'a [u8]>,
        to: Bound<&'a [u8]>,
        reverse: bool,
    ) -> StoredRows<'a> {
        let mut rows = tree_rows(&self.trees, false, (from, to), reverse);
        if self.frozen.is_none() && self.files.is_empty() {
            return rows;
        }
        if let Some(frozen) = &self.frozen {
            rows = Box::new(Layers::new(rows, tree_rows(&frozen.trees, true, (from, to), reverse), reverse));
        }
        Box::new(Layers::new(rows, self.files.range(from, to, reverse).map(file_row), reverse))
    }

    /// Rows of the frozen trees and of the `added` files, in ascending order, until they have `bytes_max`, and whether they are the last.
    pub(crate) fn rows_to_merge(
        &self,
        added: &[Numbered],
        from: Bound<&[u8]>,
        bytes_max: usize,
    ) -> Result<(Vec<OwnedChange>, bool), Fault> {
        let Frozen { backend, trees } = self.frozen.as_ref().expect("a compaction begins by freezing");
        let frozen = tree_rows(trees, true, (from, Bound::Unbounded), false);
        let mut rows = Layers::new(frozen, files::rows_of(added, from).map(file_row), false);
        let (mut found, mut bytes) = (Vec::new(), 0);
        while bytes < bytes_max {
            let (key, value) = match self.reading(backend, || rows.next().transpose())? {
                None => return Ok((found, true)),
                Some(StoredRow::Tree { key, value, .. }) if is_removed(&key, &value) => (key.to_vec(), None),
                Some(row) => self.read(row).map(|(key, value)| (key, Some(value)))?,
            };
            bytes += key.len() + value.as_ref().map_or(0, Vec::len);
            found.push((key, value));
        }
        Ok((found, false))
    }

    /// Reads from files and from the trees of `backend`, and records a failure of either.
    pub(crate) fn reading<T>(
        &self,
        backend: &Backend,
        read: impl FnOnce() -> Result<T, ReadError>,
    ) -> Result<T, Fault> {
        let read = backend.run(|_| match read() {
            Ok(found) => Ok(Ok(found)),
            Err(ReadError::File(fault)) => Ok(Err(fault)),
            Err(ReadError::Tree(error)) => Err(error),
        })?;
        read.inspect_err(|fault| self.file_failed(fault))
    }

    /// Verifies a stored row, and reads its parts if it has any. The caller ensures that the row is not changed meanwhile.
    pub(crate) fn read(&self, row: StoredRow) -> Result<Row, Fault> {
        match row {
            StoredRow::File(row) => Ok((row.key().to_vec(), row.value().to_vec())),
            StoredRow::Tree { key, value, is_frozen } => {
                let (backend, trees) = match &self.frozen {
                    Some(frozen) if is_frozen => (&frozen.backend, &frozen.trees),
                    _ => (&self.backend, &self.trees),
                };
                Ok((key.to_vec(), value_of(backend, trees, &key, &value)?))
            }
        }
    }

    /// To be called when a sorted file cannot be read. Other rows can still be used if only a part of it is damaged.
    pub(crate) fn file_failed(&self, fault: &Fault) {
        match fault {
            Fault::Corrupt(_) => self.backend.note_damage(fault),
            Fault::Io(_) => self.backend.poison(fault),
        }
    }
}

impl Record {
    fn read(backend: &Backend) -> Result<Self, Fault> {
        let Some(bytes) = backend.run(|db| db.get(STATE))? else { return Ok(Self::default()) };
        Self::decode(&bytes).ok_or_else(|| damaged(backend, "the record of its flushes is damaged"))
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let (which, rest) = bytes.split_first().filter(|(which, _)| **which <= 1)?;
        let numbers: Vec<u64> = rest
            .chunks(8)
            .map(|bytes| Some(u64::from_le_bytes(bytes.try_into().ok()?)))
            .collect::<Option<_>>()?;
        let (flushes, frozen, base, added) = match *numbers {
            [begun, completed] => (Flushes { begun, completed }, 0, 0, Vec::new()),
            [begun, completed, frozen, base, ref added @ ..] => {
                (Flushes { begun, completed }, frozen, base, added.to_vec())
            }
            _ => return None,
        };
        let base = Some(base).filter(|number| *number > 0);
        Some(Self { which: (*which).into(), flushes, frozen: frozen.checked_sub(1), base, added })
    }

    fn encode(&self) -> Vec<u8> {
        let mut numbers = vec![self.flushes.begun, self.flushes.completed];
        // Without them, programs that know no sorted files can read the state.
        if self.frozen.is_some() || self.base.is_some() || !self.added.is_empty() {
            numbers.extend([self.frozen.map_or(0, |number| number + 1), self.base.unwrap_or(0)]);
            numbers.extend(&self.added);
        }
        std::iter::once(self.which as u8).chain(numbers.into_iter().flat_map(u64::to_le_bytes)).collect()
    }
}

/// Decodes and verifies a stored value, and reads its parts if it has any.
fn value_of(backend: &Backend, trees: &Rows, key: &[u8], stored: &[u8]) -> Result<Vec<u8>, Fault> {
    let value = match decode(key, stored) {
        Some(Stored::Value(value)) => Some(value.to_vec()),
        Some(Stored::Parts(length, sum)) => {
            let value = backend.run(|_| trees.join(key, length))?;
            (value.len() == length && checksum(key, &value) == sum).then_some(value)
        }
        Some(Stored::Removed) | None => None,
    };
    value.ok_or_else(|| {
        let fault = damaged(backend, "a value does not match its checksum");
        backend.note_damage(&fault);
        fault
    })
}

fn open_trees(backend: &Backend, which: usize) -> Result<Rows, Fault> {
    let [rows, parts] = TREES[which];
    backend.run(|db| Ok(Rows { rows: db.open_tree(rows)?, parts: db.open_tree(parts)? }))
}

fn drop_trees(backend: &Backend, which: usize) -> Result<(), Fault> {
    backend.run(|db| TREES[which].iter().try_for_each(|name| db.drop_tree(name).map(drop)))
}

fn tree_rows<'a>(
    trees: &Rows,
    is_frozen: bool,
    range: (Bound<&[u8]>, Bound<&[u8]>),
    reverse: bool,
) -> StoredRows<'a> {
    let rows = trees.rows.range::<&[u8], _>(range);
    let read = move |row: sled::Result<_>| match row {
        Ok((key, value)) => Ok(StoredRow::Tree { key, value, is_frozen }),
        Err(error) => Err(ReadError::Tree(error)),
    };
    if reverse { Box::new(rows.rev().map(read)) } else { Box::new(rows.map(read)) }
}

fn file_row(row: Result<RowOfBlock, Fault>) -> Result<StoredRow, ReadError> {
    row.map(StoredRow::File).map_err(ReadError::File)
}

pub(crate) fn damaged(backend: &Backend, what: &str) -> Fault {
    Fault::Corrupt(format!("{}: {what}", backend.path().display()))
}
