//! Bookings in the background of a test, made by `auberge load`.

use serde_json::Value;
use test_support::{Cluster, TestServer};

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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_load_books_through_the_checkout_page() {
    let server = TestServer::open().await;
    let load = "load --mix checkout --connections 2 --count 4 --seconds 400 --json";
    let report: Value =
        serde_json::from_str(&server.operate(&load.split(' ').collect::<Vec<_>>()).done()).unwrap();
    assert_eq!([&report["failed"], &report["refused"]], [0, 0], "{report:#}");
    server.mail("guest@load.example", "is confirmed").await;
}
