//! A restore in which `reservations` is behind the inbox.

use serde_json::{Value, json};
use test_support::{Stay, TestServer, day, eventually, hotel};

use crate::faults::damage::spoil_group;
use crate::faults::shipping::{restored, shipped, to_folder};

/// One room for the night of this day.
fn booking(room_type: &Value, revision: u32, status: &str, night: i64) -> Value {
    let total = json!({"amount": 10_000, "currency": "PLN"});
    let stay = json!({"room_type_id": room_type, "check_in": day(night), "check_out": day(night + 1), "adults": 1, "total": total});
    json!({"revision": revision, "status": status, "guest": {"name": "Lena Portal"}, "stays": [stay]})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_portals_messages_that_a_restore_has_lost_are_applied_again_and_once() {
    let folder = tempfile::tempdir().unwrap();
    let variables = to_folder(folder.path());
    let hotels = vec![hotel("inn", "Inn", 1)];
    let mut server = TestServer::plan().variables(variables.clone()).hotels(hotels).open().await;
    let inn = server.hotel_id("inn").await;
    let base = format!("/v1/hotels/{inn}");
    let path = |id: &str| format!("{base}/channel-reservations/portal/{id}");
    let admin = server.admin().await;
    let room_type = admin.get(&base).await.expect(200).json()["room_types"][0]["id"].clone();
    for (id, night) in [("kept", 20), ("moved", 21), ("cancelled", 22)] {
        admin.put(&path(id), &booking(&room_type, 1, "confirmed", night)).await.expect(200);
    }
    server.wait_until_outboxes_empty().await;
    shipped(&admin).await;
    server.stop();

    // The backups get these messages from `channels`, but not their results from `reservations`.
    server.set_variables(&[]);
    server.start().await;
    let lost =
        [("new", 1, "confirmed", 23), ("moved", 2, "confirmed", 24), ("cancelled", 2, "cancelled", 22)];
    for (id, revision, status, night) in lost {
        admin.put(&path(id), &booking(&room_type, revision, status, night)).await.expect(200);
    }
    server.wait_until_outboxes_empty().await;
    server.stop();
    spoil_group(&server.data, &super::group_of("inn"));
    server.set_variables(&variables.iter().map(|(name, value)| (&**name, &**value)).collect::<Vec<_>>());
    server.start().await;
    assert_eq!(admin.get(&base).attempt().await.unwrap().status, 503);
    shipped(&admin).await;
    server.stop();

    let (_, copy) = restored(&server, folder.path().to_str().unwrap(), "copy", &["--take-over"]).await;
    let admin = copy.admin().await;
    // A channel manager reads no availability that lacks the lost messages.
    let ari = format!("{base}/ari?from={}&to={}", day(20), day(24));
    let items = eventually("the availability", || async {
        let response = admin.get(&ari).attempt().await.ok()?;
        (response.status == 200).then(|| response.json()["items"].take())
    })
    .await;
    let free = |night| items.as_array().unwrap().iter().find(|item| item["date"] == day(night)).unwrap();
    assert_eq!(
        [20, 21, 22, 23, 24].map(|night| free(night)["available"].as_u64()),
        [0, 1, 1, 0, 0].map(Some)
    );
    let new = admin.get(&path("new")).await.expect(200).json();
    assert_eq!((&new["status"], &new["guest"]["name"]), (&json!("confirmed"), &json!("Lena Portal")));
    let all = admin.get(&format!("{base}/reservations")).await.expect(200).json();
    assert_eq!(all["items"].as_array().unwrap().len(), 4, "{all}");

    let partner = copy.booker().await;
    partner.hold(&partner.offer(&inn, &Stay::from_day(22, 1), "Flexible").await, "ann@guest.example").await;
    copy.assert_invariants().await;
}
