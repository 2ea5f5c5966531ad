//! Bookings in the background of a test, made by the load generator.

use std::path::Path;

use clap::Parser;
use serde_json::Value;
use test_support::{Cluster, TestServer};

/// Completes a number of guests' journeys through `node`, however long they take, and returns the report. Blocks.
///
/// # Panics
/// When a request fails or is refused.
pub fn book_journeys(cluster: &Cluster, node: &str) -> Value {
    let options = "--mix journey --connections 3 --count 18";
    let runtime = tokio::runtime::Runtime::new().unwrap();
    runtime.block_on(generate(options, cluster.admin_file(), &cluster.url(node)))
}

/// Runs the load generator, checks that all its requests succeed, and returns the report.
async fn generate(options: &str, admin: &Path, url: &str) -> Value {
    let common = ["auberge-load", "--seconds", "400", "--admin", admin.to_str().unwrap(), "--url", url];
    let options = load::Options::parse_from(common.into_iter().chain(options.split(' ')));
    let mut report = Value::Null;
    load::run(&options, |measured| {
        report = serde_json::to_value(measured)?;
        Ok(())
    })
    .await
    .unwrap();
    assert_eq!([&report["failed"], &report["refused"]], [0, 0], "requests failed: {report:#}");
    assert!(report["successes"].as_u64() > Some(0), "{report:#}");
    report
}

mod long {
    use super::*;

    /// Only the benchmark uses this mix.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn the_load_books_through_the_checkout_page() {
        let server = TestServer::open().await;
        generate("--mix checkout --connections 2 --count 4", &server.data.join("admin.json"), &server.url)
            .await;
        server.mail("guest@load.example", "is confirmed").await;
    }
}
