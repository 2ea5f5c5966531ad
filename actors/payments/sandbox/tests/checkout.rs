//! Checkout Sessions and their page, as a guest's browser uses it.

use serde_json::{Value, json};

use crate::common::*;

const SESSIONS: &str = "/v1/checkout/sessions";
const PAYMENT: [(&str, &str); 8] = [
    ("mode", "payment"),
    ("line_items[0][quantity]", "1"),
    ("line_items[0][price_data][unit_amount]", "9000"),
    ("line_items[0][price_data][currency]", "eur"),
    ("line_items[0][price_data][product_data][name]", "Bed & <Breakfast>"),
    ("payment_intent_data[metadata][payment]", "pay_1"),
    ("success_url", "https://inn.example/paid?session={CHECKOUT_SESSION_ID}"),
    ("cancel_url", "https://inn.example/back"),
];

/// Follows the bank's redirects. Returns the last address, and the page if it is the bank's.
async fn browse(client: &TestBank, url: &str, form: &[(&str, &str)]) -> (String, String) {
    let mut url = url.to_owned();
    let mut request = if form.is_empty() { client.http.get(&url) } else { client.http.post(&url).form(form) };
    while url.starts_with(&client.bank.base_url) {
        let response = request.send().await.unwrap();
        let Some(next) = response.headers().get("location") else {
            return (url, response.text().await.unwrap());
        };
        url = next.to_str().unwrap().to_owned();
        request = client.http.get(&url);
    }
    (url, String::new())
}

fn card(number: &str) -> [(&str, &str); 5] {
    let (month, year) = (("card[exp_month]", "1"), ("card[exp_year]", "60"));
    [("type", "card"), ("card[number]", number), month, year, ("card[cvc]", "123")]
}

/// The session as it is now, and its intent with the payment method.
async fn state(client: &TestBank, session: &Value) -> (Value, Value) {
    let session = client.get(&format!("{SESSIONS}/{}", text(&session["id"]))).await.1;
    let kind = format!("{}_intent", text(&session["mode"]));
    let Some(id) = session[&kind].as_str() else { return (session, Value::Null) };
    let intent = client.get(&format!("/v1/{kind}s/{id}?expand[]=payment_method")).await.1;
    (session, intent)
}

#[tokio::test]
async fn a_session_stays_open_after_failures_and_is_paid_once() {
    let dir = tempfile::tempdir().unwrap();
    let client = start(dir.path()).await;
    let session = client.ok(SESSIONS, &PAYMENT).await;
    let url = text(&session["url"]);
    let (_, page) = browse(&client, url, &[]).await;
    for words in ["Bed &amp; &lt;Breakfast>", "90.00 EUR", "iDEAL", "https://inn.example/back"] {
        assert!(page.contains(words), "{words}: {page}");
    }
    assert!(browse(&client, url, &card("4242")).await.1.contains("number is incorrect"));
    assert_eq!(state(&client, &session).await.1, Value::Null, "no intent before the first attempt");
    assert!(browse(&client, url, &card("4000 0000 0000 9995")).await.1.contains("insufficient funds"));

    let (own_bank, _) = browse(&client, url, &[("type", "ideal")]).await;
    assert!(browse(&client, &own_bank, &[("outcome", "fail")]).await.1.contains("role=\"alert\""));
    let (open, intent) = state(&client, &session).await;
    assert_eq!((text(&open["status"]), text(&open["payment_status"])), ("open", "unpaid"));
    let path = format!("/v1/payment_intents/{}", text(&intent["id"]));
    for action in ["confirm", "cancel"] {
        let form = [("payment_method", "pm_card_visa")];
        assert_eq!(client.post(&format!("{path}/{action}"), None, &form).await.0, 400, "{action}");
    }

    // The guest leaves her bank's page, and begins again.
    let (left, _) = browse(&client, url, &[("type", "ideal")]).await;
    let (own_bank, _) = browse(&client, url, &[("type", "ideal")]).await;
    assert!(browse(&client, &left, &[("outcome", "complete")]).await.1.contains("Nothing to confirm"));
    let back = format!("https://inn.example/paid?session={}", text(&session["id"]));
    assert_eq!(browse(&client, &own_bank, &[("outcome", "complete")]).await.0, back);
    assert_eq!(browse(&client, url, &card("4242424242424242")).await.0, back);
    let (paid, intent) = state(&client, &session).await;
    assert_eq!((text(&paid["status"]), text(&paid["payment_status"])), ("complete", "paid"));
    assert_eq!(
        (&intent["amount_received"], &intent["metadata"]),
        (&json!(9000), &json!({"payment": "pay_1"}))
    );
    assert_eq!(intent["payment_method"]["type"], "ideal");
    let moved = client.get("/v1/balance_transactions").await.1["data"].clone();
    assert_eq!((moved.as_array().unwrap().len(), text(&moved[0]["type"])), (1, "payment"));
    assert_eq!(client.post(&format!("{SESSIONS}/{}/expire", text(&paid["id"])), None, &[]).await.0, 400);
}

