//! Upgrades of a cluster. A debug build stands in for the next release: variables raise the numbers of its rules, and change one rule.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use test_support::{BackgroundProcess, Caller, Cluster, NodePlan, Ran, eventually};

use crate::cluster::history::{History, inn};
use crate::cluster::text;

const MEANWHILE: usize = 30;

type Variables = Vec<(String, String)>;

/// Raises the rules' numbers of these services.
fn next_rules(services: &str) -> Variables {
    vec![("AUBERGE_NEXT_RULES".to_owned(), services.to_owned())]
}

/// Changes a rule of `pdf`: storing a template's own source again is a change.
fn changed_rule() -> Variables {
    vec![("AUBERGE_CHANGED_RULE".to_owned(), "1".to_owned())]
}

/// Runs `auberge upgrade` once the cluster is healthy. Repeats it if automatic balancing has just begun a move.
async fn upgrade(
    cluster: &Cluster,
    program: Option<&Path>,
    variables: &[(String, String)],
    option: &str,
) -> String {
    cluster.wait_until_healthy().await;
    eventually("a cluster without moves", || async {
        let mut command = cluster.operator_command("n1", program, &["upgrade", option]);
        let ran = Ran::of(command.envs(variables.iter().cloned()));
        (!ran.err.contains("is being moved")).then(|| ran.done())
    })
    .await
}

/// Begins the upgrade to `program`, or to this build, with these variables. Returns the command's output once the nodes can be
/// restarted.
pub async fn begin_upgrade(
    cluster: &Cluster,
    program: Option<&Path>,
    variables: &[(String, String)],
) -> String {
    upgrade(cluster, program, variables, "--no-wait").await
}

/// Waits until the state of upgrades meets a condition, according to n1. Needs neither `auth` nor the directory.
pub async fn wait_for_upgrade(cluster: &Cluster, what: &str, is_met: impl Fn(&Value) -> bool) -> Value {
    let file: Value = serde_json::from_slice(&std::fs::read(cluster.admin_file()).unwrap()).unwrap();
    let sign_in = json!({"client_id": file["client_id"], "client_secret": file["client_secret"]});
    let anyone = Caller::new(cluster.url("n1"));
    eventually(what, || async {
        let issued = anyone.post("/v1/cluster/token", &sign_in).attempt().await.ok()?;
        let token = (issued.status == 200).then(|| text(&issued.json()["access_token"]).to_owned())?;
        let shown = anyone.with_token(token).get("/v1/cluster/upgrade").attempt().await.ok()?;
        (shown.status == 200).then(|| shown.json()).filter(&is_met)
    })
    .await
}

fn restart(cluster: &mut Cluster, name: &str, variables: Variables) {
    cluster.stop(name);
    cluster.set_variables(name, variables);
    cluster.launch(name);
}

/// Stores the same template again, and returns its version.
async fn put(admin: &Caller) -> String {
    let stored = admin.put("/v1/templates/greeting", &json!({"source": "Hello"})).await.expect(200);
    stored.header("etag").to_owned()
}

