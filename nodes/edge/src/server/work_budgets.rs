//! The budget of work of each address, user and client. Work is charged after it was done, on whichever node. The budget is checked only
//! when a request arrives, so it never interrupts a booking, an import or a download.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use group::work::Meter;

/// A caller can use the budget of this period at once. No caller has to wait longer, either.
const BURST: Duration = Duration::from_secs(20);

/// A leaky bucket for each caller. Unlike with requests, the amount is not known in advance, so a bucket can be overdrawn.
pub(super) struct WorkBudgets {
    ms_per_second: u32,
    buckets: Mutex<HashMap<u64, Bucket>>,
}

struct Bucket {
    meter: Meter,
    /// The time in which the budget makes up for the caller's work, from `at`.
    debt: Duration,
    at: Instant,
}

impl Bucket {
    fn settle(&mut self, ms_per_second: u32, now: Instant) -> Duration {
        let debt = self.debt + self.meter.take() * 1000 / ms_per_second;
        self.debt = debt.saturating_sub(now.saturating_duration_since(self.at)).min(2 * BURST);
        self.at = self.at.max(now);
        self.debt
    }
}

impl WorkBudgets {
    pub fn new(ms_per_second: u32) -> Self {
        Self { ms_per_second: ms_per_second.max(1), buckets: Mutex::default() }
    }

    /// The meter for a request of the caller with this name, or the seconds to wait.
    pub fn admit(&self, name: &[u8], now: Instant) -> Result<Meter, u32> {
        let caller = protocol::codec::hash128(&[name]) as u64;
        let mut buckets = self.buckets.lock().unwrap_or_else(PoisonError::into_inner);
        let new = || Bucket { meter: Meter::new(caller), debt: Duration::ZERO, at: now };
        let bucket = buckets.entry(caller).or_insert_with(new);
        let wait = bucket.settle(self.ms_per_second, now).saturating_sub(BURST);
        if wait.is_zero() { Ok(bucket.meter.clone()) } else { Err(wait.as_secs_f64().ceil() as u32) }
    }

    /// Removes the callers that have their whole budget and no request in progress.
    pub fn forget_idle(&self, now: Instant) {
        let mut buckets = self.buckets.lock().unwrap_or_else(PoisonError::into_inner);
        buckets.retain(|_, bucket| {
            bucket.meter.is_shared() || !bucket.settle(self.ms_per_second, now).is_zero()
        });
        buckets.shrink_to_fit();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_caller_waits_until_its_budget_has_made_up_for_its_work() {
        let budgets = WorkBudgets::new(250);
        let begun = Instant::now();
        for (second, caller, work_secs, expected) in [
            (0, "ann", 5, Ok(())),
            (0, "ann", 1, Ok(())),
            (0, "ann", 0, Err(4)),
            (0, "bob", 1, Ok(())),
            (3, "ann", 0, Err(1)),
            (4, "ann", 1000, Ok(())),
            (5, "ann", 0, Err(20)),
            (25, "ann", 0, Ok(())),
            // Idle time is not saved up.
            (900, "bob", 6, Ok(())),
            (900, "bob", 0, Err(4)),
        ] {
            let now = begun + Duration::from_secs(second);
            let admitted = budgets.admit(caller.as_bytes(), now);
            budgets.forget_idle(now);
            let charged = admitted.map(|meter| meter.charge(Duration::from_secs(work_secs)));
            assert_eq!(charged, expected, "{caller} at {second} s");
        }
        assert_eq!(budgets.buckets.lock().unwrap().len(), 1);
    }
}
