//! A paid booking that a restore has lost.

use serde_json::{Value, json};
use test_support::{Stay, TestServer, eventually};

use crate::faults::shared_bank::SharedBank;
use crate::faults::text;
use crate::journeys::sign_in::{register, submit, verify};

const OWNER: &str = "owner@inn.example";

#[tokio::test]
async fn a_lost_booking_that_the_bank_knows_keeps_its_room_and_is_booked_again_with_its_money() {
    lose_and_book_again(false).await;
}

#[tokio::test]
async fn the_desk_books_a_lost_booking_again_for_its_guest_and_asks_for_no_money() {
    lose_and_book_again(true).await;
}

async fn lose_and_book_again(is_at_desk: bool) {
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

    let booked = if is_at_desk {
        let mut cookie = String::new();
        let account = [("email", OWNER), ("password", &owner.password)];
        submit(&restored, &mut cookie, ["/sign-in"; 2], &account).await;
        book_at_desk(&restored, &cookie, &format!("/desk/{hotel}")).await
    } else {
        let path = format!("/v1/hotels/{hotel}/offers?{}&include_sold_out=true", stay.query());
        let offers = admin.get(&path).await.expect(200).json();
        let is_flexible = |offer: &&Value| offer["rate_plan_name"] == "Flexible";
        let offer = &offers["items"].as_array().unwrap().iter().find(is_flexible).unwrap()["offer"];
        let again =
            json!({"offer": offer, "guest": {"name": "Ann Guest"}, "lost_reservation_id": lost["id"]});
        admin.post(&format!("/v1/hotels/{hotel}/reservations"), &again).await.expect(201).json()["id"].take()
    };
    eventually("the end of the finding", || async {
        (admin.get(&finding).await.json()["outcome"] == "confirmed").then_some(())
    })
    .await;
    let payment = admin.get(&format!("/v1/payments/{}", text(&paid["id"]))).await.expect(200).json();
    assert_eq!((&payment["reservation_id"], bank.count("payment_intents").await), (&booked, 1));
    restored.assert_invariants().await;
}

/// Follows "Book again" on Today, first with a price that is too low. Returns the id of the new booking.
async fn book_at_desk(server: &TestServer, cookie: &str, desk: &str) -> Value {
    let open = async |path: &str| {
        let page = server.anyone().get(path).header("cookie", cookie).await.expect(200).text();
        page.replace("&#x2f;", "/").replace("&amp;", "&")
    };
    let today = open(desk).await;
    let link = today.split('"').find(|part| part.contains("/new?replaces=")).expect("Book again");
    let page = open(link).await;
    let form = page.split("<form").find(|form| form.contains(r#"name="replaces""#)).unwrap();
    // Only the bank knows the guest.
    assert!(
        form.contains(r#"value="Łucja Żółć""#) && form.contains(r#"value="ann@guest.example""#),
        "{form}"
    );
    assert_eq!(form.matches(r#"name="payment""#).count(), 1, "no way to pay again is offered: {form}");

    let inputs = form.split("<input").skip(1).filter_map(|input| input.split('>').next());
    let is_sent =
        |tag: &&str| tag.contains(" checked") || !(tag.contains("\"radio\"") || tag.contains("\"checkbox\""));
    let attribute = |tag: &'_ str, name| Some(tag.split_once(name)?.1.split('"').next()?.to_owned());
    let filled: Vec<_> = inputs
        .filter(is_sent)
        .filter_map(|tag| attribute(tag, " name=\"").zip(attribute(tag, " value=\"")))
        .collect();
    let book = async |price| {
        let mut fields = vec![("language", "en"), ("agreed_price", price)];
        fields.extend(filled.iter().map(|(name, value)| (name.as_str(), value.as_str())));
        let request = server.anyone().form(&format!("{desk}/new"), &fields);
        request.header("origin", &server.url).header("cookie", cookie).await
    };
    let refused = book("1").await.text();
    assert!(refused.contains("was not booked") && refused.contains("Book for at least that"), "{refused}");

    let booked = book("").await.expect(303);
    let page = open(booked.header("location")).await;
    assert!(!page.contains("Balance due"), "{page}");
    booked.header("location").rsplit('/').next().into()
}
