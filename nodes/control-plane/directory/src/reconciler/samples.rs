//! The recent CPU load, from the reports of nodes. It is kept in memory: a new leader of the directory measures again.

use std::collections::BTreeMap;

use group::ReplicaStatus;
use tokio::time::{Duration, Instant};

use crate::node_client::Observed;
use crate::records::{GroupCost, Load};

/// The window has at least this many samples,
const SAMPLES_MIN: u32 = 12;
/// and each covers at most this time.
const PERIOD_MAX: Duration = Duration::from_secs(5);
/// A sample is the mean of at most this many readings.
const READINGS_MAX: u32 = 10;
/// A replica causes work that is not metered: consensus, the log, the network and flushes. A process's CPU time is therefore divided among
/// its replicas in proportion to their metered time, up to this multiple of it. The rest, such as serving files, stays with the node.
const OVERHEAD_FACTOR_MAX: i64 = 6;
/// The recorded load is the mean of this many samples.
const RECORDED_SAMPLES: usize = 2;
/// A smaller change of the whole cluster's load is not recorded, so that an idle directory writes nothing.
const RECORDED_CHANGE_MILLICORES: i64 = 20;

/// Samples of the load over a sliding window.
pub(super) struct Samples {
    period: Duration,
    capacity: usize,
    /// Oldest first.
    samples: Vec<Load>,
    /// How many were taken since the last [`Samples::restart`].
    undisturbed: usize,
    /// The readings for the next sample.
    readings: Vec<Load>,
    begun: Instant,
}

impl Samples {
    pub fn new(window: Duration) -> Self {
        let period = (window / SAMPLES_MIN).min(PERIOD_MAX);
        let capacity = (window.div_duration_f64(period) as usize).max(1);
        Self {
            period,
            capacity,
            samples: Vec::new(),
            undisturbed: 0,
            readings: Vec::new(),
            begun: Instant::now(),
        }
    }

    /// Takes a reading if one is due. Returns whether that has completed a sample.
    pub fn observe(&mut self, observed: &Observed) -> bool {
        let elapsed = self.begun.elapsed();
        if elapsed >= self.period / READINGS_MAX * self.readings.len() as u32 {
            self.readings.push(read(observed));
        }
        if elapsed < self.period {
            return false;
        }
        let sample = Load::mean(&self.readings);
        self.discard_readings();
        if self.samples.last().is_some_and(|last| !last.base.keys().eq(sample.base.keys())) {
            self.samples.clear();
            self.restart();
        }
        self.samples.push(sample);
        self.samples.drain(..self.samples.len().saturating_sub(self.capacity));
        self.undisturbed += 1;
        true
    }

    /// Begins the next sample again.
    pub fn discard_readings(&mut self) {
        self.readings.clear();
        self.begun = Instant::now();
    }

    /// Begins the window again.
    pub fn restart(&mut self) {
        self.undisturbed = 0;
    }

    /// The samples, once they cover a whole window.
    pub fn window(&self) -> Option<&[Load]> {
        (self.undisturbed >= self.capacity).then_some(&self.samples)
    }

    /// The latest load, if it differs enough from the recorded one.
    pub fn changed_from(&self, recorded: &Load) -> Option<Load> {
        let latest = Load::mean(self.samples.rchunks(RECORDED_SAMPLES).next()?);
        let bases = latest.base.iter().map(|(node, base)| base - recorded.base.get(node).unwrap_or(&0));
        let of_group = |group: &String| {
            [true, false].map(|leads| latest.cost(group, leads) - recorded.cost(group, leads))
        };
        let change: i64 = bases.chain(latest.groups.keys().flat_map(of_group)).map(i64::abs).sum();
        (change >= RECORDED_CHANGE_MILLICORES).then_some(latest)
    }
}

/// The load according to the last reports.
fn read(observed: &Observed) -> Load {
    let nodes = || observed.nodes.iter().filter(|(_, node)| node.live);
    let millicores = |micros: i64| (micros + 500) / 1000;
    let mut micros: BTreeMap<(&str, bool), Vec<i64>> = BTreeMap::new();
    for (_, node) in nodes() {
        let metered: i64 = node.replicas.iter().map(|replica| i64::from(replica.cpu_micros)).sum();
        let divided = i64::from(node.cpu_micros).min(metered * OVERHEAD_FACTOR_MAX);
        for replica in &node.replicas {
            let share = divided.saturating_mul(replica.cpu_micros.into()) / metered.max(1);
            micros.entry((&replica.group, replica.leader)).or_default().push(share);
        }
    }
    let mut load = Load::default();
    for ((group, leads), shares) in micros {
        let GroupCost { leader, follower } = load.groups.entry(group.to_owned()).or_default();
        let cost = if leads { leader } else { follower };
        *cost = millicores(shares.iter().sum::<i64>() / shares.len() as i64);
    }
    for (name, node) in nodes() {
        let cost = |replica: &ReplicaStatus| load.cost(&replica.group, replica.leader);
        let base = millicores(node.cpu_micros.into()) - node.replicas.iter().map(cost).sum::<i64>();
        load.base.insert(name.clone(), base);
    }
    load
}
