//! `auberge serve --nodes 3`: what its operator console does beside changing the cluster. Nodes are killed and started, measured, and
//! make backups.

use serde_json::{Value, json};
use test_support::{Caller, TestServer, eventually};

use crate::cluster::text;

/// The state of a node, according to the node that `admin` calls.
async fn state(admin: &Caller, node: &str) -> Option<String> {
    let shown = admin.get("/v1/cluster").attempt().await.ok().filter(|shown| shown.status == 200)?.json();
    let nodes = shown["nodes"].as_array()?;
    Some(text(&nodes.iter().find(|found| found["name"] == node)?["state"]).to_owned())
}

async fn wait_for(admin: &Caller, node: &str, expected: &str) {
    eventually(&format!("{node} to be {expected}"), || async {
        (state(admin, node).await? == expected).then_some(())
    })
    .await;
}

/// The number of samples of each node.
async fn samples(admin: &Caller) -> Option<Vec<usize>> {
    let shown = admin.get("/v1/cluster/history?step_seconds=10").attempt().await.ok();
    // A node that has just been started has no keys to check a token.
    let shown = shown.filter(|shown| shown.status == 200)?.json();
    Some(
        shown["nodes"]
            .as_array()?
            .iter()
            .map(|node| node["samples"].as_array().map_or(0, Vec::len))
            .collect(),
    )
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_are_killed_and_started_and_keep_their_past() {
    let server = TestServer::plan().argument("--nodes=3").hotels(vec![]).open().await;
    let first = server.admin().await;
    let port: u16 = server.url.rsplit(':').next().unwrap().parse().unwrap();
    let admin = first.at(format!("http://127.0.0.1:{}", port + 2));
    assert_eq!(admin.get("/v1/cluster").await.expect(200).json()["can_kill_nodes"], true);
    admin.post("/v1/cluster/nodes/n9/kill", &json!({})).await.problem(404, "not-found");

    eventually("samples of all nodes", || async {
        samples(&admin).await.filter(|counts| counts.len() == 3 && counts.iter().all(|count| *count > 0))
    })
    .await;

    admin.post("/v1/cluster/nodes/n1/kill", &json!({})).await.expect(204);
    assert!(first.get("/healthz").attempt().await.is_err(), "n1 is dead when the request returns");
    admin.post("/v1/cluster/nodes/n1/kill", &json!({})).await.expect(204);
    wait_for(&admin, "n1", "down").await;
    let before = samples(&admin).await.unwrap();
    assert!(before[0] > 0, "the others have the past of n1: {before:?}");
    admin.post("/v1/cluster/nodes/n1/start", &json!({})).await.expect(204);
    admin.post("/v1/cluster/nodes/n1/start", &json!({})).await.expect(204);
    wait_for(&admin, "n1", "up").await;
    eventually("n1 to have its own past again", || async {
        samples(&first).await.filter(|counts| counts.len() == 3 && counts[0] >= before[0])
    })
    .await;
}

/// Creates a backup. On a busy machine one can time out or find a group without a leader; any other failure fails the test.
async fn create_backup(admin: &Caller) -> Value {
    eventually("a complete backup", || async {
        let begun = admin.post("/v1/cluster/backups", &json!({})).await;
        let path = format!("/v1/cluster/backups/{}", begun.json()["id"].as_str()?);
        let ended = eventually("the end of a backup", || async {
            let found = admin.get(&path).await.expect(200).json();
            (found["state"] != "creating").then_some(found)
        });
        let ended = ended.await;
        let is_transient = |problem: &str| {
            ["lead", "time", "too long", "does not end", "session"].iter().any(|word| problem.contains(word))
        };
        assert!(ended["error"].as_str().is_none_or(is_transient), "{ended}");
        (ended["state"] == "created").then_some(ended)
    })
    .await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backups_are_made_verified_and_downloaded_on_any_node() {
    let server = TestServer::plan().argument("--nodes=3").open().await;
    let first = server.admin().await;
    let port: u16 = server.url.rsplit(':').next().unwrap().parse().unwrap();
    let other = first.at(format!("http://127.0.0.1:{}", port + 1));
    let created = create_backup(&first).await;
    let path = format!("/v1/cluster/backups/{}", text(&created["id"]));
    let reaches = |expected: &'static str| {
        let (other, path) = (other.clone(), path.clone());
        async move {
            eventually(&format!("the backup to be {expected}"), || async {
                let found = other.get(&path).await.expect(200).json();
                (found["state"] == expected).then_some(found)
            })
            .await
        }
    };
    other.post(&format!("{path}/verify"), &json!({})).await.expect(202);
    reaches("verified").await;

    // Another node sends the same file, which a new server can be restored from.
    let archive = other.get(&format!("{path}/archive")).await.expect(200).bytes;
    let at = server.data.join("n1/backups").join(format!("{}.backup", text(&created["id"])));
    let kept = std::fs::read(&at).unwrap();
    assert!(archive == kept && created["bytes"] == json!(kept.len()), "{created}");
    let (file, key) = (server.path().join("copy"), server.data.join("n1/cluster.key"));
    std::fs::write(&file, &archive).unwrap();
    let (name, key) = (file.to_string_lossy().into_owned(), key.to_string_lossy().into_owned());
    let verified = server.auberge(&["backup", "verify", &name, "--key", &key]).done();
    assert!(verified.contains("is complete"), "{verified}");

    // A damaged file is found, and can be deleted.
    let mut damaged = kept;
    let middle = damaged.len() / 2;
    damaged[middle] ^= 1;
    std::fs::write(&at, &damaged).unwrap();
    first.post(&format!("{path}/verify"), &json!({})).await.expect(202);
    assert!(text(&reaches("damaged").await["error"]).contains("damaged"));
    std::fs::write(&file, &damaged).unwrap();
    let refused = server.auberge(&["backup", "verify", &name, "--key", &key]).refused();
    assert!(refused.contains("cannot be restored"), "{refused}");
    other.delete(&path).await.expect(204);
    assert!(!at.exists());
    other.get(&path).await.problem(404, "not-found");
    let left = first.get("/v1/cluster/backups").await.expect(200).json();
    assert!(left["items"].as_array().unwrap().iter().all(|found| found["id"] != created["id"]), "{left}");
}
