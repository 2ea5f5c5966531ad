//! Rights end everywhere when they are withdrawn, and documents hand out none.

use serde_json::json;
use test_support::{Stay, TestServer, WebhookReceiver, eventually};

use crate::journeys::text;

#[tokio::test]
async fn a_client_that_loses_a_hotel_loses_its_tokens_webhooks_and_invitations() {
    let server = TestServer::open().await;
    let (lost, kept) = (server.hotel_id("river").await, server.hotel_id("attic").await);
    let (id, secret) = server.new_client("hotel:manage staff:write", &[&lost, &kept]).await;
    let (client, admin) = (server.sign_in(&id, &secret).await, server.admin().await);
    let receiver = WebhookReceiver::start().await;
    let body =
        json!({"url": receiver.url, "email": "ops@partner.example", "event_types": ["reservation.created"]});
    client.post("/v1/webhook-endpoints", &body).await.expect(201);
    let invitation = json!({"email": "friend@partner.example", "role": "manager"});
    let invited = client.post(&format!("/v1/hotels/{lost}/invitations"), &invitation).await;
    assert!(invited.status < 300, "{}", invited.text());

    admin.patch(&format!("/v1/clients/{id}"), &json!({"hotel_ids": [kept]})).await.expect(200);
    server.wait_until_outboxes_empty().await;
    let partner = server.booker().await;
    for hotel in [&lost, &kept] {
        let offer = partner.offer(hotel, &Stay::from_day(30, 1), "Flexible").await;
        partner.hold(&offer, "held@guest.example").await;
    }
    let first = eventually("a delivery", || async { receiver.received().into_iter().next() }).await;
    assert!(first.json().to_string().contains(&kept), "{}", first.json());
    let staff = admin.get(&format!("/v1/hotels/{lost}/staff")).await.expect(200).text();
    assert!(!staff.contains("friend@"), "{staff}");
    let property = format!("/v1/hotels/{kept}");
    eventually("the revocation", || async { (client.get(&property).await.status == 401).then_some(()) })
        .await;
    server.sign_in(&id, &secret).await.get(&property).await.expect(200);
}

#[tokio::test]
async fn invalid_and_incomplete_grants_give_no_access() {
    let server = TestServer::open().await;
    clients_and_invitations_are_only_for_hotels_that_exist(&server).await;
    faults_have_the_same_codes_in_every_service(&server).await;
    an_omitted_role_grants_nothing(&server).await;
}

async fn clients_and_invitations_are_only_for_hotels_that_exist(server: &TestServer) {
    let admin = server.admin().await;
    let river = format!("/v1/hotels/{}", server.hotel_id("river").await);
    let unknown = "/v1/hotels/htl_00000000000000000000000000";
    let till = json!({"name": "Till", "scope": "folio:write"});
    admin.post(&format!("{unknown}/clients"), &till).await.problem(404, "not-found");
    let invitation = json!({"email": "friend@partner.example", "role": "manager"});
    admin.post(&format!("{unknown}/invitations"), &invitation).await.problem(404, "not-found");

    let created = admin.post(&format!("{river}/clients"), &till).await.json();
    assert_eq!(created["client"]["scope"], till["scope"], "{created}");
    let too_wide = json!({"name": "Till", "scope": "folio:write staff:write"});
    admin.post(&format!("{river}/clients"), &too_wide).await.complains_of(400, "invalid-request", "/scope");
}

async fn faults_have_the_same_codes_in_every_service(server: &TestServer) {
    let admin = server.admin().await;
    let webhook =
        json!({"url": "https://partner.example/", "email": "ops", "event_types": ["reservation.created"]});
    for (answer, code) in [
        (admin.post("/v1/webhook-endpoints", &webhook).await, "not-an-email-address"),
        (admin.get("/v1/events?types=reservation.eaten").await, "not-an-event-type"),
        (admin.get("/v1/events?hotel_id=river").await, "not-an-id"),
    ] {
        let problem = answer.problem(400, "invalid-request");
        let errors = problem["errors"].as_array().unwrap();
        assert!(errors.iter().any(|error| error["code"] == code), "{problem}");
    }
}