#[tokio::test]
async fn an_expired_session_takes_no_payment_that_was_begun() {
    let dir = tempfile::tempdir().unwrap();
    let client = start(dir.path()).await;
    let session = client.ok(SESSIONS, &PAYMENT).await;
    let (own_bank, _) = browse(&client, text(&session["url"]), &card("4000000000003220")).await;
    client.ok(&format!("{SESSIONS}/{}/expire", text(&session["id"])), &[]).await;
    assert!(browse(&client, &own_bank, &[("outcome", "complete")]).await.1.contains("Nothing to confirm"));
    assert!(
        browse(&client, text(&session["url"]), &card("4242424242424242")).await.1.contains("has expired")
    );
    let (session, intent) = state(&client, &session).await;
    assert_eq!((text(&session["status"]), text(&intent["status"])), ("expired", "canceled"));
}

#[tokio::test]
async fn only_cards_are_saved() {
    let dir = tempfile::tempdir().unwrap();
    let client = start(dir.path()).await;
    let customer = client.ok("/v1/customers", &[]).await["id"].clone();
    let saves =
        [("customer", text(&customer)), ("payment_method_options[card][setup_future_usage]", "off_session")];
    let deposit = [&PAYMENT[..], &saves].concat();
    let setup = [("mode", "setup"), ("currency", "eur"), PAYMENT[6], saves[0]];
    for (form, is_by_card) in [(&deposit[..], true), (&deposit[..], false), (&setup[..], true)] {
        let session = client.ok(SESSIONS, form).await;
        let choice = if is_by_card { card("4000002500003155").to_vec() } else { vec![("type", "ideal")] };
        let (own_bank, _) = browse(&client, text(&session["url"]), &choice).await;
        browse(&client, &own_bank, &[("outcome", "complete")]).await;
        let (session, intent) = state(&client, &session).await;
        assert_eq!(session["status"], "complete");
        assert_eq!(intent["payment_method"]["customer"] == customer, is_by_card, "{intent}");
    }
}

#[tokio::test]
async fn a_session_offers_the_methods_that_are_allowed_turned_on_and_possible() {
    let dir = tempfile::tempdir().unwrap();
    let client = start(dir.path()).await;
    let soon = (jiff::Timestamp::now().as_second() + 29 * 60).to_string();
    let (both, cards) = (json!(["card", "ideal"]), json!(["card"]));
    for (parameter, feature, status, kinds) in [
        (("allowed_payment_method_types[]", "ideal"), "moto", 200, &json!(["ideal"])),
        (("locale", "nl"), "read_payouts", 200, &both),
        (("line_items[0][price_data][currency]", "chf"), "moto", 200, &cards),
        (("payment_intent_data[capture_method]", "manual"), "moto", 200, &cards),
        (("line_items[0][price_data][unit_amount]", "49"), "moto", 400, &Value::Null),
        (("expires_at", &soon), "moto", 400, &Value::Null),
        (("locale", "nl"), "ideal", 200, &cards),
        (("allowed_payment_method_types[]", "ideal"), "moto", 400, &Value::Null),
        (("locale", "nl"), "checkout", 403, &Value::Null),
    ] {
        client.ok("/_sandbox/account", &[(feature, "false")]).await;
        let (found, session) = client.post(SESSIONS, None, &[&PAYMENT[..], &[parameter]].concat()).await;
        assert_eq!(
            (found, &session["payment_method_types"]),
            (status, kinds),
            "{parameter:?} without {feature}"
        );
    }
    assert_eq!(client.get("/v1/payouts").await.0, 403);
}
