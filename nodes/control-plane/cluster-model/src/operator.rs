//! The sign-in of operators at a node: `POST /v1/cluster/token`.

use poem_openapi::Object;
use serde::{Deserialize, Serialize};

/// The credentials of a client that may read or manage the cluster.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Object)]
#[oai(deny_unknown_fields, rename = "ClusterTokenCreate")]
pub struct OperatorSignIn {
    /// The client's id
    #[oai(validator(min_length = 1, max_length = 256))]
    pub client_id: String,
    /// The client's secret
    #[oai(validator(min_length = 1, max_length = 256))]
    pub client_secret: String,
}

/// A token for reading the cluster and for recovering groups.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "ClusterToken")]
pub struct OperatorToken {
    /// The value for `Authorization: Bearer …`
    pub access_token: String,
    /// `Bearer`
    pub token_type: String,
    /// Seconds until the token expires
    pub expires_in: u32,
    /// Scopes of the token, separated by spaces
    pub scope: String,
}
