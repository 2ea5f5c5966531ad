//! Rate plans, extras and promotion codes at their own paths.

use serde_json::json;
use test_support::{Stay, TestServer};

use crate::journeys::text;

#[tokio::test]
async fn entries_are_added_changed_listed_and_removed() {
    let server = TestServer::open().await;
    let (river, admin) = (server.hotel_id("river").await, server.admin().await);
    let base = format!("/v1/hotels/{river}");
    let room_types = admin.get(&format!("{base}/room-types")).await.expect(200).json();
    let plans = format!("room-types/{}/rate-plans", text(&room_types["items"][0]["id"]));
    for (list, new, unique) in [
        (
            plans.as_str(),
            json!({"name": "Long", "amount": 7_000, "cancellation": {"fee_percent": 0}}),
            "/name",
        ),
        ("extras", json!({"name": "Parking", "amount": 7_000, "per": "night"}), "/name"),
        ("promotion-codes", json!({"code": "spring", "amount": 7_000}), "/code"),
    ] {
        let list = format!("{base}/{list}");
        let created = admin.post(&list, &new).key("first").await.expect(201);
        let again = admin.post(&list, &new).key("first").await.expect(201);
        assert_eq!((again.json(), again.header("idempotency-replayed")), (created.json(), "true"));
        admin.post(&list, &new).key("second").await.complains_of(400, "invalid-request", unique);

        let (path, version) = (created.header("location"), created.header("etag"));
        assert_eq!(admin.get(path).await.expect(200).json(), created.json());
        assert_eq!(admin.get(&base).await.expect(200).header("etag"), version);
        let changed = admin.patch(path, &json!({"amount": 900})).if_match(version).await.expect(200).json();
        assert_eq!(changed["amount"], 900);
        admin.patch(path, &json!({"amount": -1})).await.complains_of(400, "invalid-request", "/amount");
        admin.delete(path).if_match(version).await.expect(412);
        assert!(admin.get(&list).await.expect(200).json()["items"].as_array().unwrap().contains(&changed));
        admin.delete(path).await.expect(204);
        let removed = admin.get(path).await;
        assert!(removed.status == 404 || removed.json()["active"] == false, "{}", removed.text());
    }
    assert_eq!(admin.offers(&river, &Stay::from_day(30, 2)).await.len(), 2);

    let (id, secret) = server.new_client("hotel:read", &[&river]).await;
    let reader = server.sign_in(&id, &secret).await;
    reader.get(&format!("{base}/extras")).await.expect(200);
    reader.get(&format!("{base}/promotion-codes")).await.expect(403);
    server.assert_invariants().await;
}

#[tokio::test]
async fn simultaneous_additions_are_all_kept() {
    let server = TestServer::open().await;
    let admin = server.admin().await;
    let list = format!("/v1/hotels/{}/promotion-codes", server.hotel_id("river").await);
    let codes: Vec<_> = (0..10).map(|number| format!("CODE{number}")).collect();
    let add = |code: &String| admin.post(&list, &json!({"code": code, "percent": 5})).key(code);
    // The second round has the retries.
    for _ in 0..2 {
        let sent: Vec<_> = codes.iter().map(|code| tokio::spawn(add(code).attempt())).collect();
        for request in sent {
            request.await.unwrap().unwrap().expect(201);
        }
    }
    let first = admin.get(&format!("{list}?limit=6")).await.expect(200).json();
    let rest = admin.get(&format!("{list}?cursor={}", text(&first["next_cursor"]))).await.expect(200).json();
    let listed = [&first, &rest].into_iter().flat_map(|page| page["items"].as_array().unwrap());
    let mut listed: Vec<_> = listed.map(|entry| text(&entry["code"])).collect();
    listed.sort_unstable();
    assert_eq!(listed, codes);
}
