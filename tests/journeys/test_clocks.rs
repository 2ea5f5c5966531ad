//! Test clocks: an integrator sees today what happens to a booking in the next weeks.

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, day, eventually, hotel};

use crate::journeys::text;

/// The instant of an hour of a day from today on, in UTC.
fn at(days: i64, hour: u8) -> String {
    format!("{}T{hour:02}:00:00Z", day(days))
}

/// Staff of a hotel and a partner.
async fn people(server: &TestServer, hotel: &str) -> (Caller, Caller) {
    let scopes = "hotel:manage reservations:read reservations:write payments:read";
    let (id, secret) = server.new_client(scopes, &[hotel]).await;
    (server.sign_in(&id, &secret).await, server.booker().await)
}

async fn advance(staff: &Caller, hotel: &str, now: &str) -> Value {
    let path = format!("/v1/test-clocks/{hotel}/advance");
    staff.post(&path, &json!({"now": now})).await.expect(200).json()
}

#[tokio::test]
async fn a_stay_of_weeks_is_tested_in_seconds() {
    let server = TestServer::open().await;
    let (river, attic) = (server.hotel_id("river").await, server.hotel_id("attic").await);
    let (staff, partner) = people(&server, &river).await;
    let new = json!({"hotel_id": river});
    let clock = staff.post("/v1/test-clocks", &new).key("clock-1").await.expect(201);
    assert_eq!(clock.header("location"), format!("/v1/test-clocks/{river}"));
    assert_eq!(clock.json()["hotel_id"], river.as_str());

    // A hold that nobody pays for expires, and its offer, too.
    let stay = Stay::from_day(30, 2);
    let offer = partner.offer(&river, &stay, "Flexible").await;
    let unpaid = partner.hold(&offer, "slow@guest.example").await;
    let [kept, cancelled, absent] =
        ["kept", "cancelled", "absent"].map(|name| format!("{name}@guest.example"));
    let mut paid = Vec::new();
    for guest in [&kept, &cancelled, &absent] {
        let held = partner.hold(&offer, guest).await;
        partner.pay(&held, "pm_card_visa").await;
        paid.push(partner.once(&held, "confirmed").await);
    }
    advance(&staff, &river, &at(2, 12)).await;
    let expired = partner.reservation(&unpaid).await;
    assert_eq!(expired["status"], "expired");
    let ended = expired["timeline"].as_array().unwrap().last().unwrap();
    assert_eq!((&ended["what"], &ended["at"]), (&json!("expired"), &unpaid["hold_expires_at"]));
    let late = json!({"offer": offer, "guest": {"name": "A", "email": "a@guest.example"}});
    partner.post("/v1/reservations", &late).await.problem(410, "offer-expired");

    // Free cancellation ends; then the arrival day comes.
    let refund = |reservation: &Value| reservation["refund_if_cancelled_now"]["amount"].as_i64().unwrap();
    assert_eq!(refund(&partner.reservation(&paid[1]).await), paid[1]["total"]["amount"].as_i64().unwrap());
    advance(&staff, &river, &at(30, 8)).await;
    let dearer = partner.reservation(&paid[1]).await;
    assert!(refund(&dearer) < refund(&paid[1]), "{dearer}");
    let path =
        |reservation: &Value, action: &str| format!("/v1/reservations/{}/{action}", text(&reservation["id"]));
    let gone = partner.post(&path(&paid[1], "cancel"), &json!({})).await.expect(200).json();
    assert_eq!(gone["refund"]["amount"].as_i64(), Some(refund(&dearer)), "{gone}");
    assert_eq!(
        staff.post(&path(&paid[0], "check-in"), &json!({})).await.expect(200).json()["status"],
        "checked_in"
    );

    // A no-show costs the fee; the rest is refunded at the end of the day.
    staff.post(&path(&paid[2], "no-show"), &json!({})).await.problem(409, "wrong-day");
    advance(&staff, &river, &at(30, 20)).await;
    staff.post(&path(&paid[2], "no-show"), &json!({})).await.expect(200);
    advance(&staff, &river, &at(32, 9)).await;
    eventually("the refund of a no-show", || async {
        let found = partner.reservation(&paid[2]).await;
        (found["refund"]["status"] == "succeeded").then_some(())
    })
    .await;
    staff.post(&path(&paid[0], "check-out"), &json!({})).await.expect(200);

    // The events have the times of the property.
    let seen = eventually("the event of the departure", || async {
        let seen = staff.get("/v1/events?types=reservation.checked_out").await.expect(200).json();
        seen["items"].get(0).cloned()
    })
    .await;
    assert!(text(&seen["created_at"]).starts_with(&day(32)), "{seen}");
    // The other hotel has the server's time.
    assert_eq!(partner.offers(&attic, &Stay::from_day(3, 1)).await[0]["rooms_left"], 1);

    staff.delete(&format!("/v1/test-clocks/{river}")).await.expect(204);
    staff.get(&format!("/v1/test-clocks/{river}")).await.problem(404, "not-found");
    partner.offer(&river, &Stay::from_day(3, 1), "Flexible").await;
    server.wait_until_outboxes_empty().await;
    server.assert_invariants().await;
}

