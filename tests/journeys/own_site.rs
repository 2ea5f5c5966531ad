//! A hotel's own site books through the API: from a page with a guest's token, or from its server with the hotel's own client.

use reqwest::Method;
use serde_json::{Value, json};
use test_support::{Answer, Caller, Stay, TestServer, hotel};

use super::payment_terms::path;
use super::sign_in::register;
use super::text;

const SITE: &str = "https://www.inn.example";

/// A server with an inn whose rate "Flexible" is paid at the hotel, and the ids of the inn and of its neighbour.
async fn open() -> (TestServer, String, String) {
    let mut inn = hotel("inn", "Inn", 12);
    inn["room_types"][0]["rate_plans"][0]["payment"] = json!({"due": "at_hotel"});
    inn["translations"] = json!([{"language": "de", "original": "Double", "text": "Doppelzimmer"}]);
    let server = TestServer::plan()
        .hotels(vec![inn, hotel("other", "Other", 12)])
        .localhost()
        .variable("AUBERGE_HTTP__BEHIND_PROXY", "true")
        .variable("AUBERGE_HTTP__CORS_ORIGINS", "[\"https://tours.example\"]")
        .open()
        .await;
    let (inn, other) = (server.hotel_id("inn").await, server.hotel_id("other").await);
    (server, inn, other)
}

fn stay() -> Stay {
    Stay::from_day(30, 2)
}

async fn try_hold(caller: &Caller, hotel: &str) -> Answer {
    let offer = caller.offer(hotel, &stay(), "Saver").await;
    let guest = json!({"name": "Ann Able", "email": "ann@guest.example"});
    caller.post("/v1/reservations", &json!({"offer": offer, "guest": guest})).await
}

async fn assert_refused_at(caller: &Caller, hotel: &str) {
    try_hold(caller, hotel).await.problem(403, "forbidden");
    let enquiry = json!({"check_in": stay().check_in, "check_out": stay().check_out, "rooms": 1, "adults": 1,
        "name": "Ann Able", "email": "ann@guest.example"});
    caller.post(&format!("/v1/hotels/{hotel}/enquiries"), &enquiry).await.problem(403, "forbidden");
}

#[tokio::test]
async fn a_guest_s_token_books_at_its_hotel_and_reaches_only_its_own_bookings() {
    let (server, inn, other) = open().await;
    let (ann, bob) = (server.anyone().as_guest(&inn).await, server.anyone().as_guest(&inn).await);
    let paid = try_hold(&ann, &inn).await.expect(201).json();
    let payment = ann.settled(ann.pay(&paid, "pm_card_visa").await).await;
    assert_eq!(ann.once(&paid, "confirmed").await["source"], "website");
    assert_refused_at(&ann, &other).await;

    let unpaid = bob.hold(&bob.offer(&inn, &stay(), "Flexible").await, "bob@guest.example").await;
    bob.post(&path(&unpaid, "confirm"), &json!({})).await.problem(409, "email-code-required");
    let mail = server.mail("bob@guest.example", "is your code").await;
    let code = json!({"email_code": mail.subject.replace(|letter: char| !letter.is_ascii_digit(), "")});
    ann.post(&path(&unpaid, "confirm"), &code).await.problem(404, "not-found");
    assert_eq!(bob.post(&path(&unpaid, "confirm"), &code).await.expect(200).json()["status"], "confirmed");

    let listed = async |caller: &Caller, list: &str| -> Vec<Value> {
        let page = caller.get(list).await.expect(200).json();
        page["items"].as_array().unwrap().iter().map(|item| item["id"].clone()).collect()
    };
    assert_eq!(listed(&ann, "/v1/reservations").await, [paid["id"].clone()]);
    assert_eq!(listed(&ann, "/v1/payments").await, [payment["id"].clone()]);
    assert_eq!(listed(&bob, "/v1/payments").await, [] as [Value; 0]);
    assert_eq!(bob.get(&format!("/v1/reservations?hotel_id={inn}")).await.status, 403);
    let changed = bob.get("/v1/reservations?updated_since=2020-01-01T00:00:00Z").await;
    changed.complains_of(400, "invalid-request", "/updated_since");
    bob.get(&format!("/v1/payments/{}", text(&payment["id"]))).await.problem(404, "not-found");
    ann.post(&path(&paid, "cancel"), &json!({})).await.expect(200);
    server.assert_invariants().await;
}

