//! The interface of a replica's state.

use std::any::Any;
use std::fmt::Debug;
use std::ops::Bound;

use crate::batch::{Batch, Row};
use crate::fault::Fault;
use crate::pin::Pin;

/// [`State::replace`] stages so many bytes at a time. The small rows of an index take ten times as much memory on their way.
const STAGED_BYTES: usize = 1 << 20;

/// Rows that are to replace a state: see [`State::stage`]. Dropping it discards them.
pub trait Staged: Any + Debug + Send + Sync {
    /// Adds rows. They are on disk when this returns, if the state is.
    ///
    /// # Errors
    /// If the disk fails.
    fn add(&mut self, rows: Vec<Row>) -> Result<(), Fault>;
}

/// An ordered map of bytes. Supports one writer and any number of readers. Every method fails if the disk does.
pub trait State: Send + Sync + 'static {
    /// The value of `key`.
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault>;

    /// At most `limit` rows between two keys, in ascending order, or descending if `reverse`.
    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault>;

    /// Applies `batch` atomically. Visible at once, on disk after [`State::flush`].
    ///
    /// # Errors
    /// Also if a key is longer than 384 bytes. Nothing of the batch is visible then.
    fn commit(&self, batch: Batch) -> Result<(), Fault>;

    /// Returns once all previous commits are on disk.
    fn flush(&self) -> Result<(), Fault>;

    /// Approximate number of bytes in memory that are not flushed.
    fn unflushed_bytes(&self) -> usize {
        0
    }

    /// The fault that made the state fail, if any. All operations fail until it is reopened.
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
    fn reopen(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// Carries out a step of rewriting the state, so that its files keep no bytes of rows whose change or removal was flushed
    /// before the first step. Returns whether another step follows. Operations continue meanwhile, and also after a fault,
    /// unless [`State::health`] tells otherwise.
    fn vacuum(&self, is_first_step: bool) -> Result<bool, Fault> {
        let _ = is_first_step;
        Ok(false)
    }

    /// Reads the next `limit` rows on disk, and returns whether another step follows. The last step of a pass checks that the rows
    /// were exactly those that were flushed. Operations continue between the steps, and all callers share one pass.
    fn verify(&self, limit: usize) -> Result<bool, Fault> {
        let _ = limit;
        Ok(false)
    }

    /// Size on disk, in bytes.
    fn size(&self) -> u64;

    /// Pins the current rows from `from` on, to be read with [`State::pinned`] while commits continue. `None` if the
    /// implementation does not support it.
    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        let _ = from;
        None
    }

    /// The next rows of a pin of this state, in key order, about `limit` (at least 1) of them, or none where many were
    /// added since. `None` after the last.
    ///
    /// # Errors
    /// Also if the state was replaced since. [`Fault::Corrupt`] instead of the final `None` if the rows were not exactly those that
    /// were committed: a copy is good only when it has got to the end.
    fn pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        let _ = (pin, limit);
        Err(Fault::Io("this state does not support pins".to_owned()))
    }

    /// Begins to collect rows that will replace this state, which stays in use meanwhile.
    fn stage(&self) -> Result<Box<dyn Staged>, Fault> {
        Err(Fault::Io("this state cannot be replaced".to_owned()))
    }

    /// Replaces the whole state by the rows of its latest stage: atomically, also in a crash. On disk when this returns. The
    /// caller ensures that nothing is committed meanwhile.
    fn install(&self, staged: Box<dyn Staged>) -> Result<(), Fault> {
        let _ = staged;
        Err(discarded())
    }

    /// Stages `rows` and installs them.
    ///
    /// # Errors
    /// Also the first one that `rows` yields.
    fn replace(&self, rows: &mut dyn Iterator<Item = Result<Row, Fault>>) -> Result<(), Fault> {
        let mut staged = self.stage()?;
        let mut part = Vec::new();
        let mut bytes = 0;
        for row in rows {
            let row = row?;
            bytes += row.0.len() + row.1.len();
            part.push(row);
            if bytes >= STAGED_BYTES {
                staged.add(std::mem::take(&mut part))?;
                bytes = 0;
            }
        }
        staged.add(part)?;
        self.install(staged)
    }
}

/// The stage as the type that a state has made.
pub(crate) fn own_stage<T: Staged>(staged: Box<dyn Staged>) -> Result<Box<T>, Fault> {
    (staged as Box<dyn Any>).downcast().map_err(|_| discarded())
}

pub(crate) fn discarded() -> Fault {
    Fault::Io("the staged rows were discarded".to_owned())
}
