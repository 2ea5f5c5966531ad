//! Calls every operation of the OpenAPI document without a token, and with a token that lacks the scope. A new operation is
//! covered as soon as it is in the document.

use reqwest::Method;
use serde_json::{Value, json};
use test_support::{Caller, TestServer};

use crate::conformance::documents::documents;
use crate::conformance::sample;

/// The operations that need no token, with the reason. Every addition must be deliberate.
const OPEN: [&str; 32] = [
    // Public data.
    "listCities",
    "listDestinations",
    "listHotels",
    "getHotel",
    "listOffers",
    "listNightPrices",
    "listReviews",
    // Steps to obtain a token, and steps authorized by a link in a mail.
    "registerUser",
    "verifyEmail",
    "requestPasswordReset",
    "confirmPasswordReset",
    "authorize",
    "decideAuthorization",
    "registerClient",
    "showDevice",
    "decideDevice",
    // Only the guest gets a mail, and the response is always the same.
    "findReservation",
    // Authenticated by client credentials.
    "createToken",
    "createClusterToken",
    "createDeviceAuthorization",
    "introspectToken",
    "revokeToken",
    // Public keys and discovery.
    "getOAuthMetadata",
    "getOpenIdConfiguration",
    "listPublicKeys",
    "listJsonWebKeys",
    // Authenticated by the bank's signature.
    "receiveBankEvent",
    // Authorized by the secret link in a mail; without it the response is 404 or 401, see below.
    "getReservation",
    "getConfirmation",
    "getFolio",
    "getReservationCalendar",
    // Authorized by the secret in its address.
    "getRoomCalendar",
];
/// Those of [`OPEN`] that return data of one owner.
const BY_LINK: [&str; 4] = ["getReservation", "getFolio", "getConfirmation", "getReservationCalendar"];

/// The scopes that authorize to read events, beside `reservations:read`.
const EVENTS: &[&str] = &["payments:read", "profile", "hotel:manage", "cluster:manage"];

/// The scopes that authorize an operation in addition to the one in the document.
fn also_open(operation: &str, scope: &str) -> &'static [&'static str] {
    match (operation, scope) {
        // Refunds: staff of the hotel, and administrators.
        (
            "createRefund" | "retryRefund" | "settleRefund" | "listFindings" | "getFinding"
            | "mailFindingGuest" | "resolveFinding",
            _,
        ) => &["cluster:manage"],
        ("exportPersonalData" | "erasePersonalData", _) => &["cluster:manage"],
        // Reviews: staff, and operators.
        (
            "listPendingReviews" | "publishReview" | "rejectReview" | "answerReview" | "removeReviewAnswer",
            _,
        ) => &["cluster:manage"],
        // Staff sees and changes the bookings of its hotels, and sees their payments.
        // The feed has events of all kinds.
        ("listEvents", _) => EVENTS,
        (_, "reservations:read") if operation.contains("Webhook") => EVENTS,
        (_, "reservations:read" | "reservations:write") if operation != "createReservation" => {
            &["hotel:manage"]
        }
        (_, "payments:read") => &["payments:write", "hotel:manage", "cluster:manage"],
        (_, "cluster:read") => &["cluster:manage"],
        _ => &[],
    }
}

pub struct Operation {
    pub name: String,
    pub method: Method,
    pub path: String,
    scope: Option<String>,
    open: bool,
    pub body: Option<Value>,
    /// As in the document.
    pub documented: Value,
}

pub fn operations() -> Vec<Operation> {
    let (_, text) = documents().into_iter().find(|(name, _)| name == "auberge.json").unwrap();
    let document: Value = serde_json::from_str(&text).unwrap();
    let mut found = Vec::new();
    for (path, methods) in document["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            found.push(read(&document, path, method, operation));
        }
    }
    found
}

