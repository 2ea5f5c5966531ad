//! Removes the outbox rows that are done. Tasks that end at about the same time share a log entry.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// The rows that are done and still in the outbox.
#[derive(Debug, Default)]
pub(crate) struct DoneRows {
    rows: Mutex<BTreeSet<u64>>,
    /// Held while an entry is proposed.
    proposing: tokio::sync::Mutex<()>,
}

impl DoneRows {
    /// Returns once `rows` are removed: after `delay`, so that others can share the entry. `propose` removes rows of the outbox: these, and those of the tasks that wait meanwhile.
    ///
    /// # Errors
    /// That of `propose`. The other tasks then propose their rows themselves.
    pub async fn remove<E, P>(
        &self,
        rows: &[u64],
        delay: Duration,
        propose: impl FnOnce(Vec<u64>) -> P,
    ) -> Result<(), E>
    where
        P: Future<Output = Result<(), E>>,
    {
        self.rows().extend(rows);
        if !delay.is_zero() {
            tokio::time::sleep(delay).await;
        }
        let _proposing = self.proposing.lock().await;
        let done: Vec<u64> = self.rows().iter().copied().collect();
        if !rows.iter().any(|row| done.binary_search(row).is_ok()) {
            // Removed by the entry of another task.
            return Ok(());
        }
        let proposed = propose(done.clone()).await;
        let removed = if proposed.is_ok() { &done } else { rows };
        self.rows().retain(|row| !removed.contains(row));
        proposed
    }

    fn rows(&self) -> MutexGuard<'_, BTreeSet<u64>> {
        self.rows.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;
    use futures::channel::oneshot;

    use super::*;

    #[test]
    fn tasks_that_wait_for_an_entry_share_the_next_one() {
        let done = DoneRows::default();
        let proposed = Mutex::new(Vec::new());
        let (committed, first_entry) = oneshot::channel();
        let propose = |rows: Vec<u64>| {
            proposed.lock().unwrap().push(rows);
            async { Ok::<_, ()>(()) }
        };
        let mut first = Box::pin(done.remove(&[4, 5], Duration::ZERO, |rows| {
            proposed.lock().unwrap().push(rows);
            first_entry.map(|result| result.unwrap())
        }));
        assert_eq!(first.as_mut().now_or_never(), None);
        let mut second = Box::pin(done.remove(&[9], Duration::ZERO, propose));
        let mut third = Box::pin(done.remove(&[7], Duration::ZERO, propose));
        assert_eq!((second.as_mut().now_or_never(), third.as_mut().now_or_never()), (None, None));
        committed.send(Ok::<_, ()>(())).unwrap();
        for task in [first.now_or_never(), second.now_or_never(), third.now_or_never()] {
            assert_eq!(task, Some(Ok(())));
        }
        assert_eq!(*proposed.lock().unwrap(), [vec![4, 5], vec![7, 9]]);
        assert!(done.rows().is_empty());
    }

    #[test]
    fn after_a_failure_each_task_proposes_its_own_rows() {
        let done = DoneRows::default();
        let (committed, first_entry) = oneshot::channel();
        let mut first =
            Box::pin(done.remove(&[1], Duration::ZERO, |_| first_entry.map(|result| result.unwrap())));
        assert_eq!(first.as_mut().now_or_never(), None);
        let mut second = Box::pin(done.remove(&[2], Duration::ZERO, |rows| async move { Err(rows) }));
        let mut third = Box::pin(done.remove(&[3], Duration::ZERO, |rows| async move { Err(rows) }));
        assert_eq!((second.as_mut().now_or_never(), third.as_mut().now_or_never()), (None, None));
        committed.send(Err(vec![1])).unwrap();
        assert_eq!(first.now_or_never(), Some(Err(vec![1])));
        assert_eq!(second.now_or_never(), Some(Err(vec![2, 3])));
        assert_eq!(third.now_or_never(), Some(Err(vec![3])));
        assert!(done.rows().is_empty());
    }
}
