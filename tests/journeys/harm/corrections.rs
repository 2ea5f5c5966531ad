//! Staff takes mistakes back.

use test_support::stay_id;

use super::*;
use crate::journeys::changes;

#[tokio::test]
async fn a_wrong_cancellation_is_reinstated_before_its_refund_leaves() {
    let desk = Desk::open().await;
    let booked = desk.book(nights(20, 1), json!({})).await;
    let payment = desk.pay(&booked, "pm_card_visa", 10_700).await;
    let refunds = async || list(&desk.get(&payment).await["refunds"]).len();
    desk.act(&booked, "/cancel", json!({"refund_at_day_end": true})).await;
    assert!(desk.server.mail(OLA, "cancelled").await.text.contains("The refund is sent on"));
    desk.act(&booked, "/reinstate", json!({})).await;
    desk.go_to(2).await;
    assert_eq!((desk.balance(&booked).await, refunds().await), (0, 0));

    desk.act(&booked, "/cancel", json!({"refund_at_day_end": true})).await;
    assert_eq!(desk.balance(&booked).await, -10_700);
    desk.go_to(3).await;
    assert_eq!((desk.balance(&booked).await, refunds().await), (0, 1));
    desk.end().await;
}

#[tokio::test]
async fn one_room_of_three_is_reinstated() {
    let desk = Desk::open().await;
    let booked = desk.book(Stay { rooms: 3, guests: 6, ..nights(20, 2) }, json!({})).await;
    desk.pay(&booked, "pm_card_visa", 64_200).await;
    let room = format!("/stays/{}", stay_id(&booked, 2));
    desk.act(&booked, &format!("{room}/cancel"), json!({"fee": euros(1_000), "refund_at_day_end": true}))
        .await;
    assert_eq!(desk.balance(&booked).await, -20_400);
    let again = desk.act(&booked, &format!("{room}/reinstate"), json!({})).await;
    desk.go_to(3).await;
    assert_eq!(
        (&again["rooms"], &again["total"], desk.balance(&booked).await),
        (&3.into(), &booked["total"], 0)
    );
    desk.end().await;
}

#[tokio::test]
async fn a_refused_refund_leaves_no_discount() {
    let desk = Desk::open().await;
    let booked = desk.book(nights(20, 1), json!({})).await;
    let payment = desk.pay(&booked, "pm_card_visa", 10_700).await;
    let version = desk.staff.get(&payment).await.header("etag").to_owned();
    // Four colleagues have read the same version, so only one of them succeeds.
    let goodwill = json!({"amount": 1_000, "beyond_credit": "discount"});
    let refund =
        async || desk.staff.post(&format!("{payment}/refunds"), &goodwill).if_match(&version).await.status;
    let statuses: [u16; 4] = tokio::join!(refund(), refund(), refund(), refund()).into();
    assert_eq!(statuses.iter().filter(|status| **status == 201).count(), 1, "{statuses:?}");
    assert_eq!(desk.balance(&booked).await, 0);
    desk.end().await;
}

#[tokio::test]
async fn cash_that_becomes_a_card_payment_is_not_rounded() {
    let mut hotel = inn();
    hotel["cash_step_amount"] = 5.into();
    hotel["room_types"][0]["rate_plans"][0]["amount"] = 10_003.into();
    let desk = Desk::of(hotel).await;
    let booked = desk.book(nights(1, 1), json!({})).await;
    let cash = desk.pay(&booked, "cash", 10_005).await;
    assert_eq!(desk.balance(&booked).await, 0);
    desk.post(
        &format!("{cash}/void"),
        json!({"reason": "The wrong button", "payment_method": "card_terminal"}),
    )
    .await;
    assert_eq!(desk.balance(&booked).await, 0);
    assert_eq!(amount(&desk.staff.reservation(&booked).await["paid"]), 10_003);
    desk.end().await;
}

#[tokio::test]
async fn a_reversed_discount_does_not_bring_back_a_debt_that_was_written_off() {
    let desk = Desk::open().await;
    let booked = desk.book(nights(1, 1), json!({})).await;
    desk.act(&booked, "/write-offs", json!({"amount": 10_700, "kind": "bad_debt"})).await;
    let discount = desk.act(&booked, "/folio/discounts", json!({"amount": 3_000})).await;
    desk.act(&booked, &format!("/folio/lines/{}/reverse", discount["line_number"]), json!({})).await;
    assert_eq!(desk.balance(&booked).await, 0);
    desk.end().await;
}

#[tokio::test]
async fn paying_out_more_than_is_there_needs_a_confirmation() {
    let desk = Desk::open().await;
    let booked = desk.book(nights(20, 1), json!({})).await;
    let refunds = format!("{}/refunds", desk.pay(&booked, "cash", 10_700).await);
    let entries = desk.at("/cash-book/entries");
    let tips =
        desk.staff.post(&entries, &json!({"kind": "tip_payout", "amount": 5_000, "reason": "Tips"})).await;
    assert!(tips.status >= 400 && tips.text().contains("confirm"), "{}", tips.text());
    desk.post(
        &entries,
        json!({"kind": "tip_payout", "amount": 5_000, "reason": "Tips", "allow_overdraft": true}),
    )
    .await;
    desk.act(&booked, "/cancel", json!({})).await;
    assert!(desk.staff.post(&refunds, &json!({})).await.text().contains("confirm"));
    desk.post(&refunds, json!({"allow_overdraft": true})).await;
    desk.end().await;
}

#[tokio::test]
async fn fifty_rooms_for_fourteen_nights_are_changed_ten_times_and_corrected() {
    let desk = Desk::open().await;
    let rooms = |first| Stay { rooms: 50, guests: 100, ..nights(first, 14) };
    let booked = desk.book(rooms(20), json!({})).await;
    for nth in 1..=10 {
        let moved = changes::offer(&desk.staff, &booked, &rooms(20 + 14 * nth)).await;
        desk.act(&booked, "/change", json!({"offer": moved["offer"]})).await;
    }
    let line = desk
        .act(&booked, "/folio/lines", json!({"description": "Bar", "amount": 500, "tax_percent": 19}))
        .await;
    desk.act(&booked, &format!("/folio/lines/{}/reverse", line["line_number"]), json!({})).await;
    desk.act(&booked, "/write-offs", json!({"amount": 100, "kind": "bad_debt"})).await;
    assert_eq!(desk.balance(&booked).await, 700 * 10_700 - 100);
}
