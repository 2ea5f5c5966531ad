//! Operations on all groups of a service: `/v1/cluster/services`.

use directory::State;
use poem_openapi::Object;
use serde::{Deserialize, Serialize};

use crate::moves::MoveResponse;
use crate::nodes::{GroupAtRiskResponse, StepResponse};
use crate::settings::PlacementViolationResponse;

/// The nodes that an operator has chosen for a service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ServicePlacement")]
pub struct PlacementResponse {
    /// `pdf`
    pub service: String,
    /// The only nodes that may have its replicas, sorted; any node if empty
    pub node_names: Vec<String>,
    /// Whether no other service may be on these nodes
    pub alone: bool,
    /// Whether the replicas are where it requires; `false` while some have yet to move
    pub met: bool,
}

impl PlacementResponse {
    /// The placement of `service`.
    pub fn new(state: &State, service: &str) -> Self {
        let placement = state.cluster.placements.get(service).cloned().unwrap_or_default();
        let met = !directory::plan::placement_violations(state)
            .iter()
            .any(|(group, node)| state.groups[group].service == service || placement.nodes.contains(node));
        let node_names = placement.nodes.into_iter().collect();
        Self { service: service.to_owned(), node_names, alone: placement.alone, met }
    }
}

/// A request to place a service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object)]
#[oai(deny_unknown_fields, rename = "ServicePlace")]
pub struct PlacementUpdate {
    /// The only nodes that may have its replicas; empty to allow any node again
    #[oai(validator(max_items = 1000, min_length = 1, max_length = 63))]
    pub node_names: Vec<String>,
    /// Whether all other services leave these nodes
    #[oai(default)]
    pub alone: bool,
    /// Whether groups may lose their last spare replica
    #[oai(default)]
    pub force: bool,
}

/// The result of placing a service, or of a dry run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ServicePlacementChange")]
pub struct PlacementChange {
    /// Whether this is a dry run: nothing was changed
    pub dry_run: bool,
    /// The earlier placement. To undo the change, send its `node_names` and `alone`
    pub previous_placement: PlacementResponse,
    /// The moves that start at once, also those of other services
    pub plan: Vec<StepResponse>,
    /// Groups that are left without a spare replica. If there are any, the operation needs `force`
    pub at_risk: Vec<GroupAtRiskResponse>,
    /// Replicas that violate a placement rule and cannot move yet, because their group is moving or lacks a majority
    pub violates_placement: Vec<PlacementViolationResponse>,
}

/// A request to move a replica, or the leadership, of each group of a service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Object)]
#[oai(deny_unknown_fields, rename = "ServiceMove")]
pub struct ServiceMove {
    /// The node that takes the replicas or leaderships
    #[oai(validator(min_length = 1, max_length = 63))]
    pub to_node: String,
    /// The node that they leave; chosen for each group if absent
    #[oai(validator(min_length = 1, max_length = 63))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from_node: Option<String>,
    /// Whether only leadership moves
    #[oai(default)]
    pub leader_only: bool,
}

/// The moves of a service's groups.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ServiceMoveResult")]
pub struct ServiceMoves {
    /// The moves that were created; empty if no group has to move
    pub moves: Vec<MoveResponse>,
}