#[tokio::test]
async fn a_guest_s_token_mails_strangers_no_more_than_the_website_does() {
    let (server, inn, _) = open().await;
    let (anyone, from) = (server.anyone(), "203.0.113.7");
    let change_email = async |guest: &Caller, booking: &Value, email: &str| {
        let own = format!("/v1/reservations/{}", text(&booking["id"]));
        guest.patch(&own, &json!({"guest": {"email": email}})).header("x-forwarded-for", from).await
    };

    // A hold has three codes, whatever its addresses are, and they have no text of the visitor.
    let eve = anyone.as_guest(&inn).await;
    let offer = eve.offer(&inn, &stay(), "Flexible").await;
    let hold = json!({"offer": offer, "guest": {"name": "Buy pills", "email": "eve@guest.example"},
        "requests": "Buy pills", "reference": "Buy pills"});
    let held = eve.post("/v1/reservations", &hold).await.expect(201).json();
    for number in 0..5 {
        change_email(&eve, &held, &format!("stranger{number}@guest.example")).await.expect(200);
        assert_eq!(eve.post(&path(&held, "confirm"), &json!({})).await.status, 409);
        server.wait_until_outboxes_empty().await;
    }
    let mails: Vec<_> = server.mails().into_iter().filter(|mail| mail.to.contains("stranger")).collect();
    assert_eq!(mails.len(), 3);
    for mail in mails {
        assert!(!format!("{} {} {}", mail.to, mail.text, mail.html).contains("pills"), "{}", mail.text);
    }

    // A booking's new address counts among the mails that an IP address can cause.
    let ann = anyone.as_guest(&inn).await;
    let paid = try_hold(&ann, &inn).await.expect(201).json();
    ann.settled(ann.pay(&paid, "pm_card_visa").await).await;
    change_email(&ann, &paid, "ann2@guest.example").await.expect(200);
    let sought = json!({"booking_number": paid["booking_number"], "email": "nobody@guest.example"});
    while anyone.post("/v1/reservations/find", &sought).header("x-forwarded-for", from).await.status == 204 {}
    assert_eq!(change_email(&ann, &paid, "ann3@guest.example").await.status, 429);
    change_email(&ann, &paid, "ann2@guest.example").await.expect(200);
    ann.post(&path(&paid, "links"), &json!({})).await.problem(403, "insufficient-scope");
}

#[tokio::test]
async fn any_page_searches_and_only_the_hotel_s_pages_get_a_token() {
    let (server, inn, other) = open().await;
    let anyone = server.anyone();
    for path in ["/v1/search/hotels?city=Krak%C3%B3w", "/v1/reservations"] {
        let answer = anyone.get(path).header("origin", SITE).await;
        assert_eq!(answer.header("access-control-allow-origin"), "*", "{path}: {}", answer.status);
        assert_eq!(answer.header("access-control-allow-credentials"), "");
    }
    let preflight = anyone.request(Method::OPTIONS, "/v1/guest-tokens").header("origin", SITE);
    let preflight = preflight.header("access-control-request-method", "POST").await.expect(204);
    assert!(preflight.header("access-control-allow-headers").contains("Content-Type"));

    let ask = async |hotel: &str, origin: &str| {
        anyone.post("/v1/guest-tokens", &json!({"hotel_id": hotel})).header("origin", origin).await
    };
    let refused = ask(&inn, SITE).await;
    assert_eq!(refused.header("access-control-allow-origin"), "*");
    assert!(text(&refused.problem(403, "forbidden")["detail"]).contains("website_origins"));

    let (admin, property) = (server.admin().await, format!("/v1/hotels/{inn}"));
    let with_path = json!({"website_origins": [format!("{SITE}/rooms")]});
    admin.patch(&property, &with_path).await.complains_of(400, "invalid-request", "/website_origins/0");
    let saved = admin.patch(&property, &json!({"website_origins": ["https://WWW.inn.example:443/"]})).await;
    assert_eq!(saved.expect(200).json()["website_origins"], json!([SITE]));
    let (inn, other) = (inn.as_str(), other.as_str());
    for (hotel, origin, status) in [
        (inn, SITE, 200),
        (inn, "https://www.inn.example.org", 403),
        (inn, "http://www.inn.example", 403),
        (inn, "null", 403),
        (other, SITE, 403),
        (other, "https://tours.example", 200),
        (other, server.url.as_str(), 200),
        ("htl_00000000000000000000000000", SITE, 404),
    ] {
        assert_eq!(ask(hotel, origin).await.status, status, "{origin}");
    }
    assert_eq!(ask(inn, SITE).await.json()["expires_in"], 3600);

    // Another site's server gets a token, but cannot have its readers' browsers use it, nor that of an account.
    let person = register(&server, "eve@guest.example").await;
    let account = person.signed_in(&server, "reservations:write").await;
    let (guest, partner, elsewhere) =
        (anyone.as_guest(inn).await, server.booker().await, "https://evil.example");
    let hold = json!({"offer": anyone.offer(inn, &stay(), "Saver").await, "guest": {"name": "Eve", "email": person.email}});
    for (caller, origin, relation, status) in [
        (&guest, elsewhere, "cross-site", 403),
        (&account, elsewhere, "cross-site", 403),
        (&guest, SITE, "cross-site", 201),
        (&account, "https://tours.example", "cross-site", 201),
        (&account, "https://alias.example", "same-origin", 201),
        (&partner, elsewhere, "cross-site", 201),
    ] {
        let request = caller.post("/v1/reservations", &hold).header("origin", origin);
        assert_eq!(request.header("sec-fetch-site", relation).await.status, status, "{origin}");
    }
}

