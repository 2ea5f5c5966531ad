//! Rotation of the cluster key on one machine.

use serde_json::json;
use test_support::{Stay, TestServer, WebhookReceiver, eventually};

use crate::journeys::events::is_signed;
use crate::journeys::text;

/// The value of the only parameter of the link in a mail.
async fn mailed(server: &TestServer, to: &str, subject: &str, path: &str) -> String {
    let link = server.mail(to, subject).await.link(&format!("{}{path}", server.url)).expect("a link");
    link.rsplit('=').next().unwrap().to_owned()
}

/// Takes a step of a rotation, and restarts the server.
async fn step(server: &mut TestServer, arguments: &[&str]) {
    server.auberge(&[&["keys", "cluster"], arguments].concat()).done();
    server.stop();
    server.start().await;
}

#[tokio::test]
async fn links_and_backups_outlast_a_rotation_and_a_retired_key_grants_nothing() {
    let mut server = TestServer::open().await;
    let path = |name: &str| server.path().join(name).display().to_string();
    let (old_data, before, after) = (path("old"), path("before.backup"), path("after.backup"));
    let (key, old_key) = (server.data.join("cluster.key").display().to_string(), path("old/cluster.key"));
    let restored = path("restored");
    std::fs::create_dir(&old_data).unwrap();
    std::fs::copy(&key, &old_key).unwrap();
    let refused = server.auberge(&["keys", "cluster", "retire", &key]).refused();
    assert!(refused.contains("rotate first"), "{refused}");

    // Under the old key: a booking link, links for two accounts, a webhook secret and a backup.
    let (anyone, partner, receiver) =
        (server.anyone(), server.booker().await, WebhookReceiver::start().await);
    let offer = partner.offer(&server.hotel_id("river").await, &Stay::from_day(30, 1), "Flexible").await;
    let held = partner.hold(&offer, "eve@guest.example").await;
    partner.pay(&held, "pm_card_visa").await;
    let tag = mailed(&server, "eve@guest.example", "confirmed", "/bookings/").await;
    let booking = format!("/v1/reservations/{}?key={tag}", text(&held["id"]));
    let mut links = Vec::new();
    for email in ["ann@guest.example", "bob@guest.example"] {
        let account = json!({"email": email, "password": "a long sentence", "name": "Guest"});
        anyone.post("/v1/users", &account).await.expect(201);
        anyone.post("/v1/users/password-reset", &json!({"email": email})).await.expect(204);
        let verify = mailed(&server, email, "confirm your address", "/verify-email").await;
        let reset = mailed(&server, email, "new password", "/reset-password").await;
        links.push([
            ("/v1/users/verify-email", json!({"token": verify})),
            ("/v1/users/password-reset/confirm", json!({"token": reset, "password": "another good one"})),
        ]);
    }
    let endpoint = json!({"url": receiver.url, "email": "ops@partner.example", "event_types": ["reservation.cancelled"]});
    let endpoint = partner.post("/v1/webhook-endpoints", &endpoint).await.expect(201).json();
    server.operate(&["backup", "create", &before]).done();

    step(&mut server, &["rotate", &key]).await;
    anyone.get(&booking).await.expect(200);
    for (path, body) in &links[0] {
        anyone.post(path, body).await.expect(204);
    }
    server.operate(&["backup", "create", &after]).done();
    let refused = server.auberge(&["backup", "verify", &after, "--key", &old_key]).refused();
    assert!(refused.contains("before a rotation"), "{refused}");

    step(&mut server, &["retire", &key, "--keep-booking-links"]).await;
    anyone.get(&booking).await.expect(200);
    for (path, body) in &links[1] {
        anyone.post(path, body).await.problem(410, "bad-link");
    }
    server.auberge(&["admin", "recover", "--data", &old_data, "--url", &server.url]).refused();

    step(&mut server, &["retire", &key]).await;
    anyone.get(&booking).await.problem(404, "not-found");
    // The signing key in the store was sealed with the retired key, and the webhook's secret is derived from it.
    server.admin().await.get("/v1/clients").await.expect(200);
    partner
        .post(&format!("/v1/webhook-endpoints/{}/test", text(&endpoint["id"])), &json!({}))
        .await
        .expect(202);
    let delivery = eventually("the delivery", || async { receiver.received().pop() }).await;
    assert!(is_signed(&delivery, &endpoint["secret"]));
    server.auberge(&["backup", "verify", &after, "--key", &key]).done();
    server.auberge(&["restore", &before, "--key", &key, "--data", &restored]).done();
    server.assert_invariants().await;

    // The old file would not open what was stored since.
    server.stop();
    std::fs::remove_file(server.data.join("cluster-copy.key")).unwrap();
    std::fs::copy(&old_key, &key).unwrap();
    let why = server.try_start().await.unwrap_err();
    assert!(why.contains("as it was after the last rotation"), "{why}");
}
