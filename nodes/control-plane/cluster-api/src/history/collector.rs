//! Takes this node's samples and fetches those of the others. Each node keeps every node's samples, so a down node's history
//! stays available and a restarted node gets its own back.

use std::path::PathBuf;
use std::sync::{Arc, Weak};
use std::time::Duration;

use futures::future::join_all;
use protocol::{Timestamp, codec};
use replica::{ClusterView, Node};
use tokio::time::Instant;

use super::samples::{History, STEP_SECS, Sample, Series};
use super::totals::Totals;
use crate::peers::PeerRequest;

/// Timeout for getting samples from another node.
const REQUEST_MAX: Duration = Duration::from_secs(5);

/// Takes samples until the node is dropped.
pub struct Collector {
    pub node: Weak<Node>,
    /// This node's name.
    pub here: String,
    pub data_dir: PathBuf,
    pub history: History,
}

impl Collector {
    pub async fn run(self) {
        let mut before = (Instant::now(), Totals::read(&edge::recorded_metrics()));
        let mut has_own = false;
        loop {
            // All nodes measure at the same times.
            let step = STEP_SECS * 1000;
            let left = step - Timestamp::wall_clock().millis().rem_euclid(step);
            tokio::time::sleep(Duration::from_millis(left.unsigned_abs())).await;
            let Some(node) = self.node.upgrade() else { return };
            let measured = (Instant::now(), Totals::read(&edge::recorded_metrics()));
            let now = Timestamp::wall_clock().seconds();
            let seconds = measured.0.duration_since(before.0).as_secs_f64();
            // The time since the start of the process may be too short for a rate.
            if seconds >= 1.0 {
                let sample = self.sample(&node, &before.1, &measured.1, seconds);
                let began = now.div_euclid(STEP_SECS) * STEP_SECS - STEP_SECS;
                self.history.add(&self.here, Series::from([(began, sample)]), now);
            }
            before = measured;
            let view = Arc::clone(&node.cluster_view().borrow());
            let requests = requests(&view, &self.here, has_own, |name| self.history.latest(name));
            for (of, samples) in join_all(requests.into_iter().map(|request| get(&node, request))).await {
                let Some(samples) = samples else { continue };
                has_own |= of == self.here;
                self.history.add(&of, samples, now);
            }
        }
    }

    fn sample(&self, node: &Node, before: &Totals, now: &Totals, seconds: f64) -> Sample {
        let replicas = node.status();
        let latency = now.latency.since(&before.latency);
        let seconds_of = |duration: Option<f64>| duration.map(|seconds| seconds as f32);
        let outbox =
            replicas.iter().filter(|replica| replica.leader).map(|replica| replica.outbox).sum::<usize>();
        Sample {
            requests: ((now.requests - before.requests).max(0.0) / seconds) as f32,
            errors: ((now.errors - before.errors).max(0.0) / seconds) as f32,
            latency_p50: seconds_of(latency.quantile(0.5)),
            latency_p99: seconds_of(latency.quantile(0.99)),
            calls: replicas.iter().map(|replica| replica.busy).sum::<usize>() as u32,
            outbox: outbox as u32,
            log_write_p99: seconds_of(now.log_writes.since(&before.log_writes).quantile(0.99)),
            disk_free_bytes: crate::local_view::free_bytes(&self.data_dir).unwrap_or_default(),
            stored_bytes: replicas.iter().map(|replica| replica.bytes).sum(),
            memory_bytes: now.memory_bytes as u64,
            cpu_cores: ((now.cpu_seconds - before.cpu_seconds).max(0.0) / seconds) as f32,
        }
    }
}

/// A request for the samples of the node `of`, after an instant.
#[derive(Debug, PartialEq)]
struct Request {
    to: String,
    of: String,
    after: Option<i64>,
}

/// The requests to send: each live node is asked for its latest samples, and any one of them for the history that this node
/// lacks.
fn requests(
    view: &ClusterView,
    here: &str,
    has_own: bool,
    latest: impl Fn(&str) -> Option<i64>,
) -> Vec<Request> {
    let is_up = |name: &str| name != here && view.nodes.get(name).is_some_and(|node| node.live);
    let Some(any) = view.nodes.keys().find(|name| is_up(name)) else { return Vec::new() };
    let requests = view.nodes.keys().filter_map(|of| {
        let missing = if of == here { !has_own } else { latest(of).is_none() };
        let to = if is_up(of) { of } else { missing.then_some(any)? };
        Some(Request { to: to.clone(), of: of.clone(), after: latest(of).filter(|_| !missing) })
    });
    requests.collect()
}

async fn get(node: &Node, request: Request) -> (String, Option<Series>) {
    let Request { to, of, after } = request;
    let bytes = codec::encode(&PeerRequest::Samples { of: of.clone(), after });
    // A node that does not respond is asked again in ten seconds.
    let response = node.request(&to, bytes, REQUEST_MAX).await.ok();
    (of, response.and_then(|bytes| codec::decode(&bytes).ok()))
}

#[cfg(test)]
mod tests {
    use std::time::SystemTime;

    use replica::ObservedNode;

    use super::*;

    #[test]
    fn each_node_is_asked_for_its_own_samples_and_any_for_what_is_missing() {
        let mut view = ClusterView::default();
        for (name, live) in [("n1", true), ("n2", true), ("n3", false)] {
            let node = ObservedNode { status: None, live, since: SystemTime::now(), rtt: None };
            view.nodes.insert(name.to_owned(), node);
        }
        let request = |of: &str, after| Request { to: "n2".to_owned(), of: of.to_owned(), after };
        assert_eq!(
            requests(&view, "n1", false, |_| None),
            [request("n1", None), request("n2", None), request("n3", None)]
        );
        assert_eq!(requests(&view, "n1", true, |_| Some(70)), [request("n2", Some(70))]);
        view.nodes.remove("n2");
        assert_eq!(requests(&view, "n1", false, |_| None), [], "nobody to ask");
    }
}
