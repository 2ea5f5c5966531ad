//! Service tokens for the calls between services.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use contracts::auth::{IssueServiceToken, Refusal, access_token_id};
use futures::future::BoxFuture;
use group::{Call, Client, Credentials, Failure, Unavailable, Why};
use protocol::Timestamp;
use token::ClusterKey;

use crate::limits::ACCESS_TOKEN_SECS;

/// A token is renewed this long before it expires, in seconds.
const RENEW_BEFORE_SECS: i64 = 60;

/// Timeout of calls to `auth`.
const TIMEOUT: Duration = Duration::from_secs(5);

/// The most cached tokens. Beyond this limit, tokens on behalf of guests are dropped first.
const CACHED_MAX: usize = 10_000;

/// A service, and `on_behalf_of`.
type Holder = (String, Option<String>);

/// Tokens and their expiry.
type TokenCache = BTreeMap<Holder, (Arc<str>, Timestamp)>;

/// Requests service tokens from `auth` with the node's credential and caches them. Cheap to clone.
#[derive(Clone, derive_more::Debug)]
#[debug("ServiceTokens({node})")]
pub struct ServiceTokens {
    client: Client,
    cluster: ClusterKey,
    node: Arc<str>,
    cache: Arc<Mutex<TokenCache>>,
}

impl ServiceTokens {
    /// `node` is the name of this node.
    pub fn new(client: Client, cluster: ClusterKey, node: &str) -> Self {
        Self { client, cluster, node: node.into(), cache: Arc::default() }
    }

    async fn token(&self, service: &str, on_behalf_of: Option<&str>) -> Result<Arc<str>, Unavailable> {
        let now = Timestamp::wall_clock();
        let name = (service.to_owned(), on_behalf_of.map(str::to_owned));
        if let Some((token, expires_at)) = self.cache().get(&name)
            && expires_at.plus_secs(-RENEW_BEFORE_SECS) > now
            // A token of the future is not valid yet: the clock was ahead and was set back.
            && *expires_at <= now.plus_secs(ACCESS_TOKEN_SECS + RENEW_BEFORE_SECS)
        {
            return Ok(Arc::clone(token));
        }
        let call = Call::bearer(self.cluster.node_credential(&self.node, now), TIMEOUT);
        let request = IssueServiceToken {
            service: name.0.clone(),
            on_behalf_of: name.1.clone(),
            token_id: fresh_token_id(),
        };
        match self.client.call(&call, request).await {
            Ok(issued) => {
                let token: Arc<str> = issued.token.0.into();
                self.insert(name, &token, issued.expires_at, now);
                Ok(token)
            }
            Err(Failure::Unavailable(unavailable)) => Err(unavailable),
            Err(Failure::Refused(Refusal::NoKey)) => {
                tracing::warn!(service, "no usable signing key, which is normal while a new cluster starts");
                Err(Unavailable { why: Why::NoService("auth".into()), retry_after_secs: 1 })
            }
            Err(failure) => {
                // Caused by a bug or by the key of another cluster. Retrying soon does not help.
                tracing::error!(service, %failure, "failed to get a service token");
                Err(Unavailable { why: Why::NoService("auth".into()), retry_after_secs: 10 })
            }
        }
    }

    fn insert(&self, name: Holder, token: &Arc<str>, expires_at: Timestamp, now: Timestamp) {
        let mut cache = self.cache();
        if cache.len() >= CACHED_MAX {
            cache.retain(|_, (_, expires_at)| *expires_at > now);
        }
        if cache.len() >= CACHED_MAX {
            cache.retain(|(_, on_behalf_of), _| on_behalf_of.is_none());
        }
        cache.insert(name, (Arc::clone(token), expires_at));
    }

    fn cache(&self) -> std::sync::MutexGuard<'_, TokenCache> {
        self.cache.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A random access token id.
pub(crate) fn fresh_token_id() -> String {
    access_token_id(u128::from_be_bytes(token::random_bytes().as_chunks().0[0]))
}

impl Credentials for ServiceTokens {
    fn service_token<'a>(
        &'a self,
        service: &'a str,
        on_behalf_of: Option<&'a str>,
    ) -> BoxFuture<'a, Result<Arc<str>, Unavailable>> {
        Box::pin(self.token(service, on_behalf_of))
    }
}
