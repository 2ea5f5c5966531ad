//! The feed of events, its streams, and deliveries to webhook endpoints.

use payments::{Signature, WebhookSecret};
use protocol::Timestamp;
use serde_json::{Value, json};
use test_support::{Caller, Received, Stay, TestServer, WebhookReceiver, eventually};

use crate::journeys::text;

const LIFE: &str = "reservation.created,reservation.confirmed,reservation.cancelled";

/// The types of the caller's events.
async fn types(caller: &Caller, path: &str) -> Vec<String> {
    let page = caller.get(path).await.expect(200).json();
    page["items"].as_array().unwrap().iter().map(|event| text(&event["type"]).to_owned()).collect()
}

/// Holds, pays and cancels a room, and returns the reservation.
async fn book_and_cancel(server: &TestServer, partner: &Caller) -> Value {
    let offer = partner.offer(&server.hotel_id("river").await, &Stay::from_day(30, 2), "Flexible").await;
    let held = partner.hold(&offer, "lucja@guest.example").await;
    partner.pay(&held, "pm_card_visa").await;
    partner.once(&held, "confirmed").await;
    partner.post(&format!("/v1/reservations/{}/cancel", text(&held["id"])), &json!({})).await.expect(200);
    held
}

#[tokio::test]
async fn the_feed_has_what_happened_to_own_bookings_and_no_personal_data() {
    let server = TestServer::open().await;
    let (partner, other) = (server.booker().await, server.booker().await);
    let held = book_and_cancel(&server, &partner).await;
    let path = format!("/v1/events?types={LIFE}");
    eventually("the events of a booking", || async {
        let expected = ["reservation.created", "reservation.confirmed", "reservation.cancelled"];
        (types(&partner, &path).await == expected).then_some(())
    })
    .await;
    eventually("the events of its payment and refund", || async {
        let found = types(&partner, "/v1/events?limit=100").await;
        let expected = ["payment.created", "payment.succeeded", "refund.created", "refund.succeeded"];
        expected.iter().all(|kind| found.iter().any(|found| found == kind)).then_some(())
    })
    .await;
    let page = partner.get("/v1/events?limit=100").await.expect(200);
    assert!(!page.text().contains("lucja") && !page.text().contains("Łucja"), "{}", page.text());
    let page = page.json();
    let first = &page["items"][0];
    assert_eq!(
        (&first["type"], &first["data"]["object"]["id"]),
        (&json!("reservation.created"), &held["id"])
    );
    assert_eq!(first["data"]["object"]["total"], held["total"]);
    assert_eq!([&held["test"], &first["test"], &first["data"]["object"]["test"]], [&json!(true); 3]);
    let objects = page["items"].as_array().unwrap().iter().map(|event| &event["data"]["object"]);
    let mut kinds = std::collections::BTreeMap::new();
    for object in objects {
        let kind = text(&object["object"]);
        assert_eq!(*kinds.entry(text(&object["id"])).or_insert(kind), kind, "an id is unique: {object}");
    }
    assert_eq!(page["next_cursor"], Value::Null);

    // By pages, and after an event.
    let page = partner.get(&format!("{path}&limit=1")).await.expect(200).json();
    let next = partner
        .get(&format!("{path}&limit=1&cursor={}", text(&page["next_cursor"])))
        .await
        .expect(200)
        .json();
    assert_eq!(next["items"][0]["type"], "reservation.confirmed");
    let after = format!("{path}&after={}", text(&next["last_event_id"]));
    assert_eq!(types(&partner, &after).await, ["reservation.cancelled"]);
    partner.get("/v1/events?types=reservation.lost").await.complains_of(400, "invalid-request", "/types");
    partner.get("/v1/events?after=evt_1").await.complains_of(400, "invalid-request", "/after");

    assert!(types(&other, "/v1/events").await.is_empty());
    server.anyone().get("/v1/events").await.problem(401, "unauthenticated");
    // Staff of the hotel also sees what is left, and its price.
    let hotel = server.hotel_id("river").await;
    let (id, secret) = server.new_client("hotel:manage", &[&hotel]).await;
    let staff = server.sign_in(&id, &secret).await;
    let seen = staff.get("/v1/events?types=availability.updated&limit=1").await.expect(200).json();
    let nights = &seen["items"][0]["data"]["object"]["nights"];
    assert_eq!((&nights[0]["date"], &nights[0]["rooms_left"]), (&held["check_in"], &json!(199)), "{seen}");
    let property = staff.get(&format!("/v1/hotels/{hotel}")).await.expect(200).json();
    let room_type = text(&property["room_types"][0]["id"]).to_owned();
    let (from, plan) = (text(&held["check_in"]), &property["room_types"][0]["rate_plans"][0]["id"]);
    let change = json!({"from": from, "to": from, "prices": [{"rate_plan_id": plan, "amount": 12345}]});
    staff.put(&format!("/v1/hotels/{hotel}/room-types/{room_type}/calendar"), &change).await.expect(200);
    eventually("the event of a price", || async {
        let seen = staff.get("/v1/events?types=rates.updated").await.expect(200).json();
        let night = &seen["items"][0]["data"]["object"]["nights"][0];
        let prices = night["prices"].as_array()?;
        prices.iter().any(|price| price["amount"] == 12345).then_some(())
    })
    .await;
    server.assert_invariants().await;
}

