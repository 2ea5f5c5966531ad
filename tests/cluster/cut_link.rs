//! One link between two nodes is cut, in both directions or in one, while a third node reaches both.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use test_support::{Cluster, Network, eventually};

use crate::cluster::history::{History, inn};

const GROUP: &str = "reservations/0";
/// Operations that have to complete while the link is cut.
const MEANWHILE: usize = 40;

/// The nodes of a status by name.
fn nodes(shown: &Value) -> BTreeMap<&str, &Value> {
    let nodes = shown["nodes"].as_array().into_iter().flatten();
    nodes.filter_map(|node| Some((node["name"].as_str()?, node))).collect()
}

mod with_tools {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn an_edge_serves_while_the_leader_is_behind_a_cut_link() {
        let network = Network::of(3);
        let cluster = Cluster::plan(3).hotels(inn()).on(network).open().await;
        let history = History::begin(&cluster).await;
        let admin = cluster.admin("n1").await;
        for cuts in [&[("n1", "n2"), ("n2", "n1")][..], &[("n1", "n2")], &[("n2", "n1")]] {
            cluster.lead(GROUP, "n2").await;
            history.use_nodes(&cluster, &["n1"]);
            history.wait_for_operations(MEANWHILE).await;
            for (from, to) in cuts {
                cluster.set_link_cut(from, to, true);
            }
            // All clients use the edge that does not reach the leader directly.
            history.wait_for_operations(MEANWHILE).await;
            eventually("the status to show the cut link", || async {
                let shown = cluster.status(&admin).await?;
                let nodes = nodes(&shown);
                let is = |name: &str, unconnected: Value, safe: bool| {
                    let node = nodes[name];
                    node["state"] == "up"
                        && node["unconnected"] == unconnected
                        && node["safe_to_stop"] == safe
                };
                // Without n3, n1 and n2 do not reach each other.
                let right = is("n1", json!(["n2"]), true)
                    && is("n2", json!(["n1"]), true)
                    && is("n3", json!([]), false);
                right.then_some(())
            })
            .await;
            let drain = "/v1/cluster/nodes/n3/drain";
            eventually("the risk of draining n3", || async {
                let preview =
                    admin.post(&format!("{drain}?dry_run=true"), &json!({})).attempt().await.ok()?;
                preview.json()["at_risk"].as_array().filter(|groups| !groups.is_empty()).map(drop)
            })
            .await;
            admin.post(drain, &json!({})).await.problem(409, "quorum-at-risk");
            for (from, to) in cuts {
                cluster.set_link_cut(from, to, false);
            }
            eventually("the direct connection", || async {
                let shown = cluster.status(&admin).await?;
                nodes(&shown).values().all(|node| node["unconnected"] == json!([])).then_some(())
            })
            .await;
            cluster.wait_until_healthy().await;
        }
        assert_eq!(history.refusals(), BTreeMap::new(), "no request is refused");
        history.end(&cluster).await;
    }
}
