//! `auberge check` of a cluster that takes reservations, with all replicas and with one missing.

use serde_json::Value;
use test_support::Cluster;

use super::load::book_journeys;

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn every_replica_is_compared_while_reservations_are_made() {
    let mut cluster = Cluster::plan(3).open().await;
    let (report, checked) = tokio::task::block_in_place(|| {
        std::thread::scope(|scope| {
            let load = scope.spawn(|| book_journeys(&cluster, "n1"));
            let mut checked = Vec::new();
            while !load.is_finished() {
                checked.push(cluster.operate("n3", &["check", "--json"]).done());
            }
            (load.join().expect("the load thread panicked"), checked)
        })
    });
    println!("{} checks, longest gap between responses {} ms", checked.len(), report["longest_gap_ms"]);
    for checked in checked {
        let checked: Value = serde_json::from_str(&checked).expect("the result is not JSON");
        assert_eq!(checked["checked_group_count"], checked["group_count"], "{checked:#}");
        assert_eq!(
            checked["replica_count"].as_u64(),
            checked["checked_group_count"].as_u64().map(|groups| 3 * groups),
            "{checked:#}"
        );
        assert!(checked["rows"].as_u64() > Some(0), "{checked:#}");
    }

    // With a node missing nothing is violated, but not everything can be checked.
    cluster.kill("n2");
    let ran = cluster.operate("n3", &["check"]);
    assert_eq!(ran.code, Some(3), "{}{}", ran.out, ran.err);
    assert!(
        ran.out.contains("not checked: reservations/0: the replica on n2: it cannot be reached"),
        "{}",
        ran.out
    );
    cluster.start("n2").await;
    cluster.wait_until_healthy().await;
    cluster.assert_invariants("n1");
}
