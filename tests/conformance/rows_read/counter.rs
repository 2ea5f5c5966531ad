//! Collects the metric of rows read.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use metrics::{Counter, Gauge, Histogram, Key, KeyName, Metadata, Recorder, SharedString, Unit};

/// Rows by service and tree.
pub type Rows = BTreeMap<String, u64>;

/// Ignores all other metrics.
#[derive(Default)]
pub struct RowCounter(Mutex<BTreeMap<String, Arc<AtomicU64>>>);

impl RowCounter {
    /// The rows that were read since the last call.
    pub fn take(&self) -> Rows {
        let trees = self.0.lock().unwrap();
        let counts = trees.iter().map(|(tree, count)| (tree, count.swap(0, Ordering::Relaxed)));
        counts.filter(|(_, count)| *count > 0).map(|(tree, count)| (tree.clone(), count)).collect()
    }
}

impl Recorder for RowCounter {
    fn register_counter(&self, key: &Key, _: &Metadata<'_>) -> Counter {
        if key.name() != "auberge_rows_read_total" {
            return Counter::noop();
        }
        let tree = key.labels().map(metrics::Label::value).collect::<Vec<_>>().join("/");
        Counter::from_arc(Arc::<AtomicU64>::clone(self.0.lock().unwrap().entry(tree).or_default()))
    }

    fn register_gauge(&self, _: &Key, _: &Metadata<'_>) -> Gauge {
        Gauge::noop()
    }

    fn register_histogram(&self, _: &Key, _: &Metadata<'_>) -> Histogram {
        Histogram::noop()
    }

    fn describe_counter(&self, _: KeyName, _: Option<Unit>, _: SharedString) {}

    fn describe_gauge(&self, _: KeyName, _: Option<Unit>, _: SharedString) {}

    fn describe_histogram(&self, _: KeyName, _: Option<Unit>, _: SharedString) {}
}
