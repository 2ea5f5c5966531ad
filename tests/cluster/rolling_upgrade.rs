//! An upgrade, node by node and service by service, to a program with another command and another rule.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde_json::{Value, json};
use test_support::{Caller, Cluster, NodePlan, eventually};

use crate::cluster::history::{History, inn};
use crate::cluster::text;

const MEANWHILE: usize = 30;

/// The variables with which a debug build stands in for the next release.
fn next_version() -> Vec<(String, String)> {
    vec![("AUBERGE_NEXT_VERSION".to_owned(), "1".to_owned())]
}

/// Stores a template whose source ends in white space. Returns its version and the stored source. The old version keeps the white
/// space, and an unchanged source is no change; the next one removes it, and each request is a change.
async fn put(cluster: &Cluster, admin: &Caller, node: &str) -> (String, String) {
    let caller = admin.at(cluster.url(node));
    let stored = caller.put("/v1/templates/greeting", &json!({"source": "Hello  "})).await.expect(200);
    let read = caller.get("/v1/templates/greeting").await.expect(200);
    assert_eq!(stored.header("etag"), read.header("etag"), "through {node}");
    (read.header("etag").to_owned(), text(&read.json()["source"]).to_owned())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_rolls_to_the_next_version_and_back_before_its_activation() {
    let mut cluster = Cluster::plan(3).hotels(inn()).open().await;
    let admin = cluster.admin("n1").await;
    let before = put(&cluster, &admin, "n1").await;
    assert_eq!(before.1, "Hello  ");
    let history = History::begin(&cluster).await;
    history.wait_for_operations(MEANWHILE).await;
    // Two nodes forward and back, then all three forward.
    let steps = [("n1", true), ("n2", true), ("n1", false), ("n2", false), ("n3", true), ("n1", true)];
    for (name, forward) in steps {
        cluster.stop(name);
        history.wait_for_operations(MEANWHILE).await;
        cluster.set_variables(name, if forward { next_version() } else { Vec::new() });
        cluster.start(name).await;
        cluster.wait_until_healthy().await;
        history.wait_for_operations(MEANWHILE).await;
        for node in ["n1", "n2", "n3"] {
            assert_eq!(
                put(&cluster, &admin, node).await,
                before,
                "through {node}, after {name} was replaced"
            );
        }
        assert_eq!(history.refusals(), BTreeMap::new(), "{name} was replaced");
    }
    cluster.operate("n1", &["check"]).done();
    cluster.stop("n2");
    cluster.set_variables("n2", next_version());
    cluster.start("n2").await;
    eventually("the next version", || async {
        let (_, source) = put(&cluster, &admin, "n3").await;
        (source == "Hello").then_some(())
    })
    .await;
    assert_ne!(
        put(&cluster, &admin, "n1").await,
        put(&cluster, &admin, "n2").await,
        "each request is a change"
    );
    history.wait_for_operations(MEANWHILE).await;
    assert_eq!(history.refusals(), BTreeMap::new());
    cluster.operate("n1", &["check"]).done();
    history.end(&cluster).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_service_is_upgraded_alone() {
    upgrade_pdf(None).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs a second build: part of `tests/run long`"]
async fn a_service_is_upgraded_alone_on_a_node_that_has_no_other() {
    let program = test_support::workspace().join("target/tools/bin/auberge-pdf");
    let found = program.is_file().then_some(program);
    if let Some(program) =
        prerequisites::require("the build with one service", "run tests/run one-service", found)
    {
        upgrade_pdf(Some(program)).await;
    }
}

/// Upgrades the one node that runs `pdf`, optionally to a program that has no other service.
async fn upgrade_pdf(pdf_only: Option<PathBuf>) {
    let settings = "[services.pdf]\nonly_on = [\"documents\"]\nreplicas = 1\n\n";
    let plan = |program| NodePlan { labels: vec!["documents".to_owned()], program, ..NodePlan::default() };
    let mut cluster = Cluster::plan(4).node("n4", plan(None)).settings(settings).hotels(inn()).open().await;
    let admin = cluster.admin("n1").await;
    let before = put(&cluster, &admin, "n1").await;
    assert_eq!(before.1, "Hello  ");
    let history = History::begin(&cluster).await;
    history.use_nodes(&cluster, &["n1", "n2", "n3"]);
    history.wait_for_operations(MEANWHILE).await;
    cluster.stop("n4");
    cluster.set_program("n4", pdf_only.clone());
    cluster.set_variables("n4", next_version());
    cluster.start("n4").await;
    // The edges of the other nodes have the old program, and send its requests: the new rule applies to them.
    eventually("the next version of pdf", || async {
        let changed = put(&cluster, &admin, "n2").await;
        (changed.0 != before.0 && changed.1 == "Hello  ").then_some(())
    })
    .await;
    if pdf_only.is_some() {
        // This program cannot run the other services, whose replicas are moved to other nodes.
        eventually("only pdf on n4", || async {
            let shown = cluster.status(&admin).await?;
            let mut others = shown["groups"]
                .as_array()?
                .iter()
                .filter(|group| group["service"] != "pdf" && group["service"] != "directory");
            let is_on_n4 = |replica: &Value| replica["node"] == "n4";
            let moved =
                others.all(|group| !group["replicas"].as_array().is_some_and(|all| all.iter().any(is_on_n4)));
            moved.then_some(())
        })
        .await;
    }
    history.wait_for_operations(MEANWHILE).await;
    assert_eq!(history.refusals(), BTreeMap::new());
    history.end(&cluster).await;
}
