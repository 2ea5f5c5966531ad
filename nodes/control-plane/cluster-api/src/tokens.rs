//! `POST /v1/cluster/token`: operators sign in at a node, without `auth`.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use cluster_model::{OperatorSignIn, OperatorToken};
use edge::rate_limit::RequestLimiter;
use edge::{ApiError, ClientAddress, Json, Secret};
use poem::Request;
use poem_openapi::OpenApi;
use protocol::Timestamp;
use token::OPERATOR_CREDENTIAL_SECS;

use crate::{Guard, Tag};

/// Wrong secrets of an address: one a second on average, and this many at once.
const FAILURES_BURST: u32 = 10;

/// Counts wrong secrets by address on this node, because the counters of all nodes are in `auth`.
#[derive(Clone)]
pub struct FailureLimit(Arc<RequestLimiter>);

impl Default for FailureLimit {
    fn default() -> Self {
        Self(Arc::new(RequestLimiter::new(1, FAILURES_BURST)))
    }
}

/// The sign-in of operators.
pub struct TokensApi(pub(crate) Guard, pub(crate) FailureLimit);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl TokensApi {
    /// Create a token for an outage
    ///
    /// For clients that may read or manage the cluster. Any node issues the token by itself, also while `auth` and the directory
    /// have lost their majority. It is valid for ten minutes, for reading the cluster, recovering groups and upgrades only. For
    /// everything else use `/oauth/token`.
    #[oai(path = "/cluster/token", method = "post", operation_id = "createClusterToken")]
    async fn create(
        &self,
        request: &Request,
        sign_in: Json<OperatorSignIn>,
    ) -> Result<Secret<OperatorToken>, ApiError> {
        let context = self.0.context.as_ref().ok_or_else(|| ApiError::unavailable(10))?;
        let OperatorSignIn { client_id, client_secret } = sign_in.0;
        let hash = (context.secret_hash)(&client_secret);
        let issued = context.verifier.operator_credential(&client_id, &hash, Timestamp::wall_clock());
        let Some(issued) = issued else {
            // The right secret is always accepted, so that nobody can lock an operator out.
            let address = ClientAddress::of(request).ip.unwrap_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED));
            self.1.0.take(address)?;
            return Err(ApiError::unauthenticated());
        };
        Ok(Secret(OperatorToken {
            access_token: issued.token,
            token_type: "Bearer".to_owned(),
            expires_in: OPERATOR_CREDENTIAL_SECS as u32,
            scope: issued.scopes.join(" "),
        }))
    }
}
