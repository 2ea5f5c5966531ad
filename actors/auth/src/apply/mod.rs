//! State transitions, one file each.

pub(crate) mod attempt;
pub(crate) mod authorize;
pub(crate) mod create_client;
pub(crate) mod device;
pub(crate) mod exchange;
pub(crate) mod key;
pub(crate) mod own_sessions;
pub(crate) mod refresh;
pub(crate) mod revoke;
pub(crate) mod rotate_secret;
pub(crate) mod session;
pub(crate) mod timers;
pub(crate) mod update_client;

use contracts::auth::{ClientAuthentication, InvalidGrant, Refusal, UI_CLIENT};
use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::users::Grants;
use domain::{HotelId, UserId};
use protocol::Timestamp;

use crate::Turn;
use crate::limits::CLIENTS_SCANNED_MAX;
use crate::service::Timer;
use crate::state::{CLIENTS, Client, EPOCHS, REVOKED, Revoked};

fn authenticated_client(turn: &Turn<'_>, authentication: &ClientAuthentication) -> Result<Client, Refusal> {
    Client::authenticated(turn.get(&CLIENTS, &authentication.client_id), authentication, turn.now())
}

/// Whether the caller is the Booking UI. It is not registered as a client: it authenticates with its service token, and
/// only it can use its sessions.
fn is_ui(turn: &Turn<'_>, client_id: &str) -> Result<bool, Refusal> {
    match (turn.caller().as_service() == Some("ui"), client_id == UI_CLIENT) {
        (true, true) => Ok(true),
        (false, false) => Ok(false),
        (true, false) | (false, true) => Err(Refusal::InvalidClient),
    }
}

/// Whether no client except this one can operate the cluster.
fn is_last_operator(turn: &Turn<'_>, id: &str) -> bool {
    let mut after = String::new();
    loop {
        let mut clients = turn.scan_after(&CLIENTS, &(), &after, CLIENTS_SCANNED_MAX);
        if clients.iter().any(|(other, client)| other != id && client.operates_cluster()) {
            return false;
        }
        let Some((last, _)) = clients.pop() else { return true };
        after = last;
    }
}

/// Refuses grants of an earlier epoch of the user.
fn check_epoch(turn: &Turn<'_>, grants: &Grants) -> Result<(), Refusal> {
    match turn.get(&EPOCHS, &grants.user) {
        Some(epoch) if grants.epoch < epoch => Err(Refusal::InvalidGrant(InvalidGrant::AccountChanged)),
        _ => Ok(()),
    }
}

/// Publishes a revocation until `until`.
fn revoke(turn: &mut Turn<'_>, kind: u8, id: String, epoch: u32, until: Timestamp) {
    turn.put(&REVOKED, &(kind, id.clone()), &Revoked { until, epoch });
    turn.schedule(until, Timer::ForgetRevoked(kind, id));
}

/// Adds the caller's sensitive action to the security log.
pub(crate) fn audit(
    turn: &mut Turn<'_>,
    kind: SecurityKind,
    client_id: Option<&str>,
    hotel: Option<HotelId>,
) {
    let entry = RecordSecurityEntry::new(kind, turn.caller(), turn.now());
    let entry = RecordSecurityEntry { client_id: client_id.map(str::to_owned), hotel, ..entry };
    turn.audit(entry.key(), entry);
}

/// Adds an action of a user at a client to the security log.
fn record_user(turn: &mut Turn<'_>, kind: SecurityKind, user: UserId, client_id: &str) {
    let entry = RecordSecurityEntry::by_user(kind, user, turn.now());
    let entry = RecordSecurityEntry { client_id: Some(client_id.to_owned()), ..entry };
    turn.emit(entry.key(), entry);
}