/// The number of entries of a kind in the security log.
async fn logged(admin: &Caller, kind: &str) -> usize {
    let page = admin.get(&format!("/v1/security-log?kind={kind}")).await.expect(200).json();
    page["items"].as_array().unwrap().len()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_upgrade_is_called_off_and_then_completed_under_load() {
    let mut cluster = Cluster::plan(3).hotels(inn()).open().await;
    let history = History::begin(&cluster).await;
    history.wait_for_operations(MEANWHILE).await;
    let next = next_rules("all");

    assert!(upgrade(&cluster, None, &[], "--dry-run").await.contains("one at a time"));
    let planned = upgrade(&cluster, None, &next, "--dry-run").await;
    assert!(planned.contains("reservations: rules") && planned.contains("n1, n2, n3"), "{planned}");
    let admin = cluster.admin("n1").await;
    assert_eq!(admin.get("/v1/cluster/upgrade").await.expect(200).json()["state"], "none");
    assert_eq!(admin.get("/v1/cluster/backups").await.expect(200).json()["items"], json!([]));

    let begun = begin_upgrade(&cluster, None, &next).await;
    assert!(begun.contains("Now restart n1, n2, n3 with this program"), "{begun}");
    let shown = cluster.operate("n1", &["cluster", "status", "--json"]).status();
    assert!(shown.contains("is unfinished"), "{shown}");
    restart(&mut cluster, "n2", next.clone());
    let has_restarted =
        |state: &Value| state["nodes_to_restart"] == json!(["n1", "n3"]) && state["nodes"][1]["up"] == true;
    wait_for_upgrade(&cluster, "n2 to run the new rules", has_restarted).await;
    let refusal = cluster.operate("n1", &["upgrade", "--cancel"]).refused();
    assert!(refusal.contains("restart n2 with the earlier program"), "{refusal}");
    restart(&mut cluster, "n2", Vec::new());
    let is_back = |state: &Value| {
        state["state"] == "waiting_for_restarts" && state["nodes_to_restart"] == json!(["n1", "n2", "n3"])
    };
    wait_for_upgrade(&cluster, "n2 to run the earlier rules", is_back).await;
    cluster.operate("n1", &["upgrade", "--cancel"]).done();
    history.wait_for_operations(MEANWHILE).await;

    begin_upgrade(&cluster, None, &next).await;
    // Repeated, the command follows the upgrade through the restarts.
    let mut command = cluster.operator_command("n1", None, &["upgrade"]);
    let mut following =
        BackgroundProcess::start(command.envs(next.clone()), &cluster.path().join("upgrade.log"));
    following.wait_for_log("Now restart").await.expect("the command waits");
    // A majority is enough: n3 migrates when it returns.
    cluster.kill("n3");
    restart(&mut cluster, "n1", next.clone());
    restart(&mut cluster, "n2", next.clone());
    let _ = following.wait_for_log("The way back").await;
    let report = following.log();
    assert!(report.contains("is complete") && report.contains("restore the backup bak_"), "{report}");
    assert!(!report.contains("Creating the backup"), "{report}");
    history.wait_for_operations(MEANWHILE).await;
    restart(&mut cluster, "n3", next);
    history.end(&cluster).await;

    let state = wait_for_upgrade(&cluster, "the record", |state| state["last"].is_object()).await;
    assert!(text(&state["last"]["backup_name"]).starts_with("bak_"), "{state}");
    let admin = cluster.admin("n1").await;
    for (kind, entries) in [("upgrade.begun", 2), ("upgrade.cancelled", 1), ("upgrade.completed", 1)] {
        assert_eq!(logged(&admin, kind).await, entries, "{kind}");
    }
    let refusal = cluster.operate("n1", &["upgrade", "--cancel"]).refused();
    assert!(refusal.contains("restore its backup"), "{refusal}");
    let refusal = cluster.operate("n1", &["upgrade"]).refused();
    assert!(refusal.contains("the earlier rules"), "{refusal}");
    restart(&mut cluster, "n2", Vec::new());
    cluster.wait_for_log("n2", "or a later release").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_group_reopens_under_a_program_that_changes_more_than_the_barriers_cover() {
    let mut cluster = Cluster::plan(3).hotels(Vec::new()).open().await;
    cluster.wait_until_healthy().await;
    let mut alone = cluster.operator_command("n1", None, &["upgrade", "--service", "pdf"]);
    let refusal = eventually("a cluster without moves", || {
        let ran = Ran::of(alone.envs(next_rules("all")));
        std::future::ready((!ran.err.contains("is being moved")).then(|| ran.refused()))
    });
    let refusal = refusal.await;
    assert!(refusal.contains("whose rules change too"), "{refusal}");

    begin_upgrade(&cluster, None, &next_rules("pdf")).await;
    for node in ["n1", "n2", "n3"] {
        restart(&mut cluster, node, next_rules("all"));
    }
    // A node that is still starting does not handle the next SIGTERM.
    let is_blocked = |state: &Value| {
        state["nodes_to_restart"] == json!([])
            && (0..3).all(|nth| state["nodes"][nth]["up"] == true)
            && state["obstacles"].to_string().contains("which has no barrier")
    };
    wait_for_upgrade(&cluster, "the obstacle", is_blocked).await;
    for node in ["n1", "n2", "n3"] {
        restart(&mut cluster, node, Vec::new());
    }
    let is_back = |state: &Value| {
        state["state"] == "waiting_for_restarts" && state["nodes_to_restart"] == json!(["n1", "n2", "n3"])
    };
    wait_for_upgrade(&cluster, "the earlier program", is_back).await;
    cluster.operate("n1", &["upgrade", "--cancel"]).done();
    cluster.wait_until_healthy().await;
    put(&cluster.admin("n1").await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_changed_rule_without_a_new_number_is_found() {
    let changed = NodePlan { variables: changed_rule(), ..NodePlan::default() };
    let mut cluster = Cluster::plan(3).node("n3", changed).hotels(Vec::new()).open().await;
    cluster.wait_until_healthy().await;
    cluster.lead("pdf/0", "n1").await;
    let admin = cluster.admin("n1").await;
    let version = put(&admin).await;
    eventually("the status to name the replica", || async {
        // Each time, because a replica that has not agreed with the others before is replaced.
        admin.put("/v1/templates/greeting", &json!({"source": "Hello"})).attempt().await.ok()?;
        let attention = cluster.status(&admin).await?["attention"].to_string();
        (attention.contains("a replica of pdf/0") && attention.contains("has computed other writes"))
            .then_some(())
    })
    .await;
    cluster.wait_for_log("n3", "differs from the others").await;
    assert_eq!(put(&admin).await, version, "the group serves on, with the rule of the majority");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_service_is_upgraded_alone() {
    upgrade_pdf(None).await;
}

/// Upgrades the one node that runs `pdf`, optionally to a program that has no other service.
async fn upgrade_pdf(pdf_only: Option<PathBuf>) {
    let settings = "[services.pdf]\nonly_on = [\"documents\"]\nreplicas = 1\n\n";
    let plan = NodePlan { labels: vec!["documents".to_owned()], ..NodePlan::default() };
    let mut cluster = Cluster::plan(4).node("n4", plan).settings(settings).hotels(inn()).open().await;
    let admin = cluster.admin("n1").await;
    let before = put(&admin).await;
    assert_eq!(put(&admin).await, before);
    let history = History::begin(&cluster).await;
    history.use_nodes(&cluster, &["n1", "n2", "n3"]);
    let next = [next_rules("pdf"), changed_rule()].concat();
    let begun = begin_upgrade(&cluster, pdf_only.as_deref(), &next).await;
    assert!(begun.contains("Now restart n4 with this program"), "{begun}");
    history.wait_for_operations(MEANWHILE).await;
    cluster.set_program("n4", pdf_only.clone());
    restart(&mut cluster, "n4", next);
    wait_for_upgrade(&cluster, "the completion", |state| state["last"].is_object()).await;
    // The edge of n1 has the earlier program, and sends its requests: the new rule applies to them.
    assert_ne!(put(&admin).await, before);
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
    assert_eq!(history.refusals(), BTreeMap::new(), "bookings do not pause");
    history.end(&cluster).await;
}

mod with_tools {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs a second build: part of `tests/run long`"]
    async fn a_service_is_upgraded_alone_on_a_node_that_has_no_other() {
        let program = test_support::workspace().join("target/tools/bin/auberge-pdf");
        let found = program.is_file().then_some(program);
        let program =
            prerequisites::require("the build with one service", "run tests/run one-service", found);
        upgrade_pdf(Some(program)).await;
    }
}
