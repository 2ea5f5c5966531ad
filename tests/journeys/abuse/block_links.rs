//! The link of a block whose organiser pays has reached a stranger.

use serde_json::{Value, json};
use test_support::{Answer, Caller, Stay, TestServer, day, hotel};

use crate::journeys::text;

async fn offers(caller: &Caller, hotel: &str, code: &Value, rooms: u32) -> Answer {
    let stay = Stay { guests: rooms, rooms, ..Stay::from_day(30, 2) };
    caller.get(&format!("/v1/hotels/{hotel}/offers?{}&promo_code={}", stay.query(), text(code))).await
}

#[tokio::test]
async fn one_mailbox_cannot_book_a_whole_block_and_its_link_can_be_closed_and_replaced() {
    let mut inn = hotel("inn", "Inn", 20);
    inn["taxes"] = json!([]);
    let server = TestServer::plan().hotels(vec![inn]).open().await;
    let (id, admin, booker) = (server.hotel_id("inn").await, server.admin().await, server.booker().await);
    let property = format!("/v1/hotels/{id}");
    let organiser =
        json!({"name": "Ann and Bo Meyer", "address": "Rynek 1", "city": "Opole", "country": "PL"});
    let organiser = admin.post(&format!("{property}/companies"), &organiser).await.expect(201).json();
    let plan = admin.offers(&id, &Stay::from_day(30, 2)).await.remove(0)["rate_plan_id"].take();
    let block = json!({
        "name": "Meyer wedding", "status": "definite", "cut_off": day(20), "company_id": organiser["id"], "company_pays": "room",
        "allotments": [{"rate_plan_id": plan, "check_in": day(30), "check_out": day(32), "count": 18, "amount": 9_000}],
    });
    let block = admin.post(&format!("{property}/blocks"), &block).await.expect(201).json();
    let (path, code) = (format!("{property}/blocks/{}", text(&block["id"])), &block["promo_code"]);
    let offer = async |code: &Value, rooms: u32| {
        offers(&booker, &id, code, rooms).await.expect(200).json()["items"][0]["offer"].take()
    };
    let book = async |offer: &Value, email: &str| {
        booker
            .post("/v1/reservations", &json!({"offer": offer, "guest": {"name": "Eve", "email": email}}))
            .await
    };

    let held = book(&offer(code, 2).await, "eve@guest.example").await.expect(201).json();
    booker.post(&format!("/v1/reservations/{}/confirm", text(&held["id"])), &json!({})).await.expect(200);
    let one = offer(code, 1).await;
    book(&one, "eve+2@guest.example").await.expect(201);
    let refused = book(&one, "E.ve@guest.example").await.expect(422).text();
    assert!(refused.contains("at most 3 rooms"), "{refused}");
    assert!(refused.contains("enquiry_url"), "{refused}");
    let early = book(&one, "bob@guest.example").await.expect(201).json();

    // Four of 18 rooms, each for two nights at 90.00.
    let exposure = admin.get(&format!("{path}/exposure")).await.expect(200).json();
    assert_eq!(exposure["booked_total"]["amount"], 72_000);
    assert_eq!(exposure["total_if_picked_up"]["amount"], 324_000);

    admin.patch(&path, &json!({"link_closed": true})).await.expect(200);
    book(&one, "cy@guest.example").await.expect(422);
    booker.post(&format!("/v1/reservations/{}/confirm", text(&early["id"])), &json!({})).await.expect(409);
    admin.patch(&path, &json!({"link_closed": false, "guest_rooms_max": 4})).await.expect(200);
    book(&one, "eve+2@guest.example").await.expect(201);
    book(&one, "E.ve@guest.example").await.expect(201);

    let replaced = admin.post(&format!("{path}/replace-link"), &json!({})).await.expect(200).json();
    offers(&booker, &id, code, 1).await.expect(422);
    book(&one, "cy@guest.example").await.expect(422);
    book(&offer(&replaced["promo_code"], 1).await, "cy@guest.example").await.expect(201);
    server.wait_until_outboxes_empty().await;
    server.assert_invariants().await;
}
