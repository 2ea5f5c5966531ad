//! Intervals and limits of the reconciler.

use std::time::Duration;

/// Intervals and limits. The defaults are for real clusters.
#[derive(Debug, Clone)]
pub struct ReconcilerOptions {
    /// The longest time between two passes.
    pub resync_every: Duration,
    /// The shortest time between two passes.
    pub min_interval: Duration,
    /// The polling interval of a waiting move.
    pub poll_every: Duration,
    /// Backoff of a job after a failure.
    pub retry_after: Duration,
    /// A node that is recorded as up, but was not observed since this reconciler started, counts as down after this.
    pub settle_after: Duration,
    /// A replica that its node does not report counts as lost after this.
    pub lost_after: Duration,
    /// A move whose new node cannot be reached fails after this.
    pub fail_after: Duration,
    /// The reason why a move is waiting is recorded after this.
    pub report_waiting_after: Duration,
    /// Automatic balancing judges the load over this time, and waits for as long after a pause or a change of the nodes.
    pub balance_after: Duration,
    /// How often progress and measurements are recorded.
    pub report_every: Duration,
    /// Concurrent moves of replicas.
    pub moves_max: usize,
    /// Concurrent moves of replicas when they are small.
    pub small_moves_max: usize,
    /// A move of at most this many bytes is small.
    pub small_bytes_max: u64,
    /// Groups that are bootstrapped concurrently.
    pub bootstraps_max: usize,
    /// A new replica has caught up when it has applied all but this many log entries,
    pub lag_max: u64,
    /// or when a round of catching up takes no longer than this: replicas of a busy group always lag.
    pub round_max: Duration,
}

impl Default for ReconcilerOptions {
    fn default() -> Self {
        Self {
            resync_every: Duration::from_secs(1),
            min_interval: Duration::from_millis(50),
            poll_every: Duration::from_millis(100),
            retry_after: Duration::from_secs(1),
            settle_after: Duration::from_secs(5),
            lost_after: Duration::from_secs(15),
            fail_after: Duration::from_secs(60),
            report_waiting_after: Duration::from_secs(2),
            balance_after: Duration::from_secs(60),
            report_every: Duration::from_secs(1),
            moves_max: 4,
            small_moves_max: 16,
            small_bytes_max: 4 << 20,
            bootstraps_max: 8,
            lag_max: 64,
            round_max: Duration::from_millis(1_500),
        }
    }
}
