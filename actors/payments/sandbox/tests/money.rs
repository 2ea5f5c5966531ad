//! Pre-authorisations, fees and payouts.

use serde_json::{Value, json};

use crate::common::*;

const EUR: (&str, &str) = ("currency", "eur");

/// Confirms an intent of 100 euros, and returns its id.
async fn pay(client: &TestBank, card: &str, capture: &str) -> String {
    let form = [
        ("amount", "10000"),
        EUR,
        ("payment_method", card),
        ("capture_method", capture),
        ("confirm", "true"),
    ];
    text(&client.ok("/v1/payment_intents", &form).await["id"]).to_owned()
}

/// The category, the amount, the fee and the source's kind of each transaction, oldest first.
async fn transactions(client: &TestBank, filter: &str) -> Value {
    let (_, list) =
        client.get(&format!("/v1/balance_transactions?limit=100&expand[]=data.source&{filter}")).await;
    let row =
        |one: &Value| json!([one["reporting_category"], one["amount"], one["fee"], one["source"]["object"]]);
    list["data"].as_array().unwrap_or_else(|| panic!("{list}")).iter().rev().map(row).collect()
}

#[tokio::test]
async fn a_held_amount_is_no_money_until_it_is_captured() {
    let dir = tempfile::tempdir().unwrap();
    let client = start(dir.path()).await;
    for (root, action, reason) in [("v1", "cancel", Value::Null), ("_sandbox", "expire", json!("automatic"))]
    {
        let id = pay(&client, "pm_card_visa", "manual").await;
        let ended = client.ok(&format!("/{root}/payment_intents/{id}/{action}"), &[]).await;
        assert_eq!((text(&ended["status"]), &ended["cancellation_reason"]), ("canceled", &reason));
        assert_eq!(client.post(&format!("/v1/payment_intents/{id}/capture"), None, &[]).await.0, 400);
    }
    let id = pay(&client, "pm_card_visa", "manual").await;
    let (_, held) = client.get(&format!("/v1/payment_intents/{id}?expand[]=latest_charge")).await;
    assert_eq!((text(&held["status"]), &held["amount_capturable"]), ("requires_capture", &json!(10000)));
    let until = held["latest_charge"]["payment_method_details"]["card"]["capture_before"].as_u64().unwrap();
    assert_eq!((until - held["created"].as_u64().unwrap()) / (24 * 3600), 7);
    assert_eq!(client.post("/v1/refunds", None, &[("payment_intent", &id)]).await.0, 400);
    assert_eq!(transactions(&client, "").await, json!([]));

    let capture = format!("/v1/payment_intents/{id}/capture");
    for (amount, status) in [("10001", 400), ("0", 400), ("4000", 200), ("4000", 400)] {
        assert_eq!(client.post(&capture, None, &[("amount_to_capture", amount)]).await.0, status, "{amount}");
    }
    assert_eq!(client.get("/v1/refunds").await.1["data"], json!([]));
    assert_eq!(client.ok("/v1/refunds", &[("payment_intent", &id)]).await["amount"], 4000);
    assert_eq!(
        transactions(&client, "").await,
        json!([["charge", 4000, 85, "charge"], ["refund", -4000, 0, "refund"]])
    );
}

#[tokio::test]
async fn a_payout_has_each_transaction_once() {
    let dir = tempfile::tempdir().unwrap();
    let client = start(dir.path()).await;
    assert_eq!(
        client.post("/_sandbox/payouts", None, &[EUR]).await.1["error"]["code"],
        "balance_insufficient"
    );
    let refunded = pay(&client, "pm_card_visa", "automatic").await;
    client.ok("/v1/refunds", &[("payment_intent", &refunded), ("amount", "3000")]).await;
    pay(&client, "pm_card_createDispute", "automatic").await;
    client.ok("/_sandbox/fees", &[("amount", "50"), EUR]).await;
    let in_francs =
        [("amount", "500"), ("currency", "chf"), ("payment_method", "pm_card_visa"), ("confirm", "true")];
    client.ok("/v1/payment_intents", &in_francs).await;
    let first = client.ok("/_sandbox/payouts", &[EUR]).await;
    let charge = json!(["charge", 10000, 175, "charge"]);
    let (refund, dispute) =
        (json!(["refund", -3000, 0, "refund"]), json!(["dispute", -10000, 2000, "dispute"]));
    let expected =
        json!([charge, refund, charge, dispute, ["fee", -50, 0, null], ["payout", -4600, 0, "payout"]]);
    assert_eq!(transactions(&client, &format!("payout={}", text(&first["id"]))).await, expected);

    let (_, disputes) = client.get("/v1/disputes").await;
    let won = [("evidence[uncategorized_text]", "winning_evidence")];
    client.ok(&format!("/v1/disputes/{}", text(&disputes["data"][0]["id"])), &won).await;
    assert_eq!(client.post("/v1/payouts", None, &[("amount", "10001"), EUR]).await.0, 400);
    let manual = client.ok("/v1/payouts", &[("amount", "1000"), EUR]).await;
    assert_eq!(client.get(&format!("/v1/balance_transactions?payout={}", text(&manual["id"]))).await.0, 400);
    let fail = format!("/_sandbox/payouts/{}/fail", text(&first["id"]));
    assert_eq!([client.post(&fail, None, &[]).await.0, client.post(&fail, None, &[]).await.0], [200, 400]);
    let next = client.ok("/_sandbox/payouts", &[EUR]).await;
    let expected = json!([
        ["dispute_reversal", 10000, 0, "dispute"],
        ["payout", -1000, 0, "payout"],
        ["payout_reversal", 4600, 0, "payout"],
        ["payout", -13600, 0, "payout"]
    ]);
    assert_eq!(transactions(&client, &format!("payout={}", text(&next["id"]))).await, expected);
    let (_, all) = client.get("/v1/payouts").await;
    let statuses: Vec<_> = all["data"].as_array().unwrap().iter().map(|one| text(&one["status"])).collect();
    assert_eq!(statuses, ["paid", "paid", "failed"]);
}
