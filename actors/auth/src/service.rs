//! The state machine: dispatch, and the signing key that a replica keeps in memory.

use std::sync::{Arc, Mutex, PoisonError};

use contracts::auth::{self, Answer, Command, Query, Refusal, Reply};
use group::{Declaration, Service, View};
use protocol::Principal;
use serde::{Deserialize, Serialize};
use token::{ClusterKey, IdTokenKey, SigningKey};

use crate::{Effect, Turn, apply, invariants, state};

/// The service. Opened signing keys are in the replica's memory only.
#[derive(derive_more::Debug)]
#[debug("Auth({issuer})")]
pub struct Auth {
    cluster: ClusterKey,
    issuer: String,
    signing_key: OpenedKey<SigningKey>,
    id_token_key: OpenedKey<IdTokenKey>,
}

/// The key that signs now, and its id. Only one signs at a time, so the one before it is dropped.
type OpenedKey<K> = Mutex<Option<(String, Arc<K>)>>;

/// Timers. The entry that a timer names can be missing when it fires.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Timer {
    /// Remove an authorization code.
    ForgetCode([u8; 32]),
    /// End a session if it has expired.
    ExpireSession(u128),
    /// Remove a revocation, by kind and id.
    ForgetRevoked(u8, String),
    /// Remove an expired device authorization.
    ForgetDevice([u8; 32]),
    /// Replace a signing key.
    RotateKey(String),
    /// Remove a retired key.
    DropKey(String),
    /// Remove a counter of attempts.
    ForgetAttempt(u128),
}

impl Auth {
    /// `cluster` opens the signing keys; `issuer` is the public URL without a trailing slash.
    pub fn new(cluster: ClusterKey, issuer: impl Into<String>) -> Self {
        Self { cluster, issuer: issuer.into(), signing_key: Mutex::default(), id_token_key: Mutex::default() }
    }

    /// The claim `iss` of all tokens.
    pub fn issuer(&self) -> &str {
        &self.issuer
    }

    /// Opens a key of access tokens, or returns it if it is open.
    pub(crate) fn open_key(&self, id: &str, sealed: &str) -> Result<Arc<SigningKey>, Refusal> {
        open(&self.signing_key, id, || self.cluster.unwrap_signing_key(sealed))
    }

    /// Opens a key of ID tokens, or returns it if it is open.
    pub(crate) fn open_id_token_key(&self, id: &str, sealed: &str) -> Result<Arc<IdTokenKey>, Refusal> {
        open(&self.id_token_key, id, || self.cluster.unwrap_id_token_key(sealed))
    }
}

fn open<K>(opened: &OpenedKey<K>, id: &str, unwrap: impl FnOnce() -> Option<K>) -> Result<Arc<K>, Refusal> {
    let mut opened = opened.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((known, key)) = opened.as_ref()
        && known == id
    {
        return Ok(Arc::clone(key));
    }
    let key = Arc::new(unwrap().ok_or(Refusal::NoKey)?);
    *opened = Some((id.to_owned(), Arc::clone(&key)));
    Ok(key)
}

impl Service for Auth {
    type Contract = auth::Auth;
    type Effect = Effect;
    type Timer = Timer;
    type Note = ();

    const TREES: &[&[Declaration]] = &[state::TREES];
    const RULES: u32 = 2;

    fn apply(&self, turn: &mut Turn<'_>, command: Command) -> Result<Reply, Refusal> {
        command.dispatch(self, turn)
    }

    fn fire(&self, turn: &mut Turn<'_>, timer: Timer) {
        apply::timers::fire(turn, timer);
    }

    fn timer_secs_max(&self, turn: &Turn<'_>, timer: &Timer) -> Option<i64> {
        apply::timers::secs_max(turn, timer)
    }

    fn query(&self, view: &View<'_>, caller: &Principal, query: Query) -> Result<Answer, Refusal> {
        query.dispatch(self, (view, caller))
    }

    fn violations(&self, view: &View<'_>) -> Vec<String> {
        invariants::all(view)
    }
}
