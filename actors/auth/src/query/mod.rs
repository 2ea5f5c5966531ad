//! Queries.

mod id_token;
mod introspect;
mod lists;
mod own_sessions;
mod sign;

use contracts::auth::{Answer, GetDeviceAuthorization, PendingDevice, Query, Refusal};
use group::View;
use protocol::Principal;

use crate::service::Auth;
use crate::state::{CLIENTS, DEVICES, Decision, ID_TOKEN_KEYS, KEYS, USER_CODES};

pub(crate) fn answer(
    auth: &Auth,
    view: &View<'_>,
    caller: &Principal,
    query: Query,
) -> Result<Answer, Refusal> {
    match query {
        Query::ListKeys(_) => Ok(lists::keys(view, &KEYS).into()),
        Query::ListIdTokenKeys(_) => Ok(lists::keys(view, &ID_TOKEN_KEYS).into()),
        Query::GetRevocations(_) => Ok(lists::revocations(view).into()),
        Query::GetClient(request) => {
            let client = view.get(&CLIENTS, &request.client_id).ok_or(Refusal::NoSuchClient)?;
            Ok(client.profile(&request.client_id, view.now()).into())
        }
        Query::ListClients(request) => Ok(lists::clients(view, &request).into()),
        Query::ListHotelClients(request) => {
            crate::hotel_clients::list(view, caller, request.hotel).map(Answer::from)
        }
        Query::IssueServiceToken(request) => sign::service_token(auth, view, request).map(Answer::from),
        Query::IssueClientToken(request) => sign::client_token(auth, view, request).map(Answer::from),
        Query::IssueIdToken(request) => id_token::issue(auth, view, request).map(Answer::from),
        Query::GetBrowserSession(request) => Ok(own_sessions::of_browser(view, &request).into()),
        Query::IssueSessionToken(request) => {
            sign::session_token(auth, view, caller, request).map(Answer::from)
        }
        Query::IntrospectAccessToken(request) => {
            introspect::access_token(auth, view, &request).map(Answer::from)
        }
        Query::IntrospectRefreshToken(request) => introspect::refresh_token(view, &request).map(Answer::from),
        Query::GetDeviceAuthorization(request) => pending_device(view, &request).map(Answer::from),
        Query::GetSealed(request) => Ok(Some(crate::sealed_value(view, &request.name))
            .filter(|value| Some(value.version) != request.known)
            .into()),
        Query::ListOperators(_) => Ok(lists::operators(view).into()),
        Query::ListOwnSessions(request) => own_sessions::list(auth, view, caller, &request).map(Answer::from),
    }
}

fn pending_device(view: &View<'_>, request: &GetDeviceAuthorization) -> Result<PendingDevice, Refusal> {
    let hash = view.get(&USER_CODES, &request.user_code_tag).ok_or(Refusal::NoSuchDevice)?;
    let device = view.get(&DEVICES, &hash).ok_or(Refusal::NoSuchDevice)?;
    if device.expires_at <= view.now() || device.decision != Decision::Pending {
        return Err(Refusal::NoSuchDevice);
    }
    let client = view.get(&CLIENTS, &device.client_id).filter(|client| client.revoked_at.is_none());
    let client = client.ok_or(Refusal::NoSuchDevice)?;
    Ok(PendingDevice { client_name: client.name, scopes: device.scopes })
}
