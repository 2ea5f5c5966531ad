//! Decides when a pass is due, and when to tell operators that passes are failing or overdue. On an idle
//! store, a pass reads five lists from the bank.

use std::time::Duration;

use contracts::payments::ReconciliationHealth;
use protocol::Timestamp;

/// The longest interval between checks for a rolled-back shard, in seconds.
const TICK_SECS_MAX: u32 = 60;
/// The delay after the first failed pass, in seconds. It doubles with each further failure.
pub(super) const RETRY_SECS: u32 = 5;
/// A single failed pass is not an outage.
const FAILURES_MIN: u32 = 2;
/// How long a pass may take before it counts as overdue, in seconds.
const PASS_SECS_MAX: i64 = 15 * 60;

fn secs(every: Duration) -> u32 {
    u32::try_from(every.as_secs()).unwrap_or(u32::MAX).max(1)
}

pub(super) fn tick_secs(every: Duration) -> u32 {
    secs(every).min(TICK_SECS_MAX)
}

pub(super) fn is_due(
    health: &ReconciliationHealth,
    now: Timestamp,
    every: Duration,
    is_set_back: bool,
) -> bool {
    // Retry sooner after a rollback, because charges are on hold until a pass succeeds.
    let longest = if is_set_back { tick_secs(every) } else { secs(every) };
    let pause = match health.failures {
        0 if is_set_back => 0,
        0 => longest,
        failures => longest.min(RETRY_SECS << (failures - 1).min(16)),
    };
    // An end time in the future comes from a clock that ran ahead, and is ignored.
    let is_recent = |at: Timestamp| now < at.plus_secs(pause.into()) && at < now.plus_secs(PASS_SECS_MAX);
    pause == 0 || !health.ended_at.is_some_and(is_recent)
}

/// The health problem and its remedy, if any. `every` is the interval between passes.
pub fn problem(health: &ReconciliationHealth, now: Timestamp, every: Duration) -> Option<String> {
    let consequence = "lost payments are not found, and after a restore no saved card is charged";
    if health.failures >= FAILURES_MIN {
        return Some(format!(
            "the reconciliation with the bank fails ({}), so {consequence}: check the bank's status, and test the keys at \
             /operate/settings/payments",
            health.why
        ));
    }
    let lags = now > health.succeeded_at.plus_secs(i64::from(secs(every)) + PASS_SECS_MAX);
    lags.then(|| {
        let since = jiff::Timestamp::from_second(health.succeeded_at.seconds()).unwrap_or_default();
        format!("no reconciliation with the bank has succeeded since {since}, so {consequence}: see the outbox of payments/0")
    })
}
