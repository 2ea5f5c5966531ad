//! Queries.

mod id_token;
mod introspect;
mod lists;
mod own_sessions;
mod sign;

use contracts::auth::{GetDeviceAuthorization, PendingDevice, Refusal};
use group::View;

use crate::state::{CLIENTS, DEVICES, Decision, USER_CODES};

#[group::handler]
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
