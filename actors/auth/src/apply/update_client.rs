//! Changes the registration of a client.

use contracts::auth::{ClientProfile, CreateClient, Refusal, UpdateClient};
use contracts::events::SecurityKind;

use super::create_client::check;
use super::revoke::withdraw_rights;
use super::{audit, is_last_operator};
use crate::state::{CLIENTS, Client};
use crate::{Turn, scopes};

#[group::handler]
fn update_client(turn: &mut Turn<'_>, request: UpdateClient) -> Result<ClientProfile, Refusal> {
    let UpdateClient { client_id: id, expected_version, .. } = request;
    let client = turn.get(&CLIENTS, &id).ok_or(Refusal::NoSuchClient)?;
    if client.revoked_at.is_some() {
        return Err(Refusal::ClientRevoked);
    }
    client.check_version(&id, expected_version, turn.now())?;
    // The same rules apply as to a new client with these properties.
    let whole = CreateClient {
        id: None,
        name: request.name.unwrap_or_else(|| client.name.clone()),
        kind: client.kind,
        secret_hash: client.secret_hash,
        redirect_uris: request.redirect_uris.unwrap_or_else(|| client.redirect_uris.clone()),
        scopes: request.scopes.unwrap_or_else(|| client.scopes.clone()),
        grant_types: request.grant_types.unwrap_or_else(|| client.grant_types.clone()),
        hotels: request.hotels.unwrap_or_else(|| client.hotels.clone()),
    };
    check(&whole).map_err(Refusal::Invalid)?;
    let mut changed = Client {
        name: whole.name,
        redirect_uris: whole.redirect_uris,
        scopes: scopes::sorted(whole.scopes),
        grant_types: scopes::sorted(whole.grant_types),
        hotels: scopes::sorted(whole.hotels),
        ..client.clone()
    };
    if client.operates_cluster() && !changed.operates_cluster() && is_last_operator(turn, &id) {
        return Err(Refusal::LastOperator);
    }
    let keeps_scopes = client.scopes.iter().all(|scope| contracts::scope::grants(&changed.scopes, scope));
    if !keeps_scopes || contracts::common_hotels(client.hotels.clone(), &changed.hotels) != client.hotels {
        changed.epoch += 1;
        withdraw_rights(turn, &id, &changed);
    }
    if changed != client {
        turn.put(&CLIENTS, &id, &changed);
        audit(turn, SecurityKind::ClientUpdated, Some(&id), None);
    }
    Ok(changed.profile(&id, turn.now()))
}
