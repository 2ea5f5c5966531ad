//! Starts and ends sessions.

use contracts::auth::{
    BROWSER_CHARS_MAX, InvalidGrant, Refusal, SessionGrant, StartBrowserSession, StartSession, UI_CLIENT,
};
use contracts::events::SecurityKind;
use contracts::users::Grants;
use protocol::Slot;

use super::{check_epoch, record_user, revoke};
use crate::limits::{
    REFRESH_IDLE_SECS, REVOCATION_SECS, SESSION_SECS_MAX, SESSIONS_PER_USER_MAX, STAFF_SESSION_SECS_MAX,
};
use crate::service::Timer;
use crate::state::{
    BROWSERS, REFRESH_TOKENS, RefreshToken, SESSIONS, Session, USER_SESSIONS, revoked, session_name,
};
use crate::{Turn, scopes};

/// Starts a session of the Booking UI.
#[group::handler]
fn start_ui_session(turn: &mut Turn<'_>, request: StartSession) -> Result<SessionGrant, Refusal> {
    start_in_browser(turn, StartBrowserSession { session: request, browser: String::new() })
}

/// Starts a session of the Booking UI in a browser that is described. A description that is too long is dropped.
#[group::handler]
fn start_in_browser(turn: &mut Turn<'_>, request: StartBrowserSession) -> Result<SessionGrant, Refusal> {
    let StartBrowserSession { session: StartSession { grants, scopes, refresh_hash }, browser } = request;
    let scopes = scopes::require_some(scopes.as_deref().unwrap_or_default(), &[&grants.scopes])?;
    let (id, grant) = start(turn, grants, UI_CLIENT.to_owned(), scopes, refresh_hash)?;
    if !browser.is_empty() && browser.chars().count() <= BROWSER_CHARS_MAX {
        turn.put(&BROWSERS, &id, &browser);
    }
    Ok(grant)
}

/// Starts a session with these of the granted scopes, and its first refresh token. Callers must not refuse afterwards.
pub(crate) fn start(
    turn: &mut Turn<'_>,
    grants: Grants,
    client_id: String,
    scopes: Vec<String>,
    refresh_hash: [u8; 32],
) -> Result<(u128, SessionGrant), Refusal> {
    check_epoch(turn, &grants)?;
    if turn.has(&REFRESH_TOKENS, &refresh_hash) {
        return Err(Refusal::InvalidGrant(InvalidGrant::RefreshTokenNotNew));
    }
    let Grants { user, hotels, epoch, .. } = grants;
    let older = turn.scan(&USER_SESSIONS, &user, SESSIONS_PER_USER_MAX);
    if older.len() == SESSIONS_PER_USER_MAX {
        end(turn, older[0].0.1);
    }
    let now = turn.now();
    let id = turn.fresh_id(Slot::default());
    let is_of_staff = scopes.iter().any(|scope| contracts::scope::is_of_staff(scope));
    let ends_at = now.plus_secs(if is_of_staff { STAFF_SESSION_SECS_MAX } else { SESSION_SECS_MAX });
    let session = Session {
        user,
        client_id,
        scopes,
        hotels,
        epoch,
        started_at: now,
        refresh_expires_at: now.plus_secs(REFRESH_IDLE_SECS).min(ends_at),
        ends_at,
        unused: vec![refresh_hash],
        used: Vec::new(),
    };
    let grant = session.grant(id);
    turn.put(&SESSIONS, &id, &session);
    turn.put(&REFRESH_TOKENS, &refresh_hash, &RefreshToken::new(id, now));
    turn.schedule(session.refresh_expires_at, Timer::ExpireSession(id));
    record_user(turn, SecurityKind::SignedIn, user, &session.client_id);
    Ok((id, grant))
}

/// Ends a session, if it has not ended: removes its refresh tokens and revokes its access tokens.
pub(crate) fn end(turn: &mut Turn<'_>, id: u128) {
    let Some(session) = turn.get(&SESSIONS, &id) else { return };
    for hash in session.unused.iter().chain(&session.used) {
        turn.remove(&REFRESH_TOKENS, hash);
    }
    turn.remove(&SESSIONS, &id);
    turn.remove(&BROWSERS, &id);
    let until = turn.now().plus_secs(REVOCATION_SECS);
    revoke(turn, revoked::SESSION, session_name(id), 0, until);
}
