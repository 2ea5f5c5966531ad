//! Timers for expired entries.

use super::session;
use crate::Turn;
use crate::limits::{
    CODE_RETENTION_SECS, DEVICE_SECS, KEY_NOTICE_SECS, KEY_SECS, REFRESH_IDLE_SECS, REVOCATION_SECS,
};
use crate::service::Timer;
use crate::state::{ATTEMPTS, CODES, DEVICES, REVOKED, SESSIONS};

/// The longest time for which a timer is set, in seconds.
pub(crate) fn secs_max(turn: &Turn<'_>, timer: &Timer) -> Option<i64> {
    Some(match timer {
        Timer::ForgetCode(_) => CODE_RETENTION_SECS,
        Timer::ExpireSession(_) => REFRESH_IDLE_SECS,
        Timer::ForgetRevoked(..) => REVOCATION_SECS,
        Timer::ForgetDevice(_) => 2 * DEVICE_SECS,
        Timer::RotateKey(_) => KEY_NOTICE_SECS + KEY_SECS,
        Timer::DropKey(_) => KEY_NOTICE_SECS + REVOCATION_SECS,
        // Counters expire after different times. One that was counted in the future would delay sign-ins until then.
        Timer::ForgetAttempt(key) => {
            let ahead = turn.get(&ATTEMPTS, key).is_some_and(|row| row.last_at > turn.now());
            return ahead.then_some(0);
        }
    })
}

/// Removes a code. It has expired, and so has the first access token issued for it.
pub(crate) fn forget_code(turn: &mut Turn<'_>, hash: &[u8; 32]) {
    turn.remove(&CODES, hash);
}

/// Ends a session that has expired, unless it was refreshed since the timer was set.
pub(crate) fn expire_session(turn: &mut Turn<'_>, id: u128) {
    let Some(found) = turn.get(&SESSIONS, &id) else { return };
    if found.refresh_expires_at <= turn.now() {
        session::end(turn, id);
    } else {
        turn.schedule(found.refresh_expires_at, Timer::ExpireSession(id));
    }
}

/// Removes a revocation, unless it was renewed since the timer was set. All affected tokens have expired.
pub(crate) fn forget_revoked(turn: &mut Turn<'_>, kind: u8, id: String) {
    let key = (kind, id);
    if turn.get(&REVOKED, &key).is_some_and(|revoked| revoked.until <= turn.now()) {
        turn.remove(&REVOKED, &key);
    }
}

/// Removes an expired device authorization.
pub(crate) fn forget_device(turn: &mut Turn<'_>, hash: &[u8; 32]) {
    if turn.get(&DEVICES, hash).is_some_and(|device| device.expires_at <= turn.now()) {
        turn.remove(&DEVICES, hash);
    }
}
