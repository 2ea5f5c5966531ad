//! Automatic balancing on real processes. The tests of `directory` cover its decisions.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use test_support::{Cluster, NodePlan, eventually};

use crate::cluster::history::{History, inn};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_joins_under_load_is_filled_without_a_failed_request() {
    let later = NodePlan { later: true, ..NodePlan::default() };
    let mut cluster = Cluster::plan(4).node("n4", later).balance_after("2s").hotels(inn()).open().await;
    let run = |cluster: &Cluster, command: &str| {
        cluster.operate("n1", &format!("cluster {command}").split(' ').collect::<Vec<_>>()).done()
    };
    assert_eq!(run(&cluster, "balancing off").trim(), "Automatic balancing: off");
    cluster.start("n4").await;
    cluster.wait_until_healthy().await;
    run(&cluster, "move pdf/0 --from n1 --to n4");
    let history = History::begin(&cluster).await;
    history.use_nodes(&cluster, &["n1", "n2", "n3"]);

    let admin = cluster.admin("n1").await;
    eventually("a preview that shifts measured load to n4", || async {
        let preview = admin.post("/v1/cluster/rebalance?dry_run=true", &json!({})).await.expect(200).json();
        let cores = |when: &str| preview["nodes"][3][when]["cpu_cores"].as_f64();
        (cores("after")? > cores("before")?).then_some(())
    })
    .await;
    let preview: Value = serde_json::from_str(&run(&cluster, "rebalance --dry-run --json")).unwrap();
    assert_eq!(
        preview["nodes"][3]["before"]["replica_count"], 1,
        "nothing moves while it is off: {preview:#}"
    );
    assert!(run(&cluster, "rebalance --dry-run").to_lowercase().contains("cpu cores"));

    assert!(run(&cluster, "balancing on").contains("unpin`: pdf/0"));
    eventually("n4 to be filled", || async {
        (cluster.status(&admin).await?["nodes"][3]["replica_count"].as_u64()? >= 5).then_some(())
    })
    .await;
    assert!(run(&cluster, "audit --limit 200 --json").contains("to n4: automatic balancing: "));
    run(&cluster, "balancing off");
    assert_eq!(run(&cluster, "unpin pdf/0").trim(), "Automatic balancing: off");
    cluster.wait_until_healthy().await;
    assert_eq!(history.refusals(), BTreeMap::new());
    history.end(&cluster).await;

    run(&cluster, "drain n4 --no-wait");
    assert!(run(&cluster, "balancing on").contains("paused (n4 is being drained"));
}
