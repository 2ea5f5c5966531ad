//! Creates, changes and deletes webhook endpoints.

use contracts::events::{
    CreateEndpoint, DeleteEndpoint, DisabledBy, Endpoint, EndpointStatus, RecordSecurityEntry, Refusal,
    RotateSecret, SecurityKind, UpdateEndpoint, Viewer,
};
use domain::{EndpointId, EventId};
use protocol::{Principal, Slot};

use super::{find_own, remove_old, round};
use crate::Turn;
use crate::state::{AUDIENCES, ENDPOINTS, EndpointRow, FEED, READERS, Reader, ReaderState, limits};

#[group::handler]
fn create(turn: &mut Turn<'_>, request: CreateEndpoint) -> Result<Box<Endpoint>, Refusal> {
    let viewer = Viewer::of(turn.caller());
    if !is_client(turn.caller()) {
        return Err(Refusal::NotAClient);
    }
    let CreateEndpoint { url, email, description, filter, key_generation } = request;
    filter.check(turn.caller())?;
    if owned(turn, &viewer).len() >= limits::ENDPOINTS_MAX {
        return Err(Refusal::TooManyEndpoints { max: limits::ENDPOINTS_MAX as u32 });
    }
    // No writes above this line, no refusals below it.
    let now = turn.now();
    let id = EndpointId(turn.fresh_id(Slot::default()));
    let endpoint = Endpoint {
        id,
        version: 1,
        url,
        email,
        description,
        filter,
        status: EndpointStatus::Enabled,
        key: 1,
        previous_key_until: None,
        created_at: now,
        updated_at: now,
        key_generation,
        previous_key_generation: key_generation,
    };
    let until = turn.get(&FEED, &0).map_or(EventId::START, |feed| feed.latest);
    let reader =
        Reader { until, state: ReaderState::Idle, published: false, timer: None, failing_since: None };
    turn.put(&READERS, &id, &reader);
    turn.put(&ENDPOINTS, &id, &EndpointRow { viewer, endpoint: endpoint.clone() });
    audit(turn, SecurityKind::EndpointCreated);
    Ok(Box::new(endpoint))
}

#[group::handler]
fn update(turn: &mut Turn<'_>, request: UpdateEndpoint) -> Result<Box<Endpoint>, Refusal> {
    let UpdateEndpoint { endpoint: id, expect, change } = request;
    let row = find_expected(turn, id, expect)?;
    let mut endpoint = row.endpoint.clone();
    endpoint.url = change.url.unwrap_or(endpoint.url);
    endpoint.email = change.email.unwrap_or(endpoint.email);
    endpoint.description = change.description.unwrap_or(endpoint.description);
    endpoint.filter.types = change.types.unwrap_or(endpoint.filter.types);
    endpoint.filter.hotel = change.hotel.unwrap_or(endpoint.filter.hotel);
    if endpoint.filter != row.endpoint.filter {
        endpoint.filter.check(turn.caller())?;
    }
    // No writes above this line, no refusals below it.
    let was_enabled = endpoint.is_enabled();
    match change.enabled {
        Some(true) => endpoint.status = EndpointStatus::Enabled,
        Some(false) if was_enabled => endpoint.status = EndpointStatus::Disabled(DisabledBy::Owner),
        Some(false) | None => {}
    }
    if endpoint == row.endpoint {
        return Ok(Box::new(endpoint));
    }
    let mut reader = round::settled(turn, turn.get(&READERS, &id).expect("each endpoint has a position"));
    let endpoint = save(turn, EndpointRow { endpoint, ..row });
    audit(turn, SecurityKind::EndpointUpdated);
    match (was_enabled, endpoint.status) {
        // With the events since it was disabled.
        (false, EndpointStatus::Enabled) => {
            reader.failing_since = None;
            round::start(turn, id, reader);
        }
        (true, EndpointStatus::Disabled(_)) => disable(turn, id, reader),
        (true, EndpointStatus::Enabled) | (false, EndpointStatus::Disabled(_)) => {
            turn.put(&READERS, &id, &reader);
        }
    }
    Ok(endpoint)
}

