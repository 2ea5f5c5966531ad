//! The state machine: dispatch, and the signing key that a replica keeps in memory.

use std::sync::{Arc, Mutex, PoisonError};

use contracts::auth::{self, Answer, Command, Query, Refusal, Reply};
use group::{Declaration, Service, Turn, View};
use protocol::Principal;
use serde::{Deserialize, Serialize};
use token::{ClusterKey, IdTokenKey, SigningKey};

use crate::{Effect, apply, hotel_clients, invariants, query, state};

/// The service. Opened signing keys are in the replica's memory only.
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

impl std::fmt::Debug for Auth {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Auth({})", self.issuer)
    }
}

impl Service for Auth {
    type Contract = auth::Auth;
    type Effect = Effect;
    type Timer = Timer;
    type Note = ();

    const TREES: &[&[Declaration]] = &[state::TREES];
    const RULES: u32 = 2;

    fn apply(&self, turn: &mut Turn<'_, Self>, command: Command) -> Result<Reply, Refusal> {
        match command {
            Command::InstallKey(request) => apply::key::install(turn, request).map(Reply::from),
            Command::KeyGenerated(request) => apply::key::generated(turn, request).map(Reply::from),
            Command::RotateKeys(_) => apply::key::rotate(turn).map(Reply::from),
            Command::WithdrawKey(request) => apply::key::withdraw(turn, &request).map(Reply::from),
            Command::CreateClient(request) => {
                apply::create_client::create_client(turn, request, None).map(Reply::from)
            }
            Command::RevokeClient(request) => apply::revoke::client(turn, request, None).map(Reply::from),
            Command::CreateHotelClient(request) => hotel_clients::create(turn, request).map(Reply::from),
            Command::TakeOverHotelClient(request) => {
                hotel_clients::take_over(turn, &request).map(Reply::from)
            }
            Command::RevokeClientsOf(request) => hotel_clients::revoke_of(turn, &request).map(Reply::from),
            Command::RevokeHotelClient(request) => hotel_clients::revoke(turn, request).map(Reply::from),
            Command::IssueAuthorizationCode(request) => {
                apply::authorize::issue_code(turn, request).map(Reply::from)
            }
            Command::ExchangeCode(request) => apply::exchange::exchange_code(turn, request).map(Reply::from),
            Command::StartSession(request) => {
                apply::session::start_ui_session(turn, request).map(Reply::from)
            }
            Command::RefreshSession(request) => apply::refresh::refresh(turn, request).map(Reply::from),
            Command::EndSession(request) => apply::revoke::ui_session(turn, &request).map(Reply::from),
            Command::RevokeRefreshToken(request) => {
                apply::revoke::refresh_token(turn, &request).map(Reply::from)
            }
            Command::RevokeAccessToken(request) => {
                apply::revoke::access_token(turn, request).map(Reply::from)
            }
            Command::UserChanged(request) => apply::revoke::user(turn, &request).map(Reply::from),
            Command::EndAllSessions(_) => apply::revoke::all_sessions(turn).map(Reply::from),
            Command::StartDeviceAuthorization(request) => {
                apply::device::start(turn, request).map(Reply::from)
            }
            Command::DecideDeviceAuthorization(request) => {
                apply::device::decide(turn, request).map(Reply::from)
            }
            Command::PollDeviceAuthorization(request) => apply::device::poll(turn, request).map(Reply::from),
            Command::CountAttempt(request) => apply::attempt::count(turn, &request).map(Reply::from),
            Command::AttemptSucceeded(request) => apply::attempt::succeeded(turn, &request).map(Reply::from),
            Command::RotateClientSecret(request) => {
                apply::rotate_secret::rotate_secret(turn, request).map(Reply::from)
            }
            Command::UpdateClient(request) => {
                apply::update_client::update_client(turn, request).map(Reply::from)
            }
            Command::StartBrowserSession(request) => {
                apply::session::start_in_browser(turn, request).map(Reply::from)
            }
            Command::PutSealed(request) => Ok(crate::sealed::put(turn, request).into()),
            Command::EndOwnSessions(request) => apply::own_sessions::end(turn, &request).map(Reply::from),
        }
    }

    fn fire(&self, turn: &mut Turn<'_, Self>, timer: Timer) {
        match timer {
            Timer::ForgetCode(hash) => apply::timers::forget_code(turn, &hash),
            Timer::ExpireSession(id) => apply::timers::expire_session(turn, id),
            Timer::ForgetRevoked(kind, id) => apply::timers::forget_revoked(turn, kind, id),
            Timer::ForgetDevice(hash) => apply::timers::forget_device(turn, &hash),
            Timer::RotateKey(id) => apply::key::due(turn, &id),
            Timer::DropKey(id) => apply::key::remove_retired(turn, &id),
            Timer::ForgetAttempt(key) => apply::attempt::forget(turn, key),
        }
    }

    fn timer_secs_max(&self, turn: &Turn<'_, Self>, timer: &Timer) -> Option<i64> {
        apply::timers::secs_max(turn, timer)
    }

    fn query(&self, view: &View<'_>, caller: &Principal, query: Query) -> Result<Answer, Refusal> {
        query::answer(self, view, caller, query)
    }

    fn violations(&self, view: &View<'_>) -> Vec<String> {
        invariants::all(view)
    }
}
