//! Queries.

mod id_token;
mod introspect;
mod lists;
mod own_sessions;
mod sign;

use contracts::auth::{GetDeviceAuthorization, PendingDevice, Refusal};
use group::{Keyspace, View};

use crate::state::{CLIENTS, DEVICES, Key, USER_CODES};

#[group::handler]
fn pending_device(view: &View<'_>, request: &GetDeviceAuthorization) -> Result<PendingDevice, Refusal> {
    let hash = view.get(&USER_CODES, &request.user_code_tag).ok_or(Refusal::NoSuchDevice)?;
    let device = view.get(&DEVICES, &hash).filter(|device| device.is_pending(view.now()));
    let device = device.ok_or(Refusal::NoSuchDevice)?;
    let client = view.get(&CLIENTS, &device.client_id).filter(|client| client.revoked_at.is_none());
    let client = client.ok_or(Refusal::NoSuchDevice)?;
    Ok(PendingDevice { client_name: client.name, scopes: device.scopes })
}

/// The newest active key of a tree, with its id.
fn active_key(view: &View<'_>, tree: &Keyspace<String, Key>) -> Result<(String, Key), Refusal> {
    let active = view.all(tree).filter(|(_, key)| key.is_active(view.now()));
    active.max_by_key(|(_, key)| key.active_from).ok_or(Refusal::NoKey)
}
