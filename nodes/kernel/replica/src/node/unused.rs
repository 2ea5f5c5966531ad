//! Unloads idle states, so that quiet groups take little memory.

use std::sync::{Arc, Weak};

use super::Node;

impl Node {
    /// Starts to unload unused states. Has no effect the second time.
    pub(super) fn unload_unused_states(self: &Arc<Self>) {
        if self.unloads_states.set(()).is_ok() {
            tokio::spawn(run(Arc::downgrade(self), self.options.limits.unload_after));
        }
    }
}

async fn run(node: Weak<Node>, every: std::time::Duration) {
    loop {
        tokio::time::sleep(every).await;
        let Some(replicas) = node.upgrade().map(|node| node.handles()) else { return };
        let unloading = tokio::task::spawn_blocking(move || {
            // One after the other, and none is held longer than necessary: it may be closed meanwhile.
            for (group, replica) in replicas {
                if let Some(Err(fault)) = replica.state().map(|state| state.unload_if_unused()) {
                    tracing::warn!(group, %fault, "an unused state cannot be unloaded");
                }
            }
        });
        let _ = unloading.await;
    }
}
