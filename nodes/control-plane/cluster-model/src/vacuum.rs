//! `POST /v1/cluster/vacuum`.

use poem_openapi::Object;
use serde::{Deserialize, Serialize};

/// The progress of removing erased data from the disks
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterVacuum")]
pub struct VacuumProgress {
    /// Nodes that are at work. Repeat the request until there are none
    pub pending: Vec<String>,
    /// Nodes and replicas that cannot do it now, with the reason, one line each. They catch up by themselves
    pub postponed: Vec<String>,
    /// Folders with damaged files that may still have the data, each with its node. Delete them yourself
    #[serde(default)]
    pub set_aside: Vec<String>,
}
