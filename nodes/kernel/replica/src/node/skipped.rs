//! Turns that operators have skipped, because they panic.
//!
//! Their ids are stored in `replicas.json` and exchanged together with the fenced replicas, so every node has them: also one that was
//! down, or that gets a replica of the group later. A replica reads them each time that it is opened.

use std::io;
use std::sync::Arc;

use super::Node;
use crate::cluster::fenced::SkippedTurns;
use crate::spawn;

impl Node {
    /// Skips the turn of a [`group::PoisonEntry`] on all replicas of a group, and opens those that it has stopped. The caller has
    /// checked that no replica has applied the entry.
    ///
    /// # Errors
    /// When the decision cannot be stored.
    pub async fn skip_turn(&self, group: &str, turn: u64) -> io::Result<()> {
        self.add_skipped([(group.to_owned(), [turn].into())].into()).await
    }

    /// The skipped turns of each group. Whoever applies its entries again has to skip them too. May block.
    ///
    /// # Errors
    /// When they cannot be read.
    pub fn skipped_turns(&self) -> io::Result<SkippedTurns> {
        self.stored.skipped()
    }

    pub(super) async fn add_skipped(&self, more: SkippedTurns) -> io::Result<()> {
        if more.is_empty() {
            return Ok(());
        }
        let stored = Arc::clone(&self.stored);
        let groups = Vec::from_iter(more.keys().cloned());
        if spawn::blocking(move || stored.add_skipped(&more)).await?? {
            groups.iter().filter_map(|group| self.handle(group)).for_each(|handle| handle.retry_now());
            if let Some(cluster) = self.cluster.get() {
                // Starts an exchange with each peer.
                cluster.fencing_sync.fenced.send_modify(|_| ());
            }
        }
        Ok(())
    }
}
