//! The pages of the front desk in a hotel with a past, and with the limit of a saved card.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use test_support::{Stay, TestServer, day};

use crate::journeys::payment_terms::{Inn, path};
use crate::journeys::sign_in::{register, submit};
use crate::journeys::text;

/// The cookie of an administrator who has signed in.
async fn sign_in(server: &TestServer) -> String {
    let clerk = register(server, "clerk@hotel.example").await;
    let link = server
        .mail(&clerk.email, "confirm your address")
        .await
        .link(&format!("{}/verify-email", server.url))
        .unwrap();
    let token = json!({"token": link.split_once("token=").unwrap().1});
    server.anyone().post("/v1/users/verify-email", &token).await.expect(204);
    server.operate(&["user", "grant", &clerk.email, "--administrator"]).done();
    let mut cookie = String::new();
    submit(server, &mut cookie, ["/sign-in"; 2], &[("email", &clerk.email), ("password", &clerk.password)])
        .await;
    cookie
}

/// One night for 100.00 in 30 days, with a saved card.
async fn guaranteed(inn: &Inn, email: &str) -> Value {
    let held =
        inn.partner.hold(&inn.partner.offer(&inn.id, &Stay::from_day(30, 1), "Guarantee").await, email).await;
    inn.partner.settled(inn.partner.pay(&held, "pm_card_visa").await).await;
    inn.once(&held, "/status", json!("confirmed")).await
}

#[tokio::test]
async fn today_and_the_search_leave_nobody_out_after_a_thousand_arrivals() {
    let inn = Inn::open().await;
    let (server, file) = (&inn.server, inn.server.path().join("past.csv"));
    let row = |number| format!("{number},{},{},Double,2,100,cancelled,Former Guest\n", day(-5), day(-4));
    let rows: String = (0..1_000).map(row).collect();
    std::fs::write(&file, format!("reference,check_in,check_out,room_type,adults,total,status,name\n{rows}"))
        .unwrap();
    server.operate(&["import", "reservations", file.to_str().unwrap(), "--hotel", &inn.id]).done();
    let (overstayed, absent) =
        (guaranteed(&inn, "ann@guest.example").await, guaranteed(&inn, "bob@guest.example").await);
    inn.advance(30, 16).await;
    inn.staff.post(&path(&overstayed, "check-in"), &json!({})).await.expect(200);
    inn.advance(33, 12).await;
    inn.staff.post(&path(&absent, "no-show"), &json!({})).await.expect(200);

    let cookie = sign_in(server).await;
    let page = async |path: &str| {
        server
            .anyone()
            .get(&format!("/desk/{}{path}", inn.id))
            .header("cookie", &cookie)
            .await
            .expect(200)
            .text()
    };
    let today = page("").await;
    for (list, booked) in [("overstayed", &overstayed), ("no-shows", &absent)] {
        let section = today.split("<section").find(|section| section.contains(&format!("id=\"{list}\"")));
        assert!(section.is_some_and(|section| section.contains(text(&booked["id"]))), "{list}");
    }

    let first = page("/find?q=Former").await;
    let next =
        first.split_once("\" rel=\"next\"").unwrap().0.rsplit_once('"').unwrap().1.replace("&amp;", "&");
    let second = page(&format!("/find{next}")).await;
    let guests = |page: &str| -> BTreeSet<_> {
        page.split("gue_").skip(1).map(|rest| rest[..26].to_owned()).collect()
    };
    let (first, second) = (guests(&first), guests(&second));
    assert!(!first.is_empty() && !second.is_empty() && first.is_disjoint(&second), "{first:?} {second:?}");
    let search = format!("/v1/hotels/{}/guests?limit=1&q=%40guest.example", inn.id);
    let first = inn.staff.get(&search).await.expect(200).json();
    let second =
        inn.staff.get(&format!("{search}&cursor={}", text(&first["next_cursor"]))).await.expect(200).json();
    assert_ne!(text(&first["items"][0]["id"]), text(&second["items"][0]["id"]));
    inn.close().await;
}

#[tokio::test]
async fn a_saved_card_is_charged_up_to_the_manager_s_limit_and_the_charge_is_logged() {
    let inn = Inn::open().await;
    let (server, booked) = (&inn.server, guaranteed(&inn, "ann@guest.example").await);
    inn.advance(30, 16).await;
    inn.staff.post(&path(&booked, "check-in"), &json!({})).await.expect(200);
    let line = json!({"description": "Minibar", "amount": 5_000_000, "tax_percent": 0});
    inn.staff.post(&path(&booked, "folio/lines"), &line).await.expect(201);
    let charge = |amount: i64| inn.staff.post(&path(&booked, "charge"), &json!({"amount": amount}));
    assert_eq!(charge(5_000_000).await.problem(409, "not-payable")["chargeable"]["amount"], 20_000);

    let (mut cookie, settings) = (sign_in(server).await, format!("/desk/{}/hotel/front-desk", inn.id));
    let details = [
        ("check_in_time", "15:00"),
        ("check_out_time", "11:00"),
        ("day_end_time", "05:00"),
        ("card_incidentals_max_amount", "40.50"),
    ];
    submit(server, &mut cookie, [&settings; 2].map(String::as_str), &details).await;
    let booking = format!("/desk/{}/bookings/{}", inn.id, text(&booked["id"]));
    let page =
        async |path: &str| server.anyone().get(path).header("cookie", &cookie).await.expect(200).text();
    assert!(page(&settings).await.contains("value=\"40.50\""));
    submit(server, &mut cookie.clone(), [&booking, &format!("{booking}/charge")], &[("amount", "140.51")])
        .await;
    let shown = page(&booking).await;
    assert!(shown.split_once("can be charged at most").unwrap().1[..30].contains("140.50"));
    charge(14_050).await.expect(200);
    inn.once(&booked, "/paid/amount", json!(14_050)).await;

    // The rest is asked for by a link.
    assert!(page(&booking).await.contains("Send payment link"));
    let refused = inn.staff.post(&path(&booked, "charge"), &json!({})).await;
    assert!(!refused.text().contains("nothing to pay"), "{}", refused.text());
    let linked = inn.staff.post(&path(&booked, "payment-link"), &json!({})).await.expect(200).json();
    assert_eq!(linked["payment"]["open_request"]["amount"], 5_000_000 + 10_000 - 14_050);

    server.wait_until_outboxes_empty().await;
    let log = server.admin().await.get("/v1/security-log?kind=card.charged").await.expect(200).json();
    let [entry] = log["items"].as_array().unwrap().as_slice() else { panic!("{log}") };
    assert_eq!((&entry["reservation_id"], &entry["amount"]), (&booked["id"], &json!(14_050)));
    inn.close().await;
}
