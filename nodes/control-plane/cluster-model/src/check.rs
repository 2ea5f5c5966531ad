//! `POST /v1/cluster/check`, and the results of scheduled checks.

use edge::Instant;
use poem_openapi::Object;
use serde::{Deserialize, Serialize};

/// The result of a check
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterCheck", skip_serializing_if_is_none)]
pub struct CheckResult {
    /// Violated invariants, damaged replicas, and differences between replicas, one line each
    pub violations: Vec<String>,
    /// Skipped checks, with the reason, one line each
    pub not_checked: Vec<String>,
    /// Number of groups that were checked
    #[serde(rename = "checked_group_count")]
    #[oai(rename = "checked_group_count")]
    pub groups: u32,
    /// Number of all groups
    #[serde(rename = "group_count")]
    #[oai(rename = "group_count")]
    pub groups_total: u32,
    /// Number of replicas that were compared
    #[serde(rename = "replica_count")]
    #[oai(rename = "replica_count")]
    pub replicas: u32,
    /// Number of rows that were read on a replica of each group
    pub rows: u64,
    /// Duration of the check in seconds
    pub seconds: f64,
    /// Present while the check is in progress: repeat the request with this `id`
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next_id: Option<String>,
    /// The group that is being checked
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checking: Option<String>,
}

/// The result of the last check of a group. Small groups are checked daily, and large ones at least every 30 days
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "GroupCheck")]
pub struct LastCheckResponse {
    /// When it ended
    pub at: Instant,
    /// Number of rows that were read on a replica. The pause until the next check grows with it
    pub rows: u64,
    /// When the next check is due
    pub next_at: Instant,
    /// Violated invariants, damaged replicas, and differences between replicas, one line each
    pub violations: Vec<String>,
    /// Skipped checks, with the reason, one line each
    pub not_checked: Vec<String>,
}