#[tokio::test]
async fn an_offer_is_in_the_reader_s_language_and_links_to_the_checkout() {
    let (server, inn, _) = open().await;
    let anyone = server.anyone();
    let first = async |languages: &str| {
        let offers = anyone.get(&format!("/v1/hotels/{inn}/offers?{}", stay().query()));
        let offers = offers.header("accept-language", languages).await.expect(200);
        assert!(offers.headers.get_all("vary").iter().any(|vary| vary == "Accept-Language"));
        offers.json()["items"][0].take()
    };
    for (languages, name) in
        [("de-AT, en;q=0.5", "Doppelzimmer"), ("en, de;q=0.5", "Double"), ("*", "Double")]
    {
        assert_eq!(first(languages).await["room_type_name"], name, "{languages}");
    }
    let offer = first("de").await;
    let checkout = text(&offer["checkout_url"]).strip_prefix(server.url.as_str()).unwrap();
    assert!(anyone.get(checkout).await.expect(200).text().contains("Double, Flexible"));
    let held = server.booker().await.hold(text(&offer["offer"]), "ann@guest.example").await;
    assert_eq!(held["room_type_name"], "Double", "staff reads the hotel's own names");
}

#[tokio::test]
async fn a_hotel_s_own_client_books_and_pays_at_that_hotel_alone() {
    let (server, inn, other) = open().await;
    let scope = "reservations:read reservations:write payments:read payments:write";
    let (admin, clients) = (server.admin().await, format!("/v1/hotels/{inn}/clients"));
    let made = admin.post(&clients, &json!({"name": "Our site", "scope": scope})).await.expect(200).json();
    let own = server.sign_in(text(&made["client_id"]), text(&made["client_secret"])).await;
    let held = try_hold(&own, &inn).await.expect(201).json();
    assert!(text(&held["payment"]["url"]).contains("/pay/"));
    own.settled(own.pay(&held, "pm_card_visa").await).await;
    assert_eq!(own.once(&held, "confirmed").await["source"], "website");
    assert_refused_at(&own, &other).await;

    // An operator's client books everywhere, so the hotel's managers cannot revoke it.
    let agency = server.sign_in_at(scope, &inn).await;
    assert_eq!(try_hold(&agency, &other).await.expect(201).json()["source"], "partner");
    assert_eq!(admin.get(&clients).await.expect(200).json()["items"].as_array().unwrap().len(), 1);

    let (id, secret) = (text(&made["client_id"]), text(&made["client_secret"]));
    admin.patch(&format!("/v1/clients/{id}"), &json!({"hotel_ids": []})).await.expect(200);
    let without_hotel = server.sign_in(id, secret).await;
    for hotel in [&inn, &other] {
        assert_refused_at(&without_hotel, hotel).await;
    }
    server.assert_invariants().await;
}
