//! Metrics of the process, in Prometheus' text format.
//!
//! Everything that is recorded with the macros of the crate `metrics` is shown: counters and histograms of events. Current state,
//! such as a node's groups, is recorded afresh for each response ([`Snapshot`]).

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use metrics::{Counter, Gauge, Histogram};
use metrics_exporter_prometheus::{Matcher, PrometheusBuilder, PrometheusHandle};
use poem::http::{Method, StatusCode};

/// Upper bounds of the histograms' buckets, in seconds.
const BUCKETS: [f64; 14] =
    [0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0];

/// The methods and statuses of most requests.
const FREQUENT: [(Method, StatusCode); 3] =
    [(Method::GET, StatusCode::OK), (Method::POST, StatusCode::OK), (Method::POST, StatusCode::CREATED)];

/// Records and describes the state of the moment, on the thread that calls it. May block.
pub(crate) type Snapshot = Arc<dyn Fn() + Send + Sync>;

/// The metrics of the process.
#[derive(Clone, derive_more::Debug)]
#[debug("Metrics")]
pub(crate) struct Metrics {
    recorded: PrometheusHandle,
    snapshots: Vec<Snapshot>,
}

impl Metrics {
    /// The process's recorder, installed by the first call. Metrics whose names end in `_seconds` are histograms.
    pub fn install() -> Self {
        static INSTALLED: OnceLock<PrometheusHandle> = OnceLock::new();
        let install = || {
            let builder = PrometheusBuilder::new()
                .set_buckets_for_metric(Matcher::Suffix("_seconds".to_owned()), &BUCKETS)
                .expect("there are buckets");
            let recorder = builder.build_recorder();
            let handle = recorder.handle();
            if metrics::set_global_recorder(recorder).is_err() {
                tracing::warn!("another metrics recorder is installed; /metrics stays empty");
            }
            describe();
            handle
        };
        Self { recorded: INSTALLED.get_or_init(install).clone(), snapshots: Vec::new() }
    }

    /// The same metrics, plus the ones that `snapshots` record.
    #[must_use]
    pub fn with_snapshots(self, snapshots: Vec<Snapshot>) -> Self {
        Self { snapshots, ..self }
    }

    /// All metrics in Prometheus' text format.
    pub fn render(&self) -> String {
        let mut text = self.recorded.render();
        // A recorder of its own: a series ends with the group or node that it describes.
        let recorder = PrometheusBuilder::new().build_recorder();
        metrics::with_local_recorder(&recorder, || {
            let process = metrics_process::Collector::default();
            process.describe();
            process.collect();
            if !self.snapshots.is_empty() {
                tokio::task::block_in_place(|| self.snapshots.iter().for_each(|record| record()));
            }
        });
        text.push_str(&recorder.handle().render());
        text
    }

    /// Adds recorded samples to their histograms. Call it every few seconds: samples are buffered until then.
    pub fn run_upkeep(&self) {
        self.recorded.run_upkeep();
    }
}

/// Installs the process's recorder. Earlier measurements are lost.
pub fn install() {
    Metrics::install();
}

/// The metrics that this process has recorded, and those of the process itself, in Prometheus' text format.
pub fn recorded() -> String {
    Metrics::install().render()
}

fn describe() {
    metrics::describe_counter!(
        "auberge_work_refused_total",
        "Requests of callers that were over their budget of work"
    );
    metrics::describe_counter!("auberge_http_requests_total", "Completed requests");
    metrics::describe_histogram!(
        "auberge_http_request_seconds",
        "Time from a request's head to its response's head"
    );
    metrics::describe_gauge!("auberge_http_requests_in_flight", "Requests in progress");
    metrics::describe_gauge!("auberge_http_connections", "Open connections");
    metrics::describe_counter!(
        "auberge_http_connections_evicted_total",
        "Idle connections that were closed for new ones"
    );
    metrics::describe_counter!(
        "auberge_http_connections_refused_total",
        "Connections that were closed at once, because of a limit"
    );
}

/// The series of one route, under its path template. Paths would make the number of series unbounded.
pub(crate) struct RouteMetrics {
    pub template: Arc<str>,
    /// Those of [`FREQUENT`]: looking them up each time would cost more than the rest of the accounting together.
    frequent: [OnceLock<Series>; FREQUENT.len()],
}

/// The requests with one result, and the duration of all.
struct Series {
    requests: Counter,
    duration: Histogram,
}

impl RouteMetrics {
    pub fn new(template: impl Into<Arc<str>>) -> Self {
        Self { template: template.into(), frequent: Default::default() }
    }

    /// Records a response.
    pub fn record(&self, method: &Method, status: StatusCode, took: Duration) {
        let found;
        let known = FREQUENT.iter().position(|one| one.0 == *method && one.1 == status);
        let series = if let Some(at) = known {
            self.frequent[at].get_or_init(|| self.series(method, status))
        } else {
            found = self.series(method, status);
            &found
        };
        series.requests.increment(1);
        series.duration.record(took.as_secs_f64());
    }

    fn series(&self, method: &Method, status: StatusCode) -> Series {
        let method = match *method {
            Method::GET => "GET",
            Method::HEAD => "HEAD",
            Method::POST => "POST",
            Method::PUT => "PUT",
            Method::PATCH => "PATCH",
            Method::DELETE => "DELETE",
            Method::OPTIONS => "OPTIONS",
            _ => "other",
        };
        let route = self.template.to_string();
        let status = status.as_str().to_owned();
        Series {
            requests: metrics::counter!("auberge_http_requests_total", "method" => method, "route" => route.clone(), "status" => status),
            duration: metrics::histogram!("auberge_http_request_seconds", "method" => method, "route" => route),
        }
    }
}

/// Increments a counter of the process, which `/metrics` shows. Its name ends in `_total`.
pub fn count(counter: &'static str) {
    metrics::counter!(counter).increment(1);
}

/// The number of requests in progress.
pub(crate) struct InFlight(Gauge);

/// Counts a request as in progress until it is dropped.
pub(crate) struct InFlightGuard<'a>(&'a Gauge);

impl InFlight {
    pub fn new() -> Self {
        Self(metrics::gauge!("auberge_http_requests_in_flight"))
    }

    pub fn begin(&self) -> InFlightGuard<'_> {
        self.0.increment(1.0);
        InFlightGuard(&self.0)
    }
}

impl Drop for InFlightGuard<'_> {
    fn drop(&mut self) {
        self.0.decrement(1.0);
    }
}
