//! The reasons for automatic moves, and the limits on them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use protocol::Timestamp;
use serde::{Deserialize, Serialize};

/// The difference between the node that a move leaves and the node that it goes to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Imbalance {
    /// In millicores.
    Cpu {
        from: i64,
        to: i64,
    },
    Replicas {
        from: u32,
        to: u32,
    },
    Leaders {
        from: u32,
        to: u32,
    },
    /// An operator has made the new node the leader, and an election or a drain has undone that.
    PinnedLeader,
}

impl fmt::Display for Imbalance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let cores = |millicores: i64| millicores.max(0) as f64 / 1000.0;
        match *self {
            Self::Cpu { from, to } => {
                write!(f, "CPU load of {:.2} cores against {:.2}", cores(from), cores(to))
            }
            Self::Replicas { from, to } => write!(f, "{from} replicas against {to}"),
            Self::Leaders { from, to } => write!(f, "{from} leaders against {to}"),
            Self::PinnedLeader => f.write_str("an operator has pinned the leader there"),
        }
    }
}

/// The results of operators' moves of a group, which automatic balancing keeps. Repairs and drains ignore them.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Pins {
    /// The node to which leadership was moved.
    pub leader: Option<String>,
    /// Nodes that keep their replica if they have one, and get none otherwise.
    pub nodes: BTreeSet<String>,
}

impl Pins {
    /// Whether nothing is pinned.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// Nodes to which automatic balancing does not move a group for a while, each with the time when that began.
pub type Cooldowns = BTreeMap<String, Timestamp>;

/// Why automatic balancing waits. Each variant names a node.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Pause {
    #[error("{0} is being drained or removed, or has not been uncordoned")]
    Drain(String),
    #[error("{0} is down, cannot reach another node, or has lost a replica")]
    Outage(String),
    #[error("an upgrade is in progress: {0} and {1} run different versions")]
    Upgrade(String, String),
}
