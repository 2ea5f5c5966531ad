//! Groups and their replicas: `/v1/cluster/groups`.

use poem_openapi::{Enum, Object};
use serde::{Deserialize, Serialize};

use crate::check::LastCheckResponse;

/// A group.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterGroup", skip_serializing_if_is_none)]
pub struct GroupResponse {
    /// `reservations/0`
    pub group: String,
    /// `reservations`
    pub service: String,
    /// Shard number
    pub shard: u16,
    /// State
    pub state: GroupState,
    /// The leader's node; absent without a leader
    #[serde(skip_serializing_if = "Option::is_none")]
    pub leader: Option<String>,
    /// The latest Raft term
    pub term: u64,
    /// Number of voters
    pub voters: u32,
    /// Number of voters that can be reached
    pub voters_up: u32,
    /// Number of replicas that it should have
    pub replicas_wanted: u32,
    /// Its replicas
    pub replicas: Vec<ReplicaResponse>,
    /// Size of its state on the leader, in bytes
    pub bytes: u64,
    /// Calls answered per second
    pub calls_per_second: f64,
    /// Calls in progress
    pub busy: u64,
    /// Pending events and effects
    pub outbox: u64,
    /// Events and effects that failed permanently and need an operator
    pub parked: Vec<ParkedResponse>,
    /// Whether its emails and payments are held back since a restore, until they are released
    pub effects_held: bool,
    /// Why a replica was quarantined, if one was
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quarantined: Option<String>,
    /// The result of its last check; absent before the first one
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_check: Option<LastCheckResponse>,
}

/// The state of a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Enum, strum::Display)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum GroupState {
    /// It serves and has all its replicas
    Healthy,
    /// It serves with fewer replicas than it should have, or one is quarantined
    Degraded,
    /// It has no leader
    Unavailable,
}

/// A replica.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "Replica")]
pub struct ReplicaResponse {
    /// Its node
    pub node: String,
    /// Voter or learner
    pub role: ReplicaRole,
    /// Whether it can be reached
    pub up: bool,
    /// Lag behind the leader, in log entries
    pub lag: u64,
    /// Index of the last log entry that it has applied
    pub applied: u64,
    /// Index of the last log entry that it stores. Without a leader, the replica with the highest index has the most entries
    pub last_log: u64,
    /// Size on disk in bytes
    pub bytes: u64,
    /// Restarts after failures
    pub restarts: u64,
}

/// The role of a replica in its group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Enum)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum ReplicaRole {
    /// It counts for quorums
    Voter,
    /// It follows, and does not count for quorums
    Learner,
}

/// An event or effect that failed permanently.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ParkedRow")]
pub struct ParkedResponse {
    /// Row number within the group's outbox
    pub row: u64,
    /// The error
    pub why: String,
}

/// The action to take on a parked row.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ParkedRowRelease")]
pub struct Release {
    /// The action
    pub action: ReleaseAction,
}

/// The action to take on a parked row.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Enum)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum ReleaseAction {
    /// Retry it
    Retry,
    /// Drop it, and continue with the next one
    Skip,
}

/// A request to recover a group.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object)]
#[oai(deny_unknown_fields, rename = "GroupRecover")]
pub struct Recovery {
    /// The node whose replica becomes the only voter
    #[oai(validator(min_length = 1, max_length = 64))]
    pub on: String,
    /// Confirms that entries which this replica does not have are lost permanently: must be true
    pub accept_data_loss: bool,
    /// Whether to recover from this replica although another one that can be reached has more log entries
    #[serde(default)]
    #[oai(default)]
    pub force: bool,
}
