//! The pages of the front desk leave no money out: percentages, days to pay, refunds and nights after the departure.

use serde_json::json;
use test_support::{Stay, day};

use crate::journeys::payment_terms::{Inn, path};
use crate::journeys::sign_in::{register, submit};
use crate::journeys::text;

#[tokio::test]
async fn the_desk_shows_money_that_would_be_lost_or_forgotten() {
    let inn = Inn::open().await;
    let (server, clerk) = (&inn.server, register(&inn.server, "clerk@hotel.example").await);
    let link = server
        .mail(&clerk.email, "confirm your address")
        .await
        .link(&format!("{}/verify-email", server.url))
        .unwrap();
    let token = json!({"token": link.split_once("token=").unwrap().1});
    server.anyone().post("/v1/users/verify-email", &token).await.expect(204);
    server.operate(&["user", "grant", &clerk.email, "--administrator"]).done();
    let (mut cookie, credentials) =
        (String::new(), [("email", &*clerk.email), ("password", &clerk.password)]);
    submit(server, &mut cookie, ["/sign-in"; 2], &credentials).await;
    let page =
        async |path: &str| server.anyone().get(path).header("cookie", &cookie).await.expect(200).text();

    // Three doubles for one night.
    let stay = Stay { guests: 6, rooms: 3, ..Stay::from_day(30, 1) };
    let booked =
        inn.partner.hold(&inn.partner.offer(&inn.id, &stay, "At the hotel").await, "ann@guest.example").await;
    inn.partner.post(&path(&booked, "confirm"), &json!({})).await.expect(200);
    let (today, own) = (format!("/desk/{}", inn.id), format!("/bookings/{}", text(&booked["id"])));
    let booking = format!("{today}{own}");
    let send = async |action: &str, fields: &[(&str, &str)]| {
        submit(server, &mut cookie.clone(), [&booking, &format!("{booking}/{action}")], fields).await
    };
    let balance = async || inn.partner.reservation(&booked).await["balance"]["amount"].clone();

    let longer = format!("/change?check_in={}&check_out={}", day(30), day(32));
    for path in [&own, &booking] {
        assert!(
            page(&format!("{path}{longer}")).await.contains("PLN\u{a0}600.00"),
            "{path}: all three rooms stay"
        );
    }
    send("payment-link", &[("amount", "30%")]).await;
    send("folio/post/discount", &[("amount", "10%"), ("once", "first")]).await;
    assert!(inn.partner.reservation(&booked).await["payment"]["open_request"].is_null());
    assert!(balance().await == 30_000);
    assert!(page(&format!("{booking}/invoice")).await.contains(r#"aria-describedby="f-days-note" value="""#));

    send("payments", &[("method", "cash"), ("amount", "300"), ("once", "second")]).await;
    send("folio/post/discount", &[("amount", "30"), ("once", "third")]).await;
    assert!(page(&today).await.contains("Owed to the guest: PLN\u{a0}30.00"));

    inn.advance(30, 16).await;
    send("check-in", &[("action", "anyway")]).await;

    // Only staff reads what another guest has consumed, and which record the booker has.
    let staff = server.admin().await;
    let line = json!({"description": "Minibar", "amount": 900, "tax_percent": 0, "stay_id": test_support::stay_id(&booked, 2), "payer": {"kind": "guest", "stay_id": test_support::stay_id(&booked, 2)}});
    let line = staff.post(&path(&booked, "folio/lines"), &line).await.expect(201).json();
    for (caller, is_staff) in [(&staff, true), (&inn.partner, false)] {
        assert_eq!(caller.get(&path(&booked, "folio")).await.text().contains("Minibar"), is_staff);
        assert_eq!(caller.reservation(&booked).await["guest_id"].is_string(), is_staff);
    }
    staff
        .post(&path(&booked, &format!("folio/lines/{}/reverse", line["line_number"])), &json!({}))
        .await
        .expect(200);
    inn.advance(34, 9).await;
    assert!(page(&today).await.contains("3 nights not on the folio"));
    assert!(send("check-out", &[("action", "anyway")]).await == booking);
    assert!(page(&booking).await.contains(&format!(r#"name="check_out" value="{}""#, day(34))));
    assert!(page(&format!("{booking}/change?check_out={}", day(34))).await.contains("+ PLN\u{a0}900.00"));
    inn.staff.post(&path(&booked, "check-out"), &json!({})).await.problem(409, "overstayed");
    send("check-out", &[("action", "keep-price")]).await;
    assert!(inn.partner.reservation(&booked).await["status"] == "checked_out");
    inn.close().await;
}

#[tokio::test]
async fn uninvoiced_charges_name_the_detail_that_their_invoice_lacks() {
    let inn = Inn::open().await;
    let seller = json!({"vat_id": "PL5260250274", "without_vat": true});
    inn.staff.patch(&format!("/v1/hotels/{}", inn.id), &seller).await.expect(200);
    let offer = inn.partner.offer(&inn.id, &Stay::from_day(30, 3), "At the hotel").await;
    let booked = inn.partner.hold(&offer, "ann@guest.example").await;
    inn.partner.post(&path(&booked, "confirm"), &json!({})).await.expect(200);
    let charges = path(&booked, "uninvoiced-charges");
    let small = inn.staff.get(&charges).await.expect(200).json()["payers"][0].clone();
    assert_eq!(json!([small["total"]["amount"], small["missing_detail"]]), json!([30_000, null]));
    // Poland allows simplified invoices up to 450 złoty.
    let dinner = json!({"description": "Dinner", "amount": 16_000, "tax_percent": 0});
    inn.staff.post(&path(&booked, "folio/lines"), &dinner).await.expect(201);
    let large = inn.staff.get(&charges).await.expect(200).json()["payers"][0].clone();
    assert_eq!(large["missing_detail"], "buyer_address", "{large}");
    assert_eq!(large["simplified_total_max"]["amount"], 45_000);
    inn.partner.get(&charges).await.problem(403, "forbidden");
    inn.close().await;
}
