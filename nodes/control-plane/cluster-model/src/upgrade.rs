//! Upgrades: `/v1/cluster/upgrade`.

use edge::Instant;
use poem_openapi::{Enum, Object};
use serde::{Deserialize, Serialize};

/// The rules that the cluster runs, and the upgrade in progress.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterUpgrade", skip_serializing_if_is_none)]
pub struct UpgradeResponse {
    /// State
    pub state: UpgradeState,
    /// Whether this is a single machine, which is upgraded by restarting it with the new program
    pub single_node: bool,
    /// The release that the upgrade in progress leads to
    #[serde(skip_serializing_if = "Option::is_none")]
    pub release: Option<String>,
    /// The active rules of each service, sorted by name
    pub services: Vec<ActiveRulesResponse>,
    /// The program of each node, sorted by name
    pub nodes: Vec<NodeProgramResponse>,
    /// The nodes that still have to restart with the new program
    pub nodes_to_restart: Vec<String>,
    /// Why the new rules are not activated yet: one line for each group
    pub obstacles: Vec<String>,
    /// The last completed upgrade, as the node that answers has recorded it
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last: Option<LastUpgradeResponse>,
}

/// The state of an upgrade.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Enum)]
#[oai(rename = "ClusterUpgradeState", rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum UpgradeState {
    /// No upgrade is in progress
    None,
    /// Some replicas do not have the barrier on their disks yet: do not restart nodes
    SettingBarriers,
    /// Nodes have to restart with the new program
    WaitingForRestarts,
    /// The nodes run the new program, and migrate their data
    Migrating,
    /// A migration has failed, and no data was changed: start the earlier program again, and call the upgrade off
    Failed,
}

/// The rules that the groups of a service run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ActiveRules", skip_serializing_if_is_none)]
pub struct ActiveRulesResponse {
    /// `reservations`
    pub service: String,
    /// Their number; the lowest one while its groups differ
    pub rules: String,
    /// The number that the upgrade leads to; absent if it does not change these rules
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_rules: Option<String>,
}

/// The program that a node runs, or ran last.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "NodeProgram")]
pub struct NodeProgramResponse {
    /// The node's name
    pub node: String,
    /// Whether it can be reached
    pub up: bool,
    /// The program's release
    pub release: String,
    /// The program's rules; empty on a single machine
    pub services: Vec<ServiceRules>,
}

/// A program's rules of a service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object)]
#[oai(deny_unknown_fields)]
pub struct ServiceRules {
    /// `reservations`
    #[oai(validator(min_length = 1, max_length = 63))]
    pub service: String,
    /// The numbers of the engine's rules and of the service's: `1.2`
    #[oai(validator(min_length = 3, max_length = 19, pattern = r"^[0-9]{1,9}\.[0-9]{1,9}$"))]
    pub rules: String,
}

/// A completed upgrade.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "LastUpgrade", skip_serializing_if_is_none)]
pub struct LastUpgradeResponse {
    /// The release before it
    pub from_release: String,
    /// The release after it
    pub to_release: String,
    /// When it was completed
    pub completed_at: Instant,
    /// The full backup that was made before it: its path on a single machine, its id in a cluster
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(rename = "backup_name")]
    #[oai(rename = "backup_name")]
    pub backup: Option<String>,
    /// Its steps, one line each
    #[serde(rename = "step_descriptions")]
    #[oai(rename = "step_descriptions")]
    pub steps: Vec<String>,
}

/// The program to upgrade to. `auberge upgrade` sends its own release and rules.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object)]
#[oai(deny_unknown_fields, rename = "ClusterUpgradeBegin", skip_serializing_if_is_none)]
pub struct BeginUpgrade {
    /// Its release
    #[oai(validator(min_length = 1, max_length = 64, pattern = r"^[0-9A-Za-z.+-]+$"))]
    pub release: String,
    /// Its rules. Services that are not listed keep theirs
    #[oai(validator(max_items = 64))]
    pub services: Vec<ServiceRules>,
    /// The backup that was made for this upgrade, to be shown as the way back
    #[serde(skip_serializing_if = "Option::is_none")]
    #[oai(validator(min_length = 22, max_length = 84))]
    pub backup_id: Option<String>,
}

/// The result of beginning an upgrade, or of a dry run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterUpgradePlan", skip_serializing_if_is_none)]
pub struct UpgradePlan {
    /// Whether this is a dry run: nothing was changed
    pub dry_run: bool,
    /// Whether groups were behind the barriers of this upgrade already
    pub repeated: bool,
    /// The services whose rules change, and which pause. If there are none, restart the nodes one at a time
    pub services: Vec<ActiveRulesResponse>,
    /// The nodes that have to restart with the new program during the pause
    pub nodes_to_restart: Vec<String>,
    /// The backup that was made for this upgrade
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup_id: Option<String>,
}
