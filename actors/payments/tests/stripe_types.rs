//! Our requests, and the sandbox's answers and events, against the types that Stripe generates from its OpenAPI document for its
//! npm package. Each becomes a literal in a TypeScript file. A request needs all required members; an answer may leave some out.

use std::fmt::Write as _;
use std::sync::{Arc, Mutex};

use contracts::payments::{PaymentStatus, RefundPayment, RefundReason, Tender};
use futures::future::BoxFuture;
use payments::{API_VERSION, Bank, BankRequest, BankResponse, BankSettings, Transport, WEBHOOK_EVENTS};
use sandbox_bank::Embedded;
use serde_json::{Value, json};

use crate::common::*;

/// `Closed` takes the unknown values out of an enum, which the package allows for later versions of the API.
const PRELUDE: &str = r#"import type Stripe from "stripe";
type Literals<T> = T extends string ? (string extends T ? never : T) : never;
type Closed<T> = [Literals<T>] extends [never] ? T : T extends string ? Literals<T> : T;
type Whole<T> = T extends object ? { [K in keyof T]: Whole<Closed<T[K]>> } : T;
type Part<T> = T extends (infer I)[] ? Part<Closed<I>>[] : T extends object ? { [K in keyof T]?: Part<Closed<T[K]>> } : T;
type Sent<F extends (...all: never) => unknown, N extends number> = Whole<NonNullable<Parameters<F>[N]>>;
type Answer<F extends (...all: never) => unknown> = Part<Awaited<ReturnType<F>>>;
"#;

#[derive(Default)]
struct Recorder {
    bank: Embedded,
    script: Mutex<String>,
}

impl Recorder {
    fn expect(&self, value: &Value, of_type: &str) {
        writeln!(self.script.lock().unwrap(), "({value}) satisfies {of_type};").unwrap();
    }

    fn request(&self, is_post: bool, path: &str, form: &[(&str, String)], key: Option<&str>) -> (u16, Value) {
        let (status, answer) = self.bank.request(is_post, path, form, key);
        if let Some(path) = path.strip_prefix("/v1/") {
            let (method, has_id) = method_of(is_post, path);
            self.expect(&parameters(form), &format!("Sent<{method}, {}>", u8::from(has_id)));
            match status {
                200 => self.expect(&answer, &format!("Answer<{method}>")),
                _ => self.expect(&answer["error"], r#"Part<Stripe.PaymentIntent["last_payment_error"]>"#),
            }
        }
        (status, answer)
    }

    /// Sends a request such as `POST /v1/payouts amount=1&currency=eur`, and returns the id in its answer.
    fn play(&self, request: &str) -> String {
        let mut words = request.split(' ');
        let (is_post, path) = (words.next() == Some("POST"), words.next().unwrap());
        let pairs = words.flat_map(|form| form.split('&')).filter_map(|pair| pair.split_once('='));
        let form: Vec<_> = pairs.map(|(name, value)| (name, value.to_owned())).collect();
        let (status, answer) = self.request(is_post, path, &form, None);
        assert!(matches!(status, 200 | 303), "{request}: {answer}");
        answer["id"].as_str().unwrap_or_default().to_owned()
    }
}

impl Transport for Recorder {
    fn send(&self, request: BankRequest) -> BoxFuture<'_, BankResponse> {
        let BankRequest { is_post, path, form, idempotency_key, .. } = request;
        let (status, answer) = self.request(is_post, &path, &form, idempotency_key.as_deref());
        Box::pin(async move { Ok((status, answer.to_string().into_bytes())) })
    }
}

