//! Limits the cards that a guest or an address tries, against card testing.

use contracts::payments::{CardCounter, CountCardAttempt, Refusal};
use protocol::codec;

use super::T;
use crate::state::{ATTEMPTS, AttemptsRow};
use crate::{Timer, limits};

pub(super) fn count_card_attempt(turn: &mut T<'_>, request: &CountCardAttempt) -> Result<(), Refusal> {
    let CountCardAttempt { counter, max } = *request;
    let (owner, now) = (turn.caller().effective_subject(), turn.now());
    if !CountCardAttempt::concerns(owner) {
        return Ok(());
    }
    let key = counter.slot().prefix(match counter {
        CardCounter::Guest(_) => codec::hash128(&[b"owner", owner.as_bytes()]),
        CardCounter::Address(hash) => codec::hash128(&[b"address", &hash.to_be_bytes()]),
    });
    let row = turn.get(&ATTEMPTS, &key).filter(|row| now < row.until);
    let row = row.unwrap_or(AttemptsRow { count: 0, until: now.plus_secs(limits::ATTEMPTS_SECS) });
    if row.count >= max {
        let secs = (row.until.millis() - now.millis()).max(0).unsigned_abs().div_ceil(1000);
        return Err(Refusal::TooManyCards { retry_after_secs: u32::try_from(secs).unwrap_or(u32::MAX) });
    }
    // No writes above this line, no refusals below it.
    if row.count == 0 {
        turn.schedule(row.until, Timer::ForgetAttempts(key));
    }
    turn.put(&ATTEMPTS, &key, &AttemptsRow { count: row.count + 1, ..row });
    Ok(())
}

/// A timer: the attempts are too old to count.
pub(super) fn forget(turn: &mut T<'_>, key: u128) {
    let now = turn.now();
    if turn.get(&ATTEMPTS, &key).is_some_and(|row| row.until <= now) {
        turn.remove(&ATTEMPTS, &key);
    }
}
