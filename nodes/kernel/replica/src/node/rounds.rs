//! The pace of background loops. Those of a single node wait for a change instead of polling, so that an idle server sleeps.
//!
//! Most loops depend on the node's groups, its health and the time. After a round in which no entry was applied and no status has
//! changed, the next one waits for either, and for [`REST_MAX`] at most. The node of a cluster keeps its pace, since the groups that
//! it depends on may be elsewhere. So does a node with a failing health check.

use std::sync::{Arc, Weak};
use std::time::Duration;

use futures::future::select_all;
use tokio::sync::watch;
use tokio::time::{Instant, Sleep};

use super::Node;

const REST_MAX: Duration = Duration::from_secs(30);

/// The pauses of one loop.
pub struct Rounds {
    node: Weak<Node>,
    rest_max: Duration,
    /// The node's status and the batches of each group, as of the start of this round.
    changes: Vec<watch::Receiver<u64>>,
    /// One more round follows at the usual pace. It finds the effects of a change that have no entry, such as a written file.
    is_awake: bool,
}

impl Node {
    /// To be called before the first round.
    pub fn rounds(self: &Arc<Self>) -> Rounds {
        Rounds { node: Arc::downgrade(self), rest_max: REST_MAX, changes: self.subscribe(), is_awake: true }
    }

    /// Ends the rest of all [`Rounds`], after a change that the node does not notice by itself.
    pub fn wake_rounds(&self) {
        self.changes.notify();
    }

    /// Sleeps until the node's age is a multiple of `period`. Loops that poll like this wake the process together.
    pub fn tick(&self, period: Duration) -> Sleep {
        let now = Instant::now();
        let age = now.saturating_duration_since(self.created_at.into());
        tokio::time::sleep_until(
            now + period - Duration::from_nanos_u128(age.as_nanos() % period.as_nanos().max(1)),
        )
    }

    fn subscribe(&self) -> Vec<watch::Receiver<u64>> {
        // First, so that a replica that opens meanwhile is noticed.
        let mut changes = vec![self.changes.subscribe()];
        let cores = self.handles().into_values().filter_map(|handle| handle.core().ok());
        changes.extend(cores.map(|core| core.engine.batches()));
        changes
    }
}

impl Rounds {
    /// For a loop with a period of its own.
    pub fn at_least_every(self, period: Duration) -> Self {
        Self { rest_max: self.rest_max.min(period), ..self }
    }

    /// Keeps the usual pace for the next round, if this one has left work.
    pub fn stay_awake(&mut self, has_work: bool) {
        self.is_awake |= has_work;
    }

    /// Resolves when the next round is due: after `every`, unless the node is idle. Safe to cancel.
    pub async fn next(&mut self, every: Duration) {
        let is_single = |node: &Arc<Node>| node.cluster.get().is_none();
        let is_idle = !self.is_awake && !self.has_changed() && every < self.rest_max;
        let resting = |node: Arc<Node>| {
            (is_idle && is_single(&node) && node.failing_checks().is_empty())
                .then(|| node.tick(self.rest_max))
        };
        let rest = self.node.upgrade().and_then(resting);
        if let Some(rest) = rest {
            let changed = select_all(self.changes.iter_mut().map(|changes| Box::pin(changes.changed())));
            self.is_awake = tokio::select! {
                biased;
                _ = changed => true,
                () = rest => false,
            };
        } else {
            tokio::time::sleep(every).await;
            self.is_awake = self.has_changed();
        }
        if let Some(node) = self.node.upgrade().filter(is_single) {
            self.changes = node.subscribe();
        }
    }

    fn has_changed(&self) -> bool {
        self.changes.iter().any(|changes| changes.has_changed().unwrap_or(true))
    }
}
