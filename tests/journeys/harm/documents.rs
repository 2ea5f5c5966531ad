//! Taxes, invoices and receipts.

use super::*;

fn buyer() -> Value {
    json!({"buyer": {"name": "Ola", "address": "Rynek 1", "city": "Kraków", "country": "PL"}})
}

#[tokio::test]
async fn a_vat_that_ends_is_a_task_and_gives_neither_an_invoice_nor_a_charge() {
    let mut hotel = inn();
    for tax in hotel["taxes"].as_array_mut().unwrap() {
        tax["valid_until"] = day(1).into();
    }
    let desk = Desk::of(hotel).await;
    let booked = desk.book(nights(2, 1), json!({})).await;
    desk.go_to(2).await;
    desk.act(&booked, "/check-in", json!({})).await;
    let beer = json!({"description": "Beer", "amount": 500, "tax_percent": 19});
    desk.staff.post(&path(&booked, "/folio/lines"), &beer).await.expect(422);
    desk.pay(&booked, "bank_transfer", 10_700).await;
    desk.go_to(3).await;
    desk.act(&booked, "/check-out", json!({})).await;
    desk.go_to(8).await;
    let invoices = async || list(&desk.get(&path(&booked, "/invoices")).await["items"]).len();
    assert_eq!((invoices().await, desk.tasks(&booked).await), (0, vec!["missing_invoice".to_owned()]));
    assert_eq!(desk.get(&desk.at("/night-audit")).await["untaxed_from"], day(8));

    desk.staff.patch(&desk.at(""), &json!({"without_vat": true})).await.expect(200);
    assert!(desk.get(&desk.at("/night-audit")).await["untaxed_from"].is_null());
    desk.end().await;
}

#[tokio::test]
async fn an_unpaid_bar_bill_is_written_off_at_its_own_rate() {
    let desk = Desk::open().await;
    let booked = desk.book(nights(1, 1), json!({})).await;
    desk.pay(&booked, "bank_transfer", 10_700).await;
    desk.act(&booked, "/check-in", json!({})).await;
    desk.act(&booked, "/folio/lines", json!({"description": "Bar", "amount": 11_900, "tax_percent": 19}))
        .await;
    desk.act(&booked, "/write-offs", json!({"amount": 11_900, "kind": "bad_debt"})).await;
    desk.go_to(3).await;
    let journal = desk.get(&desk.at(&format!("/journal?from={}&to={}", day(1), day(2)))).await;
    let entry = list(&journal["items"]).iter().find(|entry| entry["kind"] == "write_off").unwrap();
    let expenses = list(&entry["postings"]).iter().filter(|posting| amount(posting) > 0);
    let expenses: Vec<_> =
        expenses.map(|posting| (posting["tax_percent"].as_f64(), amount(posting))).collect();
    assert_eq!(expenses, [(Some(19.0), 11_900)]);
}

#[tokio::test]
async fn the_limit_of_a_tourist_tax_holds_for_an_imported_stay_of_ninety_nights() {
    let mut hotel = inn();
    hotel["tourist_taxes"] =
        json!([{"name": "City tax", "amount": 400, "due": "at_hotel", "max_nights": 30}]);
    let desk = Desk::of(hotel).await;
    let csv = format!(
        "reference,check_in,check_out,room_type,adults,total,status,name\nL1,{},{},Double,1,9000,confirmed,Ola",
        day(5),
        day(95)
    );
    assert_eq!(desk.post(&desk.at("/reservations/import"), json!({"csv": csv})).await["imported"], true);
    let all = desk.get(&desk.at("/reservations")).await;
    let taxes =
        list(&all["items"]).iter().flat_map(|one| one["taxes_at_hotel"].as_array().into_iter().flatten());
    assert_eq!(taxes.map(amount).sum::<i64>(), 12_000);
}

#[tokio::test]
async fn a_baby_has_no_share_of_the_breakfast() {
    let mut hotel = inn();
    hotel["taxes"][0]["applies_to"] = "room".into();
    hotel["taxes"][1]["applies_to"] = "meals".into();
    hotel["room_types"][0]["sleeps"] = 3.into();
    hotel["room_types"][0]["rate_plans"][0]["meal_plan"] = "breakfast".into();
    hotel["room_types"][0]["rate_plans"][0]["meal_amount"] = 1_190.into();
    let desk = Desk::of(hotel).await;
    let taxes = async |party: &str| {
        let offers =
            desk.get(&desk.at(&format!("/offers?check_in={}&check_out={}&{party}", day(5), day(6)))).await;
        list(&offers["items"]).iter().find(|offer| offer["rate_plan_name"] == "Flexible").unwrap()["taxes"]
            .clone()
    };
    let of_two = taxes("adults=2").await;
    assert!(list(&of_two).iter().any(|tax| amount(tax) == 380), "{of_two}");
    assert_eq!(taxes("adults=2&children=0").await, of_two);
}

