//! Notices that the stored settings have changed. A process applies them by starting again, so that no part of it keeps the old ones.
//! The nodes of a cluster take turns.

use std::sync::Arc;
use std::time::Duration;

use protocol::Timestamp;
use replica::Rounds;
use tokio::sync::Notify;

use crate::sealed::{self, SealedValues};
use crate::settings::stored::{self, Tables};

const POLL: Duration = Duration::from_secs(2);
const RETRY: Duration = Duration::from_millis(250);
/// The sealed value with the node that restarts, and the end of its lease.
const TURN: &str = "restart";
const TURN_SECS: i64 = 60;

type Turn = Option<(String, Timestamp)>;

#[derive(Clone)]
pub(crate) struct Reload {
    pub sealed: SealedValues,
    /// The version that this process has started with.
    pub version: u64,
    /// Notified when this node has stored settings.
    pub saved: Arc<Notify>,
}

impl Reload {
    /// Whether the store has other settings. They are then in the data directory, for the next start.
    pub async fn is_due(&self) -> anyhow::Result<bool> {
        let Some(value) = self.sealed.newer(stored::NAME, Some(self.version)).await? else {
            return Ok(false);
        };
        let data = &self.sealed.data;
        // A copy that cannot be opened would be fetched again after every start.
        sealed::open::<Tables>(&data.key, stored::NAME, &value)?;
        stored::keep_copy(&data.path, &value).map(|()| true)
    }

    /// Resolves when the store has other settings.
    pub async fn due(&self, mut rounds: Rounds) {
        while !self.is_due().await.unwrap_or(false) {
            tokio::select! {
                () = self.saved.notified() => {}
                () = rounds.next(POLL) => {}
            }
        }
    }

    /// Resolves once the store is known to have the settings of this process; never, if it has others.
    pub async fn confirmed(&self) {
        while !matches!(self.sealed.newer(stored::NAME, Some(self.version)).await, Ok(None)) {
            tokio::time::sleep(RETRY).await;
        }
    }

    /// Resolves when no other node restarts.
    pub async fn begin_turn(&self) {
        let own = self.sealed.data.node_name();
        loop {
            let now = Timestamp::wall_clock();
            if let Ok((version, turn)) = self.sealed.get::<Turn>(TURN).await
                && turn.is_none_or(|(node, until)| node == own || until < now)
                && self
                    .sealed
                    .put(TURN, version, &Some((&own, now.plus_secs(TURN_SECS))))
                    .await
                    .unwrap_or(false)
            {
                return;
            }
            tokio::time::sleep(RETRY).await;
        }
    }

    /// Lets the next node restart, if it was this one's turn. After a failure, the lease ends it.
    pub async fn end_turn(&self) {
        if let Ok((version, Some((node, _)))) = self.sealed.get::<Turn>(TURN).await
            && node == self.sealed.data.node_name()
        {
            let _ = self.sealed.put(TURN, version, &Turn::None).await;
        }
    }
}