/// The events since now wait until the endpoint is enabled again.
pub(super) fn disable(turn: &mut Turn<'_>, id: EndpointId, mut reader: Reader) {
    if reader.state == ReaderState::Idle {
        reader.state = ReaderState::Waiting;
    }
    turn.put(&READERS, &id, &reader);
}

#[group::handler]
fn rotate_secret(turn: &mut Turn<'_>, request: &RotateSecret) -> Result<Box<Endpoint>, Refusal> {
    let mut row = find_expected(turn, request.endpoint, request.expect)?;
    // No writes above this line, no refusals below it.
    row.endpoint.key += 1;
    row.endpoint.previous_key_generation = row.endpoint.key_generation;
    row.endpoint.key_generation = request.key_generation;
    row.endpoint.previous_key_until = Some(turn.now().plus_secs(limits::PREVIOUS_KEY_SECS));
    audit(turn, SecurityKind::EndpointSecretRotated);
    Ok(save(turn, row))
}

#[group::handler]
fn delete(turn: &mut Turn<'_>, request: &DeleteEndpoint) -> Result<(), Refusal> {
    let row = find_expected(turn, request.endpoint, request.expect)?;
    // No writes above this line, no refusals below it.
    remove(turn, row.endpoint.id);
    Ok(())
}

/// Removes an endpoint and all its rows. A round that is in progress ends without effect.
pub(super) fn remove(turn: &mut Turn<'_>, id: EndpointId) {
    turn.remove(&ENDPOINTS, &id);
    turn.remove(&READERS, &id);
    remove_old::remove_deleted(turn, id);
}

/// Takes the events away from an endpoint that `left` may not see.
pub(super) fn restrict(turn: &mut Turn<'_>, mut row: EndpointRow, left: &Viewer) {
    row.viewer = row.viewer.within(left);
    turn.put(&ENDPOINTS, &row.endpoint.id, &row);
}

/// The endpoints of an owner.
pub(super) fn owned(turn: &Turn<'_>, viewer: &Viewer) -> Vec<EndpointRow> {
    let Some(audience) = viewer.audiences().into_iter().next() else { return Vec::new() };
    let keys = turn.scan(&AUDIENCES, &(audience,), usize::MAX).into_iter();
    let rows = keys.filter_map(|((_, id), ())| turn.get(&ENDPOINTS, &id));
    rows.filter(|row| row.viewer.subject == viewer.subject).collect()
}

/// An endpoint takes its owner's events to any address, and has a secret.
fn audit(turn: &mut Turn<'_>, kind: SecurityKind) {
    let client_id = Some(turn.caller().client_id.clone());
    let entry =
        RecordSecurityEntry { client_id, ..RecordSecurityEntry::new(kind, turn.caller(), turn.now()) };
    turn.audit(entry.key(), entry);
}

/// Writes a changed endpoint as its next version.
pub(super) fn save(turn: &mut Turn<'_>, mut row: EndpointRow) -> Box<Endpoint> {
    row.endpoint.version += 1;
    row.endpoint.updated_at = turn.now();
    turn.put(&ENDPOINTS, &row.endpoint.id, &row);
    Box::new(row.endpoint)
}

fn find_expected(turn: &Turn<'_>, id: EndpointId, expect: Option<u32>) -> Result<EndpointRow, Refusal> {
    let row = find_own(turn, id)?;
    expect.is_none_or(|version| version == row.endpoint.version).then_some(row).ok_or(Refusal::Changed)
}

/// Whether the caller is an OAuth client in its own name. Only its rights are reported when they change.
fn is_client(caller: &Principal) -> bool {
    caller.on_behalf_of.is_none() && caller.as_service().is_none() && caller.subject == caller.client_id
}
