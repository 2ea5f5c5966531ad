//! The sorted files of a state.
//!
//! - The base file, `sorted.N`, is the result of the last compaction, or has the rows of a snapshot. These are in `staged` until it
//!   is installed.
//! - Added files, `added.N`, have the new rows of large flushes. sled copies a page for each row that it inserts, which costs many times
//!   as much as appending the row to a file.
//!
//! No key is in two files: a row is only added if no layer has its key, and its later changes go to the trees. So files have no order
//! among themselves and no marks of removed rows, and any of them can be merged.

use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use crate::fault::Fault;
use crate::fs::{io_fault, remove_if_exists, sync_dir};
use crate::layers::{Keyed, Union};
use crate::sorted::{BlockCache, HashedKey, RowOfBlock, SortedFile, Writer};

const BASE_PREFIX: &str = "sorted.";
const ADDED_PREFIX: &str = "added.";
const STAGED: &str = "staged";

/// An open file, and the number in its name.
pub(crate) type Numbered = (u64, Arc<SortedFile>);

/// The files of a state at one time. Changes return another set.
#[derive(Debug, Clone)]
pub(crate) struct Files {
    dir: PathBuf,
    base: Option<Numbered>,
    added: Vec<Numbered>,
    /// The highest number that an added file has had since the state was opened.
    last_added: Arc<AtomicU64>,
    cache: Arc<BlockCache>,
}

impl Keyed for RowOfBlock {
    fn key(&self) -> Option<&[u8]> {
        Some(self.key())
    }
}

impl Files {
    /// Opens the files with these numbers.
    pub(crate) fn open(dir: &Path, base: Option<u64>, added: &[u64]) -> Result<Self, Fault> {
        let (dir, last_added, cache) = (dir.to_owned(), Arc::default(), Arc::default());
        let mut files = Self { dir, base: None, added: Vec::new(), last_added, cache };
        if let Some(number) = base {
            files = files.with_base(number)?;
        }
        added.iter().try_fold(files, |files, number| files.with_added(*number))
    }

    /// Whether a file of this name is a sorted file.
    pub(crate) fn is_name(name: &str) -> bool {
        name.starts_with(BASE_PREFIX) || name.starts_with(ADDED_PREFIX)
    }

    pub(crate) fn base(&self) -> Option<&Numbered> {
        self.base.as_ref()
    }

    pub(crate) fn added(&self) -> &[Numbered] {
        &self.added
    }

