//! Clocks: `POST /v1/cluster/confirm-clock`.

use poem_openapi::Object;
use serde::{Deserialize, Serialize};

/// The result of confirming a node's clock.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
pub struct ConfirmedClock {
    /// The node.
    pub node: String,
    /// The remaining problem with its machine's clock. `None`: the node follows it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[oai(skip_serializing_if_is_none)]
    pub problem: Option<String>,
    /// The groups whose clocks were ahead and were set back.
    pub groups: Vec<ResetGroup>,
}

/// A group whose clock was set back.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
pub struct ResetGroup {
    /// `reservations/0`.
    pub group: String,
    /// How far its clock was ahead, in seconds.
    pub ahead_secs: u64,
}