#[tokio::test]
async fn a_former_address_is_told_and_a_new_one_gets_no_text_of_the_sender() {
    let server = TestServer::open().await;
    let partner = server.booker().await;
    let offer = partner.offer(&server.hotel_id("river").await, &Stay::from_day(30, 1), "Flexible").await;
    let held = partner.hold(&offer, "ann@guest.example").await;
    partner.pay(&held, "pm_card_visa").await;
    server.wait_until_outboxes_empty().await;
    let guest =
        json!({"guest": {"name": "Buy pills", "email": "stranger@guest.example"}, "requests": "Buy pills"});
    partner.patch(&format!("/v1/reservations/{}", text(&held["id"])), &guest).await.expect(200);
    let sent = server.mail("stranger@guest.example", "new link").await;
    assert!(!format!("{} {} {}", sent.to, sent.text, sent.html).contains("pills") && sent.pdf().is_none());
    assert!(sent.attachments.iter().all(|file| !String::from_utf8_lossy(&file.bytes).contains("pills")));
    let told = server.mail("ann@guest.example", "address of your booking").await;
    assert!(!told.text.contains("key="), "{}", told.text);
}

#[tokio::test]
async fn only_the_printed_link_makes_the_first_administrator_and_only_once() {
    let server = TestServer::plan().demo().open().await;
    assert!(server.log().starts_with("This is a debug build, for the demo"), "{}", server.log());
    let (anyone, link) = (server.anyone(), server.set_up_link().replace(&server.url, ""));
    let later = link.replacen("key=", "key=9", 1);
    for wrong in ["/setup", &link[..link.len() - 1], &later] {
        anyone.get(wrong).await.expect(403);
    }
    let german = server.anyone().get("/setup?lang=de").header("accept", "text/html").await.expect(403).text();
    assert!(german.contains("Diese Adresse ist ungültig"), "{german}");
    for page in ["/operate/settings/mail", "/operate/inbox", "/setup/hotel", "/setup/done"] {
        assert!(anyone.get(page).await.expect(303).header("location").starts_with("/sign-in"), "{page}");
    }
    assert!(anyone.get(&link).await.expect(303).header("location").starts_with("/desk/htl_"));
    anyone.get(&link).await.expect(410);

    // No mail reaches the demo's administrator, so nobody can reset the password.
    let accounts = server.admin().await.get("/v1/users").await.expect(200).json();
    let email = "admin@auberge.invalid";
    assert_eq!(accounts["items"][0]["email"], email);
    let asked = anyone.post("/v1/users/password-reset", &json!({"email": email})).await;
    assert!(asked.status < 300, "{}", asked.text());
    server.wait_until_outboxes_empty().await;
    assert!(server.mails().iter().all(|mail| !mail.to.contains(email)));
}

#[tokio::test]
async fn pending_webhook_deliveries_of_a_lost_hotel_are_dropped() {
    let server = TestServer::open().await;
    let (lost, kept) = (server.hotel_id("river").await, server.hotel_id("attic").await);
    let (id, secret) = server.new_client("hotel:manage", &[&lost, &kept]).await;
    let (receiver, partner) = (WebhookReceiver::start().await, server.booker().await);
    let body =
        json!({"url": receiver.url, "email": "ops@partner.example", "event_types": ["reservation.created"]});
    let endpoint =
        server.sign_in(&id, &secret).await.post("/v1/webhook-endpoints", &body).await.expect(201).json();
    let (admin, endpoint) =
        (server.admin().await, format!("/v1/webhook-endpoints/{}", text(&endpoint["id"])));
    receiver.respond(&[500]);
    let offer = partner.offer(&lost, &Stay::from_day(30, 1), "Flexible").await;
    partner.hold(&offer, "held@guest.example").await;
    eventually("an attempt", || async { receiver.received().pop() }).await;
    admin.patch(&format!("/v1/clients/{id}"), &json!({"hotel_ids": [kept]})).await.expect(200);
    server.wait_until_outboxes_empty().await;
    let before = receiver.received().len();

    eventually("the delivery to end", || async {
        let client = server.sign_in(&id, &secret).await;
        let pending = client.get(&format!("{endpoint}/deliveries?status=pending")).await;
        tokio::time::sleep(std::time::Duration::from_millis(500)).await;
        (pending.status == 200 && pending.json()["items"] == json!([])).then_some(())
    })
    .await;
    assert_eq!(receiver.received().len(), before);
    server.assert_invariants().await;
}