fn read(document: &Value, path: &str, method: &str, operation: &Value) -> Operation {
    let name = operation["operationId"].as_str().unwrap().to_owned();
    let security = operation["security"].as_array().cloned().unwrap_or_default();
    let scope = security.iter().find_map(|way| way["oauth2"][0].as_str()).map(str::to_owned);
    let open = security.is_empty() || security.contains(&json!({}));
    let mut query = Vec::new();
    for parameter in operation["parameters"].as_array().into_iter().flatten() {
        if parameter["in"] == "query" && parameter["required"] == true {
            let value = sample::value(document, &parameter["schema"]);
            let value = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            query.push(format!("{}={value}", parameter["name"].as_str().unwrap()));
        }
    }
    let schema = &operation["requestBody"]["content"]["application/json"]["schema"];
    let body = (!schema.is_null()).then(|| overridden(&name, sample::value(document, schema)));
    let mut path = filled(path);
    if !query.is_empty() {
        path = format!("{path}?{}", query.join("&"));
    }
    Operation {
        name,
        method: method.to_uppercase().parse().unwrap(),
        path,
        scope,
        open,
        body,
        documented: operation.clone(),
    }
}

/// Replaces the parameters of a path with well-formed ids.
fn filled(path: &str) -> String {
    let parts = path.split('/').map(|part| match part {
        "{hotel_id}" => HOTEL.to_owned(),
        "{room_type_id}" => "rmt_00000000000000000000000000".to_owned(),
        "{room_id}" => "rom_00000000000000000000000000".to_owned(),
        "{invoice_id}" => "inv_00000000000000000000000000".to_owned(),
        "{feed_id}" => "fed_00000000000000000000000000".to_owned(),
        "{first_night}" => "2027-06-01".to_owned(),
        "{channel}" | "{external_id}" => "portal".to_owned(),
        "{reservation_id}" => "rsv_00000000000000000000000000".to_owned(),
        "{payment_id}" => "pay_00000000000000000000000000".to_owned(),
        "{client_id}" => "cli_nobody".to_owned(),
        "{photo_id}" => "pho_00000000000000000000000000".to_owned(),
        "{review_id}" => "rev_00000000000000000000000000".to_owned(),
        "{refund_id}" => "ref_00000000000000000000000000".to_owned(),
        "{endpoint_id}" => "whe_00000000000000000000000000".to_owned(),
        "{event_id}" => "evt_00000000000000000000000000".to_owned(),
        "{key_id}" => "k4.pid.nothing".to_owned(),
        "{session_id}" => "ses_nothing".to_owned(),
        "{service}" => "auth".to_owned(),
        "{shard}" | "{row}" | "{index}" => "0".to_owned(),
        "{name}" => "invoice".to_owned(),
        "{node}" => "n1".to_owned(),
        "{move_id}" => "mov_1".to_owned(),
        "{backup_id}" => "bak_20270601T031500Z_n1".to_owned(),
        "{number}" => "CN-000001".to_owned(),
        "{change_number}" | "{line_number}" | "{note_id}" | "{stay_id}" => "1".to_owned(),
        "{user_id}" => "usr_00000000000000000000000000".to_owned(),
        "{email}" => "a@guest.example".to_owned(),
        part => {
            assert!(!part.starts_with('{'), "say here what {part} is in {path}");
            part.to_owned()
        }
    });
    parts.collect::<Vec<_>>().join("/")
}

const HOTEL: &str = "HOTEL";

