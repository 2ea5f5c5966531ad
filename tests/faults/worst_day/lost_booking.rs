//! A paid booking that a restore has lost.

use serde_json::{Value, json};
use test_support::{Stay, eventually};

use crate::faults::shared_bank::SharedBank;
use crate::faults::text;
use crate::journeys::sign_in::{register, submit, verify};

const OWNER: &str = "owner@inn.example";

#[tokio::test]
async fn a_lost_booking_that_the_bank_knows_keeps_its_room_and_is_booked_again_with_its_money() {
    let bank = SharedBank::open().await;
    let mut original = bank.server().open().await;
    let (id, secret) =
        original.new_client("reservations:read reservations:write payments:read payments:write", &[]).await;
    let owner = register(&original, OWNER).await;
    verify(&original, &owner).await;
    original.operate(&["user", "grant", OWNER, "--administrator"]).done();
    // It has one room.
    let (hotel, stay) = (original.hotel_id("attic").await, Stay::from_day(30, 2));
    let archive = original.path().join("backup").display().to_string();
    original.operate(&["backup", "create", &archive]).done();
    let partner = original.sign_in(&id, &secret).await;
    let offer = partner.offer(&hotel, &stay, "Flexible").await;
    let lost = partner.hold(&offer, "ann@guest.example").await;
    let paid = partner.settled(partner.pay(&lost, "pm_card_visa").await).await;
    original.stop();

    let (key, data) =
        (original.data.join("cluster.key").display().to_string(), original.path().join("restored"));
    original.auberge(&["restore", &archive, "--key", &key, "--data", &data.display().to_string()]).done();
    std::fs::copy(original.data.join("admin.json"), data.join("admin.json")).unwrap();
    // It has not taken over, and the next guest comes at once.
    let restored = bank.server().data(data).hotels(Vec::new()).open().await;
    let body = json!({"offer": offer, "guest": {"name": "Bo Guest", "email": "bo@guest.example"}});
    let partner = restored.sign_in(&id, &secret).await;
    let answer = eventually("the end of the pause", || async {
        Some(partner.post("/v1/reservations", &body).await).filter(|answer| answer.status != 503)
    });
    answer.await.problem(409, "sold-out");

    restored.operate(&["restore", "--take-over", "--running", "--url", &restored.url]).done();
    let admin = restored.admin().await;
    let finding = format!("/v1/findings/{}", text(&paid["id"]));
    assert_eq!(admin.get(&finding).await.expect(200).json()["held_rooms"][0]["check_in"], stay.check_in);

    // Only the bank knows the guest.
    let mut cookie = String::new();
    submit(&restored, &mut cookie, ["/sign-in"; 2], &[("email", OWNER), ("password", &owner.password)]).await;
    let form = format!("/desk/{hotel}/new?replaces={}", text(&lost["id"]));
    let form = restored.anyone().get(&form).header("cookie", &cookie).await.expect(200).text();
    assert!(
        form.contains(r#"value="Łucja Żółć""#) && form.contains(r#"value="ann@guest.example""#),
        "{form}"
    );
    assert_eq!(form.matches(r#"name="payment""#).count(), 1, "no way to pay again is offered: {form}");

    let path = format!("/v1/hotels/{hotel}/offers?{}&include_sold_out=true", stay.query());
    let offers = admin.get(&path).await.expect(200).json();
    let is_flexible = |offer: &&Value| offer["rate_plan_name"] == "Flexible";
    let offer = &offers["items"].as_array().unwrap().iter().find(is_flexible).unwrap()["offer"];
    let again = json!({"offer": offer, "guest": {"name": "Ann Guest"}, "lost_reservation_id": lost["id"]});
    let booked = admin.post(&format!("/v1/hotels/{hotel}/reservations"), &again).await.expect(201).json();
    eventually("the end of the finding", || async {
        (admin.get(&finding).await.json()["outcome"] == "confirmed").then_some(())
    })
    .await;
    let payment = admin.get(&format!("/v1/payments/{}", text(&paid["id"]))).await.expect(200).json();
    assert_eq!((&payment["reservation_id"], bank.count("payment_intents").await), (&booked["id"], 1));
    restored.assert_invariants().await;
}