#[tokio::test]
async fn a_bill_without_a_tax_number_takes_no_invoice_number_and_an_invoice_replaces_it() {
    let mut hotel = inn();
    let vat_id = hotel.as_object_mut().unwrap().remove("vat_id");
    let desk = Desk::of(hotel).await;
    let booked = desk.book(nights(1, 1), json!({})).await;
    assert_eq!(desk.act(&booked, "/invoices", buyer()).await["number"], "TEST-BILL-000001");
    desk.staff.patch(&desk.at(""), &json!({"vat_id": vat_id})).await.expect(200);
    let invoice = desk.act(&booked, "/invoices", buyer()).await;
    assert_eq!((text(&invoice["number"]), amount(&invoice["total"])), ("TEST-INV-000001", 10_700));
    desk.end().await;
}

#[tokio::test]
async fn staff_cannot_exceed_the_limit_of_a_simplified_invoice() {
    let mut hotel = inn();
    (hotel["country"], hotel["vat_id"]) = ("DE".into(), "DE123456789".into());
    let desk = Desk::of(hotel).await;
    let booked = desk.book(nights(1, 4), json!({})).await;
    desk.staff.post(&path(&booked, "/invoices"), &json!({})).await.problem(409, "not-invoiceable");
}

#[tokio::test]
async fn a_void_makes_the_invoice_a_task_and_tells_the_guest() {
    let desk = Desk::open().await;
    let booked = desk.book(nights(1, 1), json!({})).await;
    let payment = desk.pay(&booked, "bank_transfer", 10_700).await;
    desk.act(&booked, "/invoices", buyer()).await;
    desk.post(&format!("{payment}/void"), json!({"reason": "Another guest's"})).await;
    assert_eq!(desk.balance(&booked).await, 10_700);
    assert!(desk.tasks(&booked).await.contains(&"outdated_invoice".to_owned()));
    desk.server.mail(OLA, "Receipt TEST-R-000001 from Inn is void").await;
    desk.end().await;
}

#[tokio::test]
async fn the_invoice_of_a_company_names_all_guests() {
    let desk = Desk::open().await;
    let new =
        json!({"name": "Wisła", "address": "Rynek 1", "city": "Kraków", "country": "PL", "pays": "all"});
    let company = desk.post(&desk.at("/companies"), new).await;
    let offer = desk.staff.offer(&desk.hotel, &nights(1, 1), "Flexible").await;
    let names = ["Ann Berg", "Bo Dahl", "Cy Eng", "Di Falk"];
    let stays = names.map(|name| json!({"offer": offer, "guest_name": name}));
    let booking = json!({"stays": stays, "guest": {"name": "Ola"}, "payment_mode": "at_hotel"});
    let booked = desk.post(&desk.at("/reservations"), booking).await;
    desk.staff.put(&path(&booked, "/company"), &json!({"company_id": company["id"]})).await.expect(200);
    let invoices = desk.at(&format!("/companies/{}/invoices", text(&company["id"])));
    let lines = desk.post(&invoices, json!({"until": day(2)})).await["lines"].to_string();
    assert!(names.iter().all(|name| lines.contains(name)), "{lines}");
}

#[tokio::test]
async fn a_guest_who_never_came_is_not_asked_for_a_review() {
    let desk = Desk::open().await;
    let absent = desk.book(nights(1, 1), json!({})).await;
    let other = desk.book(nights(1, 1), json!({"guest": {"name": "Bo", "email": "bo@guest.example"}})).await;
    for booked in [&absent, &other] {
        desk.pay(booked, "bank_transfer", 10_700).await;
    }
    desk.act(&other, "/check-in", json!({})).await;
    desk.go_to(6).await;
    let invited = desk.server.mails().into_iter().filter(|mail| mail.text.contains("/review"));
    assert_eq!(invited.map(|mail| mail.to.contains("bo@")).collect::<Vec<_>>(), [true]);
}

#[tokio::test]
async fn the_vat_of_other_charges_needs_a_successor_too() {
    let mut hotel = inn();
    hotel["taxes"][1]["valid_until"] = day(20).into();
    let desk = Desk::of(hotel).await;
    assert_eq!(desk.get(&desk.at("/night-audit")).await["untaxed_from"], day(21));
}
