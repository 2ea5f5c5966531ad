//! The interface of a replica's state.

use std::ops::Bound;
use std::sync::{Arc, Weak};

use crate::backend::Backend;
use crate::batch::{Batch, Row};
use crate::fault::Fault;
use crate::pin::Pin;

/// Rows per batch while a state is replaced.
pub(crate) const REPLACE_CHUNK_ROWS: usize = 1000;

/// Rows that are staged to replace a state: see [`State::stage`].
#[derive(Debug)]
pub struct Staged(pub(crate) Stage);

#[derive(Debug)]
pub(crate) enum Stage {
    /// Held in memory.
    Rows(Vec<Row>),
    /// Stored in the other trees of the state.
    Trees {
        backend: Weak<Backend>,
        number: u64,
        /// Exists as long as the rows may be installed.
        mark: Arc<()>,
    },
}

/// The first rows of a range: see [`State::scan_slice`].
#[derive(Debug, Default)]
pub struct Slice {
    /// All rows up to `end`, in the order of the scan. There may be none.
    pub rows: Vec<Row>,
    /// The key after which the next slice begins. `None` at the end of the range.
    pub end: Option<Vec<u8>>,
}

impl Slice {
    /// Of the rows that a scan with this limit has found.
    pub(crate) fn of(rows: Vec<Row>, limit: usize) -> Self {
        let end = rows.last().filter(|_| rows.len() == limit).map(|(key, _)| key.clone());
        Self { rows, end }
    }
}

