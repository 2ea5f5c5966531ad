//! Nodes: `/v1/cluster/nodes`.

use directory::{GroupAtRisk, NodeState, PlannedMove, RemainingReplica};
use edge::Instant;
use poem_openapi::Object;
use serde::{Deserialize, Serialize};

use crate::moves::MoveResponse;

/// A node.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterNode", skip_serializing_if_is_none)]
pub struct NodeResponse {
    /// Its name
    pub name: String,
    /// Address of its HTTP server
    pub address: String,
    /// Address for other nodes
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link_address: Option<String>,
    /// Its zone
    pub zone: String,
    /// Labels for placement rules
    pub labels: Vec<String>,
    /// State
    pub state: NodeState,
    /// Nodes that are up, and that it reaches only through another node
    #[serde(default)]
    pub unconnected: Vec<String>,
    /// Whether it can be stopped without any group losing its quorum
    pub safe_to_stop: bool,
    /// The smallest quorum margin of its groups without it: `quorum 2/3`, or that it has no voter
    pub quorum: String,
    /// Why it cannot be stopped safely, if so
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unsafe_because: Option<String>,
    /// Version of the program
    #[serde(rename = "program_version")]
    #[oai(rename = "program_version")]
    pub version: String,
    /// When its state last changed
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<Instant>,
    /// Number of replicas
    #[serde(rename = "replica_count")]
    #[oai(rename = "replica_count")]
    pub groups: u32,
    /// Number of groups that it leads
    #[serde(rename = "leader_count")]
    #[oai(rename = "leader_count")]
    pub leaders: u32,
    /// Size of its replicas in bytes
    pub bytes: u64,
    /// Free disk space in bytes
    #[serde(skip_serializing_if = "Option::is_none")]
    pub disk_free_bytes: Option<u64>,
    /// Calls answered per second by its groups
    pub calls_per_second: f64,
    /// Restarts of its replicas after failures
    pub restarts: u64,
}

/// Options for draining or decommissioning a node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Object)]
#[oai(deny_unknown_fields, rename = "NodeDrain")]
pub struct EmptyNode {
    /// Whether to do it although groups would be left without a majority or without a spare replica
    #[serde(default)]
    #[oai(default)]
    pub force: bool,
}

/// A group that is left without a majority, or without a spare replica: one more failure would stop it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "GroupAtRisk")]
pub struct GroupAtRiskResponse {
    /// `reservations/0`
    pub group: String,
    /// Voters that could be reached then
    pub live: u32,
    /// Voters of the group then
    pub voters: u32,
    /// Voters needed for a quorum then
    pub needed: u32,
}

/// The result of draining or decommissioning a node, or of a dry run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "NodeDrainResult")]
pub struct NodeWork {
    /// The node
    pub node: String,
    /// Whether this is a dry run: nothing was started
    pub dry_run: bool,
    /// Planned moves, in the order in which they start
    pub plan: Vec<StepResponse>,
    /// The moves that were created
    pub moves: Vec<MoveResponse>,
    /// Replicas that remain on the node, because no other node can take them
    pub stays: Vec<RemainingReplicaResponse>,
    /// Groups that are left without a majority or without a spare replica. If there are any, the operation needs `force`
    pub at_risk: Vec<GroupAtRiskResponse>,
    /// Whether the node can be stopped with the replicas that remain on it
    pub safe_to_stop: bool,
    /// The same as text: `safe to stop, quorum 2/3`
    pub detail: String,
}

/// A planned move.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "PlannedMove")]
pub struct StepResponse {
    /// `reservations/0`
    pub group: String,
    /// Nodes that a replica or leadership leaves
    pub leave: Vec<String>,
    /// Nodes that take a replica or leadership
    pub take: Vec<String>,
    /// Whether only leadership moves
    pub leader_only: bool,
    /// Why it is planned
    pub reason: String,
}

/// A replica that remains on a drained node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "RemainingReplica")]
pub struct RemainingReplicaResponse {
    /// `reservations/0`
    pub group: String,
    /// Voters that can be reached once the node has stopped
    pub live: u32,
    /// Voters of the group
    pub voters: u32,
    /// Voters needed for a quorum
    pub needed: u32,
    /// Why no other node can take it
    pub why: String,
}

impl From<&PlannedMove> for StepResponse {
    fn from(planned: &PlannedMove) -> Self {
        Self {
            group: planned.group.clone(),
            leave: planned.remove.iter().map(|location| location.node.clone()).collect(),
            take: planned.to.clone(),
            leader_only: planned.leader_only,
            reason: planned.cause.to_string(),
        }
    }
}

impl From<&GroupAtRisk> for GroupAtRiskResponse {
    fn from(risk: &GroupAtRisk) -> Self {
        Self {
            group: risk.group.clone(),
            live: risk.live.into(),
            voters: risk.voters.into(),
            needed: risk.needed.into(),
        }
    }
}

impl From<&RemainingReplica> for RemainingReplicaResponse {
    fn from(replica: &RemainingReplica) -> Self {
        Self {
            group: replica.group.clone(),
            live: replica.live.into(),
            voters: replica.voters.into(),
            needed: replica.needed.into(),
            why: replica.why.as_ref().map(ToString::to_string).unwrap_or_default(),
        }
    }
}
