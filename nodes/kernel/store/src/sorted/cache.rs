//! The decompressed blocks that a state keeps in memory, of all its files.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};

use quick_cache::Weighter;
use quick_cache::sync::Cache;

use super::{BLOCK_BYTES, Block};

const CACHE_BYTES: u64 = 4 << 20;

/// The id of a file, and the number of a block in it.
type Key = (u64, usize);

#[derive(Debug, Default)]
pub(crate) struct BlockCache {
    /// Created on first use: most states have no files.
    blocks: OnceLock<Cache<Key, Arc<Block>, Weight>>,
    files: AtomicU64,
}

#[derive(Debug, Clone)]
struct Weight;

impl Weighter<Key, Arc<Block>> for Weight {
    fn weight(&self, _: &Key, block: &Arc<Block>) -> u64 {
        block.bytes() as u64
    }
}

impl BlockCache {
    /// The id for a file that is being opened. Names of files can be used again; ids are not.
    pub(super) fn next_file(&self) -> u64 {
        self.files.fetch_add(1, Ordering::Relaxed)
    }

    pub(super) fn get(&self, key: Key) -> Option<Arc<Block>> {
        self.blocks.get()?.get(&key)
    }

    pub(super) fn insert(&self, key: Key, block: Arc<Block>) {
        let create = || Cache::with_weighter(CACHE_BYTES as usize / BLOCK_BYTES, CACHE_BYTES, Weight);
        self.blocks.get_or_init(create).insert(key, block);
    }

    /// Removes the blocks of a file that is closed.
    pub(super) fn remove_file(&self, file: u64) {
        if let Some(blocks) = self.blocks.get() {
            blocks.retain(|(of, _), _| *of != file);
        }
    }
}