/// The type of the package's method for a path, and whether it takes an id.
fn method_of(is_post: bool, path: &str) -> (String, bool) {
    let path = path.replace("checkout/", "checkout\"][\"");
    let mut parts = path.split('/');
    let (resource, id, action) = (parts.next().unwrap(), parts.next(), parts.next());
    let (resource, action) = match (resource, id.is_some(), is_post) {
        ("account", ..) => ("accounts", "retrieveCurrent"),
        (_, true, true) => (resource, action.unwrap_or("update")),
        (_, true, false) => (resource, "retrieve"),
        (_, false, true) => (resource, "create"),
        (_, false, false) => (resource, "list"),
    };
    let in_camel_case =
        |(first, second): (&str, &str)| first.to_owned() + &second[..1].to_uppercase() + &second[1..];
    let resource = resource.split_once('_').map_or(resource.to_owned(), in_camel_case);
    (format!("Stripe[\"{resource}\"][\"{action}\"]"), id.is_some())
}

/// A form as nested objects. Outside metadata, a value that looks like a number or a flag is one.
fn parameters(form: &[(&str, String)]) -> Value {
    let mut all = json!({});
    for (name, value) in form {
        let place = name.split('[').map(|key| key.trim_end_matches(']')).fold(&mut all, |place, key| {
            if !key.bytes().all(|byte| byte.is_ascii_digit()) {
                return &mut place[key];
            }
            if place.is_null() {
                *place = json!([]);
            }
            let items = place.as_array_mut().unwrap();
            let at = key.parse().unwrap_or(items.len());
            items.resize(items.len().max(at + 1), Value::Null);
            &mut items[at]
        });
        *place = value.parse().ok().filter(|_| !name.contains("metadata")).unwrap_or_else(|| json!(value));
    }
    all
}

/// Each kind of request that the service makes.
async fn play_service(recorder: &Arc<Recorder>) {
    let secret_key = Embedded::SECRET_KEY.to_owned();
    let settings =
        BankSettings { base_url: "https://bank.example".into(), secret_key, sandbox: true, timeout: None };
    let bank = Bank::with_transport(settings.clone(), recorder.clone());
    let bank = bank.of_installation("test", token::ClusterKey::random().seal("guests"));
    let world = World::with(tempfile::tempdir().unwrap(), settings);
    world.open_payments_with(bank.clone());
    world.reservations.state().saves_cards = true;
    let mut paid = Vec::new();
    for (n, (card, amount, status)) in (1..).zip([
        ("visa", 0, PaymentStatus::Succeeded),
        ("visa", 900, PaymentStatus::Succeeded),
        ("createDispute", 900, PaymentStatus::Succeeded),
        ("chargeDeclined", 900, PaymentStatus::Failed),
        ("chargeDeclined", 0, PaymentStatus::Failed),
        ("threeDSecure2Required", 900, PaymentStatus::RequiresAction),
    ]) {
        paid.push(world.pay(world.hold(n, euros(amount)), &format!("pm_card_{card}")).await);
        assert_eq!(paid.last().unwrap().status, status, "{card}");
    }
    let (client, call) = (world.services.client(), world.call(&from_reservations()));
    let (payment_method, return_url) = ("pm_card_visa".into(), "https://inn.example".into());
    let by_phone = Tender::Card { payment_method, return_url, by: "usr_staff".into(), is_moto: true };
    for (n, tender) in [(1, Tender::SavedCard { card: paid[0].id, key: 1 }), (4, by_phone)] {
        let id = domain::PaymentId(reservation(100 + n).0);
        client.call(&call, opened(id, world.hold(n, euros(900)), 900, tender)).await.unwrap();
    }
    let (payment, reason) = (paid[1].id, RefundReason::Cancelled);
    client
        .call(&call, RefundPayment { payment, reservation: reservation(2), amount: euros(400), reason })
        .await
        .unwrap();
    world.reconcile().await;
    for number in [1, 2] {
        bank.write_mark(protocol::Timestamp(1), number).await.unwrap();
    }
    bank.identify("pk_test_embedded").await.unwrap();
}

