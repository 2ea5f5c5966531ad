//! `GET /v1/cluster/history`: node metrics for the last few hours. The history is kept in the nodes' memory, so that it can be
//! read without a quorum. For longer periods, use `/metrics`.

mod collector;
mod samples;
mod totals;

use std::path::Path;
use std::sync::Arc;

use cluster_model::{HistoryResponse, NodeHistoryResponse, SampleResponse};
use edge::{ApiError, Instant, Json, SignedIn};
use poem_openapi::OpenApi;
use poem_openapi::param::Query as Param;
use protocol::Timestamp;
use replica::Node;

use crate::{Guard, READ, Tag};
use collector::Collector;
use samples::{KEPT_SECS, Sample};

pub use samples::History;

/// The history of the nodes.
pub struct HistoryApi(pub(crate) Guard);

#[OpenApi(prefix_path = "/v1", tag = "Tag::Cluster")]
impl HistoryApi {
    /// Get the last hours of the nodes
    ///
    /// Requests, durations, errors, queues, disk and memory of each node, for the last six hours at most. While a node is down it
    /// has no samples. Any node returns the samples of all, also without a majority.
    #[oai(path = "/cluster/history", method = "get", operation_id = "getClusterHistory")]
    async fn history(
        &self,
        #[oai(scope = "edge::scope::CLUSTER_READ")] caller: SignedIn,
        /// Only samples from this instant on
        since: Param<Option<Instant>>,
        /// Seconds that one sample is for. Of several measurements, it has the average of the rates, and otherwise the worst
        #[oai(default = "step", validator(minimum(value = "10"), maximum(value = "3600")))]
        step_seconds: Param<u32>,
    ) -> Result<Json<HistoryResponse>, ApiError> {
        let (context, _) = self.0.authorize(&caller, READ)?;
        let earliest = Timestamp::wall_clock().seconds() - KEPT_SECS;
        let since = since.0.map_or(earliest, |since| since.0.seconds().max(earliest));
        let nodes = context.history.steps(since, step_seconds.0.into()).into_iter();
        let nodes = nodes.map(|(node, series)| NodeHistoryResponse {
            node,
            samples: series.iter().map(|(at, sample)| response(*at, sample)).collect(),
        });
        Ok(Json(HistoryResponse { step_seconds: step_seconds.0, nodes: nodes.collect() }))
    }
}

fn step() -> u32 {
    60
}

fn response(at: i64, sample: &Sample) -> SampleResponse {
    // Without digits that the measurement does not have.
    let rounded = |value: f32| (f64::from(value) * 1e5).round() / 1e5;
    SampleResponse {
        at: Instant(Timestamp(at * 1000)),
        requests_per_second: rounded(sample.requests),
        errors_per_second: rounded(sample.errors),
        latency_p50_seconds: sample.latency_p50.map(rounded),
        latency_p99_seconds: sample.latency_p99.map(rounded),
        calls_in_flight: sample.calls,
        outbox_rows: sample.outbox,
        log_write_p99_seconds: sample.log_write_p99.map(rounded),
        disk_free_bytes: sample.disk_free_bytes,
        stored_bytes: sample.stored_bytes,
        memory_bytes: sample.memory_bytes,
        cpu_cores: rounded(sample.cpu_cores),
    }
}

/// Begins to take samples of this node and to get those of others.
pub fn start(node: &Arc<Node>, here: String, data_dir: &Path) -> History {
    let history = History::default();
    let collector = Collector {
        node: Arc::downgrade(node),
        here,
        data_dir: data_dir.to_owned(),
        history: history.clone(),
    };
    tokio::spawn(collector.run());
    history
}
