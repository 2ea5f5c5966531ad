//! The finished rows of a state, in a fjall database.

use std::fs::File;
use std::ops::Bound::Included;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use fjall::config::{BlockSizePolicy, CompressionPolicy, PartitioningPolicy, PinningPolicy};
use fjall::{CompressionType, Keyspace, KeyspaceCreateOptions, OwnedWriteBatch, PersistMode};

use super::database::{DIRTY_FILE, mark_dirty};
use super::prefixes::{KeyRange, Prefixes};
use super::tally::Tally;
use crate::batch::KEY_BYTES_MAX;
use crate::fault::Fault;
use crate::fs::{io_fault, rewrite_all, sync_dirs};
use crate::layers::{Found, directed};
use crate::volume::{LocalVolume, Volume};

/// Its value is the [`LastFlush`], as three little-endian numbers. No row has a key of this length.
const LAST_FLUSH: [u8; KEY_BYTES_MAX + 1] = [0; _];
const CACHE_BYTES: u64 = 4 << 20;
/// Small, because a node has one for each shard.
const MEMTABLE_BYTES: u64 = 8 << 20;
const TABLE_BYTES: u64 = 8 << 20;
const BLOCK_BYTES: u32 = 8 << 10;
/// The longest wait for fjall's thread, which may have failed. The next write reports that.
const CATCH_UP_WAIT_MAX: Duration = Duration::from_millis(500);

/// The last flush that has changed the finished rows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct LastFlush {
    pub number: u64,
    /// The finished rows after it.
    pub tally: Tally,
}

#[derive(derive_more::Debug)]
#[debug("Finished({})", self.path.display())]
pub(super) struct Finished {
    rows: Keyspace,
    prefixes: Prefixes,
    db: fjall::Database,
    path: PathBuf,
}

impl Drop for Finished {
    /// Notices a failure of fjall's own thread.
    fn drop(&mut self) {
        let _ = self.db.persist(PersistMode::Buffer).map_err(|error| fault(&self.path, &error));
    }
}

impl Finished {
    /// Opens the database in `path`, or creates one in an empty directory.
    pub fn open(path: &Path) -> Result<Self, Fault> {
        let dirty = path.join(DIRTY_FILE);
        if dirty.exists() {
            rewrite_all(path)
                .and_then(|()| std::fs::remove_file(dirty))
                .map_err(|error| io_fault(path, &error))?;
        }
        // A killed process or a failed sync may have left a rename unsynced, and fjall now removes the files that it made obsolete.
        sync_dirs(path).map_err(|error| io_fault(path, &error))?;
        let opened = match Self::open_database(path) {
            Err(error @ fjall::Error::JournalRecovery(_)) => Self::open_without_last_batch(path, error),
            opened => opened,
        };
        opened.map_err(|error| fault(path, &error))
    }

    /// A power cut can leave the end of the last batch in fjall's journal without some sectors before it. fjall takes that for
    /// damage, and discards only a batch whose end is missing. So this clears the last byte of the end marker. The interrupted flush
    /// is then repeated from the state's own journal; if it was complete, the generation reports its loss.
    fn open_without_last_batch(path: &Path, error: fjall::Error) -> fjall::Result<Self> {
        let number = |path: &PathBuf| path.file_name()?.to_str()?.strip_suffix(".jnl")?.parse::<u64>().ok();
        let Some(newest) = LocalVolume.list(path)?.iter().filter_map(number).max() else { return Err(error) };
        let journal = path.join(format!("{newest}.jnl"));
        let bytes = std::fs::read(&journal)?;
        // Zeroes follow where the file was allocated in advance.
        let Some(last) = bytes.iter().rposition(|byte| *byte != 0) else { return Err(error) };
        let file = File::options().write(true).open(journal)?;
        file.write_all_at(&[0], last as u64)?;
        let opened = Self::open_database(path);
        if matches!(opened, Err(fjall::Error::JournalRecovery(_))) {
            // An earlier batch is damaged. The file stays as it was found.
            file.write_all_at(&bytes[last..=last], last as u64)?;
        }
        opened
    }

