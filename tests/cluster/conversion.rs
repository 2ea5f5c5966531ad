//! `auberge cluster convert`: a single machine becomes the first node of a cluster.

use serde_json::json;
use test_support::{Cluster, Stay, TestServer, eventually};

use crate::cluster::text;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_killed_machine_becomes_a_cluster_with_every_booking_and_token() {
    let mut server = TestServer::open().await;
    let booker = server.booker().await;
    let offer = booker.offer(&server.hotel_id("river").await, &Stay::from_day(40, 2), "Flexible").await;
    let paid = booker.hold(&offer, "ada@example.org").await;
    booker.pay(&paid, "pm_card_visa").await;
    booker.once(&paid, "confirmed").await;

    let config = server.path().join("inn.toml");
    std::fs::write(
        &config,
        "[http]\npublic_url = \"http://127.0.0.1:8080\"\n[cluster]\ninsecure = true\n[nodes.n1]\nlink = \"127.0.0.1:7401\"\ndata = \"n1\"\n",
    )
    .unwrap();
    let (data, config) = (server.data.display().to_string(), config.display().to_string());
    let convert = ["cluster", "convert", &data, "--config", &config, "--name", "n1"];
    let refused = server.auberge(&convert).refused();
    assert!(refused.contains("stop the server first"), "{refused}");

    // This one is usually in the log only.
    let held = booker.hold(&offer, "byron@example.org").await;
    server.kill();
    let refused = server.auberge(&convert).refused();
    assert!(refused.contains("auberge bank --data"), "{refused}");
    let mut cluster =
        Cluster::plan(3).settings("[services.reservations]\nshards = 3\n").converted(&server).open().await;
    for refused in [server.try_start().await.unwrap_err(), server.auberge(&convert).refused()] {
        assert!(refused.contains("was converted to a cluster"), "{refused}");
    }

    cluster.assert_invariants("n2");
    cluster.stop("n1");
    let booker = booker.at(cluster.url("n2"));
    booker.pay(&held, "pm_card_visa").await;
    booker.once(&held, "confirmed").await;
    booker.post(&format!("/v1/reservations/{}/cancel", text(&paid["id"])), &json!({})).await.expect(200);
    eventually("the refund of the earlier payment", || async {
        (booker.reservation(&paid).await["refund"]["status"] == "succeeded").then_some(())
    })
    .await;
}
