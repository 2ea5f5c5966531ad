//! Backups that nodes keep: `/v1/cluster/backups`.

use edge::Instant;
use poem_openapi::{Enum, Object};
use serde::{Deserialize, Serialize};

/// An encrypted archive of all groups at one point in time, on the disk of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "Backup", skip_serializing_if_is_none)]
pub struct BackupResponse {
    /// Its id, and the name of its file (`….backup`) in the directory `backups` of the node
    pub id: String,
    /// The node that has it
    pub node: String,
    /// When it was begun
    pub created_at: Instant,
    /// State
    pub state: BackupState,
    /// Its size in bytes, or how much is written
    pub bytes: u64,
    /// Why it could not be created, is damaged, or lacks a group
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(rename = "error")]
    #[oai(rename = "error")]
    pub problem: Option<String>,
}

/// The state of a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Enum)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum BackupState {
    /// It is being written
    Creating,
    /// It is complete. It has not been verified since its node was started
    Created,
    /// It is being read
    Verifying,
    /// It was decrypted and read to its end, and can be restored
    Verified,
    /// It cannot be restored
    Damaged,
    /// It could not be created
    Failed,
}

/// The state of scheduled backups.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "BackupStatus", skip_serializing_if_is_none)]
pub struct BackupStatusResponse {
    /// The node that makes them
    pub node: String,
    /// A folder of that node, or `s3://BUCKET/PREFIX`
    pub target: String,
    /// Whether they outlast the loss of that node's machine
    pub off_site: bool,
    /// The last good backup: a restore would have everything that was acknowledged until then; absent if there is none
    #[serde(skip_serializing_if = "Option::is_none")]
    pub good_until: Option<Instant>,
    /// Seconds since then
    #[serde(skip_serializing_if = "Option::is_none")]
    pub age_seconds: Option<u64>,
    /// The time of the newest full backup
    #[serde(skip_serializing_if = "Option::is_none")]
    pub full_at: Option<Instant>,
    /// When a backup was last restored and checked in a drill
    #[serde(skip_serializing_if = "Option::is_none")]
    pub drilled_at: Option<Instant>,
    /// For 30 days after a restore: the point that was restored. Later changes were lost
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_from: Option<Instant>,
    /// The time of that restore
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_until: Option<Instant>,
}
