//! Balancing: `/v1/cluster/rebalance` and `/v1/cluster/balancing`.

use directory::{NodeLoad, PlannedLoad};
use poem_openapi::{Enum, Object};
use serde::{Deserialize, Serialize};

use crate::moves::MoveResponse;
use crate::nodes::StepResponse;

/// The result of a rebalance, or of a dry run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterRebalanceResult")]
pub struct RebalanceResponse {
    /// Whether this is a dry run: nothing was started
    pub dry_run: bool,
    /// Planned moves, in the order in which they start; empty if the cluster is balanced
    pub plan: Vec<StepResponse>,
    /// The moves that were created
    pub moves: Vec<MoveResponse>,
    /// The load of each node that is up and not drained, sorted by name
    pub nodes: Vec<PlannedLoadResponse>,
}

/// The effect of a plan on a node.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "PlannedNodeLoad")]
pub struct PlannedLoadResponse {
    /// The node's name
    pub node: String,
    /// The measured load. Moves in progress count as done
    pub before: NodeLoadResponse,
    /// The estimated load after the planned moves
    pub after: NodeLoadResponse,
}

/// The load of a node.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "NodeLoad")]
pub struct NodeLoadResponse {
    /// CPU use of its process, in cores
    pub cpu_cores: f64,
    /// Number of replicas
    #[serde(rename = "replica_count")]
    #[oai(rename = "replica_count")]
    pub replicas: u32,
    /// Number of groups that it leads
    #[serde(rename = "leader_count")]
    #[oai(rename = "leader_count")]
    pub leaders: u32,
}

impl From<PlannedLoad> for PlannedLoadResponse {
    fn from(PlannedLoad { node, before, after }: PlannedLoad) -> Self {
        let load = |NodeLoad { millicores, replicas, leaders }| NodeLoadResponse {
            cpu_cores: millicores.max(0) as f64 / 1000.0,
            replicas,
            leaders,
        };
        Self { node, before: load(before), after: load(after) }
    }
}

/// The status of automatic balancing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterBalancing", skip_serializing_if_is_none)]
pub struct BalancingResponse {
    /// Whether it makes moves
    pub state: BalancingState,
    /// The reason for a pause
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// Groups that an operator has moved. Those moves are kept until `unpinGroup`
    pub pinned: Vec<String>,
}

/// The state of automatic balancing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Enum, strum::Display)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum BalancingState {
    /// It fills new nodes and corrects lasting imbalances
    On,
    /// It waits for the end of a drain, an upgrade or an outage
    Paused,
    /// An operator has turned it off
    Off,
}

/// A request to turn automatic balancing on or off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object)]
#[oai(deny_unknown_fields, rename = "ClusterBalancingUpdate")]
pub struct BalancingUpdate {
    /// Whether the cluster balances itself
    pub enabled: bool,
}
