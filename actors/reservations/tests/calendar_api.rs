//! Changes of prices over REST: conditions, dry runs, and values that must be meant.

use serde_json::{Value, json};

use crate::api::{book, hotel, opened};
use crate::common::{administrator, client};

#[tokio::test]
async fn prices_change_only_as_they_are_meant_and_from_the_version_that_was_read() {
    let api = opened(false).await;
    let admin = administrator();
    let base = format!("/v1/hotels/{}", hotel());
    let room_type = api.get(&admin, &base).await.json["room_types"][0].take();
    let path = format!("{base}/room-types/{}", room_type["id"].as_str().unwrap());
    let read = async || api.get(&admin, &format!("{path}/calendar?from=2026-12-01&to=2027-02-28")).await;
    let tag = async || read().await.etag.unwrap();
    let price = async || read().await.json["items"][0]["prices"][0]["amount"].take();
    let update = |mut price: Value| {
        price["rate_plan_id"] = room_type["rate_plans"][0]["id"].clone();
        json!({"from": "2026-12-01", "to": "2026-12-03", "prices": [price]})
    };
    let put = async |query: &str, body: &Value, tag: &str| {
        let url = format!("{path}/calendar{query}");
        api.send(&admin, "PUT", &url, Some(body.to_string()), &[("If-Match", tag)]).await
    };
    let (usual, first) = (price().await, tag().await);
    let dear = update(json!({"amount": 15_000}));

    let preview = put("?dry_run=true", &dear, &first).await;
    assert_eq!(preview.json, json!({"night_count": 3, "room_type_count": 1}));
    assert_eq!((price().await, tag().await), (usual.clone(), first.clone()));

    // A booking is no conflict, although the calendar shows it.
    assert_eq!(book(&api, &client("partner")).await.status, 201);
    assert_ne!(tag().await, first, "a cached calendar lacks it");
    assert_eq!(put("", &dear, &first).await.json, preview.json);
    assert_eq!(price().await, 15_000);
    assert_eq!(put("", &update(json!({"amount": 1})), &first).await.status, 412);

    assert_eq!(put("", &update(json!({})), &tag().await).await.json["night_count"], 0);
    assert_eq!(price().await, 15_000, "an absent amount changes nothing");
    assert_eq!(put("", &update(json!({"amount": null})), "*").await.status, 200);
    assert_eq!(price().await, usual);

    let mut free = update(json!({"amount": 0}));
    let mut reversed = free.clone();
    reversed["to"] = json!("2026-11-30");
    let refused = put("", &reversed, "*").await;
    let codes =
        refused.json["errors"].as_array().unwrap().iter().map(|error| error["code"].as_str().unwrap());
    assert_eq!(
        (refused.status, Vec::from_iter(codes)),
        (400, vec!["ends-before-start", "invalid-zero-price"])
    );
    assert_eq!(put("", &free, "*").await.status, 400);
    free["allow_zero_price"] = json!(true);
    assert_eq!(put("", &free, "*").await.status, 200);
    assert_eq!(price().await, 0);

    let before_undo = tag().await;
    let undone = api.send(&admin, "DELETE", &format!("{base}/calendar-changes/4"), None, &[]).await;
    assert!(undone.status < 300, "{}", undone.text);
    assert_eq!(put("", &dear, &before_undo).await.status, 412);

    let before_plan = tag().await;
    let plan = format!("{path}/rate-plans/{}", room_type["rate_plans"][0]["id"].as_str().unwrap());
    let patch = async |body: Value| api.send(&admin, "PATCH", &plan, Some(body.to_string()), &[]).await;
    let dry_run = async |body: Value| {
        api.send(&admin, "PATCH", &format!("{plan}?dry_run=true"), Some(body.to_string()), &[]).await
    };
    assert_eq!(dry_run(json!({"amount": 777})).await.json["amount"], 777);
    assert_eq!(dry_run(json!({"amount": 0})).await.status, 400);
    assert_eq!(tag().await, before_plan);
    assert_eq!(patch(json!({"amount": 0})).await.json["errors"][0]["pointer"], "/allow_zero_price");
    assert_eq!(patch(json!({"amount": 0, "allow_zero_price": true})).await.status, 200);
    assert_eq!(put("", &dear, &before_plan).await.status, 412);

    // The confirmation is for one request: it is not read back, and covers no further price of 0.
    assert_eq!(api.get(&admin, &plan).await.json.get("allow_zero_price"), None);
    assert_eq!(patch(json!({"name": "On the house"})).await.status, 200);
    let further = patch(json!({"adult_amounts": {"1": 0}})).await;
    assert_eq!(further.json["errors"][0]["code"], "invalid-zero-price", "{}", further.text);

    // One adult pays 40.00 less, also than a price in the calendar.
    assert_eq!(patch(json!({"amount": 12_000, "adult_amounts": {"1": 8_000}})).await.status, 200);
    let usual = update(json!({"amount": null}));
    assert_eq!(put("", &usual, "*").await.status, 200);
    let mut low = update(json!({"amount": 1_000}));
    assert_eq!(put("", &low, "*").await.json["errors"][0]["pointer"], "/allow_zero_price");
    low["allow_zero_price"] = json!(true);
    assert_eq!(put("", &low, "*").await.status, 200);

    let derived = json!({
        "name": "Derived", "derived_from": {"rate_plan_name": "On the house", "percent": -10},
        "cancellation": {"fee_percent": 100},
    });
    let made = api.send(&admin, "POST", &format!("{path}/rate-plans"), Some(derived.to_string()), &[]).await;
    let derived = format!("{path}/rate-plans/{}", made.json["id"].as_str().unwrap());
    let ignored = api.send(&admin, "PATCH", &derived, Some(json!({"amount": 5_000}).to_string()), &[]).await;
    assert_eq!(ignored.json["errors"][0]["code"], "derived-with-prices", "{}", ignored.text);
    let free = patch(json!({"amount": 0, "adult_amounts": {"1": null}, "allow_zero_price": true})).await;
    assert_eq!(free.status, 200, "{}", free.text);
}
