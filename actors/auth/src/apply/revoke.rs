//! Revocation of sessions, access tokens, clients and users' earlier epochs.

use contracts::auth::{
    ClientProfile, EndAllSessions, EndSession, InvalidGrant, Refusal, RevokeAccessToken, RevokeClient,
    RevokeRefreshToken, UI_CLIENT, UserChanged,
};
use contracts::events::{EndAccess, RecordSecurityEntry, SecurityKind, Viewer};
use contracts::users::WithdrawInvitations;
use domain::HotelId;
use protocol::{Principal, codec};

use super::{authenticated_client, is_last_operator, revoke, session};
use crate::Turn;
use crate::limits::{REVOCATION_SECS, SESSIONS_PER_USER_MAX};
use crate::state::{
    CLIENTS, Client, EPOCHS, REFRESH_TOKENS, SESSIONS, SESSIONS_REVOKED_UNTIL, USER_SESSIONS, revoked,
};

const OTHER_CLIENT: Refusal = Refusal::InvalidGrant(InvalidGrant::TokenOfOther);

/// Ends a session of the Booking UI. The reply does not reveal whether there was one.
#[group::handler]
fn ui_session(turn: &mut Turn<'_>, request: &EndSession) {
    end_by_token(turn, UI_CLIENT, request.refresh_hash);
}

/// Revokes a refresh token. An unknown token is not an error (RFC 7009 §2.2); a token of another client is (§2.1).
#[group::handler]
fn refresh_token(turn: &mut Turn<'_>, request: &RevokeRefreshToken) -> Result<(), Refusal> {
    authenticated_client(turn, &request.client)?;
    end_by_token(turn, &request.client.client_id, request.refresh_hash).ok_or(OTHER_CLIENT)
}

/// Revokes an access token, which the API has verified.
#[group::handler]
fn access_token(turn: &mut Turn<'_>, request: RevokeAccessToken) -> Result<(), Refusal> {
    let RevokeAccessToken { client, issued_to, token_id, expires_at } = request;
    authenticated_client(turn, &client)?;
    if issued_to != client.client_id {
        return Err(OTHER_CLIENT);
    }
    if expires_at > turn.now() {
        let until = expires_at.min(turn.now().plus_secs(REVOCATION_SECS));
        revoke(turn, revoked::TOKEN, token_id, 0, until);
    }
    Ok(())
}

/// Revokes a client, but not the caller's own and not the last one that can operate the cluster. Its webhook endpoints are deleted. Its sessions cannot be refreshed, and they are removed when they expire.
/// `hotel` is the one whose security log gets the entry, if its manager revokes the client.
pub(crate) fn client(
    turn: &mut Turn<'_>,
    request: RevokeClient,
    hotel: Option<HotelId>,
) -> Result<ClientProfile, Refusal> {
    let id = request.client_id;
    let mut client = turn.get(&CLIENTS, &id).ok_or(Refusal::NoSuchClient)?;
    client.check_version(&id, request.expect, turn.now())?;
    if client.revoked_at.is_none() {
        if turn.caller().client_id == id {
            return Err(Refusal::OwnClient);
        }
        if client.operates_cluster() && is_last_operator(turn, &id) {
            return Err(Refusal::LastOperator);
        }
        client.revoked_at = Some(turn.now());
        turn.put(&CLIENTS, &id, &client);
        let until = turn.now().plus_secs(REVOCATION_SECS);
        revoke(turn, revoked::CLIENT, id.clone(), 0, until);
        announce_rights(turn, &id, None);
        // A revocation gives no rights, so any sign-in will do.
        let entry = RecordSecurityEntry::new(SecurityKind::ClientRevoked, turn.caller(), turn.now());
        let entry = RecordSecurityEntry { client_id: Some(id.clone()), hotel, ..entry };
        turn.emit(entry.key(), entry);
    }
    Ok(client.profile(&id, turn.now()))
}

/// A client has lost scopes or hotels: revokes its access tokens, and has the services restrict what it has set up.
pub(super) fn withdraw_rights(turn: &mut Turn<'_>, id: &str, client: &Client) {
    let until = turn.now().plus_secs(REVOCATION_SECS);
    revoke(turn, revoked::USER, id.to_owned(), client.epoch, until);
    let scopes = client.scopes.clone();
    let resources = client.hotels.clone();
    let left = Principal { subject: id.to_owned(), scopes, resources, ..Principal::default() };
    announce_rights(turn, id, Some(left));
}

/// `left` are the rights that a client keeps; `None` if it is revoked.
fn announce_rights(turn: &mut Turn<'_>, id: &str, left: Option<Principal>) {
    let key = codec::hash128(&[id.as_bytes()]);
    turn.emit(key, EndAccess { client_id: id.to_owned(), left: left.as_ref().map(Viewer::of) });
    let inviter = Principal { subject: id.to_owned(), ..left.unwrap_or_default() };
    turn.emit(key, WithdrawInvitations { inviter });
}

/// Ends a user's sessions of earlier epochs and revokes their access tokens. Repeated and late messages have no effect.
#[group::handler]
fn user(turn: &mut Turn<'_>, request: &UserChanged) {
    let UserChanged { user, epoch } = *request;
    if turn.get(&EPOCHS, &user).is_some_and(|known| known >= epoch) {
        return;
    }
    turn.put(&EPOCHS, &user, &epoch);
    for ((_, id), ()) in turn.scan(&USER_SESSIONS, &user, SESSIONS_PER_USER_MAX) {
        if turn.get(&SESSIONS, &id).is_some_and(|session| session.epoch < epoch) {
            session::end(turn, id);
        }
    }
    let until = turn.now().plus_secs(REVOCATION_SECS);
    revoke(turn, revoked::USER, user.to_string(), epoch, until);
}

/// Invalidates all sessions that started until now. This writes one row; the row is checked when a session is refreshed.
#[group::handler]
fn all_sessions(turn: &mut Turn<'_>, _: EndAllSessions) {
    let now = turn.now();
    turn.put(&SESSIONS_REVOKED_UNTIL, &0, &now);
}

/// Ends the session of a refresh token. Returns `false` if the token was issued to another client.
fn end_by_token(turn: &mut Turn<'_>, client_id: &str, refresh_hash: [u8; 32]) -> bool {
    let token = turn.get(&REFRESH_TOKENS, &refresh_hash);
    let session = token.and_then(|token| Some((token.session, turn.get(&SESSIONS, &token.session)?)));
    match session {
        None => true,
        Some((id, session)) if session.client_id == client_id => {
            session::end(turn, id);
            true
        }
        Some(_) => false,
    }
}

#[group::handler]
fn client_as_operator(turn: &mut Turn<'_>, request: RevokeClient) -> Result<ClientProfile, Refusal> {
    client(turn, request, None)
}
