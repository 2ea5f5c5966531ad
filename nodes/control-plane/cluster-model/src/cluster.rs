//! The whole cluster: `GET /v1/cluster`.

use poem_openapi::{Enum, Object};
use serde::{Deserialize, Serialize};

use crate::backups::BackupStatusResponse;
use crate::groups::GroupResponse;
use crate::moves::MoveResponse;
use crate::nodes::NodeResponse;
use crate::outage::OutageResponse;
use crate::problems::Problem;
use crate::rebalance::BalancingResponse;
use crate::services::PlacementResponse;

/// The state of the whole cluster.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "Cluster", skip_serializing_if_is_none)]
pub struct ClusterResponse {
    /// Its name
    pub name: String,
    /// 1, incremented by each restore
    pub epoch: u64,
    /// Overall state
    pub state: ClusterState,
    /// The impact of the outage, the parts that still work, and the nodes to start, while groups have no majority; absent
    /// otherwise
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outage: Option<OutageResponse>,
    /// Faults that the administrators are told about; empty when there are none
    pub problems: Vec<Problem>,
    /// The details of these problems, and further notes for an operator, one sentence each
    pub attention: Vec<String>,
    /// The state of scheduled backups; absent if they are turned off, and until a node has reported it
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupStatusResponse>,
    /// The status of automatic balancing; absent on a single node, and while the directory does not answer
    #[serde(skip_serializing_if = "Option::is_none")]
    pub balancing: Option<BalancingResponse>,
    /// The services that are placed on chosen nodes, by name; empty while the directory does not answer
    #[serde(default)]
    pub placements: Vec<PlacementResponse>,
    /// Version of the program on the node that answers
    #[serde(rename = "program_version")]
    #[oai(rename = "program_version")]
    pub version: String,
    /// The node that answers
    pub answered_by: String,
    /// Whether `auberge serve --nodes` runs the nodes, so that their processes can be killed and started to try out failures
    #[serde(default)]
    pub can_kill_nodes: bool,
    /// Nodes, sorted by name
    pub nodes: Vec<NodeResponse>,
    /// Groups, sorted by name
    pub groups: Vec<GroupResponse>,
    /// Active moves, oldest first
    pub moves: Vec<MoveResponse>,
}

/// The state of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Enum)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum ClusterState {
    /// Guests can book, pay and get their mail, and every group has all its replicas
    Healthy,
    /// Every group serves, but a node or replica is missing, a health check fails, an upgrade is unfinished, a placement rule is not
    /// met, the directory does not answer, or emails and payments are held back
    Degraded,
    /// At least one group does not serve
    Unavailable,
}

/// The leader of a group changed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
pub struct LeaderResponse {
    /// `reservations/0`
    pub group: String,
    /// The leader's node; absent without a leader
    #[oai(skip_serializing_if_is_none)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub leader: Option<String>,
    /// The leader's Raft term
    pub term: u64,
}