    fn open_database(path: &Path) -> fjall::Result<Self> {
        let options = || {
            let leveled = fjall::compaction::Leveled::default().with_table_target_size(TABLE_BYTES);
            KeyspaceCreateOptions::default()
                .max_memtable_size(MEMTABLE_BYTES)
                .compaction_strategy(std::sync::Arc::new(leveled))
                .data_block_size_policy(BlockSizePolicy::all(BLOCK_BYTES))
                .data_block_compression_policy(CompressionPolicy::all(CompressionType::Lz4))
                // Each read of a row that does not exist asks the filters. One that is too large for the cache would be read each time.
                .filter_block_partitioning_policy(PartitioningPolicy::all(false))
                .filter_block_pinning_policy(PinningPolicy::all(true))
                .index_block_pinning_policy(PinningPolicy::all(true))
        };
        let builder = fjall::Database::builder(path).cache_size(CACHE_BYTES).max_journaling_size(64 << 20);
        let db = builder.worker_threads(1).open()?;
        Ok(Self { rows: db.keyspace("rows", options)?, prefixes: Prefixes::new(), db, path: path.to_owned() })
    }

    fn may_have(&self, range: KeyRange<'_>) -> bool {
        self.prefixes.may_have(range, |tree| self.rows.range::<&[u8], _>(tree).next().is_some())
    }

    pub fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        if !self.may_have((Included(key), Included(key))) {
            return Ok(None);
        }
        Ok(self.rows.get(key).map_err(|error| fault(&self.path, &error))?.map(|value| value.to_vec()))
    }

    pub fn range(&self, range: KeyRange<'_>, reverse: bool) -> impl Iterator<Item = Found> {
        let rows = self.may_have(range).then(|| directed(self.rows.range::<&[u8], _>(range), reverse));
        rows.into_iter().flatten().filter_map(|row| match row.into_inner() {
            Ok((key, value)) => (*key != LAST_FLUSH).then(|| Ok((key.to_vec(), Some(value.to_vec())))),
            Err(error) => Some(Err(fault(&self.path, &error))),
        })
    }

    /// Sets and removes rows as part of a flush, atomically, and syncs them.
    pub fn write(&self, flush: LastFlush, changes: Vec<(&[u8], Option<&[u8]>)>) -> Result<(), Fault> {
        let mut batch = OwnedWriteBatch::with_capacity(self.db.clone(), changes.len() + 1);
        self.prefixes.add(&LAST_FLUSH);
        for (key, value) in changes {
            self.prefixes.add(key);
            match value {
                Some(value) => batch.insert(&self.rows, key, value),
                None => batch.remove(&self.rows, key),
            }
        }
        let numbers = [flush.number, flush.tally.rows, flush.tally.sum];
        batch.insert(&self.rows, LAST_FLUSH.as_slice(), numbers.map(u64::to_le_bytes).concat());
        batch.durability(Some(PersistMode::SyncAll)).commit().map_err(|error| fault(&self.path, &error))
    }

    /// Waits until the rows in memory are few again. fjall does not slow down a writer while its thread compacts, so one that never
    /// pauses would fill ten times the memory.
    pub fn let_catch_up(&self) {
        let until = Instant::now() + CATCH_UP_WAIT_MAX;
        while self.db.write_buffer_size() > MEMTABLE_BYTES * 3 / 2 && Instant::now() < until {
            std::thread::sleep(Duration::from_millis(2));
        }
    }

    /// The flush that was written last; zeroes if there is none.
    pub fn last_flush(&self) -> Result<LastFlush, Fault> {
        let bytes = self.get(&LAST_FLUSH)?.unwrap_or_default();
        let (&[number, rows, sum], []) = bytes.as_chunks() else { return Ok(LastFlush::default()) };
        let [number, rows, sum] = [number, rows, sum].map(u64::from_le_bytes);
        Ok(LastFlush { number, tally: Tally { rows, sum } })
    }

    /// Approximate size on disk, in bytes. The file of fjall's journal is sparse, and so has a misleading length.
    pub fn size(&self) -> u64 {
        self.rows.disk_space() + self.db.write_buffer_size()
    }
}

/// Converts an error. After one of the disk, the files are written again when they are opened next.
fn fault(path: &Path, error: &fjall::Error) -> Fault {
    let causes = std::iter::successors(Some(error as &dyn std::error::Error), |error| error.source());
    let fault = match (error, causes.filter_map(|cause| cause.downcast_ref::<std::io::Error>()).next()) {
        (_, Some(cause)) if cause.kind() != std::io::ErrorKind::NotFound => io_fault(path, cause),
        (fjall::Error::Poisoned, _) => {
            Fault::Io(format!("{}: Input/output error in the background", path.display()))
        }
        (fjall::Error::Locked, _) => {
            return Fault::Io(format!("{} is open in another process", path.display()));
        }
        (error, _) => Fault::Corrupt(format!("{}: {error}", path.display())),
    };
    mark_dirty(path, &fault);
    fault
}