#[tokio::test]
async fn a_stream_continues_after_the_last_event_that_the_client_got() {
    let server = TestServer::open().await;
    let partner = server.booker().await;
    let path = format!("/v1/events?types={LIFE}");
    let mut stream = partner.stream(&path, None).await;
    let held = book_and_cancel(&server, &partner).await;
    let first = stream.next().await.unwrap();
    assert_eq!(
        (&first["type"], &first["data"]["object"]["id"]),
        (&json!("reservation.created"), &held["id"])
    );
    let last = stream.last_id.clone();
    assert_eq!(last.as_deref(), first["id"].as_str());
    drop(stream);
    let another = book_and_cancel(&server, &partner).await;
    let mut stream = partner.stream(&path, last.as_deref()).await;
    let mut seen = Vec::new();
    for _ in 0..5 {
        let event = stream.next().await.unwrap();
        seen.push((text(&event["type"]).to_owned(), event["data"]["object"]["id"].clone()));
    }
    let event = |kind: &str, of: &Value| (kind.to_owned(), of["id"].clone());
    let expected = [
        event("reservation.confirmed", &held),
        event("reservation.cancelled", &held),
        event("reservation.created", &another),
        event("reservation.confirmed", &another),
        event("reservation.cancelled", &another),
    ];
    assert_eq!(seen, expected);
}

/// Whether the signature of a request is valid under a secret, by the rules of Stripe.
pub fn is_signed(received: &Received, secret: &Value) -> bool {
    let (secret, header) = (WebhookSecret::new(text(secret)), &received.headers["auberge-signature"]);
    Signature::check(&secret, header, &received.body, Timestamp::wall_clock()) == Signature::Good
}

