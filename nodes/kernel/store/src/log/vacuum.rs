//! Removes the bytes of purged entries from the disk.

use std::sync::PoisonError;

use super::NodeLog;
use crate::fault::Fault;

/// Flushes in a row that may free no row: the first ones only fetch records.
const IDLE_FLUSHES_MAX: u32 = 16;

impl NodeLog {
    /// Moves all live records to new files, and deletes the old files. Writes continue meanwhile. Blocks.
    ///
    /// # Errors
    /// If the log has failed.
    pub fn vacuum(&self) -> Result<(), Fault> {
        let _one = self.reopening.lock().unwrap_or_else(PoisonError::into_inner);
        self.sync()?;
        self.shared.storage.seal()?;
        let before = {
            let mut state = self.shared.lock();
            // The next row may be on its way to an old file.
            state.relocated_before = state.index.next_row() + 1;
            state.relocated_before
        };
        let tail = self.flush_until(before);
        self.shared.lock().relocated_before = 0;
        self.shared.storage.remove_before(tail?)
    }

    /// Flushes until no row before `before` is needed. Returns the oldest row that is.
    fn flush_until(&self, before: u64) -> Result<u64, Fault> {
        let mut known = 0;
        let mut idle = 0;
        loop {
            let (tail, _) = self.shared.lock().index.row_range();
            if tail >= before {
                return Ok(tail);
            }
            idle = if tail == known { idle + 1 } else { 0 };
            if idle > IDLE_FLUSHES_MAX {
                return Err(Fault::Io(format!("row {tail} of the log cannot be relocated")));
            }
            known = tail;
            self.sync()?;
        }
    }
}
