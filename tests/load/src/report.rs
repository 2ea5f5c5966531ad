//! The report at the end of a run.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Serialize;

use super::gap::Gap;
use super::recovery::Recovery;
use super::tally::{Latency, Tally, Times};

/// The measurements. Times are in milliseconds unless the name has another unit.
#[derive(Debug, Serialize)]
pub struct Report {
    pub mix: &'static str,
    pub url: String,
    pub connections: usize,
    /// The rate at which requests were due. Without it, each connection sent the next one after the response.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due_per_second: Option<u64>,
    /// The measured time, without the warm-up.
    pub seconds: f64,
    pub successes: u64,
    pub successes_per_second: f64,
    pub latency_ms: Latency,
    /// The longest time without a success.
    pub longest_gap_ms: f64,
    /// All such times of at least 10 ms, in order; at most ten thousand.
    pub gaps: Vec<Gap>,
    /// Average size of a response body.
    pub bytes_per_answer: u64,
    /// Responses with status 429 or 503. They do not count as failures.
    pub refused: u64,
    /// Those with `Retry-After`.
    pub refused_with_retry_after: u64,
    /// Refusals by problem type.
    pub refusals: BTreeMap<String, u64>,
    /// Requests that were not sent, because no connection was free within a second of the moment when they were due.
    pub late: u64,
    pub failed: u64,
    /// Failures by problem type, or by another cause.
    pub failures: BTreeMap<String, u64>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub steps: BTreeMap<&'static str, Step>,
    /// Events that all streams got, and the time from the hold to the receipt.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub events: Option<Step>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub server: Option<ServerUse>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recovery: Option<Recovery>,
    /// CPU time of the load generator.
    pub own_cpu_seconds: f64,
}

/// Successes of one kind of request, or of one step of a journey.
#[derive(Debug, Serialize)]
pub struct Step {
    pub successes: u64,
    pub latency_ms: Latency,
}

/// CPU time of the server.
#[derive(Debug, Serialize)]
pub struct ServerUse {
    pub pid: u32,
    pub cpu_seconds: f64,
    pub successes_per_cpu_second: f64,
}

impl From<&Times> for Step {
    fn from(times: &Times) -> Self {
        Self { successes: times.count(), latency_ms: times.latency() }
    }
}

impl Report {
    pub(super) fn new(
        mix: &'static str,
        url: String,
        connections: usize,
        counted: Duration,
        tally: &Tally,
    ) -> Self {
        let (successes, seconds) = (tally.whole.count(), counted.as_secs_f64());
        Self {
            mix,
            url,
            connections,
            due_per_second: None,
            seconds,
            successes,
            successes_per_second: successes as f64 / seconds.max(f64::MIN_POSITIVE),
            latency_ms: tally.whole.latency(),
            longest_gap_ms: 0.0,
            gaps: Vec::new(),
            bytes_per_answer: tally.body_bytes.checked_div(tally.bodies).unwrap_or(0),
            refused: tally.refused(),
            refused_with_retry_after: tally.refused_with_retry_after,
            refusals: tally.refusals.clone(),
            late: tally.late,
            failed: tally.failed(),
            failures: tally.failures.clone(),
            steps: tally.steps.iter().map(|(name, times)| (*name, Step::from(times))).collect(),
            events: None,
            server: None,
            recovery: None,
            own_cpu_seconds: 0.0,
        }
    }

    pub fn with_server(mut self, pid: u32, used: Duration) -> Self {
        let cpu_seconds = used.as_secs_f64();
        // /proc counts in ticks of 10 ms.
        let rate = if cpu_seconds > 0.0 { self.successes as f64 / cpu_seconds } else { 0.0 };
        self.server = Some(ServerUse { pid, cpu_seconds, successes_per_cpu_second: rate });
        self
    }
}