    /// All files, the latest first.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &SortedFile> {
        self.added.iter().rev().chain(&self.base).map(|(_, file)| &**file)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.base.is_none() && self.added.is_empty()
    }

    /// Size on disk, in bytes.
    pub(crate) fn size(&self) -> u64 {
        self.iter().map(SortedFile::size).sum()
    }

    /// The age of the oldest file.
    pub(crate) fn age(&self) -> Duration {
        self.iter().map(SortedFile::age).max().unwrap_or_default()
    }

    /// Whether a file may have a row. If not, none has it.
    pub(crate) fn may_contain(&self, key: &[u8]) -> bool {
        let key = HashedKey::new(key);
        self.iter().any(|file| file.may_contain(key))
    }

    /// [`Self::may_contain`] for many keys in ascending order, which need no search each.
    pub(crate) fn ascending_filter(&self) -> impl FnMut(&[u8]) -> bool {
        let mut filters: Vec<_> = self.iter().map(SortedFile::ascending_filter).collect();
        move |key| {
            let key = HashedKey::new(key);
            filters.iter_mut().any(|may_contain| may_contain(key))
        }
    }

    pub(crate) fn get(&self, key: &[u8]) -> Result<Option<RowOfBlock>, Fault> {
        let key = HashedKey::new(key);
        self.iter().find_map(|file| file.get(key).transpose()).transpose()
    }

    /// The rows between two keys, in ascending order, or descending if `reverse`.
    pub(crate) fn range<'a>(
        &'a self,
        from: Bound<&'a [u8]>,
        to: Bound<&'a [u8]>,
        reverse: bool,
    ) -> impl Iterator<Item = Result<RowOfBlock, Fault>> {
        let files = self.iter().filter(move |file| file.may_overlap(from, to));
        Union::new(files.map(move |file| file.range(from, to, reverse)), reverse)
    }

    /// Begins the next base file. Returns its number.
    pub(crate) fn create_base(&self) -> Result<(u64, Writer), Fault> {
        let number = self.next_base();
        Ok((number, Writer::create(&self.path(BASE_PREFIX, number))?))
    }

    fn next_base(&self) -> u64 {
        self.base.as_ref().map_or(0, |(number, _)| *number) + 1
    }

    /// Begins the file of staged rows.
    pub(crate) fn create_staged(&self) -> Result<Writer, Fault> {
        Writer::create(&self.dir.join(STAGED))
    }

    /// Removes the file of staged rows, if there is one.
    pub(crate) fn remove_staged(&self) -> Result<(), Fault> {
        remove_if_exists(&self.dir.join(STAGED)).map_err(|error| io_fault(&self.dir, &error))
    }

    /// With the file of staged rows only. It becomes the next base file, so no compaction may be in progress.
    pub(crate) fn replaced_by_staged(&self) -> Result<Self, Fault> {
        let number = self.next_base();
        let renamed = std::fs::rename(self.dir.join(STAGED), self.path(BASE_PREFIX, number));
        renamed.and_then(|()| sync_dir(&self.dir)).map_err(|error| io_fault(&self.dir, &error))?;
        self.emptied().with_base(number)
    }

    /// Writes a file that can be added, with the rows that `fill` adds. Returns its number when it is on disk.
    pub(crate) fn write_added(
        &self,
        fill: impl FnOnce(&mut Writer) -> Result<(), Fault>,
    ) -> Result<u64, Fault> {
        let number = self.last_added.fetch_add(1, Ordering::Relaxed) + 1;
        let mut writer = Writer::create(&self.path(ADDED_PREFIX, number))?;
        match fill(&mut writer) {
            Ok(()) => writer.finish().map(|()| number),
            Err(fault) => {
                writer.discard();
                Err(fault)
            }
        }
    }

    /// With another base file.
    pub(crate) fn with_base(self, number: u64) -> Result<Self, Fault> {
        Ok(Self { base: Some(self.open_file(BASE_PREFIX, number)?), ..self })
    }

    /// With one more added file.
    pub(crate) fn with_added(mut self, number: u64) -> Result<Self, Fault> {
        self.added.push(self.open_file(ADDED_PREFIX, number)?);
        self.last_added.fetch_max(number, Ordering::Relaxed);
        Ok(self)
    }

    /// Without these added files. They stay on disk.
    pub(crate) fn without(mut self, merged: &[Numbered]) -> Self {
        self.added.retain(|(number, _)| merged.iter().all(|(merged, _)| merged != number));
        self
    }

    /// Without any file. They stay on disk.
    pub(crate) fn emptied(&self) -> Self {
        Self { base: None, added: Vec::new(), ..self.clone() }
    }

    fn open_file(&self, prefix: &str, number: u64) -> Result<Numbered, Fault> {
        Ok((number, Arc::new(SortedFile::open(&self.path(prefix, number), Arc::clone(&self.cache))?)))
    }

    fn path(&self, prefix: &str, number: u64) -> PathBuf {
        self.dir.join(format!("{prefix}{number}"))
    }
}

/// The rows of some files from a key on, in ascending order.
pub(crate) fn rows_of<'a>(
    files: &'a [Numbered],
    from: Bound<&'a [u8]>,
) -> impl Iterator<Item = Result<RowOfBlock, Fault>> {
    Union::new(files.iter().map(move |(_, file)| file.range(from, Bound::Unbounded, false)), false)
}

/// Removes files that were merged. Readers that have them open can go on.
pub(crate) fn remove(merged: &[Numbered]) {
    for (_, file) in merged {
        // Otherwise the next compaction or opening removes it.
        let _ = remove_if_exists(file.path());
    }
}
