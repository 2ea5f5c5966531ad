//! Plans: moves that would be made, or will be.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{GroupRecord, MoveCause, NodeLoad, Refusal, ReplicaLocation};

/// Planned moves, and what cannot move.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
pub struct Plan {
    /// Moves, in the order in which they start.
    pub moves: Vec<PlannedMove>,
    /// Replicas that remain on the drained node, because no other node can take them.
    pub remaining: Vec<RemainingReplica>,
    /// Groups that are left without a majority, or without a spare replica. A command with such a plan must be forced.
    pub at_risk: Vec<GroupAtRisk>,
    /// For a rebalance: the nodes that take part, by name.
    pub loads: Vec<PlannedLoad>,
}

/// A node's load before a plan, and the estimate for after it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedLoad {
    pub node: String,
    pub before: NodeLoad,
    pub after: NodeLoad,
}

impl Plan {
    /// Whether there are no moves.
    pub fn is_empty(&self) -> bool {
        self.moves.is_empty()
    }

    /// The names of the groups at risk.
    pub fn groups_at_risk(&self) -> Vec<String> {
        self.at_risk.iter().map(|risk| risk.group.clone()).collect()
    }

    /// Whether the node can be stopped with the replicas that remain on it: no group would lose its quorum.
    pub fn is_safe_to_stop(&self) -> bool {
        self.remaining.iter().all(|stay| stay.live >= stay.needed)
    }

    /// The remaining replica whose group has the fewest voters beyond its quorum without the node.
    pub fn tightest(&self) -> Option<&RemainingReplica> {
        self.remaining.iter().min_by_key(|stay| i16::from(stay.live) - i16::from(stay.needed))
    }
}

/// A planned move.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedMove {
    pub group: String,
    /// Nodes that take a replica; for a move of leadership, the new leader's node.
    pub to: Vec<String>,
    /// Replicas to remove.
    pub remove: Vec<ReplicaLocation>,
    /// Whether only leadership moves.
    pub leader_only: bool,
    pub cause: MoveCause,
}

impl PlannedMove {
    /// A move that adds and removes replicas.
    pub(crate) fn of_replicas(
        group: &GroupRecord,
        to: Vec<String>,
        remove: Vec<ReplicaLocation>,
        cause: MoveCause,
    ) -> Self {
        Self { group: group.group.clone(), to, remove, leader_only: false, cause }
    }
}

/// A replica that remains on a drained node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemainingReplica {
    pub group: String,
    /// Voters that can be reached once the node has stopped.
    pub live: u8,
    /// Voters of the group.
    pub voters: u8,
    /// Voters needed for a quorum.
    pub needed: u8,
    /// Why it stays there; absent if nothing is to move.
    pub why: Option<StayReason>,
}

/// Why a replica stays on a drained node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum StayReason {
    /// The reconciler moves it afterwards.
    #[error("it is being moved already")]
    Moving,
    #[error("it has no quorum, without which replicas cannot move")]
    NoQuorum,
    /// No other node can take it.
    #[error("{0}")]
    NoPlace(Box<Refusal>),
}

/// A group that a plan leaves without a majority, or without a spare replica: one more failure would stop it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupAtRisk {
    pub group: String,
    /// Voters that could be reached then.
    pub live: u8,
    /// Voters of the group then.
    pub voters: u8,
    /// Voters needed for a quorum then.
    pub needed: u8,
}

impl GroupAtRisk {
    /// Whether the group would still have a majority.
    pub fn has_quorum(&self) -> bool {
        self.live >= self.needed
    }
}

/// Describes what would be left of groups, one line for those with the same numbers.
pub fn describe_risks(groups: &[GroupAtRisk]) -> Vec<String> {
    let mut by_numbers: BTreeMap<(u8, u8, u8), Vec<&GroupAtRisk>> = BTreeMap::new();
    for group in groups {
        by_numbers.entry((group.live, group.voters, group.needed)).or_default().push(group);
    }
    let line = |((live, voters, needed), groups): ((u8, u8, u8), Vec<&GroupAtRisk>)| {
        let names: Vec<&str> = groups.iter().map(|group| group.group.as_str()).collect();
        let names = names.join(", ");
        if live < needed {
            format!(
                "{names} would lose the quorum: {live} of {voters} replicas would be left, {needed} are needed"
            )
        } else {
            let left =
                if live == 1 { "1 replica".to_owned() } else { format!("{live} of {voters} replicas") };
            format!("{names} would have no spare replica: with {left} left, one more failure stops the group")
        }
    };
    by_numbers.into_iter().map(line).collect()
}
