//! Issues ID tokens (OpenID Connect Core §2). The session identifies the user; the caller adds the client's parameters.

use contracts::auth::{BearerToken, IdToken, IssueIdToken, Refusal};
use contracts::scope;
use data_encoding::BASE64URL_NOPAD;
use group::View;
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::limits::ACCESS_TOKEN_SECS;
use crate::service::Auth;
use crate::state::{ID_TOKEN_KEYS, SESSIONS, session_id};

#[derive(Serialize)]
struct Claims {
    iss: String,
    sub: String,
    aud: String,
    iat: i64,
    exp: i64,
    #[serde(skip_serializing_if = "Option::is_none")]
    auth_time: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    nonce: Option<String>,
    /// Binds the access token to the ID token (§3.1.3.6).
    at_hash: String,
    sid: String,
}

#[group::handler]
fn issue(auth: &Auth, view: &View<'_>, request: IssueIdToken) -> Result<IdToken, Refusal> {
    let session = session_id(&request.session).and_then(|id| view.get(&SESSIONS, &id));
    let session = session.ok_or(Refusal::NoSuchSession)?;
    if !session.scopes.iter().any(|scope| scope == scope::OPENID) {
        return Err(Refusal::InvalidScope);
    }
    let (id, key) = super::active_key(view, &ID_TOKEN_KEYS)?;
    let now = view.now().seconds();
    let claims = Claims {
        iss: auth.issuer().to_owned(),
        sub: session.user.to_string(),
        aud: session.client_id,
        iat: now,
        exp: now + ACCESS_TOKEN_SECS,
        auth_time: request.signed_in_at.map(|at| at.seconds()),
        nonce: request.nonce,
        at_hash: BASE64URL_NOPAD.encode(&Sha256::digest(request.access_token.0.as_bytes())[..16]),
        sid: request.session,
    };
    Ok(IdToken(BearerToken(auth.open_id_token_key(&id, &key.sealed)?.sign(&claims))))
}
