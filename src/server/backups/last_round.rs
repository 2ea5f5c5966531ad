//! A single server ships its last changes before it stops, so that a move to another machine loses nothing.

use std::time::Duration;

use protocol::Timestamp;
use tokio::sync::{Notify, watch};

/// How long a stop waits for the target. With the edge's wait, it is within the 60 s of the systemd unit.
const WAIT_MAX: Duration = Duration::from_secs(15);

/// Connects the [schedule](super::schedule) with the end of the process.
#[derive(Default)]
pub(crate) struct LastRound {
    pub(super) wanted: Notify,
    /// `None` while this process ships nothing.
    pub(super) progress: watch::Sender<Option<Progress>>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Progress {
    /// A restore has everything that was acknowledged before this time.
    pub good_until: Timestamp,
    /// When the latest round began, if it has failed.
    pub failed_at: Option<Timestamp>,
}

impl LastRound {
    /// Starts a round at once. Returns whether the changes until now are shipped, which they are not while backups are paused.
    pub async fn run(&self) -> bool {
        let now = Timestamp::wall_clock();
        let mut progress = self.progress.subscribe();
        self.wanted.notify_one();
        let has_ended = |one: Progress| one.good_until >= now || one.failed_at >= Some(now);
        let _ = tokio::time::timeout(WAIT_MAX, progress.wait_for(|one| one.is_none_or(has_ended))).await;
        self.progress.borrow().is_some_and(|one| one.good_until >= now)
    }
}
