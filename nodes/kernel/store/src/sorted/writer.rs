//! Writes a file of sorted rows.

use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};

use super::block::append;
use super::index::{Index, Place};
use super::{BLOCK_BYTES, MAGIC, SortedFile, filter};
use crate::fault::Fault;
use crate::fs::{io_fault, remove_if_exists, sync_dir};

const COMPRESSION_LEVEL: i32 = 1;
const BUFFER_BYTES: usize = 256 << 10;
/// Written data is synced after so many bytes: one large sync at the end would delay other writers of the disk.
const SYNC_BYTES: u64 = 2 << 20;

/// A file that is being written. Rows are added in the order of their keys.
#[derive(Debug)]
pub(crate) struct Writer {
    path: PathBuf,
    file: BufWriter<File>,
    offset: u64,
    synced: u64,
    index: Index,
    /// The rows of the next block, its first key, and the hashes of all its keys.
    rows: Vec<u8>,
    first_key: Vec<u8>,
    hashes: Vec<u32>,
    /// Where the next block ends if more rows follow.
    cut: Option<Cut>,
}

/// A place between two rows. Blocks are cut there only when half a block follows, so that none becomes small because the next one is
/// copied.
#[derive(Debug)]
struct Cut {
    bytes: usize,
    keys: usize,
    next_key: Vec<u8>,
}

impl Writer {
    /// Replaces the file if it exists. One that is open can still be read.
    pub(crate) fn create(path: &Path) -> Result<Self, Fault> {
        let file = remove_if_exists(path).and_then(|()| File::create_new(path));
        let file = file.map_err(|error| io_fault(path, &error))?;
        Ok(Self {
            path: path.to_owned(),
            file: BufWriter::with_capacity(BUFFER_BYTES, file),
            offset: 0,
            synced: 0,
            index: Index::default(),
            rows: Vec::new(),
            first_key: Vec::new(),
            hashes: Vec::new(),
            cut: None,
        })
    }

    /// Bytes that were written.
    pub(crate) fn written(&self) -> u64 {
        self.offset
    }

    pub(crate) fn add(&mut self, key: &[u8], value: &[u8]) -> Result<(), Fault> {
        while !self.rows.is_empty() && self.rows.len() + key.len() + value.len() > BLOCK_BYTES * 3 / 2 {
            self.end_block()?;
        }
        if self.rows.is_empty() {
            self.first_key = key.to_vec();
        } else if self.rows.len() >= BLOCK_BYTES && self.cut.is_none() {
            self.cut = Some(Cut { bytes: self.rows.len(), keys: self.hashes.len(), next_key: key.to_vec() });
        }
        append(&mut self.rows, key, value);
        self.hashes.push(filter::hash(key));
        Ok(())
    }

    /// Adds all rows of a block of `from`, given as it is stored.
    pub(crate) fn copy(&mut self, from: &SortedFile, block: usize, stored: &[u8]) -> Result<(), Fault> {
        self.end_last_block()?;
        let place = Place { offset: self.offset, ..from.index().place(block) };
        self.index.push(place, from.index().first_key(block), from.index().filter(block));
        self.write(stored)
    }

    fn end_last_block(&mut self) -> Result<(), Fault> {
        self.cut = None;
        if self.rows.is_empty() { Ok(()) } else { self.end_block() }
    }

    /// Writes the rows up to the cut, or all of them if there is none.
    fn end_block(&mut self) -> Result<(), Fault> {
        let cut = self.cut.take();
        let (bytes, keys) =
            cut.as_ref().map_or((self.rows.len(), self.hashes.len()), |cut| (cut.bytes, cut.keys));
        let rows = &self.rows[..bytes];
        let stored =
            zstd::bulk::compress(rows, COMPRESSION_LEVEL).map_err(|error| io_fault(&self.path, &error))?;
        let length = |bytes: &[u8]| {
            u32::try_from(bytes.len()).map_err(|_| Fault::Io("a row is longer than 4 GiB".to_owned()))
        };
        let place = Place {
            offset: self.offset,
            length: length(&stored)?,
            rows_length: length(rows)?,
            sum: crc32fast::hash(&stored),
        };
        self.index.push(place, &self.first_key, &filter::build(&self.hashes[..keys]));
        self.rows.drain(..bytes);
        self.hashes.drain(..keys);
        self.first_key = cut.map(|cut| cut.next_key).unwrap_or_default();
        self.write(&stored)
    }

    fn write(&mut self, bytes: &[u8]) -> Result<(), Fault> {
        self.offset += bytes.len() as u64;
        let written = self.file.write_all(bytes).and_then(|()| {
            if self.offset - self.synced >= SYNC_BYTES {
                self.synced = self.offset;
                self.file.flush()?;
                self.file.get_ref().sync_data()?;
            }
            Ok(())
        });
        written.map_err(|error| io_fault(&self.path, &error))
    }

    /// Completes the file. It is on disk when this returns, and removed if that fails.
    pub(crate) fn finish(mut self) -> Result<(), Fault> {
        self.write_end().inspect_err(|_| self.discard())
    }

    /// Gives up, and removes the incomplete file: the disk may be full.
    pub(crate) fn discard(self) {
        // Otherwise the next compaction or opening removes it.
        let _ = remove_if_exists(&self.path);
    }

    fn write_end(&mut self) -> Result<(), Fault> {
        self.end_last_block()?;
        let index = std::mem::take(&mut self.index);
        let mut end = self.offset.to_le_bytes().to_vec();
        end.extend_from_slice(&crc32fast::hash(index.bytes()).to_le_bytes());
        end.extend_from_slice(MAGIC);
        self.write(index.bytes())?;
        self.write(&end)?;
        let synced = self.file.flush().and_then(|()| self.file.get_ref().sync_all());
        let dir = self.path.parent().unwrap_or(&self.path);
        synced.and_then(|()| sync_dir(dir)).map_err(|error| io_fault(&self.path, &error))
    }
}
