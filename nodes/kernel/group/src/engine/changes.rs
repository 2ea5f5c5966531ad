//! Wakes long polls when the state changes: after each batch, or only after those that change the row they depend on. With many
//! waiting calls, most batches affect at most one.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use store::Batch;
use tokio::sync::watch;

use crate::keyspace::RowKey;

/// The rows that long polls wait for.
#[derive(Default)]
pub(super) struct AwaitedRows(Mutex<HashMap<RowKey, watch::Sender<()>>>);

impl AwaitedRows {
    pub fn subscribe(&self, row: RowKey) -> RowChanges<'_> {
        let mut rows = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let changes = rows.entry(row.clone()).or_default().subscribe();
        RowChanges { changes, row, awaited: self }
    }

    /// The waiters for rows of the batch, to be woken when it is committed.
    pub fn changed_by(&self, batch: &Batch) -> Vec<watch::Sender<()>> {
        let rows = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if rows.is_empty() {
            return Vec::new();
        }
        batch.rows.iter().filter_map(|(key, _)| rows.get(key.as_slice()).cloned()).collect()
    }

    /// The waiters for any row.
    pub fn all(&self) -> Vec<watch::Sender<()>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).values().cloned().collect()
    }
}

/// The changes of one row since this was made.
pub(super) struct RowChanges<'a> {
    changes: watch::Receiver<()>,
    row: RowKey,
    awaited: &'a AwaitedRows,
}

impl RowChanges<'_> {
    pub async fn next(&mut self) {
        // The sender stays in the map while this exists.
        let _ = self.changes.changed().await;
    }
}

impl Drop for RowChanges<'_> {
    fn drop(&mut self) {
        let mut rows = self.awaited.0.lock().unwrap_or_else(PoisonError::into_inner);
        if rows.get(&self.row).is_some_and(|sender| sender.receiver_count() == 1) {
            rows.remove(&self.row);
        }
    }
}

/// Wakes all of them.
pub(super) fn wake(waiting: &[watch::Sender<()>]) {
    for sender in waiting {
        sender.send_replace(());
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    #[test]
    fn only_changes_of_the_row_wake_those_who_wait_for_it() {
        let awaited = AwaitedRows::default();
        let batch = |key: &[u8]| Batch { rows: vec![(key.to_vec(), None)] };
        let mut first = awaited.subscribe(vec![1]);
        let mut second = awaited.subscribe(vec![1]);
        wake(&awaited.changed_by(&batch(&[2])));
        assert_eq!(first.next().now_or_never(), None);
        wake(&awaited.changed_by(&batch(&[1])));
        assert_eq!((first.next().now_or_never(), second.next().now_or_never()), (Some(()), Some(())));
        assert_eq!(first.next().now_or_never(), None, "once");
        drop(first);
        assert_eq!(awaited.all().len(), 1);
        drop(second);
        assert_eq!(awaited.all().len(), 0);
    }
}
