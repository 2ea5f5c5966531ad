//! Limits how many states of this process are written at the same time.
//!
//! Each write takes a thread, and each thread keeps memory of its own. Hundreds of groups flush at the same moment after they are
//! created, and after each command that all shards get. They share one disk, so more threads would not finish sooner.

use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::task::JoinError;

const AT_ONCE: usize = 8;

static PERMITS: Semaphore = Semaphore::const_new(AT_ONCE);

/// Allows one write. Its holder must not wait for another one.
pub(crate) struct WritePermit(SemaphorePermit<'static>);

impl WritePermit {
    /// Permits are given in the order of the calls.
    pub(crate) async fn acquire() -> Self {
        Self(PERMITS.acquire().await.expect("the semaphore is never closed"))
    }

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
        for _ in 0..AT_ONCE {
            assert!(WritePermit::acquire().await.run::<()>(|| panic!("requested panic")).await.is_err());
        }
        let write = || {
            let running = RUNNING.fetch_add(1, Ordering::SeqCst) + 1;
            std::thread::sleep(Duration::from_millis(20));
            RUNNING.fetch_sub(1, Ordering::SeqCst);
            running
        };
        let writes = (0..4 * AT_ONCE).map(|_| async move { WritePermit::acquire().await.run(write).await });
        for running in join_all(writes).await {
            assert!(running.unwrap() <= AT_ONCE);
        }
    }
}
