//! The samples of all nodes, in memory.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use serde::{Deserialize, Serialize};

/// The time between two samples, in seconds.
pub const STEP_SECS: i64 = 10;
/// Older samples are dropped.
pub const KEPT_SECS: i64 = 6 * 60 * 60;

/// A node's measurements for the ten seconds from an instant. Nodes send it to each other: of a node with another form of it
/// there are no samples until it has the same program.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub struct Sample {
    /// HTTP requests per second.
    pub requests: f32,
    /// The server errors among them.
    pub errors: f32,
    /// Duration of requests in seconds: the median, and the 99th percentile. Without requests there are none.
    pub latency_p50: Option<f32>,
    pub latency_p99: Option<f32>,
    /// Calls of services in progress.
    pub calls: u32,
    /// Events and effects that wait in the outboxes of the groups that the node leads.
    pub outbox: u32,
    /// Duration of writing to the log and syncing it in seconds: the 99th percentile.
    pub log_write_p99: Option<f32>,
    /// Free space on the disk.
    pub disk_free_bytes: u64,
    /// Size of the node's replicas.
    pub stored_bytes: u64,
    /// Resident memory.
    pub memory_bytes: u64,
    /// Processor time of the process per second.
    pub cpu_cores: f32,
}

impl Sample {
    /// One sample for several: rates on average, and of everything else the worst, so that no peak is lost.
    pub fn merged(all: &[Self]) -> Self {
        let average = |of: fn(&Self) -> f32| all.iter().map(of).sum::<f32>() / all.len().max(1) as f32;
        let longest = |of: fn(&Self) -> Option<f32>| all.iter().filter_map(of).max_by(f32::total_cmp);
        let most = |of: fn(&Self) -> u64| all.iter().map(of).max().unwrap_or_default();
        Self {
            requests: average(|one| one.requests),
            errors: average(|one| one.errors),
            latency_p50: longest(|one| one.latency_p50),
            latency_p99: longest(|one| one.latency_p99),
            calls: all.iter().map(|one| one.calls).max().unwrap_or_default(),
            outbox: all.iter().map(|one| one.outbox).max().unwrap_or_default(),
            log_write_p99: longest(|one| one.log_write_p99),
            disk_free_bytes: all.iter().map(|one| one.disk_free_bytes).min().unwrap_or_default(),
            stored_bytes: most(|one| one.stored_bytes),
            memory_bytes: most(|one| one.memory_bytes),
            cpu_cores: average(|one| one.cpu_cores),
        }
    }
}

/// Samples by the second at which they begin, a multiple of [`STEP_SECS`].
pub type Series = BTreeMap<i64, Sample>;

/// The samples of the last hours of all nodes, by name. Cheap to clone.
#[derive(Clone, Default)]
pub struct History(Arc<Mutex<BTreeMap<String, Series>>>);

impl History {
    fn nodes(&self) -> MutexGuard<'_, BTreeMap<String, Series>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds samples of a node, and drops old ones of all nodes.
    pub fn add(&self, node: &str, samples: Series, now: i64) {
        let mut nodes = self.nodes();
        nodes.entry(node.to_owned()).or_default().extend(samples);
        nodes.retain(|_, series| {
            // Samples from the future come from a clock that was wrong.
            series.retain(|at, _| (now - KEPT_SECS..=now + KEPT_SECS).contains(at));
            !series.is_empty()
        });
    }

    /// The samples of a node after an instant.
    pub fn after(&self, node: &str, after: Option<i64>) -> Series {
        let from = after.map_or(i64::MIN, |after| after + 1);
        let nodes = self.nodes();
        nodes
            .get(node)
            .map(|series| series.range(from..).map(|(at, one)| (*at, *one)).collect())
            .unwrap_or_default()
    }

    /// When the latest sample of a node begins.
    pub fn latest(&self, node: &str) -> Option<i64> {
        self.nodes().get(node)?.last_key_value().map(|(at, _)| *at)
    }

    /// The samples of all nodes from an instant on, merged into steps of some seconds.
    pub fn steps(&self, from: i64, step: i64) -> BTreeMap<String, Series> {
        let from = from.div_euclid(step) * step;
        let merged = |series: &Series| {
            let mut steps: BTreeMap<i64, Vec<Sample>> = BTreeMap::new();
            for (at, sample) in series.range(from..) {
                steps.entry(at.div_euclid(step) * step).or_default().push(*sample);
            }
            steps.into_iter().map(|(at, all)| (at, Sample::merged(&all))).collect()
        };
        self.nodes().iter().map(|(node, series)| (node.clone(), merged(series))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample(requests: f32, calls: u32) -> Sample {
        Sample { requests, calls, ..Sample::default() }
    }

    #[test]
    fn samples_are_kept_for_some_hours_and_merged_into_steps() {
        let history = History::default();
        let series =
            |from: i64, to: i64| (from..to).map(|at| (at * 10, sample(at as f32, at as u32))).collect();
        history.add("n1", series(0, 12), 120);
        history.add("n2", series(0, 3), 120);
        history.add("n1", series(11, 13), 130);
        assert_eq!(history.latest("n1"), Some(120));
        assert_eq!(history.after("n1", Some(100)).keys().copied().collect::<Vec<_>>(), [110, 120]);
        let steps = history.steps(70, 60);
        assert_eq!(steps["n1"].keys().copied().collect::<Vec<_>>(), [60, 120]);
        assert_eq!(
            (steps["n1"][&60].requests, steps["n1"][&60].calls),
            (8.5, 11),
            "the average, and the peak"
        );
        assert!(steps["n2"].is_empty(), "a gap");
        history.add("n1", series(2_163, 2_164), 21_630);
        assert_eq!(history.latest("n2"), None, "too old");
        assert_eq!(history.after("n1", None).len(), 11);
    }
}
