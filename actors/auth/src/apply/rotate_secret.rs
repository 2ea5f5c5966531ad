//! Replaces the secret of a client. The previous one stays valid for a while, so that the client's installations can be
//! changed one after another.

use contracts::auth::{ClientKind, ClientProfile, InvalidField, Refusal, RotateClientSecret};
use contracts::events::SecurityKind;

use super::audit;
use crate::Turn;
use crate::limits::SECRET_OVERLAP_SECS_MAX;
use crate::state::{CLIENTS, PreviousSecret};

#[group::handler]
fn rotate_secret(turn: &mut Turn<'_>, request: RotateClientSecret) -> Result<ClientProfile, Refusal> {
    let RotateClientSecret { client_id: id, secret_hash, overlap_secs, expect } = request;
    let mut client = turn.get(&CLIENTS, &id).ok_or(Refusal::NoSuchClient)?;
    client.check_version(&id, expect, turn.now())?;
    if client.revoked_at.is_some() {
        return Err(Refusal::ClientRevoked);
    }
    if client.kind == ClientKind::Public {
        return Err(Refusal::NoSecret);
    }
    if overlap_secs > SECRET_OVERLAP_SECS_MAX {
        return Err(Refusal::Invalid(InvalidField::Overlap { secs_max: SECRET_OVERLAP_SECS_MAX }));
    }
    // A retry with the same secret is not a second rotation, which would invalidate the previous secret.
    if client.secret_hash != Some(secret_hash) {
        let until = turn.now().plus_secs(overlap_secs.into());
        client.previous_secret =
            client.secret_hash.filter(|_| overlap_secs > 0).map(|hash| PreviousSecret { hash, until });
        client.secret_hash = Some(secret_hash);
        turn.put(&CLIENTS, &id, &client);
        audit(turn, SecurityKind::ClientSecretRotated, Some(&id), None);
    }
    Ok(client.profile(&id, turn.now()))
}
