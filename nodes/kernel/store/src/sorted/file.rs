//! Reads a file of sorted rows.

use std::fs::File;
use std::ops::{Bound, Range};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, SystemTime};

use super::index::Index;
use super::{Block, BlockCache, END_BYTES, HashedKey, MAGIC, RowOfBlock, filter};
use crate::fault::Fault;
use crate::fs::io_fault;
use crate::memory::is_empty;

/// A scan adds only its first blocks to the cache, so that a long one does not displace those that are read often.
const CACHED_OF_SCAN: usize = 2;

/// An open file.
#[derive(Debug)]
pub(crate) struct SortedFile {
    path: PathBuf,
    file: File,
    size: u64,
    written_at: SystemTime,
    index: Index,
    /// Known once the last block was read.
    last_key: OnceLock<Vec<u8>>,
    cache: Arc<BlockCache>,
    /// Its id in the cache.
    id: u64,
}

impl Drop for SortedFile {
    fn drop(&mut self) {
        self.cache.remove_file(self.id);
    }
}

impl SortedFile {
    /// Fails with [`Fault::Corrupt`] if the file is missing or damaged. Blocks are verified when they are read.
    pub(crate) fn open(path: &Path, cache: Arc<BlockCache>) -> Result<Self, Fault> {
        let failed = |error: std::io::Error| match error.kind() {
            std::io::ErrorKind::NotFound => Fault::Corrupt(format!("{} is missing", path.display())),
            _ => io_fault(path, &error),
        };
        let file = File::open(path).map_err(failed)?;
        let metadata = file.metadata().map_err(failed)?;
        let (size, written_at) = (metadata.len(), metadata.modified().map_err(failed)?);
        let damaged = || damaged(path, "its index");
        let end_at = size.checked_sub(END_BYTES as u64).ok_or_else(damaged)?;
        let mut end = [0; END_BYTES];
        file.read_exact_at(&mut end, end_at).map_err(failed)?;
        let (offset, rest) = end.split_first_chunk::<8>().ok_or_else(damaged)?;
        let offset = u64::from_le_bytes(*offset);
        let length = end_at.checked_sub(offset).filter(|_| rest[4..] == *MAGIC).ok_or_else(damaged)?;
        let mut index = vec![0; usize::try_from(length).map_err(|_| damaged())?];
        file.read_exact_at(&mut index, offset).map_err(failed)?;
        if crc32fast::hash(&index).to_le_bytes() != rest[..4] {
            return Err(damaged());
        }
        let index = Index::parse(index).ok_or_else(damaged)?;
        Ok(Self {
            path: path.to_owned(),
            file,
            size,
            written_at,
            index,
            last_key: OnceLock::new(),
            id: cache.next_file(),
            cache,
        })
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    pub(crate) fn size(&self) -> u64 {
        self.size
    }

    /// How long ago the file was written, by the wall clock.
    pub(crate) fn age(&self) -> Duration {
        self.written_at.elapsed().unwrap_or_default()
    }

    pub(super) fn index(&self) -> &Index {
        &self.index
    }

    /// The number of blocks.
    pub(crate) fn len(&self) -> usize {
        self.index.len()
    }

    /// The first key of a block, if there is such a block.
    pub(crate) fn first_key(&self, block: usize) -> Option<&[u8]> {
        (block < self.len()).then(|| self.index.first_key(block))
    }

    /// Whether the file may have a row. If not, it has none.
    pub(crate) fn may_contain(&self, key: HashedKey<'_>) -> bool {
        self.index.find(key).is_some()
    }

    /// [`Self::may_contain`] for keys in ascending order.
    pub(crate) fn ascending_filter(&self) -> impl FnMut(HashedKey<'_>) -> bool {
        let mut block = None;
        move |HashedKey { key, hash }| {
            let next = block.map_or(0, |block| block + 1);
            if self.first_key(next).is_some_and(|first| first <= key) {
                block = self.index.last_from(Bound::Included(key));
            }
            block.is_some_and(|block| filter::may_contain(self.index.filter(block), hash))
        }
    }

    pub(crate) fn get(&self, key: HashedKey<'_>) -> Result<Option<RowOfBlock>, Fault> {
        let Some(block) = self.index.find(key) else { return Ok(None) };
        let block = self.block(block, true)?;
        Ok(block.find(key.key).map(|row| RowOfBlock { block, row }))
    }

    /// Whether the file may have rows between two keys. If not, all its rows come before or after them.
    pub(crate) fn may_overlap(&self, from: Bound<&[u8]>, to: Bound<&[u8]>) -> bool {
        self.first_key(0).is_some_and(|first| !is_empty(Bound::Included(first), to))
            && self.last_key.get().is_none_or(|last| !is_empty(from, Bound::Included(last)))
    }

    /// The rows between two keys, in ascending order, or descending if `reverse`.
    pub(crate) fn range<'a>(&'a self, from: Bound<&'a [u8]>, to: Bound<&'a [u8]>, reverse: bool) -> Rows<'a> {
        let next = if reverse {
            self.index.last_from(to)
        } else {
            let from = match from {
                Bound::Unbounded => None,
                Bound::Included(key) | Bound::Excluded(key) => self.index.last_from(Bound::Included(key)),
            };
            (self.len() > 0).then_some(from.unwrap_or(0))
        };
        Rows { file: self, from, to, reverse, next, rows: None, blocks_read: 0 }
    }

    fn block(&self, number: usize, keep: bool) -> Result<Arc<Block>, Fault> {
        if let Some(block) = self.cache.get((self.id, number)) {
            return Ok(block);
        }
        let block = Arc::new(self.read(number)?);
        if number + 1 == self.len() {
            self.last_key.get_or_init(|| block.key(block.len() - 1).to_vec());
        }
        if keep {
            self.cache.insert((self.id, number), Arc::clone(&block));
        }
        Ok(block)
    }

    /// Reads a block that is not to be kept in memory.
    pub(crate) fn read(&self, number: usize) -> Result<Block, Fault> {
        let stored = self.read_stored(number)?;
        let rows = zstd::bulk::decompress(&stored, self.index.place(number).rows_length as usize);
        rows.ok().and_then(Block::parse).ok_or_else(|| damaged(&self.path, "a block"))
    }

    /// Reads a block as it is stored, and verifies it.
    pub(crate) fn read_stored(&self, number: usize) -> Result<Vec<u8>, Fault> {
        let place = self.index.place(number);
        let mut stored = vec![0; place.length as usize];
        self.file.read_exact_at(&mut stored, place.offset).map_err(|error| io_fault(&self.path, &error))?;
        if crc32fast::hash(&stored) == place.sum { Ok(stored) } else { Err(damaged(&self.path, "a block")) }
    }
}

