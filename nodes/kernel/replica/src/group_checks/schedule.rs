//! Checks the groups that this node leads once a day, each at its own time of the day, and new groups soon.

use std::sync::{Arc, Weak};
use std::time::Duration;

use protocol::{Timestamp, codec};

use crate::checks::{CheckId, CheckProgress};
use crate::node::Node;
use crate::spawn;

/// How often a node looks for groups that are due, at most and at least.
const TICK: (Duration, Duration) = (Duration::from_millis(100), Duration::from_secs(60));
/// How long to wait for a check at a time.
const WAIT: Duration = Duration::from_secs(60);

impl Node {
    /// Starts to check the groups of this node regularly. Has no effect the second time.
    pub(crate) fn schedule_checks(self: &Arc<Self>) {
        if self.checks_scheduled.set(()).is_ok() {
            spawn::task(run(Arc::downgrade(self), self.options.limits.check_every));
        }
    }
}

async fn run(node: Weak<Node>, every: Duration) {
    loop {
        tokio::time::sleep((every / 10).clamp(TICK.0, TICK.1)).await;
        let Some(node) = node.upgrade() else { return };
        let led: Vec<_> = node.handles().into_iter().filter(|(_, replica)| replica.leads()).collect();
        // One after the other, to keep the load low.
        for (group, replica) in led {
            let last = spawn::blocking(move || replica.last_check()).await;
            let Ok(Ok(last)) = last else { continue };
            if last.is_none_or(|last| is_due(&group, last.at, Timestamp::wall_clock(), every)) {
                let id = CheckId::random();
                while let Ok(CheckProgress::Running { .. }) = node.check_led_group(&group, id, WAIT).await {}
            }
        }
    }
}

/// Whether a group that was checked at `last` is due. The groups' periods begin at different times.
fn is_due(group: &str, last: Timestamp, now: Timestamp, every: Duration) -> bool {
    let every = i64::try_from(every.as_millis()).unwrap_or(i64::MAX).max(1);
    let offset = (codec::hash128(&[group.as_bytes()]) % every.unsigned_abs() as u128) as i64;
    let period = |at: Timestamp| at.millis().saturating_add(offset).div_euclid(every);
    period(last) != period(now)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_group_is_due_once_a_day_at_its_own_time() {
        let day = Duration::from_secs(24 * 60 * 60);
        let hour = |hour: i64| Timestamp(1_795_435_200_000 + hour * 3_600_000);
        let mut hours = Vec::new();
        for group in ["reservations/0", "reservations/1", "payments/0", "search/0"] {
            let mut last = hour(0);
            let mut checked = Vec::new();
            for now in 1..=72 {
                if is_due(group, last, hour(now), day) {
                    last = hour(now);
                    checked.push(now);
                }
            }
            assert_eq!(checked.len(), 3, "{group}: {checked:?}");
            assert!(checked.windows(2).all(|two| two[1] - two[0] == 24), "{group}: {checked:?}");
            hours.push(checked[0]);
        }
        hours.sort_unstable();
        hours.dedup();
        assert!(hours.len() > 1, "all groups are checked at the same time");
    }
}
