//! When a pass is due, and when operators are told that passes fail or lag. A pass of an idle store reads five of the bank's lists.

use std::time::Duration;

use contracts::payments::ReconciliationHealth;
use protocol::Timestamp;

/// The longest pause between two questions to the shards whether one was set back, in seconds.
const TICK_SECS_MAX: u32 = 60;
/// The pause after the first pass that fails, in seconds. It doubles with each further one.
pub(super) const RETRY_SECS: u32 = 5;
/// One failed pass is no outage.
const FAILURES_MIN: u32 = 2;
/// The time that a pass may take before it lags, in seconds.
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
    // Charges wait for a shard that was set back.
    let longest = if is_set_back { tick_secs(every) } else { secs(every) };
    let pause = match health.failures {
        0 if is_set_back => 0,
        0 => longest,
        failures => longest.min(RETRY_SECS << (failures - 1).min(16)),
    };
    // A pass that ended in the future was timed by a clock that was ahead.
    let is_recent = |at: Timestamp| now < at.plus_secs(pause.into()) && at < now.plus_secs(PASS_SECS_MAX);
    pause == 0 || !health.ended_at.is_some_and(is_recent)
}

/// Why the health check of a reconciliation that runs once in `every` fails, with the remedy.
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