/// Bodies that satisfy constraints outside the schema.
fn overridden(name: &str, mut body: Value) -> Value {
    match name {
        "registerUser" => body["email"] = json!("a@guest.example"),
        "setUserRoles" => body = json!({"email": "a@guest.example", "administrator": false, "hotels": []}),
        "createClient" => body["scope"] = json!("reservations:read"),
        "createReservation" => {
            body = json!({"offer": "OFFER", "guest": {"name": "A", "email": "a@guest.example"}});
        }
        "bookForGuest" => {
            body = json!({"offer": "OFFER", "guest": {"name": "A"}, "payment": "at_hotel"});
        }
        "changeReservation" => body = json!({"offer": "NEW_STAY"}),
        "createPayment" => {
            body = json!({"reservation_id": "RESERVATION", "payment_method": "pm_card_visa"});
        }
        "createWebhookEndpoint" => {
            body = json!({"url": "https://partner.example/hooks", "email": "a@partner.example"});
        }
        "updateWebhookEndpoint" => body = json!({"status": "disabled"}),
        "createProperty" => body = test_support::hotel("new", "New", 1),
        "setCalendar" => body = json!({"from": "2027-06-01", "to": "2027-06-02", "stop_sell": true}),
        "createRoom" => body = json!({"number": "2", "room_type_id": "rmt_00000000000000000000000000"}),
        "createInvoice" => {
            body = json!({"buyer": {"name": "A", "address": "B 1", "city": "C", "country": "PL"}});
        }
        "setRegistration" => {
            body = json!({"guests": [{"name": "A"}], "address": "B 1", "city": "C", "country": "PL"});
        }
        "addCalendarFeed" => {
            body = json!({"room_id": "rom_00000000000000000000000000", "channel": "A", "url": "http://127.0.0.1:9/a.ics"});
        }
        "setPropertyCalendar" => {
            let update = json!({"from": "2027-06-01", "to": "2027-06-02", "min_stay": 1});
            body = json!({"room_types": [{"room_type_id": "rmt_00000000000000000000000000", "updates": [update]}]});
        }
        "assignRoom" => body = json!({"room_id": "rom_00000000000000000000000000"}),
        "createFolioLine" => body = json!({"description": "Minibar", "amount": 450, "tax_percent": 19}),
        "putChannelReservation" => {
            body["stays"][0]["room_type_id"] = json!("rmt_00000000000000000000000000");
            body["stays"][0]["check_out"] = json!("2027-06-02");
        }
        "createTestClock" => body = json!({"hotel_id": HOTEL}),
        "createRoomType" => body = test_support::hotel("new", "New", 1)["room_types"][0].clone(),
        _ => {}
    }
    body
}

/// A server with another user's reservation, whose ids replace the placeholders.
pub struct Scene {
    pub server: TestServer,
    replace: Vec<(String, String)>,
}

impl Scene {
    pub async fn set() -> Self {
        let server = TestServer::open().await;
        let owner = server.booker().await;
        let hotel = server.hotel_id("river").await;
        let stay = test_support::Stay::from_day(30, 1);
        let offer = owner.offer(&hotel, &stay, "Flexible").await;
        let held = owner.hold(&offer, "owner@guest.example").await;
        let payment = owner.pay(&held, "pm_card_visa").await;
        let (from, to) = (test_support::day(30), test_support::day(32));
        let new_stay = format!(
            "/v1/hotels/{hotel}/offers?check_in={from}&check_out={to}&reservation_id={}",
            held["id"].as_str().unwrap()
        );
        let new_stay = owner.get(&new_stay).await.expect(200).json();
        let property = server.admin().await.get(&format!("/v1/properties/{hotel}")).await.expect(200).json();
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        let room = json!({"number": "1", "room_type_id": property["room_types"][0]["id"]});
        let room = server
            .admin()
            .await
            .post(&format!("/v1/properties/{hotel}/rooms"), &room)
            .await
            .expect(201)
            .json();
        let admin = server.admin().await;
        admin.patch(&format!("/v1/properties/{hotel}"), &json!({"vat_id": "PL5260250274"})).await.expect(200);
        let buyer = json!({"name": "A", "address": "B 1", "city": "C", "country": "PL"});
        let invoice = json!({"buyer": buyer, "lines": [1]});
        let invoice = admin
            .post(&format!("/v1/reservations/{}/invoices", text(&held["id"])), &invoice)
            .await
            .expect(201)
            .json();
        let replace = vec![
            ("inv_00000000000000000000000000".to_owned(), text(&invoice["id"])),
            ("rom_00000000000000000000000000".to_owned(), text(&room["id"])),
            ("rsv_00000000000000000000000000".to_owned(), text(&held["id"])),
            ("pay_00000000000000000000000000".to_owned(), text(&payment["id"])),
            ("rmt_00000000000000000000000000".to_owned(), text(&property["room_types"][0]["id"])),
            ("RESERVATION".to_owned(), text(&held["id"])),
            ("OFFER".to_owned(), offer),
            ("NEW_STAY".to_owned(), text(&new_stay["items"][0]["offer"])),
            (HOTEL.to_owned(), hotel),
        ];
        Self { server, replace }
    }

