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

    /// Has this node's replicas of these services refuse commands of people and clients with [`group::Why::Replaced`], and those of
    /// all other services accept them again.
    pub fn close_services(&self, services: &'static [&'static str]) {
        self.delivery_pause.close_services(services);
    }

    /// Begins a [generation](group::Turn::generation) of a group. To be called on the node that leads the group.
    ///
    /// # Errors
    /// When the group is not on this node, or not available.
    pub async fn begin_generation(&self, group: &str) -> Result<(), Unavailable> {
        self.hosted(group)?.begin_generation().await
    }
}
