//! Operators that a node verifies by itself. Nobody can sign in while `auth` has lost its majority, but then operators have to
//! read the state of the cluster and to recover its groups. Each node therefore has the hashes of the secrets of the clients
//! that may operate the cluster, and issues credentials for these two purposes only.

use protocol::{Principal, Timestamp, scope};
use serde::{Deserialize, Serialize};

use crate::{ClusterKey, Rejected, SealError};

/// Validity of an operator's credential, in seconds: as long as an access token.
pub const OPERATOR_CREDENTIAL_SECS: i64 = 600;

/// A client that may operate the cluster, as `auth` publishes it to the nodes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operator {
    pub client_id: String,
    /// The client's scopes.
    pub scopes: Vec<String>,
    /// The current secret, and the previous one while it is valid.
    pub secrets: Vec<OperatorSecret>,
}

/// The hash of a client's secret, which has 256 random bits.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
#[debug("OperatorSecret(until {until:?})")]
pub struct OperatorSecret {
    pub hash: [u8; 32],
    /// When it becomes invalid.
    pub until: Option<Timestamp>,
}

/// A credential that a node has issued to an operator.
#[derive(Clone, PartialEq, Eq)]
pub struct OperatorCredential {
    /// The value for `Authorization: Bearer …`.
    pub token: String,
    /// The scopes: `cluster:read`, and `cluster:recover` for clients that may manage the cluster.
    pub scopes: Vec<String>,
}

/// The sealed content of a credential. Revoked clients and replaced secrets end it, because both are looked up at each use.
#[derive(Serialize, Deserialize)]
struct Sealed {
    client_id: String,
    secret: String,
}

impl Operator {
    /// The scopes of its credentials.
    fn granted(&self) -> Vec<String> {
        let has = |name: &str| self.scopes.iter().any(|scope| scope == name);
        let manages = has(scope::CLUSTER_MANAGE);
        let reads = (manages || has(scope::CLUSTER_READ)).then_some(scope::CLUSTER_READ);
        reads.into_iter().chain(manages.then_some(scope::CLUSTER_RECOVER)).map(str::to_owned).collect()
    }

    fn valid(&self, now: Timestamp) -> impl Iterator<Item = &OperatorSecret> {
        self.secrets.iter().filter(move |secret| secret.until.is_none_or(|until| until > now))
    }
}

impl OperatorSecret {
    /// Identifies the secret within a credential.
    fn tag(&self) -> String {
        data_encoding::HEXLOWER
            .encode(&blake3::derive_key("auberge 2026-12-18 tag of an operator's secret", &self.hash)[..16])
    }
}

/// Issues a credential to the client with this secret. Unknown clients and wrong secrets are not distinguished.
pub(crate) fn issue(
    cluster: &ClusterKey,
    operators: &[Operator],
    client_id: &str,
    secret_hash: &[u8; 32],
    now: Timestamp,
) -> Option<OperatorCredential> {
    let operator = operators.iter().find(|operator| operator.client_id == client_id)?;
    // The hashes are of 256 random bits, so the duration of the comparison reveals nothing about the secret.
    let secret = operator.valid(now).find(|secret| secret.hash == *secret_hash)?;
    let scopes = operator.granted();
    let sealed = Sealed { client_id: client_id.to_owned(), secret: secret.tag() };
    let token = cluster.seal("operator").seal(&sealed, Some(now.plus_secs(OPERATOR_CREDENTIAL_SECS)));
    (!scopes.is_empty()).then_some(OperatorCredential { token, scopes })
}

/// Verifies a credential that a node of this cluster has issued.
///
/// # Errors
/// [`Rejected::Expired`]; [`Rejected::Revoked`] if the client or its secret is no longer valid; [`Rejected::BadSignature`] for
/// anything else.
pub(crate) fn check(
    cluster: &ClusterKey,
    operators: &[Operator],
    credential: &str,
    now: Timestamp,
) -> Result<Principal, Rejected> {
    let sealed: Sealed = cluster.seal("operator").open(credential, now).map_err(|error| match error {
        SealError::Expired::<Sealed>(_) => Rejected::Expired,
        SealError::Invalid => Rejected::BadSignature,
    })?;
    let operator = operators.iter().find(|operator| operator.client_id == sealed.client_id);
    let operator =
        operator.filter(|operator| operator.valid(now).any(|secret| secret.tag() == sealed.secret));
    let operator = operator.ok_or(Rejected::Revoked)?;
    Ok(Principal {
        subject: sealed.client_id.clone(),
        client_id: sealed.client_id,
        scopes: operator.granted(),
        ..Principal::default()
    })
}
