//! Immutable files of sorted, compressed rows, like LevelDB's SSTables: see [`crate::files`].
//!
//! Parts of a file:
//! - blocks of about [`BLOCK_BYTES`] of rows, each compressed by itself. A row: `key length u16 | value length u32 | key |
//!   value`;
//! - the index, with one entry a block: `offset u64 | stored length u32 | length u32 | crc32 of the stored block u32 | key
//!   length u16 | filter length u16 | first key | filter`. The filter (see [`filter`]) tells which keys the block lacks;
//! - the end: `offset of the index u64 | crc32 of the index u32 | magic 8`.
//!
//! All little-endian. The index is in memory while the file is open.

mod block;
mod cache;
mod file;
mod filter;
mod index;
mod writer;

pub(crate) use block::{Block, RowOfBlock};
pub(crate) use cache::BlockCache;
pub(crate) use file::SortedFile;
pub(crate) use filter::HashedKey;
pub(crate) use writer::Writer;

const MAGIC: &[u8; 8] = b"aubsort1";
const END_BYTES: usize = 20;
/// Rows of a block, in bytes. A larger row has a block of its own.
const BLOCK_BYTES: usize = 16 << 10;