    pub fn put(&self, text: &str) -> String {
        self.replace.iter().fold(text.to_owned(), |text, (from, to)| text.replace(from, to))
    }

    pub async fn ask(&self, caller: &Caller, operation: &Operation) -> test_support::Answer {
        let asking = caller.request(operation.method.clone(), &self.put(&operation.path));
        match &operation.body {
            Some(body) => asking.json(&serde_json::from_str(&self.put(&body.to_string())).unwrap()).await,
            None => asking.await,
        }
    }
}

#[tokio::test]
async fn nobody_gets_in_without_the_scope() {
    let scene = Scene::set().await;
    let stranger = scene.server.anyone();
    let every = "reservations:read reservations:write payments:read payments:write documents templates:manage \
                 hotel:manage cluster:read cluster:manage";
    let mut wrong = Vec::new();
    let mut asked = 0;
    for operation in operations().iter().filter(|operation| !operation.open) {
        let name = &operation.name;
        let scope = operation.scope.clone().unwrap_or_else(|| panic!("{name} wants a token, but no scope"));
        let refused = scene.ask(&stranger, operation).await;
        if (refused.status, refused.header("content-type")) != (401, "application/problem+json") {
            wrong.push(format!("{name} without a token: {} {}", refused.status, refused.text()));
        }
        // A token with every scope except this one and those that also authorize the operation.
        let above = also_open(name, &scope);
        let lacking = |other: &&str| *other != scope && !above.contains(other);
        let others: Vec<&str> = every.split_whitespace().filter(lacking).collect();
        let caller = scene.server.partner(&others.join(" ")).await;
        let refused = scene.ask(&caller, operation).await;
        if (refused.status, refused.header("content-type")) != (403, "application/problem+json") {
            wrong.push(format!("{name} without {scope}: {} {}", refused.status, refused.text()));
        }
        asked += 1;
    }
    assert!(wrong.is_empty(), "{} of {asked}:\n{}", wrong.len(), wrong.join("\n"));
    assert!(asked > 30, "only {asked} operations want a scope");
    scene.server.assert_invariants().await;
}

#[tokio::test]
async fn what_is_open_is_known_to_be_open() {
    let open: Vec<String> = operations().iter().filter(|one| one.open).map(|one| one.name.clone()).collect();
    for name in &open {
        assert!(OPEN.contains(&name.as_str()), "{name} needs no token: is that right?");
    }
    let scene = Scene::set().await;
    let stranger = scene.server.anyone();
    for operation in operations().iter().filter(|one| BY_LINK.contains(&one.name.as_str())) {
        let refused = scene.ask(&stranger, operation).await;
        assert!(
            [401, 404].contains(&refused.status),
            "{}: {} {}",
            operation.name,
            refused.status,
            refused.text()
        );
        let wrong =
            stranger.get(&format!("{}?key=AAAAAAAAAAAAAAAAAAAAAAAAAA", scene.put(&operation.path))).await;
        wrong.problem(404, "not-found");
    }
}

#[tokio::test]
async fn a_token_of_somebody_else_opens_nothing() {
    let scene = Scene::set().await;
    let url = scene.server.url.clone();
    let other = TestServer::plan().hotels(vec![]).open().await;
    let foreign = other.admin().await.token.unwrap();
    let mut last = foreign.clone();
    let changed = if last.pop() == Some('A') { 'B' } else { 'A' };
    last.push(changed);
    for token in [foreign.as_str(), last.as_str(), "", "v4.public.", "v4.local.AAAA", "Bearer"] {
        let caller = Caller::new(url.clone()).with_token(token);
        caller.get("/v1/clients").await.problem(401, "unauthenticated");
    }
    // Offers and cursors are sealed by the same cluster, for other purposes.
    let offer = scene.put("OFFER");
    Caller::new(url).with_token(offer).get("/v1/clients").await.problem(401, "unauthenticated");
}
