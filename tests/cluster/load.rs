//! Bookings in the background of a test, made by `auberge load`.

use serde_json::Value;
use test_support::Cluster;

/// Completes a number of guests' journeys through `node`, however long they take, and returns the report. Blocks.
///
/// # Panics
/// When a request fails or is refused.
pub fn book_journeys(cluster: &Cluster, node: &str) -> Value {
    let load = "load --mix journey --connections 3 --count 18 --seconds 400 --json";
    let report = cluster.operate(node, &load.split(' ').collect::<Vec<_>>()).done();
    let report: Value = serde_json::from_str(&report).expect("the load report is not JSON");
    assert_eq!([&report["failed"], &report["refused"]], [0, 0], "requests failed: {report:#}");
    assert!(report["successes"].as_u64() > Some(0), "{report:#}");
    report
}
