//! A gap is a time in which a shard has run no turn. The server may have been off, or an earlier disk may have been put back: nothing
//! on the disk tells the two apart. To notice one, `reservations` and `payments` each store when they last ran, and get a pulse while
//! they are idle.

use protocol::{LostPeriod, Timestamp};

/// The pause between two pulses.
pub const PULSE_SECS: i64 = 300;
/// A shorter time is a restart, an upgrade or an election.
const GAP_SECS_MIN: i64 = 3600;

/// Whether a turn has to store its time, because the pulses have stopped.
pub fn is_stale(ran_at: Timestamp, now: Timestamp) -> bool {
    now > ran_at.plus_secs(2 * PULSE_SECS)
}

/// The gap between the stored time and a turn, if there is one.
pub fn between(ran_at: Timestamp, now: Timestamp) -> Option<LostPeriod> {
    (now > ran_at.plus_secs(GAP_SECS_MIN)).then_some(LostPeriod { since: ran_at, until: now })
}