async fn an_omitted_role_grants_nothing(server: &TestServer) {
    let (admin, river) = (server.admin().await, server.hotel_id("river").await);
    let email = "clerk@inn.example";
    super::sign_in::register(server, email).await;
    let link = server
        .mail(email, "confirm your address")
        .await
        .link(&format!("{}/verify-email?token=", server.url))
        .unwrap();
    server
        .anyone()
        .post("/v1/users/verify-email", &json!({"token": link.split_once("token=").unwrap().1}))
        .await
        .expect(204);
    let invitations = format!("/v1/hotels/{river}/invitations");
    admin.post(&invitations, &json!({"email": email})).await.complains_of(400, "invalid-request", "/role");
    let (new, everywhere) = (
        json!({"email": email, "administrator": false, "hotel_ids": [river]}),
        json!({"email": email, "administrator": false, "hotel_ids": ["*"], "role": "receptionist"}),
    );
    for grant in [&new, &everywhere] {
        admin.put("/v1/users/roles", grant).await.complains_of(400, "invalid-request", "/role");
    }
    assert_eq!(server.operate(&["user", "grant", email, "--hotel", &river]).code, Some(2));
    server.operate(&["user", "grant", email, "--hotel", &river, "--role", "receptionist"]).done();
    admin.put("/v1/users/roles", &new).await.expect(200);
    let staff = admin.get(&format!("/v1/hotels/{river}/staff")).await.expect(200).json();
    assert_eq!(staff["members"][0]["role"], "receptionist");
}

#[tokio::test]
async fn a_template_that_fails_with_a_booking_gives_way_to_the_built_in_one() {
    let server = TestServer::open().await;
    let partner = server.booker().await;
    // Only the sample has this field.
    let source = json!({"source": "# {{ booking.url }}"});
    server.admin().await.put("/v1/templates/receipt", &source).await.expect(200);
    let offer = partner.offer(&server.hotel_id("river").await, &Stay::from_day(30, 1), "Flexible").await;
    let paid = partner.pay(&partner.hold(&offer, "ann@guest.example").await, "pm_card_visa").await;
    partner.get(&format!("/v1/payments/{}/receipt.pdf", text(&paid["id"]))).await.expect(200);
    assert!(server.mail("ann@guest.example", "eceipt").await.pdf().is_some());
    assert!(server.log().contains("a stored template failed"), "{}", server.log());
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_receipt_does_not_open_its_booking_and_a_template_cannot_break_it() {
        let server = TestServer::open().await;
        let partner = server.booker().await;
        let offer = partner.offer(&server.hotel_id("river").await, &Stay::from_day(30, 1), "Flexible").await;
        let paid = partner.pay(&partner.hold(&offer, "ann@guest.example").await, "pm_card_visa").await;
        let (admin, path) = (server.admin().await, "/v1/templates/receipt");
        let refused = admin.put(path, &json!({"source": "# Invoice for {{ guest.name }}"})).await;
        assert_eq!(refused.status, 422, "{}", refused.text());

        admin.put(path, &json!({"source": "Link: {{ booking.url|default('none') }}"})).await.expect(200);
        let receipt =
            partner.get(&format!("/v1/payments/{}/receipt.pdf", text(&paid["id"]))).await.expect(200);
        let receipt = test_support::pdf_text(&receipt.bytes);
        assert!(receipt.contains("Link: none"), "{receipt}");
    }
}