fn damaged(path: &Path, what: &str) -> Fault {
    Fault::Corrupt(format!("{}: {what} is damaged", path.display()))
}

/// See [`SortedFile::range`].
pub(crate) struct Rows<'a> {
    file: &'a SortedFile,
    from: Bound<&'a [u8]>,
    to: Bound<&'a [u8]>,
    reverse: bool,
    /// The next block to read.
    next: Option<usize>,
    rows: Option<(Arc<Block>, Range<usize>)>,
    blocks_read: usize,
}

impl Iterator for Rows<'_> {
    type Item = Result<RowOfBlock, Fault>;

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            if let Some((block, rows)) = &mut self.rows
                && let Some(row) = if self.reverse { rows.next_back() } else { rows.next() }
            {
                return Some(Ok(RowOfBlock { block: Arc::clone(block), row }));
            }
            let number = self.next.take()?;
            self.blocks_read += 1;
            let block = match self.file.block(number, self.blocks_read <= CACHED_OF_SCAN) {
                Ok(block) => block,
                Err(fault) => return Some(Err(fault)),
            };
            let rows = block.between(self.from, self.to);
            self.next = if self.reverse {
                number.checked_sub(1).filter(|_| rows.start == 0)
            } else {
                Some(number + 1).filter(|next| *next < self.file.len() && rows.end == block.len())
            };
            self.rows = Some((block, rows));
        }
    }
}
