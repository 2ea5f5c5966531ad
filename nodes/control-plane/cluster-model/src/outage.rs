//! Outages in which groups have no majority, and the operator's options.

use poem_openapi::Object;
use serde::{Deserialize, Serialize};

/// Groups have lost their majority.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterOutage")]
pub struct OutageResponse {
    /// The groups without a majority, in the order in which they would be recovered
    pub groups: Vec<LostGroupResponse>,
    /// Nodes that cannot be reached and have voters of these groups. Nothing is lost if they are started again. Empty if the groups
    /// have quarantined replicas instead
    pub missing_nodes: Vec<String>,
    /// Nodes of which a single one is enough: once it is started, every group has a majority. Empty if more than one is needed
    pub any_of: Vec<String>,
    /// Services that work
    pub working: Vec<String>,
    /// Services that do not work, or work for some keys only
    pub not_working: Vec<String>,
}

/// A group without a majority.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "LostGroup", skip_serializing_if_is_none)]
pub struct LostGroupResponse {
    /// `reservations/0`
    pub group: String,
    /// Number of voters
    pub voters: u32,
    /// Number of voters that can be reached
    pub voters_up: u32,
    /// Number of voters needed for a majority
    pub needed: u32,
    /// The node of the reachable replica with the most log entries: the one to recover the group from, if the others are lost for
    /// good. Absent if no replica can be reached
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recover_on: Option<String>,
}
