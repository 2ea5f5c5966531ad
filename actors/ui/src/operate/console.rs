//! The operator console. Its script reads and changes the cluster through the REST API of `/v1/cluster`, with the operator's
//! own token. The page itself calls no service, so that it opens without a quorum.

use contracts::auth::Refusal;
use contracts::scope::{CLUSTER_MANAGE, CLUSTER_READ, HOTEL_MANAGE, PAYMENTS_READ};
use edge::ApiError;
use group::Failure;
use poem::web::Json;
use poem::{IntoResponse, Response, handler};
use serde::Serialize;

use crate::kit::{Fields, PageContext, PageError, template};

#[derive(Serialize)]
struct ConsolePage {
    here: &'static str,
}
template!(ConsolePage, "operate/console.html");

#[derive(Serialize)]
struct AccessToken {
    access_token: String,
    expires_in: i64,
    scope: String,
}

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    context.show("Operate", &ConsolePage { here: "" })
}

/// An access token for the page's script, with the scopes that the page needs. Only signed-in operators get one.
#[handler]
pub(super) async fn token(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    if context.as_user().await?.is_none() {
        return Ok(context.with_session(ApiError::unauthenticated().into_response()));
    }
    let Some(user) = &context.session.user else { return Ok(ApiError::unauthenticated().into_response()) };
    let scopes = [CLUSTER_READ, CLUSTER_MANAGE, HOTEL_MANAGE, PAYMENTS_READ];
    let request = user.token_request(Some(scopes.map(str::to_owned).into()));
    let call = context.as_ui().await?;
    let response = match context.client().call(&call, request).await {
        Ok(issued) if issued.scopes.iter().any(|scope| scope == CLUSTER_READ) => {
            let expires_in = issued.expires_at.seconds() - context.now.seconds();
            let token =
                AccessToken { access_token: issued.token.0, expires_in, scope: issued.scopes.join(" ") };
            Json(token).with_header("cache-control", "no-store").into_response()
        }
        Ok(_) | Err(Failure::Refused(Refusal::InvalidScope)) => {
            ApiError::forbidden("This account has no role for operating the system.").into_response()
        }
        Err(failure) => return Err(failure.into()),
    };
    Ok(context.with_session(response))
}
