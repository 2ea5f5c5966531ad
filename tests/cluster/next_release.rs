//! An upgrade between two real builds. The second has `next_release.patch`, which adds a field to reservations and to a command.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::Command;

use serde_json::json;
use test_support::{Cluster, Stay, eventually};

use crate::cluster::history::{History, inn};
use crate::cluster::text;

const PATCH: &str = "tests/cluster/next_release.patch";
const MEANWHILE: usize = 30;

#[test]
fn a_new_field_touches_at_most_six_files() {
    let mut git = Command::new("git");
    git.args(["apply", "--check", "--numstat", PATCH]).current_dir(test_support::workspace());
    let output = git.output().expect("git runs");
    assert!(output.status.success(), "update {PATCH}: {}", String::from_utf8_lossy(&output.stderr));
    let files = String::from_utf8_lossy(&output.stdout);
    assert!((1..=6).contains(&files.lines().count()), "{files}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs a second build: part of `tests/run long`"]
async fn builds_that_differ_by_a_field_replace_each_other_until_it_is_activated() {
    let next = test_support::workspace().join("target/tools/bin/auberge-next");
    let found = next.is_file().then_some(next);
    let Some(next) = prerequisites::require("the next release", "run tests/run next-release", found) else {
        return;
    };
    let mut cluster = Cluster::plan(3).hotels(inn()).open().await;
    let (hotel, partner) = (cluster.hotel("n1").await, cluster.booker("n1").await);
    // Later than the nights of the history.
    let offer = partner.offer(&hotel, &Stay::from_day(400, 2), "Flexible").await;
    let held = partner.hold(&offer, "ann@example.org").await;
    partner.settled(partner.pay(&held, "pm_card_visa").await).await;
    let path = format!("/v1/reservations/{}", text(&held["id"]));
    let new_field = json!({"purpose": "business"});
    let history = History::begin(&cluster).await;

    let steps = [("n1", true), ("n2", true), ("n1", false), ("n2", false), ("n3", true), ("n1", true)];
    for (step, (name, forward)) in steps.into_iter().enumerate() {
        replace(&mut cluster, &history, name, forward.then_some(&next)).await;
        // Each build reads the record and the command of the other.
        let requests = format!("Step {step}");
        partner.at(cluster.url(name)).patch(&path, &json!({"requests": requests})).await.expect(200);
        for node in cluster.names() {
            let read = partner.at(cluster.url(&node)).reservation(&held).await;
            assert_eq!((&read["requests"], read.get("purpose")), (&json!(requests), None), "through {node}");
        }
        assert_eq!(history.refusals(), BTreeMap::new(), "{name} was replaced");
    }
    partner.at(cluster.url("n1")).patch(&path, &new_field).await.expect(503);
    cluster.operate("n1", &["check"]).done();

    replace(&mut cluster, &history, "n2", Some(&next)).await;
    eventually("the activation", || async {
        (partner.at(cluster.url("n1")).patch(&path, &new_field).await.status == 200).then_some(())
    })
    .await;
    assert_eq!(partner.at(cluster.url("n3")).reservation(&held).await["purpose"], "business");
    assert_eq!(history.refusals(), BTreeMap::new());
    history.end(&cluster).await;
    cluster.operate("n1", &["check"]).done();

    cluster.stop("n2");
    cluster.set_program("n2", None);
    cluster.launch("n2");
    cluster.wait_for_log("n2", "upgrade it").await;
    let admin = cluster.admin("n1").await;
    eventually("the reason in the cluster's status", || async {
        cluster.status(&admin).await.filter(|status| status.to_string().contains("upgrade it"))
    })
    .await;
    partner.at(cluster.url("n1")).patch(&path, &json!({"purpose": "leisure"})).await.expect(200);
}

/// Restarts a node under load, with this build or with the `next` one.
async fn replace(cluster: &mut Cluster, history: &History, name: &str, next: Option<&PathBuf>) {
    cluster.stop(name);
    history.wait_for_operations(MEANWHILE).await;
    cluster.set_program(name, next.cloned());
    cluster.start(name).await;
    cluster.wait_until_healthy().await;
    history.wait_for_operations(MEANWHILE).await;
}
