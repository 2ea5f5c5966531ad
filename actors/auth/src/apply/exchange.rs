//! Exchanges an authorization code for a session (RFC 6749 §4.1.3, RFC 7636 §4.6).

use contracts::auth::{ExchangeCode, GrantType, InvalidGrant, Refusal, TokenExchangeReply};

use super::{authenticated_client, session};
use crate::Turn;
use crate::state::CODES;

#[group::handler]
fn exchange_code(turn: &mut Turn<'_>, request: ExchangeCode) -> Result<TokenExchangeReply, Refusal> {
    let ExchangeCode { client: authentication, code_hash, redirect_uri, challenge, refresh_hash } = request;
    let client = authenticated_client(turn, &authentication)?;
    client.check_grant_type(GrantType::AuthorizationCode)?;
    let invalid = Refusal::InvalidGrant;
    let mut code = turn.get(&CODES, &code_hash).ok_or(invalid(InvalidGrant::UnknownCode))?;
    if code.client_id != authentication.client_id {
        return Err(invalid(InvalidGrant::CodeOfOther));
    }
    if code.redirect_uri != redirect_uri {
        return Err(invalid(InvalidGrant::RedirectDiffers));
    }
    if code.challenge != challenge {
        return Err(invalid(InvalidGrant::WrongVerifier));
    }
    if let Some(session) = code.used {
        // Two parties have the code, so the session ends (RFC 6749 §4.1.2). A refusal would discard this change.
        session::end(turn, session);
        return Ok(TokenExchangeReply::Reused);
    }
    if code.expires_at <= turn.now() {
        return Err(invalid(InvalidGrant::CodeExpired));
    }
    let (id, grant) = session::start(
        turn,
        code.grants.clone(),
        authentication.client_id,
        code.scopes.clone(),
        refresh_hash,
    )?;
    code.used = Some(id);
    turn.put(&CODES, &code_hash, &code);
    Ok(TokenExchangeReply::Granted(grant))
}
