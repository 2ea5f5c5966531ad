//! A server that is killed during an erasure, and during the vacuum after it.

use std::path::PathBuf;

use serde_json::json;
use test_support::{TestServer, eventually};

use crate::faults::text;
use crate::journeys::privacy::{EMAIL, files_with_traces, hold, path, register, stores_with_traces};

/// The request erases them one by one, so the kill comes long before the last.
const HOLDS: i64 = 40;

#[tokio::test]
async fn an_erasure_is_completed_after_a_crash_without_another_request() {
    let mut server = TestServer::open().await;
    let (admin, river) = (server.admin().await, server.hotel_id("river").await);
    register(&server).await;
    for day in 30..30 + HOLDS {
        let held = hold(&admin, &river, day, json!({})).await;
        admin.post(&path(&held, "/cancel"), &json!({})).await.expect(200);
    }
    let request = json!({"email": EMAIL});
    let export = || async { admin.post("/v1/privacy/exports", &request).await.expect(200).json() };
    let account = format!("/v1/users/{}", text(&export().await["user"]["id"]));
    admin.get(&account).await.expect(200);

    // The first step closes the account.
    let erasing = tokio::spawn(admin.post("/v1/privacy/erasures", &request).attempt());
    while !erasing.is_finished() && admin.get(&account).await.status == 200 {}
    server.kill();
    erasing.abort();
    server.start().await;
    server.wait_until_outboxes_empty().await;
    let left = export().await;
    assert_eq!((left.get("account"), left["reservations"].as_array().unwrap().len()), (None, 0));

    let vacuum = || async { admin.post("/v1/cluster/vacuum", &json!({})).await.expect(200).json() };
    vacuum().await;
    server.kill();
    server.start().await;
    eventually("the vacuum", || async { (vacuum().await["pending"] == json!([])).then_some(()) }).await;
    assert_eq!(files_with_traces(&server.data), [] as [PathBuf; 0]);
    server.assert_invariants().await;
    server.stop();
    assert_eq!(stores_with_traces(&server.data), [""; 0]);
}
