//! Different rooms under one booking number.

use serde_json::{Value, json};
use test_support::Stay;

use crate::journeys::payment_terms::{Inn, path};
use crate::journeys::text;

fn column(list: &Value, member: &str) -> Value {
    list.as_array().unwrap().iter().map(|item| item[member].clone()).collect()
}

#[tokio::test]
async fn three_adults_find_a_double_and_a_single_and_change_and_cancel_one_of_them() {
    let inn = Inn::open().await;
    inn.server.wait_until_outboxes_empty().await;
    let (partner, stay) = (&inn.partner, Stay { guests: 3, rooms: 2, ..Stay::from_day(30, 2) });
    let found =
        partner.get(&format!("/v1/search/hotels?city=Krak%C3%B3w&{}", stay.query())).await.expect(200).json();
    let (found, offer) = (&found["items"][0], partner.offers(&inn.id, &stay).await.pop().unwrap());
    assert_eq!(json!([found["total"]["amount"], offer["total"]["amount"]]), json!([32_000, 32_000]));
    assert_eq!(
        json!([
            found["cheapest_offer"]["room_type_name"],
            found["cheapest_offer"]["other_rooms"][0]["room_type_name"]
        ]),
        json!(["Double", "Single"])
    );
    assert_eq!(column(&offer["parts"], "guests"), json!([2, 1]));

    let held = partner.hold(text(&offer["offer"]), "ann@guest.example").await;
    partner.pay(&held, "pm_card_visa").await;
    let booked = partner.once(&held, "confirmed").await;
    assert_eq!(column(&booked["stays"], "room_type_name"), json!(["Double", "Single"]));
    let names = json!({"stays": [{"id": test_support::stay_id(&held, 2), "guest_name": "Bo"}]});
    let named =
        partner.patch(&format!("/v1/reservations/{}", text(&held["id"])), &names).await.expect(200).json();
    assert_eq!(column(&named["stays"], "guest_name"), json!([null, "Bo"]));
    let own = format!("/v1/reservations/{}", text(&held["id"]));
    let unnamed = json!({"stays": [{"id": named["stays"][1]["id"]}]});
    let kept = partner.patch(&own, &unnamed).await.expect(200).json();
    assert_eq!(kept["stays"], named["stays"], "an absent member clears nothing");
    let bare = json!({"stays": [{"id": "2", "guest_name": "Al"}]});
    partner.patch(&own, &bare).await.complains_of(400, "invalid-request", "/stays/0/id");

    let longer = Stay { guests: 1, ..Stay::from_day(30, 3) }.query();
    let query = format!(
        "/v1/hotels/{}/offers?{longer}&reservation_id={}&stay_id={}",
        inn.id,
        text(&held["id"]),
        test_support::stay_id(&held, 2)
    );
    let offer = partner.get(&query).await.expect(200).json()["items"].as_array_mut().unwrap().pop().unwrap();
    let changed =
        partner.post(&path(&held, "change"), &json!({"offer": offer["offer"]})).await.expect(200).json();
    if changed["change"]["status"] == "awaiting_payment" {
        partner.settled(partner.pay(&held, "pm_card_visa").await).await;
    }
    let changed = partner.reservation(&held).await;
    assert_eq!(changed["total"]["amount"], 38_000, "{changed}");
    assert_eq!(column(&changed["stays"], "status"), json!(["expected", "expected"]));

    let cancel = path(&held, &format!("stays/{}/cancel", test_support::stay_id(&held, 1)));
    let preview = partner.post(&format!("{cancel}?dry_run=true"), &json!({})).await.expect(200).json();
    assert_eq!(
        json!([preview["total"]["amount"], preview["change"]["total"]["amount"]]),
        json!([38_000, 18_000])
    );
    let left = partner.post(&cancel, &json!({})).await.expect(200).json();
    assert_eq!(
        (column(&left["stays"], "status"), &left["total"]["amount"]),
        (json!(["expected", "cancelled"]), &json!(18_000))
    );
    assert_eq!(partner.offers(&inn.id, &stay).await[0]["rooms_left"], 4);
    partner
        .post(&path(&held, &format!("stays/{}/cancel", test_support::stay_id(&held, 2))), &json!({}))
        .await
        .problem(422, "unprocessable");
    partner
        .post(&path(&held, &format!("stays/{}/cancel", test_support::stay_id(&held, 9))), &json!({}))
        .await
        .problem(404, "not-found");
    inn.close().await;
}

#[tokio::test]
async fn several_offers_are_held_all_or_none() {
    let inn = Inn::open().await;
    let (partner, stay) = (&inn.partner, Stay { guests: 1, ..Stay::from_day(30, 2) });
    let offers = partner.offers(&inn.id, &stay).await;
    let (double, single) =
        (json!({"offer": offers[1]["offer"]}), json!({"offer": offers[3]["offer"], "guest_name": "Bo"}));
    let hold = async |stays: Value| {
        partner
            .post(
                "/v1/reservations",
                &json!({"stays": stays, "guest": {"name": "Ann", "email": "ann@guest.example"}}),
            )
            .await
    };
    let refused = hold(json!([double, single, single])).await.problem(409, "sold-out");
    assert_ne!(refused["alternatives"], json!([]));
    assert_eq!(partner.offers(&inn.id, &stay).await[0]["rooms_left"], 4);
    hold(json!([double, {"offer": "v4.local.made-up"}])).await.complains_of(
        400,
        "invalid-request",
        "/stays/1/offer",
    );

    let held = hold(json!([double, single])).await.expect(201).json();
    assert_eq!(column(&held["stays"], "guest_name"), json!([null, "Bo"]));
    // Only the single asks for a deposit.
    assert_eq!(
        json!([held["total"]["amount"], held["payment"]["due_now"]["amount"]]),
        json!([32_000, 3_600])
    );
    let holds = format!("/v1/reservations?hotel_id={}&status=held", inn.id);
    inn.staff.get(&holds).await.complains_of(400, "invalid-request", "/status");
    inn.close().await;
}