#[tokio::test]
async fn webhooks_are_signed_repeated_and_can_be_inspected() {
    let server = TestServer::open().await;
    let partner = server.booker().await;
    let receiver = WebhookReceiver::start().await;
    receiver.respond(&[500]);
    let body = json!({"url": receiver.url, "email": "ops@partner.example", "event_types": LIFE.split(',').collect::<Vec<_>>()});
    let created = partner.post("/v1/webhook-endpoints", &body).key("one").await.expect(201);
    let endpoint = created.json();
    let again = partner.post("/v1/webhook-endpoints", &body).key("one").await.expect(201).json();
    assert_eq!(again, endpoint, "also the secret, which is not stored");
    let path = created.header("location").to_owned();
    assert_eq!(partner.get(&path).await.expect(200).json()["secret"], Value::Null);

    book_and_cancel(&server, &partner).await;
    eventually("the deliveries", || async {
        (receiver.accepted() == ["reservation.created", "reservation.confirmed", "reservation.cancelled"])
            .then_some(())
    })
    .await;
    let received = receiver.received();
    assert_eq!((received.len(), received[0].status), (4, 500), "the first one was repeated");
    assert_eq!(received[0].json(), received[1].json());
    assert!(received.iter().all(|received| is_signed(received, &endpoint["secret"])));
    let deliveries = format!("{path}/deliveries");
    let listed = eventually("the attempts", || async {
        let listed = partner.get(&deliveries).await.expect(200).json();
        let items = listed["items"].as_array()?.clone();
        (items.len() == 3 && items.iter().all(|item| item["status"] == "succeeded")).then_some(items)
    })
    .await;
    let attempts = &listed[2]["attempts"];
    assert_eq!((&attempts[0]["status_code"], &attempts[0]["error"]), (&json!(500), &json!("status")));
    assert_eq!((&attempts[1]["status_code"], &attempts[1]["error"]), (&json!(200), &Value::Null));

    // After a rotation, both secrets are valid for a while.
    let rotated = partner.post(&format!("{path}/rotate-secret"), &json!({})).await.expect(200).json();
    assert_ne!(rotated["secret"], endpoint["secret"]);
    let replayed = format!("{deliveries}/{}/replay", text(&listed[0]["id"]));
    partner.post(&replayed, &json!({})).await.expect(202);
    eventually("the repeated delivery", || async { (receiver.received().len() == 5).then_some(()) }).await;
    let last = receiver.received().pop().unwrap();
    assert!(is_signed(&last, &endpoint["secret"]) && is_signed(&last, &rotated["secret"]));
    partner.post(&format!("{path}/test"), &json!({})).await.expect(202);
    eventually("the test", || async {
        (receiver.accepted().last().map(String::as_str) == Some("webhook_endpoint.test")).then_some(())
    })
    .await;

    let other = server.booker().await;
    other.get(&path).await.problem(404, "not-found");
    other.get(&deliveries).await.problem(404, "not-found");
    let disabled = partner.patch(&path, &json!({"status": "disabled"})).await.expect(200).json();
    assert_eq!((&disabled["status"], &disabled["disabled_by"]), (&json!("disabled"), &json!("owner")));
    partner.post(&format!("{path}/test"), &json!({})).await.problem(409, "webhook-endpoint-disabled");
    book_and_cancel(&server, &partner).await;
    server.wait_until_outboxes_empty().await;
    assert_eq!(receiver.received().len(), 6);
    partner.patch(&path, &json!({"status": "enabled"})).await.expect(200);
    eventually("the events since it was disabled", || async {
        (receiver.received().len() == 9).then_some(())
    })
    .await;
    server.assert_invariants().await;
    partner.delete(&path).await.expect(204);
    partner.get(&path).await.problem(404, "not-found");
}

#[tokio::test]
async fn webhooks_do_not_reach_private_addresses_unless_the_operator_allows_it() {
    let server = TestServer::plan().variable("AUBERGE_WEBHOOKS__ALLOW_PRIVATE", "false").open().await;
    let partner = server.booker().await;
    let create = |url: &str| {
        partner.post("/v1/webhook-endpoints", &json!({"url": url, "email": "ops@partner.example"}))
    };
    for url in [
        "http://example.com/",
        "https://127.0.0.1/",
        "https://[::1]:8080/",
        "https://169.254.169.254/latest/meta-data",
        "https://0x7f000001/",
        "https://user:secret@example.com/",
        "nonsense",
    ] {
        create(url).await.complains_of(400, "invalid-request", "/url");
    }
    let wrong = json!({"url": "http://example.com/", "email": "nobody", "event_types": ["booking"], "hotel_id": "river"});
    let refused = partner.post("/v1/webhook-endpoints", &wrong).await;
    for pointer in ["/url", "/email", "/event_types/0", "/hotel_id"] {
        refused.complains_of(400, "invalid-request", pointer);
    }
    // Names are resolved when an event is sent.
    let created = create("https://localhost/hooks").await.expect(201);
    let path = created.header("location").to_owned();
    partner.post(&format!("{path}/test"), &json!({})).await.expect(202);
    eventually("the attempt", || async {
        let listed = partner.get(&format!("{path}/deliveries")).await.expect(200).json();
        (listed["items"][0]["attempts"][0]["error"] == "forbidden_address").then_some(())
    })
    .await;
}