/// The parts of the sandbox that the service does not use.
fn play_rest(bank: &Recorder) {
    let price = "line_items[0][price_data]";
    let item = format!(
        "line_items[0][quantity]=1&{price}[currency]=eur&{price}[unit_amount]=900&{price}[product_data][name]=Room"
    );
    let create = "POST /v1/checkout/sessions success_url=https://inn.example";
    let setup = bank.play(&format!("{create}&mode=setup&currency=eur&allowed_payment_method_types[]=card"));
    bank.play(&format!("POST /v1/checkout/sessions/{setup}/expire"));
    let session = bank.play(&format!("{create}&mode=payment&{item}&payment_intent_data[metadata][n]=1"));
    bank.play(&format!("POST /checkout/{session} type=ideal"));
    let intent = bank.bank.intents().pop().unwrap()["id"].as_str().unwrap().to_owned();
    bank.bank.decide(&intent, true);
    bank.play(&format!("GET /v1/checkout/sessions/{session}"));
    bank.play(&format!("GET /v1/payment_intents/{intent} expand[]=payment_method&expand[]=latest_charge"));
    let refund = bank.play(&format!("POST /v1/refunds payment_intent={intent}"));
    bank.bank.decide_refund(&refund, false);
    let hold = "amount=9000&currency=eur&capture_method=manual&payment_method=pm_card_visa&confirm=true&expand[]=latest_charge";
    let held = bank.play(&format!("POST /v1/payment_intents {hold}"));
    bank.play(&format!("POST /v1/payment_intents/{held}/capture amount_to_capture=8000"));
    let manual = bank.play("POST /v1/payouts amount=100&currency=eur");
    bank.play(&format!("POST /_sandbox/payouts/{manual}/fail"));
    bank.play("POST /_sandbox/fees amount=10&currency=eur");
    let payout = bank.play("POST /_sandbox/payouts currency=eur");
    bank.play("GET /v1/payouts");
    bank.play(&format!("GET /v1/balance_transactions payout={payout}&limit=100&expand[]=data.source"));
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn requests_answers_and_events_have_stripe_s_types() {
        let (_, modules) = prerequisites::node();
        let recorder = Arc::new(Recorder::default());
        play_service(&recorder).await;
        play_rest(&recorder);
        for event in recorder.bank.take_events() {
            assert_eq!(event["api_version"], API_VERSION);
            recorder.expect(&event, "Part<Stripe.Event>");
        }
        recorder.expect(&json!(WEBHOOK_EVENTS), "Closed<Stripe.Event.Type>[]");
        recorder.expect(&json!(API_VERSION), "Stripe.LatestApiVersion");
        // The check itself: each of these has to be refused.
        for wrong in [
            r#"({"amount": 1, "currency": "eur", "colour": 1}) satisfies Sent<Stripe["paymentIntents"]["create"], 0>"#,
            r#"({"amount": 1}) satisfies Sent<Stripe["paymentIntents"]["create"], 0>"#,
            r#"({"data": [{"status": "paid"}]}) satisfies Answer<Stripe["paymentIntents"]["list"]>"#,
        ] {
            writeln!(recorder.script.lock().unwrap(), "// @ts-expect-error\n{wrong};").unwrap();
        }
        let script = format!("{PRELUDE}{}", recorder.script.lock().unwrap());
        for used in [
            "\"moto\":true",
            "\"off_session\":true",
            "[\"cancel\"]",
            "[\"update\"]",
            "\"dispute\"",
            "\"ideal\"",
        ] {
            assert!(script.contains(used), "no request or answer has {used}");
        }
        // Beside the packages, so that the import finds them.
        let file = tempfile::Builder::new().suffix(".mts").tempfile_in(&modules).unwrap();
        std::fs::write(&file, script).unwrap();
        let mut compiler = std::process::Command::new(modules.join("node_modules/.bin/tsc"));
        compiler.args(["--noEmit", "--strict", "--skipLibCheck", "--pretty", "--module", "nodenext"]);
        let output = compiler.arg(file.path()).current_dir(&modules).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    }
}
