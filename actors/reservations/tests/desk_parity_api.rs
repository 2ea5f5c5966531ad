//! Swaps, agreed prices and housekeeping, over REST.

use contracts::scope;
use protocol::Principal;
use serde_json::{Value, json};

use crate::common::{client, hotel};
use crate::front_desk_api::{offers, opened, paid, today};
use crate::rooms::clerk;
use crate::services::TestApi;

fn with_scope(scope: &str) -> Principal {
    Principal { scopes: vec![scope.to_owned()], subject: "cli_own".to_owned(), ..clerk() }
}

fn base() -> String {
    format!("/v1/hotels/{}", hotel().id)
}

/// Adds a room for the doubles, and returns its path.
async fn add_room(api: &TestApi, number: &str) -> String {
    let room = json!({"number": number, "room_type_id": offers(api, 5, 1).await[0]["room_type_id"]});
    api.post(&clerk(), &format!("{}/rooms", base()), room).await.location.unwrap()
}

async fn booking(api: &TestApi) -> String {
    format!("/v1/reservations/{}", paid(api, 2).await)
}

#[tokio::test]
async fn two_stays_swap_their_rooms_in_a_full_house() {
    let api = opened().await;
    add_room(&api, "1").await;
    add_room(&api, "2").await;
    let (one, other) = (booking(&api).await, booking(&api).await);
    let chart = format!("{0}/tape-chart?from={1}&to={1}", base(), today(&api));
    let bar = async |path: &str| -> Value {
        let bars = api.get(&clerk(), &chart).await.json["bars"].as_array().unwrap().clone();
        bars.into_iter().find(|bar| path.ends_with(bar["reservation_id"].as_str().unwrap())).unwrap()
    };
    let (first, second) = (bar(&one).await, bar(&other).await);
    assert!(first["room_id"].is_string() && second["room_id"].is_string(), "{first} {second}");
    let path = format!("{one}/stays/{}/swap-rooms", first["stay_id"].as_str().unwrap());
    let swap = json!({"room_id": second["room_id"], "other_stay_id": second["stay_id"], "other_room_id": first["room_id"]});
    let swapped = api.post(&clerk(), &path, swap).await;
    assert_eq!(swapped.status, 200, "{}", swapped.text);
    assert_eq!(bar(&one).await["room_id"], second["room_id"]);
    assert_eq!(bar(&other).await["room_id"], first["room_id"]);
    assert_eq!(api.services.violations(), [] as [String; 0]);
}

#[tokio::test]
async fn a_later_price_is_previewed_and_then_agreed() {
    let api = opened().await;
    let booking = booking(&api).await;
    let total = async || api.get(&clerk(), &booking).await.json["total"]["amount"].clone();
    let (path, price) = (format!("{booking}/agree-price"), json!({"amount": 15_000, "per": "night"}));
    let preview = api.post(&clerk(), &format!("{path}?dry_run=true"), price.clone()).await;
    assert_eq!(preview.json["change"]["total"]["amount"], 30_000, "{}", preview.text);
    assert_eq!(total().await, 20_000);
    for caller in [client("partner"), with_scope(scope::DESK_WRITE), with_scope(scope::REFUNDS_WRITE)] {
        assert_eq!(api.post(&caller, &path, price.clone()).await.status, 403);
    }
    for attempt in 1..=2 {
        let key = [("Idempotency-Key", "once")];
        let agreed = api.send(&clerk(), "POST", &path, Some(price.to_string()), &key).await;
        assert_eq!(agreed.status, 200, "{attempt}: {}", agreed.text);
        assert_eq!(total().await, 30_000);
    }
    assert_eq!(api.post(&clerk(), &path, price).await.status, 422);
}

#[tokio::test]
async fn the_totals_of_a_change_lack_the_nights_of_a_room_that_has_left() {
    let api = opened().await;
    let booking = booking(&api).await;
    let post = async |path: &str, body: Value| {
        let answer = api.post(&clerk(), &format!("{booking}/{path}"), body).await;
        assert!(answer.status < 300, "{path}: {}", answer.text);
        answer.json
    };
    let added = post("stays", json!({"stays": [{"offer": offers(&api, 0, 2).await[0]["offer"]}]})).await;
    post("check-in", json!({})).await;
    let second = added["stays"][1]["id"].as_str().unwrap();
    let left = post(&format!("stays/{second}/check-out"), json!({})).await;
    assert_eq!(left["total"]["amount"], 20_000);

    let price = json!({"amount": 15_000, "per": "night"});
    let preview = post("agree-price?dry_run=true", price.clone()).await;
    let made = post("agree-price", price).await;
    for change in [&preview["change"], &made["change"]] {
        assert_eq!((&change["total_before"], &change["total"]), (&left["total"], &made["total"]));
    }
}

#[tokio::test]
async fn housekeeping_counts_heads_and_posts_the_minibar_without_seeing_guests() {
    let (api, housekeeper) = (opened().await, with_scope(scope::ROOMS_WRITE));
    let articles = json!({"articles": [{"name": "Beer", "amount": 400}]}).to_string();
    assert_eq!(api.send(&clerk(), "PATCH", &base(), Some(articles), &[]).await.status, 200);
    let minibar = format!("{}/minibar", add_room(&api, "1").await);
    let booking = booking(&api).await;
    assert_eq!(api.post(&clerk(), &format!("{booking}/check-in"), json!({})).await.status, 200);

    let counts = format!("{}/head-counts?date={}", base(), today(&api));
    let seen = api.get(&housekeeper, &counts).await;
    assert_eq!(seen.json["stays"][0]["adults"], 2, "{}", seen.text);
    assert!(!seen.text.contains("Ada") && api.get(&clerk(), &counts).await.text.contains("Ada"));

    let shown = api.get(&housekeeper, &minibar).await.json;
    let (first_night, beer) = (&shown["stays"][0]["first_night"], &shown["articles"][0]["extra_id"]);
    let taken = json!({"first_night": first_night, "articles": [{"extra_id": beer, "quantity": 2}]});
    let posted = api.post(&housekeeper, &format!("{minibar}/post"), taken).await;
    let balance = async || api.get(&clerk(), &booking).await.json["balance"]["amount"].clone();
    assert_eq!(balance().await, 800, "{}", posted.text);
    let number = &posted.json["stays"][0]["lines"][0]["line_number"];
    let (reverse, line) = (format!("{minibar}/lines/{number}/reverse"), json!({"first_night": first_night}));
    assert_eq!(api.post(&clerk(), &reverse, line.clone()).await.json["type"], "/problems/not-reversible");
    assert_eq!(api.post(&housekeeper, &reverse, line).await.json["stays"][0]["lines"], json!([]));
    assert_eq!(balance().await, 0);
}

#[tokio::test]
async fn a_fault_is_listed_until_it_is_closed() {
    let (api, housekeeper) = (opened().await, with_scope(scope::ROOMS_WRITE));
    let (room, fault) = (add_room(&api, "1").await, json!({"description": "The tap drips"}));
    let faults =
        async || api.get(&housekeeper, &format!("{}/room-faults", base())).await.json["items"].clone();
    assert_eq!(api.post(&clerk(), &format!("{room}/report-fault"), fault.clone()).await.status, 204);
    assert_eq!(api.post(&housekeeper, &format!("{room}/close-fault"), fault.clone()).await.status, 403);
    assert_eq!(faults().await[0]["description"], fault["description"]);
    assert_eq!(api.post(&clerk(), &format!("{room}/close-fault"), fault).await.status, 204);
    assert_eq!(faults().await, json!([]));
}
