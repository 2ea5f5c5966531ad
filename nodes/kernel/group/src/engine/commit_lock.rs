//! The lock between a commit and the start of a read, by which a service's in-memory data is never older than a view.
//!
//! Both usually run on workers of the async runtime and take microseconds. A large commit, or a check of the in-memory data, holds
//! the lock for longer. Its waiters must not occupy workers meanwhile, or one group would stall all groups of the node.

use std::time::Duration;

use parking_lot::{RwLock, RwLockReadGuard, RwLockWriteGuard};
use tokio::runtime::{Handle, RuntimeFlavor};

/// How long a worker waits before it hands its other tasks to another thread. Longer than a time slice of the operating system,
/// so that a busy machine does not start a thread whenever a holder of the lock is preempted.
const PATIENCE: Duration = Duration::from_millis(20);

/// Exclusive for a commit, shared for reads.
#[derive(Default)]
pub(super) struct CommitLock(RwLock<()>);

impl CommitLock {
    pub fn write(&self) -> RwLockWriteGuard<'_, ()> {
        self.0.try_write_for(PATIENCE).unwrap_or_else(|| off_worker(|| self.0.write()))
    }

    pub fn read(&self) -> RwLockReadGuard<'_, ()> {
        self.0.try_read_for(PATIENCE).unwrap_or_else(|| off_worker(|| self.0.read()))
    }

    pub fn try_read(&self) -> Option<RwLockReadGuard<'_, ()>> {
        self.0.try_read()
    }
}

fn off_worker<T>(wait: impl FnOnce() -> T) -> T {
    match Handle::try_current().map(|runtime| runtime.runtime_flavor()) {
        Ok(RuntimeFlavor::MultiThread) => tokio::task::block_in_place(wait),
        _ => wait(),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, mpsc};

    use super::*;

    /// Whether the only worker of a runtime runs another task while `wait` waits for the lock that is `held`.
    fn worker_stays_free<G>(lock: &Arc<CommitLock>, held: G, wait: fn(&CommitLock)) -> bool {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).build().unwrap();
        let lock = Arc::clone(lock);
        let (sender, progress) = mpsc::channel();
        let other = sender.clone();
        runtime.spawn(async move {
            sender.send(()).unwrap();
            wait(&lock);
        });
        progress.recv().unwrap();
        runtime.spawn(async move { other.send(()) });
        let ran = progress.recv_timeout(Duration::from_secs(20)).is_ok();
        drop(held);
        ran
    }

    #[test]
    fn a_commit_that_waits_for_a_slow_read_leaves_the_worker_free() {
        let lock = Arc::new(CommitLock::default());
        assert!(worker_stays_free(&lock, lock.read(), |lock| drop(lock.write())));
    }

    #[test]
    fn a_read_that_waits_for_a_slow_commit_leaves_the_worker_free() {
        let lock = Arc::new(CommitLock::default());
        assert!(worker_stays_free(&lock, lock.write(), |lock| drop(lock.read())));
    }
}
