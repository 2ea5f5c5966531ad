//! Management of the keys that sign access tokens and ID tokens, for operators and `auberge keys`.

use std::time::Duration;

use api_types::scope;
use contracts::auth::{ListIdTokenKeys, ListKeys, PublishedKey, RotateKeys, WithdrawKey};
use edge::{ApiError, Cursors, Instant, Json, NoContent, OptionalLimit, Page, Paging, SignedIn};
use group::{Call, Client};
use poem_openapi::{Enum, Object, OpenApi, param};
use protocol::Timestamp;

use super::Tag;
use super::clients::failed;

/// How long a rotation waits for the new keys, which a leader generates.
const GENERATED_WITHIN: Duration = Duration::from_secs(3);
/// Interval of reading the keys while waiting.
const POLL_EVERY: Duration = Duration::from_millis(50);

pub(super) struct Keys {
    pub client: Client,
    pub cursors: Cursors,
}

/// Where a key is in its life.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
pub enum KeyState {
    /// Published. It does not sign yet, so that all nodes and API servers can fetch it first.
    Announced,
    /// Signs access tokens.
    Active,
    /// No longer signs. Tokens that it signed are valid until they expire; then the key is removed.
    Retired,
}

/// The kind of token that a key signs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename = "SigningKeyPurpose", rename_all = "snake_case")]
pub enum Purpose {
    /// Access tokens (PASETO).
    AccessToken,
    /// ID tokens (JSON Web Tokens).
    IdToken,
}

/// A key that signs tokens.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(rename = "SigningKey", skip_serializing_if_is_none)]
pub struct SigningKeyBody {
    /// The key's id, which is in tokens: `k4.pid.…` for access tokens, a thumbprint for ID tokens.
    pub id: String,
    /// The kind of token that the key signs.
    pub purpose: Purpose,
    /// Where the key is in its life.
    pub state: KeyState,
    /// When the key starts to sign.
    pub active_from: Instant,
    /// When the key stops to sign.
    pub retired_at: Option<Instant>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Keys")]
impl Keys {
    /// List signing keys
    ///
    /// All keys whose tokens are accepted: those of access tokens first, oldest first. The keys themselves are at `GET /oauth/keys`.
    #[oai(path = "/keys", method = "get", operation_id = "listSigningKeys")]
    async fn list(
        &self,
        #[oai(scope = "scope::CLUSTER_READ")] caller: SignedIn,
        limit: param::Query<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<SigningKeyBody>>, ApiError> {
        // The list of public keys needs no token, so the scope is checked with a list that needs it.
        let authorized = contracts::auth::ListClients { after: None, limit: 1 };
        self.client.call(&caller.call(), authorized).await.map_err(failed)?;
        let keys = body(self.keys(&caller.call()).await?);
        paging.page(&self.cursors, limit.0, keys, |key| key.id.clone()).map(Json)
    }

    /// Rotate signing keys
    ///
    /// Generates a key for access tokens and one for ID tokens. They are announced at once and sign after a minute; the keys
    /// before them are then retired, and tokens that these signed stay valid until they expire. Nobody is signed out. While a key is announced, the request has no effect.
    /// Keys also rotate by themselves, every 30 days.
    #[oai(path = "/keys", method = "post", operation_id = "rotateSigningKeys")]
    async fn rotate(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
    ) -> Result<Json<Page<SigningKeyBody>>, ApiError> {
        let call = caller.call();
        self.client.call(&call, RotateKeys).await.map_err(failed)?;
        let deadline = tokio::time::Instant::now() + GENERATED_WITHIN;
        loop {
            let keys = self.keys(&call).await?;
            let announced = |purpose| {
                let mut own = keys.iter().filter(|(of, _)| *of == purpose).peekable();
                own.peek().is_none()
                    || own.any(|(_, key)| state(key, Timestamp::wall_clock()) == KeyState::Announced)
            };
            let all = announced(Purpose::AccessToken) && announced(Purpose::IdToken);
            if all || tokio::time::Instant::now() > deadline {
                return Ok(Json(Page::single(body(keys))));
            }
            tokio::time::sleep(POLL_EVERY).await;
        }
    }

    /// Withdraw a signing key
    ///
    /// For a key that may be known to others: tokens that it signed become invalid within seconds, and clients must sign in
    /// again. The only active key cannot be withdrawn: rotate keys first, and wait until the new one is active.
    #[oai(path = "/keys/:key_id", method = "delete", operation_id = "withdrawSigningKey")]
    async fn withdraw(
        &self,
        #[oai(scope = "scope::CLUSTER_MANAGE")] caller: SignedIn,
        /// The key's id
        key_id: param::Path<String>,
    ) -> Result<NoContent, ApiError> {
        let withdrawn = self.client.call(&caller.call(), WithdrawKey { id: key_id.0 }).await;
        withdrawn.map(|()| NoContent).map_err(failed)
    }
}

impl Keys {
    async fn keys(&self, call: &Call) -> Result<Vec<(Purpose, PublishedKey)>, ApiError> {
        let of_access_tokens = self.client.call(call, ListKeys).await.map_err(failed)?;
        let of_id_tokens = self.client.call(call, ListIdTokenKeys).await.map_err(failed)?;
        let of_access_tokens = of_access_tokens.into_iter().map(|key| (Purpose::AccessToken, key));
        Ok(of_access_tokens.chain(of_id_tokens.into_iter().map(|key| (Purpose::IdToken, key))).collect())
    }
}

fn body(keys: Vec<(Purpose, PublishedKey)>) -> Vec<SigningKeyBody> {
    let now = Timestamp::wall_clock();
    let items = keys.into_iter().map(|(purpose, key)| SigningKeyBody {
        purpose,
        state: state(&key, now),
        id: key.id,
        active_from: key.active_from.into(),
        retired_at: key.retired_at.map(Into::into),
    });
    items.collect()
}

fn state(key: &PublishedKey, now: Timestamp) -> KeyState {
    if key.active_from > now {
        KeyState::Announced
    } else if key.retired_at.is_some_and(|at| at <= now) {
        KeyState::Retired
    } else {
        KeyState::Active
    }
}
