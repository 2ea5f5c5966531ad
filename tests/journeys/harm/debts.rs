//! What companies and portals owe.

use super::*;

/// Returns the company's path, and its stay of two nights, which is over.
async fn company_with_stay(desk: &Desk) -> (String, Value) {
    let new =
        json!({"name": "Wisła", "address": "Rynek 1", "city": "Kraków", "country": "PL", "pays": "all"});
    let company = desk.post(&desk.at("/companies"), new).await;
    let booked = desk.book(nights(1, 2), json!({})).await;
    desk.staff.put(&path(&booked, "/company"), &json!({"company_id": company["id"]})).await.expect(200);
    desk.act(&booked, "/check-in", json!({})).await;
    desk.go_to(3).await;
    desk.act(&booked, "/check-out", json!({})).await;
    (desk.at(&format!("/companies/{}", text(&company["id"]))), booked)
}

async fn assert_settled(desk: &Desk, company: &str) {
    let account = desk.get(&format!("{company}/account")).await;
    assert_eq!(
        (list(&account["open_items"]).len(), amount(&account["uninvoiced_total"])),
        (0, 0),
        "{account}"
    );
}

#[tokio::test]
async fn with_invoices_off_a_company_that_pays_its_bill_has_no_credit() {
    let mut hotel = inn();
    hotel["invoicing"] = json!({"disabled": true});
    let desk = Desk::of(hotel).await;
    let (company, _) = company_with_stay(&desk).await;
    desk.post(&format!("{company}/payments"), json!({"amount": 21_400})).await;
    assert_settled(&desk, &company).await;
    let payout = desk.staff.post(&format!("{company}/refunds"), &json!({"amount": 21_400})).await;
    assert!(payout.status >= 400, "the payment was paid out again");
    desk.end().await;
}

#[tokio::test]
async fn a_discount_after_the_last_invoice_of_a_company_is_settled() {
    let desk = Desk::open().await;
    let (company, booked) = company_with_stay(&desk).await;
    let invoices = format!("{company}/invoices");
    desk.post(&invoices, json!({"until": day(3)})).await;
    desk.post(&format!("{company}/payments"), json!({"amount": 21_400})).await;
    desk.act(&booked, "/folio/discounts", json!({"amount": 1_400})).await;
    assert_eq!(amount(&desk.post(&invoices, json!({"until": day(3)})).await["total"]), 20_000);
    desk.post(&format!("{company}/refunds"), json!({"amount": 1_400})).await;
    assert_settled(&desk, &company).await;
    desk.end().await;
}

async fn from_portal(desk: &Desk, collected: i64) -> Value {
    let room_type = desk.get(&desk.at("")).await["room_types"][0]["id"].take();
    let stay = json!({"room_type_id": room_type, "check_in": day(1), "check_out": day(3), "adults": 2, "total": euros(10_700)});
    let booking = json!({"revision": 1, "status": "confirmed", "guest": {"name": "Ola"}, "stays": [stay], "collected": euros(collected)});
    desk.staff.put(&desk.at("/channel-reservations/portal/A1"), &booking).await.expect(200).json()
}

#[tokio::test]
async fn an_undone_no_show_keeps_the_amount_that_staff_has_corrected() {
    let desk = Desk::open().await;
    let booked = from_portal(&desk, 3_000).await;
    desk.act(&booked, "/correct-external-amount", json!({"kind": "collected", "amount": 10_000})).await;
    desk.go_to(2).await;
    desk.act(&booked, "/no-show", json!({})).await;
    desk.staff.delete(&path(&booked, "/no-show")).await.expect(200);
    assert_eq!(desk.balance(&booked).await, 700);
    desk.end().await;
}

#[tokio::test]
async fn a_guest_who_has_paid_a_portal_gets_goodwill_from_the_hotel() {
    let desk = Desk::open().await;
    let booked = from_portal(&desk, 10_700).await;
    desk.act(&booked, "/folio/discounts", json!({"amount": 2_000})).await;
    assert_eq!(desk.balance(&booked).await, -2_000);
    desk.act(&booked, "/correct-external-amount", json!({"kind": "paid_back_by_transfer", "amount": 2_000}))
        .await;
    assert_eq!(desk.balance(&booked).await, 0);
    desk.end().await;
}
