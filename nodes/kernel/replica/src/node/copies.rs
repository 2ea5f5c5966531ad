//! The means by which a process keeps two instances of one store apart.

use group::Unavailable;

use super::Node;
use crate::supervision::ReplicaHandle;

impl Node {
    /// Starts no effects of these services on this node, and resumes those of all others. Effects in progress are completed.
    pub fn pause_effects_of(&self, services: &[&'static str]) {
        if self.delivery_pause.pause_effects_of(services) {
            self.handles().values().for_each(ReplicaHandle::resume_outbox);
        }
    }

    /// Begins a [generation](group::Turn::generation) of a group. To be called on the node that leads the group.
    ///
    /// # Errors
    /// When the group is not on this node, or not available.
    pub async fn begin_generation(&self, group: &str) -> Result<(), Unavailable> {
        self.hosted(group)?.begin_generation().await
    }
}