#[tokio::test]
async fn clocks_belong_to_the_staff_of_their_hotels() {
    let hotels = (0..3).map(|n| hotel(&format!("h{n}"), &format!("Hotel {n}"), 5)).collect();
    let server = TestServer::plan().hotels(hotels).open().await;
    let admin = server.admin().await;
    let mut ids = Vec::new();
    for reference in ["h0", "h1", "h2"] {
        let id = server.hotel_id(reference).await;
        admin.post("/v1/test-clocks", &json!({"hotel_id": id, "now": at(10, 12)})).await.expect(201);
        ids.push(id);
    }
    let (staff, partner) = people(&server, &ids[1]).await;
    let own = staff.get("/v1/test-clocks").await.expect(200).json();
    assert_eq!((own["items"].as_array().unwrap().len(), &own["items"][0]["hotel_id"]), (1, &json!(ids[1])));
    assert!(text(&own["items"][0]["now"]).starts_with(&format!("{}T12:0", day(10))), "{own}");
    ids.sort();
    let (mut seen, mut path) = (Vec::new(), "/v1/test-clocks?limit=2".to_owned());
    loop {
        let page = admin.get(&path).await.expect(200).json();
        seen.extend(page["items"].as_array().unwrap().iter().map(|one| text(&one["hotel_id"]).to_owned()));
        let Some(next) = page["next_cursor"].as_str() else { break };
        path = format!("/v1/test-clocks?limit=2&cursor={next}");
    }
    assert_eq!(seen, ids);

    let new = json!({"hotel_id": ids[0]});
    admin.post("/v1/test-clocks", &new).await.problem(409, "test-clock-exists");
    partner.post("/v1/test-clocks", &new).await.problem(403, "insufficient-scope");
    let path = format!("/v1/test-clocks/{}/advance", text(&own["items"][0]["hotel_id"]));
    let back = staff.post(&path, &json!({"now": at(9, 12)})).await;
    back.complains_of(422, "unprocessable", "/now");
    staff.post(&path, &json!({"now": at(1000, 12)})).await.complains_of(422, "unprocessable", "/now");
    server.assert_invariants().await;
}

#[tokio::test]
async fn the_website_takes_dates_by_the_clock_of_the_hotel() {
    let server = TestServer::open().await;
    let river = server.hotel_id("river").await;
    let (staff, _) = people(&server, &river).await;
    staff.post("/v1/test-clocks", &json!({"hotel_id": river})).await.expect(201);
    advance(&staff, &river, &at(300, 12)).await;
    let has_offers = async |first_day| {
        let path = format!("/hotels/{river}?{}", Stay::from_day(first_day, 2).query());
        server.anyone().get(&path).await.expect(200).text().contains("name=\"offer\"")
    };
    assert_eq!((has_offers(290).await, has_offers(600).await), (false, true));
}
