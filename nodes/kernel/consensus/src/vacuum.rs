//! Removes old versions of rows, and the entries that wrote them, from a replica.

use std::time::{Duration, Instant};

use store::Fault;

use crate::replica::Replica;

const POLL: Duration = Duration::from_millis(50);
/// A leader waits this long for its peers. Those that still lack entries then receive a snapshot.
const PEERS_MAX: Duration = Duration::from_secs(3);
const PURGE_MAX: Duration = Duration::from_secs(30);

impl Replica {
    /// Purges all entries that the log has now. Their bytes stay in its files until [`store::NodeLog::vacuum`].
    ///
    /// # Errors
    /// If the replica has stopped, or these entries are not applied in time. Safe to retry.
    pub async fn purge_whole_log(&self) -> Result<(), Fault> {
        // Not only the applied ones: the log frees whole batches.
        let last = self.status().last_log;
        // Long enough for a backup to ship them, unless it fails.
        tokio::time::sleep(self.inner.keep_for / 3).await;
        self.purge_through(last).await
    }

    /// Purges the entries up to `last`, whether or not a backup has shipped them.
    ///
    /// # Errors
    /// As [`Replica::purge_whole_log`].
    pub async fn purge_through(&self, last: Option<u64>) -> Result<(), Fault> {
        let begun = Instant::now();
        let trigger = self.inner.raft.trigger();
        loop {
            let status = self.status();
            // A new leader may have truncated the log.
            let last = last.min(status.last_log);
            if status.purged >= last {
                return Ok(());
            }
            if status.stopped.is_some() || begun.elapsed() > PURGE_MAX {
                return Err(Fault::Io("the log was not purged in time".to_owned()));
            }
            let peers_have_it = status.matched.values().all(|matched| *matched >= last);
            // An error means that the replica has stopped, which the next round sees.
            if status.snapshot < last {
                if status.applied >= last {
                    let _ = trigger.snapshot().await;
                }
            } else if peers_have_it || begun.elapsed() > PEERS_MAX {
                let _ = trigger.purge_log(last.unwrap_or_default()).await;
            }
            tokio::time::sleep(POLL).await;
        }
    }

    /// Rewrites the state: see [`store::State::vacuum`]. Leaves half of the time to other work.
    ///
    /// # Errors
    /// If the replica has stopped, or its disk fails. Safe to retry.
    pub async fn vacuum_state(&self) -> Result<(), Fault> {
        let shared = &self.inner.shared;
        let mut is_first_step = true;
        // The state on disk must not get ahead of the log on disk.
        shared.flush().await?;
        while shared.stop_reason().is_none() {
            let permit = shared.write_permits.acquire().await;
            let begun = Instant::now();
            if !shared.write(permit, move |state| state.vacuum(is_first_step)).await? {
                return Ok(());
            }
            is_first_step = false;
            tokio::time::sleep(begun.elapsed()).await;
        }
        Err(Fault::Io("the replica has stopped".to_owned()))
    }
}
