//! Changes of a stay, and finding a booking by its number.

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer};

use crate::journeys::text;

/// The offer of the flexible rate for another stay of a reservation.
pub(super) async fn offer(partner: &Caller, reservation: &Value, stay: &Stay) -> Value {
    let (hotel, id) = (text(&reservation["hotel_id"]), text(&reservation["id"]));
    let path = format!("/v1/hotels/{hotel}/offers?{}&reservation_id={id}", stay.query());
    let offers = partner.get(&path).await.expect(200).json();
    let items = offers["items"].as_array().unwrap().clone();
    items.into_iter().find(|offer| offer["rate_plan_name"] == "Flexible").expect("a flexible offer")
}

#[tokio::test]
async fn a_payment_that_succeeded_shows_at_once_and_a_change_can_follow() {
    let server = TestServer::open().await;
    let partner = server.booker().await;
    let river = server.hotel_id("river").await;
    for day in (20..80).step_by(3) {
        let first = partner.offer(&river, &Stay::from_day(day, 2), "Flexible").await;
        let held = partner.hold(&first, "ola@guest.example").await;
        let shorter = offer(&partner, &held, &Stay::from_day(day, 1)).await;
        assert_eq!(partner.pay(&held, "pm_card_visa").await["status"], "succeeded");
        assert_eq!(partner.reservation(&held).await["status"], "confirmed");
        let change = format!("/v1/reservations/{}/change", text(&held["id"]));
        let done = partner.post(&change, &json!({"offer": shorter["offer"]})).await.expect(200).json();
        assert_eq!((&done["status"], &done["paid"]), (&json!("confirmed"), &shorter["total"]), "{done}");
    }
}

#[tokio::test]
async fn a_stay_gets_longer_for_a_payment_and_shorter_with_a_refund() {
    let server = TestServer::open().await;
    let partner = server.booker().await;
    // The hotel has one room: the stay can only change because its own room counts as free.
    let attic = server.hotel_id("attic").await;
    let first = partner.offer(&attic, &Stay::from_day(50, 2), "Flexible").await;
    let held = partner.hold(&first, "ola@guest.example").await;
    partner.pay(&held, "pm_card_visa").await;
    let paid = partner.once(&held, "confirmed").await;
    let change = format!("/v1/reservations/{}/change", text(&held["id"]));

    // The difference is shown first, and nothing changes.
    let longer = offer(&partner, &paid, &Stay::from_day(50, 4)).await;
    let preview = json!({"offer": longer["offer"]});
    let preview = partner.post(&format!("{change}?dry_run=true"), &preview).await.expect(200).json();
    assert_eq!(preview["change"]["status"], "preview");
    assert_eq!(preview["change"]["payable"]["amount"], 21_600);
    assert_eq!(partner.reservation(&held).await["check_out"], paid["check_out"]);

    // The change waits for the payment, which confirms it. Its receipt is a further one.
    let waiting = partner.post(&change, &json!({"offer": longer["offer"]})).await.expect(200).json();
    assert_eq!(waiting["change"]["status"], "awaiting_payment", "{waiting}");
    let payment = partner.pay(&held, "pm_card_visa").await;
    assert_eq!((&payment["amount"], &payment["reservation_id"]), (&json!(21_600), &held["id"]));
    let changed = partner.reservation(&held).await;
    assert_eq!(changed["check_out"], longer["check_out"]);
    assert_eq!((&changed["total"], &changed["paid"]), (&longer["total"], &longer["total"]));
    let payments = partner.get(&format!("/v1/payments?reservation_id={}", text(&held["id"]))).await;
    assert_eq!(payments.expect(200).json()["items"].as_array().unwrap().len(), 2);
    let mail = server.mail("ola@guest.example", "was changed").await;
    assert!(mail.pdf().is_some() && mail.text.contains("You have paid the difference"), "{}", mail.text);
    server.mail("desk@hotel.example", "Changed booking").await;

    // The stay moves and gets shorter: the difference is refunded.
    let shorter = offer(&partner, &changed, &Stay::from_day(53, 1)).await;
    let done = partner.post(&change, &json!({"offer": shorter["offer"]})).await.expect(200).json();
    assert_eq!((&done["change"]["status"], &done["total"]), (&json!("done"), &shorter["total"]), "{done}");
    assert_eq!(done["change"]["refundable"]["amount"], 32_400);
    server.mail("ola@guest.example", "Refund").await;
    // The nights that were given up can be booked by others.
    partner.offer(&attic, &Stay::from_day(50, 2), "Flexible").await;
    // An offer for a change is of use for this reservation only.
    let body = json!({"offer": shorter["offer"], "guest": {"name": "A", "email": "a@guest.example"}});
    partner.post("/v1/reservations", &body).await.expect(400);

    let cancel = format!("/v1/reservations/{}/cancel", text(&held["id"]));
    partner.post(&cancel, &json!({})).await.expect(200);
    server.wait_until_outboxes_empty().await;
    server.assert_invariants().await;
}

#[tokio::test]
async fn a_booking_number_and_the_address_find_the_booking_by_mail_only() {
    let server = TestServer::open().await;
    let (partner, anyone) = (server.booker().await, server.anyone());
    let river = server.hotel_id("river").await;
    let offer = partner.offer(&river, &Stay::from_day(30, 1), "Flexible").await;
    let held = partner.hold(&offer, "jan@guest.example").await;
    partner.pay(&held, "pm_card_visa").await;
    let booked = partner.once(&held, "confirmed").await;
    let number = text(&booked["booking_number"]);
    let find = |number: &str, email: &str| json!({"booking_number": number, "email": email});
    let path = "/v1/reservations/find";
    anyone.post(path, &find(number, "eve@guest.example")).await.expect(204);
    anyone.post(path, &find(&number.to_lowercase().replace('-', " "), "Jan@guest.example")).await.expect(204);
    let mail = server.mail("jan@guest.example", "Your booking at").await;
    let link = mail.link(&format!("{}/bookings/", server.url)).expect("the mail has no link");
    anyone.get(link.strip_prefix(&server.url).unwrap()).await.expect(200);
    anyone.post(path, &find(number, "jan.guest.example")).await.expect(400);
    let mistyped = format!("{}{}", &number[..8], if number.ends_with('2') { '3' } else { '2' });
    anyone.post(path, &find(&mistyped, "jan@guest.example")).await.problem(422, "unprocessable");
    server.wait_until_outboxes_empty().await;
    assert!(!server.mails().iter().any(|mail| mail.to.contains("eve@")));
}
