//! Staff puts a bill right, over REST.

use std::time::Duration;

use contracts::payments::RefundStatus;
use contracts::reservations::{ARCHIVE_VERSION, RefundChanged};
use domain::{Currency, Money, PaymentId, RefundId};
use serde_json::{Value, json};

use crate::common::{client, hotel, payments, refunded};
use crate::front_desk_api::{opened, paid};
use crate::rooms::clerk;

fn euros(amount: i64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

#[tokio::test]
async fn a_charge_is_split_lowered_and_written_off_and_only_staff_reads_why() {
    let api = opened().await;
    let booking = format!("/v1/reservations/{}", paid(&api, 1).await);
    let post = async |path: &str, body: Value| api.post(&clerk(), &format!("{booking}/{path}"), body).await;
    // The night and its payment are lines 1 and 2.
    post("folio/lines", json!({"description": "Dinner", "amount": 3_000, "tax_percent": 0})).await;
    let split = post("folio/lines/3/split", json!({"amount": 1_000})).await;
    let part = &split.json["lines"][5];
    assert_eq!(
        (&part["amount"], &part["split_from_line_number"]),
        (&json!(2_000), &json!(3)),
        "{}",
        split.text
    );
    let discount =
        post("folio/discounts", json!({"percent": 10, "line_numbers": [6], "reason": "Cold"})).await;
    assert_eq!((&discount.json["amount"], &discount.json["reason"]), (&json!(-200), &json!("Cold")));
    let off = post("write-offs", json!({"amount": 300, "kind": "bad_debt", "reason": "Gone"})).await;
    assert_eq!(
        (off.status, &off.json["kind"], &off.json["write_off_kind"], &off.json["amount"]),
        (201, &json!("write_off"), &json!("bad_debt"), &json!(-300))
    );
    let reversal = post("folio/lines/8/reverse", json!({"reason": "Back"})).await.json;
    assert_eq!((&reversal["amount"], &reversal["reason"]), (&json!(300), &json!("Back")));
    let seen = api.get(&client("partner"), &format!("{booking}/folio")).await;
    assert_eq!(seen.json["balance"], euros(2_800));
    assert!(
        ["Cold", "Gone", "Back", "bad_debt"].iter().all(|text| !seen.text.contains(text)),
        "{}",
        seen.text
    );

    assert_eq!(
        post("folio/lines/1/split", json!({"amount": 1})).await.json["type"],
        "/problems/not-splittable"
    );
    for (path, body, status, pointer) in [
        ("folio/lines/5/split", json!({"amount": 1_000}), 422, "/amount"),
        ("folio/discounts", json!({"amount": 1, "percent": 1}), 400, "/amount"),
        ("folio/discounts", json!({}), 400, "/amount"),
        ("folio/discounts", json!({"percent": 0}), 400, "/percent"),
        ("write-offs", json!({"amount": 2_801, "kind": "bad_debt"}), 422, "/amount"),
        (
            "write-offs",
            json!({"amount": {"amount": 1, "currency": "USD"}, "kind": "bank_fee"}),
            400,
            "/amount",
        ),
    ] {
        let refused = post(path, body).await;
        assert_eq!(
            (refused.status, &refused.json["errors"][0]["pointer"]),
            (status, &json!(pointer)),
            "{path}"
        );
    }
}

#[tokio::test]
async fn a_refund_in_the_dashboard_is_due_again_until_staff_explains_it() {
    let api = opened().await;
    let id = paid(&api, 1).await;
    let (booking, reservation, payment) =
        (format!("/v1/reservations/{id}"), id.parse().unwrap(), PaymentId(7));
    let call = || group::Call::bearer(api.services.token(&payments()), Duration::from_secs(60));
    let amount = Money::new(500, Currency::EUR);
    let (refund, status, sums) = (RefundId(1), RefundStatus::Succeeded, refunded(500));
    let in_dashboard = RefundChanged {
        reservation,
        payment,
        refund,
        amount,
        status,
        sums,
        paid_out: Vec::new(),
        by: None,
        is_at_bank: true,
    };
    api.services.client().call(&call(), in_dashboard).await.unwrap();
    assert_eq!(api.get(&clerk(), &booking).await.json["balance"], euros(500));
    let explain = async |payment: PaymentId| {
        let choice = json!({"payment_id": payment.to_string(), "beyond_credit": "discount"});
        api.post(&clerk(), &format!("{booking}/explain-refund"), choice).await.json
    };
    assert_eq!(explain(PaymentId(9)).await["errors"][0]["pointer"], "/payment_id");
    assert_eq!(explain(payment).await["balance"], euros(0));
}

#[tokio::test]
async fn an_archive_of_another_version_names_the_server_to_upgrade() {
    let api = opened().await;
    let path = format!("/v1/hotels/{}/export/records", hotel().id);
    for (original, why) in [
        (format!("{}.AA==", ARCHIVE_VERSION + 1), "upgrade this server"),
        (format!("{}.AA==", ARCHIVE_VERSION - 1), "upgrade that server"),
        (format!("{ARCHIVE_VERSION}."), "not an original"),
        ("AA==".to_owned(), "not an original"),
    ] {
        let refused =
            api.post(&clerk(), &path, json!({"items": [{"kind": "guest", "original": original}]})).await;
        assert!(refused.status == 422 && refused.text.contains(why), "{original}: {}", refused.text);
    }
}

#[tokio::test]
async fn a_reinstated_reservation_is_confirmed_to_its_guest() {
    let api = opened().await;
    let booking = format!("/v1/reservations/{}", paid(&api, 2).await);
    let path = format!("{booking}/reinstate");
    assert_eq!(api.post(&clerk(), &path, json!({})).await.json["type"], "/problems/wrong-status");
    assert_eq!(api.post(&client("partner"), &format!("{booking}/cancel"), Value::Null).await.status, 200);
    assert_eq!(api.post(&client("partner"), &path, json!({})).await.status, 403);
    let back = api.send(&clerk(), "POST", &path, None, &[]).await;
    assert_eq!(
        (&back.json["status"], &back.json["fee"]),
        (&json!("confirmed"), &Value::Null),
        "{}",
        back.text
    );
    assert_eq!(back.json["timeline"].as_array().unwrap().last().unwrap()["what"], "reinstated");
    api.services.settle().await;
    let (_, mail) = api.mails().into_iter().find(|(name, _)| name.contains("reinstated")).unwrap();
    assert!(mail.contains("is confirmed again") && mail.contains("application/pdf"), "{mail}");
    assert_eq!(api.services.violations(), [] as [String; 0]);
}
