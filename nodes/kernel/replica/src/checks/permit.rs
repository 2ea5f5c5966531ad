//! Lets a node read for one check at a time.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use tokio::sync::OwnedMutexGuard;

/// The permit to read, which the replicas of a node share.
#[derive(Default)]
pub(crate) struct ReadPermit {
    lock: Arc<tokio::sync::Mutex<()>>,
    /// The counter of rows of the check that got the permit last.
    holder: Mutex<Arc<AtomicU64>>,
}

impl ReadPermit {
    /// Waits for the permit, for the check that counts its rows in `rows`.
    pub(super) async fn acquire(&self, rows: &Arc<AtomicU64>) -> OwnedMutexGuard<()> {
        let permit = Arc::clone(&self.lock).lock_owned().await;
        *self.holder.lock().unwrap_or_else(PoisonError::into_inner) = Arc::clone(rows);
        permit
    }

    /// The rows that the check with the permit has read, unless that is the one which counts in `rows`.
    pub(super) fn rows_of_other(&self, rows: &Arc<AtomicU64>) -> Option<u64> {
        let holder = self.holder.lock().unwrap_or_else(PoisonError::into_inner);
        (!Arc::ptr_eq(&holder, rows)).then(|| holder.load(Ordering::Relaxed))
    }
}
