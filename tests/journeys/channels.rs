//! Channel managers and importers, each with only its own scope.

use serde_json::{Value, json};
use test_support::{Caller, TestServer, day};

/// A client with these scopes for one hotel.
pub async fn client(server: &TestServer, scope: &str, hotel: &str) -> Caller {
    let (id, secret) = server.new_client(scope, &[hotel]).await;
    server.sign_in(&id, &secret).await
}

/// A portal's booking from day 20 on, at 100.00 a night.
pub fn portal_booking(room_type: &Value, revision: u32, status: &str, nights: i64) -> Value {
    let total = json!({"amount": nights * 10_000, "currency": "PLN"});
    let stay = json!({"room_type_id": room_type, "check_in": day(20), "check_out": day(20 + nights), "adults": 1, "total": total});
    json!({"revision": revision, "status": status, "guest": {"name": "Lena Portal"}, "stays": [stay]})
}

#[tokio::test]
async fn a_channel_manager_reads_and_revises_only_its_own_bookings() {
    let server = TestServer::open().await;
    let (river, admin) = (server.hotel_id("river").await, server.admin().await);
    let base = format!("/v1/hotels/{river}");
    let room_type = admin.get(&base).await.expect(200).json()["room_types"][0]["id"].clone();
    let booking = |revision, nights| portal_booking(&room_type, revision, "confirmed", nights);
    let own = client(&server, "channel:write", &river).await;
    let other = client(&server, "channel:write", &river).await;
    let path = format!("{base}/channel-reservations/portal/A1");

    let no_night = own.put(&path, &booking(1, 0)).await.expect(400).json();
    assert_eq!(no_night["errors"][0]["code"], "invalid-stay-backwards", "{no_night}");
    own.get(&path).await.problem(404, "not-found");
    own.put(&path, &booking(1, 2)).if_match("\"1\"").await.expect(412);
    let first = own.put(&path, &booking(1, 2)).await.expect(200);
    assert_eq!(own.get(&path).await.expect(200).json(), first.json());
    own.put(&path, &booking(2, 3)).if_match(first.header("etag")).await.expect(200);
    own.put(&path, &booking(3, 4)).if_match(first.header("etag")).await.expect(412);

    other.get(&path).await.problem(404, "not-found");
    for revision in [1, 9] {
        let refused = other.put(&path, &booking(revision, 5)).await.expect(403).json();
        assert_eq!(refused["scopes"], json!(["desk:write"]));
    }
    let reader = client(&server, "reservations:read", &river).await;
    assert_eq!(reader.get(&path).await.expect(200).json()["check_out"], day(23));
    let desk = client(&server, "channel:write desk:write", &river).await;
    desk.put(&path, &booking(3, 4)).await.expect(200);
    assert_eq!(own.get(&path).await.expect(200).json()["check_out"], day(24));

    // Odd values are tolerated, and a room that is not the hotel's waits for staff.
    let (waiting, inbox) = (
        format!("{base}/channel-reservations/portal/A2"),
        format!("{base}/channel-messages?status=needs_staff"),
    );
    let mut odd = portal_booking(&json!("DBL"), 1, "confirmed", 2);
    odd["guest"] = json!({"name": "Odd Guest", "email": "odd@example.org", "phone": "N/A", "country": "gb"});
    (odd["requests"], odd["stays"][0]["night_amounts"]) =
        (json!("Use 4242424242424242"), json!([5_000, 15_000]));
    let message = own.put(&waiting, &odd).await.expect(202).json()["channel_message"].clone();
    assert_eq!(message["problems"], json!([{"kind": "unmapped_room", "room_code": "DBL"}]));
    assert_eq!(own.get(&waiting).await.expect(202).json()["channel_message"], message);
    assert_eq!(reader.get(&inbox).await.expect(200).json()["items"], json!([message]));
    let person = json!({"email": "odd@example.org"});
    let export = admin.post("/v1/privacy/exports", &person).await.expect(200).json();
    assert_eq!(
        export["channel_messages"][0]["other_texts"],
        json!(["GB", "Use ****************", "odd@example.org"])
    );
    admin.post("/v1/privacy/erasures", &person).await.expect(200);
    let resolve = format!("{base}/channel-messages/{}/map-room", message["id"].as_str().unwrap());
    let mapping = json!({"room_code": "DBL", "room_type_id": room_type});
    assert_eq!(desk.post(&resolve, &mapping).await.expect(200).json()["status"], "applied");
    assert_eq!(own.get(&waiting).await.expect(200).json()["guest"]["name"], "Anonymised guest");
    assert_eq!(reader.get(&inbox).await.expect(200).json()["items"], json!([]));

    // An export has the bookings of portals. An importer may repeat them, and revises none.
    let importer = client(&server, "imports:write", &river).await;
    let records = format!("{base}/export/records");
    let items = admin.get(&records).await.expect(200).json()["items"].take();
    let result = importer.post(&records, &json!({"items": items})).await.expect(200).json();
    assert_eq!(result, json!({"created": 0, "unchanged": items.as_array().unwrap().len()}));
    importer.put(&path, &booking(9, 5)).await.expect(403);

    a_request_becomes_a_booking_with_amounts(&desk, &admin, &base, &room_type).await;
    server.assert_invariants().await;
}

async fn a_request_becomes_a_booking_with_amounts(
    desk: &Caller,
    admin: &Caller,
    base: &str,
    room_type: &Value,
) {
    let path = format!("{base}/channel-reservations/portal/A3");
    let money = |amount: i64| json!({"amount": amount, "currency": "PLN"});
    let revision = |revision, status, tax| {
        let mut booking = portal_booking(room_type, revision, status, 2);
        (booking["paid"], booking["included_tourist_tax"]) = (money(5_000), money(tax));
        booking
    };
    let held =
        desk.put(&path, &revision(1, "requested", 800)).await.expect(202).json()["channel_message"].take();
    assert_eq!(held["problems"], json!([{"kind": "requested"}]));
    let amounts = json!({"total": money(20_000), "included_tourist_tax": money(800), "paid": money(5_000)});
    assert_eq!(held["booking_amounts"], amounts);
    assert!(held["reservation_id"].is_null(), "{held}");

    // The tax cannot be more than the price that includes it.
    let odd =
        desk.put(&path, &revision(2, "confirmed", 80_000)).await.expect(202).json()["channel_message"].take();
    assert_eq!(odd["problems"], json!([{"kind": "not_understood"}]));
    assert_eq!(odd["doubts"][0]["kind"], "sum");
    let resolve = format!("{base}/channel-messages/{}/accept", odd["id"].as_str().unwrap());
    let answer = json!({"included_tourist_tax": money(800)});
    assert_eq!(desk.post(&resolve, &answer).await.expect(403).json()["scopes"], json!(["refunds:write"]));
    assert_eq!(admin.post(&resolve, &answer).await.expect(200).json()["status"], "applied");
    let booked = desk.get(&path).await.expect(200).json();
    assert_eq!((&booked["total"], &booked["paid"]), (&money(20_000), &money(5_000)));

    let mut with_card = revision(3, "confirmed", 800);
    (with_card["virtual_card"], with_card["virtual_card_from"]) = (json!(true), json!(day(19)));
    with_card["virtual_card_total"] = json!({"amount": 15_000, "currency": "GBP"});
    let waiting = desk.put(&path, &with_card).await.expect(202).json();
    assert_eq!(waiting["channel_message"]["problems"][0]["kind"], "currency");
}
