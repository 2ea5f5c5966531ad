//! After a restore: one series of numbers, a gap in the feed, and days that wait for the lost entries.

use serde_json::json;
use test_support::{Stay, TestServer, eventually, hotel};

use crate::faults::shipping::restored;
use crate::faults::text;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_announces_its_gap_and_keeps_the_days_open_for_a_manager() {
    let mut inn = hotel("inn", "The Inn", 5);
    inn["vat_id"] = "DE123456789".into();
    let mut server = TestServer::plan().hotels(vec![inn]).open().await;
    let (admin, partner, id) = (server.admin().await, server.booker().await, server.hotel_id("inn").await);
    let offer = partner.offer(&id, &Stay::from_day(30, 1), "Flexible").await;
    let held = partner.hold(&offer, "ann@guest.example").await;
    partner.pay(&held, "pm_card_visa").await;
    partner.once(&held, "confirmed").await;
    admin.post("/v1/test-clocks", &json!({"hotel_id": id})).await.expect(201);
    let property = format!("/v1/hotels/{id}");
    let books = format!("{property}/books");
    server.operate(&["backup", "create", "early.backup"]).done();
    server.stop();

    let (_, copy) = restored(&server, "early.backup", "copy", &[]).await;
    let admin = copy.admin().await;
    let open_day = admin.get(&books).await.expect(200).json()["open_day"].take();
    let invoices = format!("/v1/reservations/{}/invoices", text(&held["id"]));
    let buyer =
        json!({"name": "Ann", "address": "Kai 1", "postcode": "20457", "city": "Köln", "country": "DE"});
    let invoice = admin.post(&invoices, &json!({"buyer": buyer})).await.expect(201).json();
    eventually("the gap in the feed", || async {
        let events = admin.get("/v1/events?types=feed.gap").await.expect(200).json();
        (events["items"][0]["type"] == "feed.gap").then_some(())
    })
    .await;

    copy.operate(&["restore", "--take-over", "--running", "--url", &copy.url]).done();
    let note = format!("/v1/invoices/{}/credit-note", text(&invoice["id"]));
    let note = admin.post(&note, &json!({})).await.expect(201).json();
    assert_eq!(text(&note["number"]), format!("{}2", text(&invoice["number"]).strip_suffix('1').unwrap()));

    // Past the end of a day, and within two days.
    let advance = format!("/v1/test-clocks/{id}/advance");
    let later = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(30);
    admin.post(&advance, &json!({"now": format!("{later:.0}")})).await.expect(200);
    assert_eq!(admin.get(&books).await.expect(200).json()["open_day"], open_day);
    let audit = format!("{property}/night-audit");
    let lost = admin.get(&audit).await.expect(200).json()["lost_period"].take();
    assert!(lost["days_open_until"].is_string(), "{lost}");

    admin.post(&format!("{property}/lost-period/close"), &json!({})).await.expect(204);
    eventually("the day to close", || async {
        (admin.get(&books).await.expect(200).json()["open_day"] != open_day).then_some(())
    })
    .await;
    assert!(admin.get(&audit).await.expect(200).json()["lost_period"].is_null());
    copy.assert_invariants().await;
}
