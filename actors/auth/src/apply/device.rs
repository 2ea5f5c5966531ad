//! Device authorization (RFC 8628): a device starts it, a user decides in a browser, the device polls.

use contracts::auth::{
    AuthorizationPending, DecideDeviceAuthorization, DevicePollReply, GrantType, InvalidGrant,
    PollDeviceAuthorization, Refusal, StartDeviceAuthorization, StartedDeviceAuthorization,
};
use contracts::events::SecurityKind;
use protocol::Timestamp;

use super::{authenticated_client, record_user, session};
use crate::limits::{DEVICE_INTERVAL_SECS, DEVICE_SECS, DEVICES_MAX};
use crate::service::Timer;
use crate::state::{CLIENT_DEVICES, DEVICES, Decision, DeviceAuthorization, USER_CODES};
use crate::{Turn, scopes};

#[group::handler]
fn start(
    turn: &mut Turn<'_>,
    request: StartDeviceAuthorization,
) -> Result<StartedDeviceAuthorization, Refusal> {
    let StartDeviceAuthorization { client: authentication, scopes, device_hash, user_code_tag } = request;
    let client = authenticated_client(turn, &authentication)?;
    client.check_grant_type(GrantType::DeviceCode)?;
    let scopes = scopes::require_some(&scopes, &[&client.scopes])?;
    if turn.has(&DEVICES, &device_hash) || turn.has(&USER_CODES, &user_code_tag) {
        return Err(Refusal::InvalidGrant(InvalidGrant::CodeNotNew));
    }
    let client_id = authentication.client_id;
    if turn.get(&CLIENT_DEVICES, &client_id).unwrap_or_default() >= DEVICES_MAX {
        return Err(Refusal::InvalidGrant(InvalidGrant::TooManyDevices));
    }
    // No writes above this line, no refusals below it.
    let expires_at = turn.now().plus_secs(DEVICE_SECS);
    let device = DeviceAuthorization {
        client_id,
        scopes,
        user_code_tag,
        expires_at,
        interval_secs: DEVICE_INTERVAL_SECS,
        polled_at: None,
        decision: Decision::Pending,
    };
    turn.put(&DEVICES, &device_hash, &device);
    turn.schedule(expires_at.plus_secs(DEVICE_SECS), Timer::ForgetDevice(device_hash));
    Ok(StartedDeviceAuthorization { expires_at, interval_secs: DEVICE_INTERVAL_SECS })
}

#[group::handler]
fn decide(turn: &mut Turn<'_>, request: DecideDeviceAuthorization) -> Result<(), Refusal> {
    let DecideDeviceAuthorization { user_code_tag, approved } = request;
    let hash = turn.get(&USER_CODES, &user_code_tag).ok_or(Refusal::NoSuchDevice)?;
    let device = turn.get(&DEVICES, &hash).filter(|device| device.is_pending(turn.now()));
    let mut device = device.ok_or(Refusal::NoSuchDevice)?;
    device.decision = match approved {
        None => Decision::Denied,
        Some(grants) => {
            let scopes = scopes::require_some(&device.scopes, &[&grants.scopes])?;
            record_user(turn, SecurityKind::ConsentGranted, grants.user, &device.client_id);
            Decision::Approved(grants, scopes)
        }
    };
    turn.put(&DEVICES, &hash, &device);
    Ok(())
}

#[group::handler]
fn poll(turn: &mut Turn<'_>, request: PollDeviceAuthorization) -> Result<DevicePollReply, Refusal> {
    let PollDeviceAuthorization { client: authentication, device_hash, refresh_hash } = request;
    let client = authenticated_client(turn, &authentication)?;
    client.check_grant_type(GrantType::DeviceCode)?;
    let device =
        turn.get(&DEVICES, &device_hash).filter(|device| device.client_id == authentication.client_id);
    let mut device = device.ok_or(Refusal::InvalidGrant(InvalidGrant::UnknownDeviceCode))?;
    let now = turn.now();
    if device.expires_at <= now {
        return Err(Refusal::ExpiredToken);
    }
    let (grants, scopes) = match device.decision {
        Decision::Denied => return Err(Refusal::AccessDenied),
        Decision::Approved(grants, scopes) => (grants, scopes),
        Decision::Pending => {
            let too_early = |polled_at: Timestamp| now < polled_at.plus_secs(device.interval_secs.into());
            let slow_down = device.polled_at.is_some_and(too_early);
            if slow_down {
                device.interval_secs = device.interval_secs.saturating_add(DEVICE_INTERVAL_SECS);
            }
            device.polled_at = Some(now);
            turn.put(&DEVICES, &device_hash, &device);
            return Ok(DevicePollReply::Pending(AuthorizationPending { slow_down }));
        }
    };
    let (_, grant) = session::start(turn, grants, authentication.client_id, scopes, refresh_hash)?;
    turn.remove(&DEVICES, &device_hash);
    Ok(DevicePollReply::Granted(grant))
}
