//! Request and response of `POST /v1/cluster/init`.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::archive::Source;

/// The path.
pub const PATH: &str = "/v1/cluster/init";

#[derive(Debug, Default, Serialize, Deserialize)]
pub struct InitRequest {
    /// Whether to load demo hotels.
    pub demo: bool,
    /// Nodes that must be reachable first. Other nodes are included if they are reachable by then.
    pub wait_for: Vec<String>,
    /// A backup on the node's machine to restore.
    #[serde(default)]
    pub restore: Option<Source>,
    /// Whether the restored store sends emails and acts on the bank at once.
    #[serde(default)]
    pub take_over: bool,
    /// The services of the archive that get another number of shards.
    #[serde(default)]
    pub shards: BTreeMap<String, u16>,
}

#[derive(Serialize, Deserialize)]
pub struct InitResponse {
    pub cluster: String,
    pub nodes: Vec<String>,
    /// Nodes of the settings that could not be reached. They join when they start.
    pub missing: Vec<String>,
    /// The number of groups.
    pub groups: u32,
    pub url: String,
    /// The path of `admin.json`.
    pub admin: PathBuf,
    /// The link that makes the first administrator, if there is none.
    pub set_up_link: Option<String>,
    /// Whether emails and payments are paused, because the cluster was restored.
    pub effects_held: bool,
}
