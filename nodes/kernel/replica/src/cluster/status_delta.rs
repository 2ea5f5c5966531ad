//! An announcement with only the replicas that have changed. A node can have a thousand replicas, of which few are busy.

use serde::{Deserialize, Serialize};

use super::view::NodeStatus;

/// The difference between two announcements of a node that has the same groups in both.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct StatusDelta {
    /// The sequence number of the earlier one.
    base: u64,
    /// The later one, without the replicas that are unchanged.
    changed: NodeStatus,
}

impl StatusDelta {
    /// `None` if the node has other groups than before.
    pub fn between(earlier: &NodeStatus, later: &NodeStatus) -> Option<Self> {
        let pairs = || earlier.replicas.iter().zip(&later.replicas);
        if earlier.replicas.len() != later.replicas.len()
            || pairs().any(|(before, now)| before.group != now.group)
        {
            return None;
        }
        let changed = NodeStatus {
            replicas: pairs().filter(|(before, now)| before != now).map(|(_, now)| now.clone()).collect(),
            node: later.node.clone(),
            info: later.info.clone(),
            clock_problem: later.clock_problem.clone(),
            unconnected: later.unconnected.clone(),
            failing: later.failing.clone(),
            rolled_back: later.rolled_back.clone(),
            backup: later.backup.clone(),
            ..*later
        };
        Some(Self { base: earlier.sequence, changed })
    }

    /// The later announcement. `None` if `earlier` is not the one that this was computed from.
    pub fn apply_to(self, earlier: &NodeStatus) -> Option<NodeStatus> {
        if (earlier.incarnation, earlier.sequence) != (self.changed.incarnation, self.base) {
            return None;
        }
        let mut changed = self.changed.replicas.into_iter().peekable();
        let replicas = earlier
            .replicas
            .iter()
            .map(|before| changed.next_if(|now| now.group == before.group).unwrap_or_else(|| before.clone()));
        Some(NodeStatus { replicas: replicas.collect(), ..self.changed })
    }
}

#[cfg(test)]
mod tests {
    use super::super::view::tests::status;
    use super::*;

    #[test]
    fn a_delta_has_the_changed_replicas_and_applies_to_its_base_only() {
        let earlier = status("n1", 4, &[("a/0", 1, true), ("a/1", 1, true), ("b/0", 1, false)]);
        let later = status("n1", 6, &[("a/0", 1, true), ("a/1", 2, false), ("b/0", 1, false)]);
        let later = NodeStatus { leaving: true, ..later };
        let delta = || StatusDelta::between(&earlier, &later).unwrap();
        assert_eq!(delta().changed.replicas, later.replicas[1..2]);
        assert_eq!(delta().apply_to(&earlier).as_ref(), Some(&later));
        assert_eq!(delta().apply_to(&NodeStatus { sequence: 5, ..earlier.clone() }), None);
        assert_eq!(delta().apply_to(&NodeStatus { incarnation: 2, ..earlier.clone() }), None);
    }

    #[test]
    fn there_is_no_delta_when_groups_come_or_go() {
        let earlier = status("n1", 1, &[("a/0", 1, true)]);
        for replicas in [&[][..], &[("a/1", 1, true)], &[("a/0", 1, true), ("a/1", 1, true)]] {
            assert!(StatusDelta::between(&earlier, &status("n1", 2, replicas)).is_none());
        }
    }
}
