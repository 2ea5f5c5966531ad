//! Limits how many states of a node are written at the same time.
//!
//! Each write takes a thread, and each thread keeps memory of its own. Hundreds of groups flush at the same moment after they are
//! created, and after each command that all shards get. They share one disk, so more threads would not finish sooner.

use std::sync::Arc;

use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinError;

const AT_ONCE: usize = 8;

/// The permits to write states to one disk. Clones share them.
#[derive(Debug, Clone)]
pub struct WritePermits(Arc<Semaphore>);

impl Default for WritePermits {
    fn default() -> Self {
        Self(Arc::new(Semaphore::new(AT_ONCE)))
    }
}

impl WritePermits {
    /// Permits are given in the order of the calls.
    pub(crate) async fn acquire(&self) -> WritePermit {
        WritePermit(Arc::clone(&self.0).acquire_owned().await.expect("the semaphore is never closed"))
    }
}

/// Allows one write. Its holder must not wait for another one.
pub(crate) struct WritePermit(OwnedSemaphorePermit);

impl WritePermit {
    /// Runs `write` on a thread that may block.
    ///
    /// # Errors
    /// When `write` panics.
    pub(crate) async fn run<T: Send + 'static>(
        self,
        write: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, JoinError> {
        let Self(permit) = self;
        crate::blocking::spawn(move || {
            // The write continues when its caller stops waiting.
            let _permit = permit;
            write()
        })
        .await
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};
    use std::time::Duration;

    use futures::future::join_all;

    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn few_writes_run_at_once_and_those_that_panic_return_their_permits() {
        static RUNNING: AtomicUsize = AtomicUsize::new(0);
        let permits = &WritePermits::default();
        for _ in 0..AT_ONCE {
            assert!(permits.acquire().await.run::<()>(|| panic!("requested panic")).await.is_err());
        }
        let write = || {
            let running = RUNNING.fetch_add(1, Ordering::SeqCst) + 1;
            std::thread::sleep(Duration::from_millis(20));
            RUNNING.fetch_sub(1, Ordering::SeqCst);
            running
        };
        let writes = (0..4 * AT_ONCE).map(|_| async move { permits.acquire().await.run(write).await });
        for running in join_all(writes).await {
            assert!(running.unwrap() <= AT_ONCE);
        }
    }
}