/// An ordered map of bytes. Supports one writer and any number of readers.
pub trait State: Send + Sync + 'static {
    /// The value of `key`.
    ///
    /// # Errors
    /// If the store has failed.
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault>;

    /// At most `limit` rows between two keys, in ascending order, or descending if `reverse`.
    ///
    /// # Errors
    /// If the store has failed.
    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault>;

    /// As [`State::scan`], but ends early where many rows were removed, so that commits never wait long for it.
    ///
    /// # Errors
    /// If the store has failed.
    fn scan_slice(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Slice, Fault> {
        Ok(Slice::of(self.scan(from, to, limit, reverse)?, limit))
    }

    /// Applies `batch` atomically. Visible at once, on disk after [`State::flush`].
    ///
    /// # Errors
    /// If the disk fails, or a key is longer than 384 bytes. Nothing of the batch is visible then.
    fn commit(&self, batch: Batch) -> Result<(), Fault>;

    /// Returns once all previous commits are on disk.
    ///
    /// # Errors
    /// If the disk fails.
    fn flush(&self) -> Result<(), Fault>;

    /// Approximate number of bytes in memory that are not flushed.
    fn unflushed_bytes(&self) -> usize {
        0
    }

    /// Whether the state can be used.
    ///
    /// # Errors
    /// The fault that made the state fail. All operations fail until it is reopened.
    fn health(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// The first damage of stored data that was found since the state was opened, if any. Undamaged rows can be used
    /// further, unless [`State::health`] tells otherwise.
    fn damage(&self) -> Option<Fault> {
        None
    }

    /// Opens a state that has failed again, as it was flushed last: later commits are lost. Does nothing if it has not
    /// failed. The caller ensures that nothing is committed meanwhile.
    ///
    /// # Errors
    /// If the disk still fails, or the state is damaged.
    fn reopen(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// Shortens the next opening, which takes the longer the more was written since the last one. Does nothing if it would be short
    /// anyway. All operations wait meanwhile, for some tenths of a second: to be called while the state is not in use.
    ///
    /// # Errors
    /// If the disk fails.
    fn shorten_opening(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// Carries out a step of the work that keeps the state small on disk, if there is any to do, and returns whether more is left.
    /// Operations continue meanwhile. To be called after flushes. From the first call on, large flushes write files that later calls
    /// merge.
    ///
    /// # Errors
    /// If the disk fails or is full, or stored data is damaged. The state can be used further, unless [`State::health`] tells otherwise.
    fn compact(&self) -> Result<bool, Fault> {
        Ok(false)
    }

    /// Carries out a step of rewriting the state, so that its files keep no bytes of rows whose change or removal was flushed before
    /// the first step. That step gets `None`, and each later one the result of the previous one. Returns `None` at the end. Operations continue
    /// meanwhile.
    ///
    /// # Errors
    /// As [`State::compact`], or while a snapshot is being received.
    fn vacuum(&self, progress: Option<u64>) -> Result<Option<u64>, Fault> {
        let _ = progress;
        Ok(None)
    }

    /// Frees the memory that the state takes, if it was not used since the last call and all commits are flushed. The next use
    /// loads it again, which takes some milliseconds.
    ///
    /// # Errors
    /// If the disk fails.
    fn unload_if_unused(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// Whether the next use has to load the state first: see [`State::load`].
    fn is_unloaded(&self) -> bool {
        false
    }

    /// Loads an unloaded state, for callers that must not wait when they use it.
    ///
    /// # Errors
    /// If the disk fails, or the state is damaged.
    fn load(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// Reads the next rows, at most `limit`, to find damaged ones. Returns the key to continue after, or `None` at the end. Does not
    /// count as a use of the state, and reads nothing of an unloaded one.
    ///
    /// # Errors
    /// If a row is damaged, or the store has failed.
    fn verify(&self, from: Bound<&[u8]>, limit: usize) -> Result<Option<Vec<u8>>, Fault> {
        Ok(self.scan_slice(from, Bound::Unbounded, limit, false)?.end)
    }

    /// Size on disk, in bytes.
    fn size(&self) -> u64;

    /// Pins the current rows from `from` on, to be read with [`State::pinned`] while commits continue. `None` if the
    /// implementation does not support it.
    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        let _ = from;
        None
    }

    /// The next rows of a pin of this state, in key order, about `limit` (at least 1) of them, or none where many were removed.
    /// `None` after the last.
    ///
    /// # Errors
    /// If the store has failed, or the state was replaced since.
    fn pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        let _ = (pin, limit);
        Err(Fault::Io("this state does not support pins".to_owned()))
    }

    /// Stages rows that will replace this state later, while this state stays in use. On disk when this returns, if
    /// the state is on disk. Staging again discards the previously staged rows.
    ///
    /// # Errors
    /// The first error that `rows` yields, or an I/O error.
    fn stage(&self, rows: &mut dyn Iterator<Item = Result<Row, Fault>>) -> Result<Staged, Fault> {
        Ok(Staged(Stage::Rows(rows.collect::<Result<_, _>>()?)))
    }

    /// Replaces the whole state by the staged rows and `more`, as [`State::replace`] does.
    ///
    /// # Errors
    /// An I/O error, or if the rows were staged by another state or discarded.
    fn install(&self, staged: Staged, more: Vec<Row>) -> Result<(), Fault> {
        match staged.0 {
            Stage::Rows(rows) => self.replace(&mut rows.into_iter().chain(more).map(Ok)),
            Stage::Trees { .. } => Err(Fault::Io("the rows were staged by another state".to_owned())),
        }
    }

    /// Replaces the whole state by `rows`. On disk when this returns. The caller ensures that nothing is committed
    /// meanwhile. Unless the implementation states otherwise, a crash in between leaves a mixture.
    ///
    /// # Errors
    /// The first error that `rows` yields, or an I/O error.
    fn replace(&self, rows: &mut dyn Iterator<Item = Result<Row, Fault>>) -> Result<(), Fault> {
        loop {
            let old = self.scan(Bound::Unbounded, Bound::Unbounded, REPLACE_CHUNK_ROWS, false)?;
            if old.is_empty() {
                break;
            }
            self.commit(Batch { rows: old.into_iter().map(|(key, _)| (key, None)).collect() })?;
        }
        let mut batch = Batch::default();
        for row in rows {
            let (key, value) = row?;
            batch.put(key, value);
            if batch.rows.len() == REPLACE_CHUNK_ROWS {
                self.commit(std::mem::take(&mut batch))?;
            }
        }
        self.commit(batch)?;
        self.flush()
    }
}
