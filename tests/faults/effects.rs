//! An effect that ends the process does not end it at every start.

use serde_json::{Value, json};
use test_support::{TestServer, eventually};
use tokio::net::TcpListener;

use super::text;

async fn parked(server: &TestServer) -> Vec<Value> {
    let rows = server.admin().await.get("/v1/cluster/outbox").await.expect(200).json();
    rows["items"].as_array().unwrap().iter().filter(|row| row["state"] == "parked").cloned().collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_effect_during_which_the_process_died_twice_is_parked() {
    // It never answers, so each download lasts until the server ends.
    let portal = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let mut server = TestServer::open().await;
    let (admin, hotel) = (server.admin().await, format!("/v1/hotels/{}", server.hotel_id("attic").await));
    let room_type = &admin.get(&hotel).await.expect(200).json()["room_types"][0]["id"];
    let room = json!({"number": "1", "room_type_id": room_type});
    let room = admin.post(&format!("{hotel}/rooms"), &room).await.expect(201).json();
    let url = format!("http://{}/feed.ics", portal.local_addr().unwrap());
    let feed = json!({"room_id": room["id"], "channel": "Portal", "url": url});
    admin.post(&format!("{hotel}/feeds"), &feed).await.expect(201);

    // An orderly stop does not count.
    for end in [TestServer::stop, TestServer::kill, TestServer::kill] {
        let _download = portal.accept().await.unwrap();
        end(&mut server);
        server.start().await;
    }
    let row = eventually("a parked download", || async { parked(&server).await.pop() }).await;
    assert_eq!(row["why"], "the process died twice during this effect");
    let status = server.operate(&["cluster", "status"]);
    assert!(status.out.contains("died twice"), "{status:?}");

    server.operate(&["cluster", "release", text(&row["group"]), &row["row"].to_string()]).done();
    drop(portal.accept().await.unwrap());
    server.wait_until_outboxes_empty().await;
    server.assert_invariants().await;
}
