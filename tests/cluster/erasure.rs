//! An erasure reaches the disks of all nodes, also of one that is down.

use std::path::PathBuf;

use serde_json::json;
use test_support::{Cluster, eventually};

use crate::cluster::history::inn;
use crate::journeys::privacy::{EMAIL, book, files_with_traces, path, stores_with_traces};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_was_down_removes_erased_data_when_it_returns() {
    let mut cluster = Cluster::plan(3).hotels(inn()).open().await;
    let (hotel, partner) = (cluster.hotel("n1").await, cluster.booker("n1").await);
    // The leader writes the mail files.
    cluster.lead("reservations/0", "n3").await;
    let (booking, _) = book(&partner, &hotel, 30, json!({})).await;
    partner.post(&path(&booking, "/cancel"), &json!({})).await.expect(200);
    cluster.wait_until_outboxes_empty("n1").await;
    cluster.stop("n3");
    assert!(!files_with_traces(cluster.data("n3")).is_empty());

    let erased = cluster.operate("n1", &["privacy", "erase", EMAIL, "--now"]).status();
    assert!(erased.contains("1 reservation, 1 payment"), "{erased}");
    for node in ["n1", "n2"] {
        assert_eq!(files_with_traces(cluster.data(node)), [] as [PathBuf; 0]);
    }
    cluster.start("n3").await;
    eventually("n3 to remove the data", || async {
        files_with_traces(cluster.data("n3")).is_empty().then_some(())
    })
    .await;
    cluster.wait_until_healthy().await;
    cluster.operate("n2", &["privacy", "erase", EMAIL, "--now"]).done();
    cluster.assert_invariants("n1");
    for node in cluster.names() {
        cluster.stop(&node);
        assert_eq!(stores_with_traces(cluster.data(&node)), [""; 0]);
    }
}
