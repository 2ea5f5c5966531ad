//! The latest failures of effects that are being retried, for operators. Kept in the leader's memory: a new leader begins without
//! them.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use protocol::Timestamp;

/// The most effects whose failures are kept.
const FAILURES_MAX: usize = 1_000;

/// The failures of one effect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Failed {
    /// Consecutive failures.
    pub attempts: u32,
    /// Why the last attempt failed.
    pub why: String,
    /// When the next attempt is due.
    pub retry_at: Timestamp,
}

/// By the number of the row.
#[derive(Debug, Default)]
pub(crate) struct Failures(Mutex<BTreeMap<u64, Failed>>);

impl Failures {
    fn rows(&self) -> MutexGuard<'_, BTreeMap<u64, Failed>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn failed(&self, row: u64, attempts: u32, why: String, pause: Duration) {
        let mut rows = self.rows();
        if rows.len() < FAILURES_MAX || rows.contains_key(&row) {
            let retry_at = Timestamp(Timestamp::wall_clock().0 + pause.as_millis() as i64);
            rows.insert(row, Failed { attempts, why, retry_at });
        }
    }

    pub fn ended(&self, row: u64) {
        self.rows().remove(&row);
    }

    pub fn clear(&self) {
        self.rows().clear();
    }

    pub fn get(&self, row: u64) -> Option<Failed> {
        self.rows().get(&row).cloned()
    }
}
