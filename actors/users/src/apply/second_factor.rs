//! Two-step verification: on, off, and the use of a code.

use contracts::events::SecurityKind;
use contracts::users::{
    DisableSecondFactor, EnableSecondFactor, InvalidField, RECOVERY_CODES, Refusal, ResetSecondFactor,
    SecondFactorProof, UseSecondFactor,
};

use super::{
    account_by_email, notify, open_account, passkey, record, record_own, revoke_sessions, save,
    verified_account,
};
use crate::Turn;
use crate::service::Notice;
use crate::state::SecondFactorRecord;

/// The longest encrypted secret and the longest tag of a recovery code, in bytes.
const BYTES_MAX: usize = 512;

#[group::handler]
fn enable(turn: &mut Turn<'_>, request: EnableSecondFactor) -> Result<(), Refusal> {
    let EnableSecondFactor { user, secret, step, recovery } = request;
    let mut account = verified_account(turn, user)?;
    if account.second_factor.is_some() {
        return Err(Refusal::SecondFactorExists);
    }
    let is_long = |text: &String| text.is_empty() || text.len() > BYTES_MAX;
    if is_long(&secret) || recovery.len() > RECOVERY_CODES || recovery.iter().any(is_long) {
        return Err(Refusal::Invalid(InvalidField::SecondFactor));
    }
    account.second_factor =
        Some(SecondFactorRecord { secret, enabled_at: turn.now(), last_step: step, recovery });
    revoke_sessions(turn, user, &mut account);
    save(turn, user, &account);
    notify(turn, user, &account.email, Notice::SecondFactorEnabled);
    record_own(turn, SecurityKind::SecondFactorAdded, user);
    Ok(())
}

/// Without effect if it is off.
#[group::handler]
fn disable(turn: &mut Turn<'_>, request: &DisableSecondFactor) -> Result<(), Refusal> {
    let user = request.user;
    let mut account = open_account(turn, user)?;
    if account.second_factor.take().is_some() {
        save(turn, user, &account);
        notify(turn, user, &account.email, Notice::SecondFactorDisabled);
        record_own(turn, SecurityKind::SecondFactorRemoved, user);
    }
    Ok(())
}

/// An operator removes all factors. The device that had one may be in other hands, so all sessions end.
#[group::handler]
fn reset(turn: &mut Turn<'_>, request: &ResetSecondFactor) -> Result<(), Refusal> {
    let (user, mut account) = account_by_email(turn, &request.email)?;
    let had_app = account.second_factor.take().is_some();
    revoke_sessions(turn, user, &mut account);
    save(turn, user, &account);
    record(turn, SecurityKind::SecondFactorsReset, Some(user));
    if passkey::remove_all(turn, user) {
        notify(turn, user, &account.email, Notice::PasskeyRemoved);
        record(turn, SecurityKind::PasskeyRemoved, Some(user));
    }
    if had_app {
        notify(turn, user, &account.email, Notice::SecondFactorDisabled);
        record(turn, SecurityKind::SecondFactorRemoved, Some(user));
    }
    Ok(())
}

/// Accepts each code once (RFC 6238 §5.2). Steps only grow, so a code that somebody has watched is useless afterwards.
#[group::handler]
fn use_code(turn: &mut Turn<'_>, request: UseSecondFactor) -> Result<(), Refusal> {
    let UseSecondFactor { user, proof } = request;
    let mut account = open_account(turn, user).map_err(|_| Refusal::WrongCode)?;
    let record = account.second_factor.as_mut().ok_or(Refusal::WrongCode)?;
    match proof {
        SecondFactorProof::Step(step) if step > record.last_step => record.last_step = step,
        SecondFactorProof::Step(_) => return Err(Refusal::WrongCode),
        SecondFactorProof::Recovery(tag) => {
            let at = record.recovery.iter().position(|known| *known == tag).ok_or(Refusal::WrongCode)?;
            record.recovery.remove(at);
            record_own(turn, SecurityKind::RecoveryCodeUsed, user);
        }
    }
    save(turn, user, &account);
    Ok(())
}
