//! Mails in the hotel's name: to strangers from a browser that was left signed in, and with the door code to anybody who books.

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, WallClock, day, hotel};

use crate::journeys::privacy::path;
use crate::journeys::sign_in::{Session, register, verify};
use crate::journeys::text;

async fn logged(admin: &Caller, kind: &str) -> usize {
    let log = admin.get(&format!("/v1/security-log?limit=100&kind={kind}")).await.expect(200).json();
    log["items"].as_array().unwrap().len()
}

#[tokio::test]
async fn a_visitor_who_books_without_a_card_gets_the_door_code_only_from_staff() {
    let mut inn = hotel("inn", "Inn", 12);
    inn["room_types"][0]["rate_plans"][0]["payment"] = json!({"due": "at_hotel"});
    let server = TestServer::plan().hotels(vec![inn]).open().await;
    let (admin, id) = (server.admin().await, server.hotel_id("inn").await);
    let property = format!("/v1/hotels/{id}");
    // The text goes wherever the settings suggest the key's place.
    let secret = "The key is behind the geraniums.";
    let texts = |field: &str| json!({"mail_texts": [{"language": "en", field: secret}]});
    if admin.patch(&property, &texts("keys")).await.status != 200 {
        admin.patch(&property, &texts("before_arrival")).await.expect(200);
    }
    let visitor = register(&server, "visitor@guest.example").await;
    verify(&server, &visitor).await;
    let guest = visitor.signed_in(&server, "reservations:read reservations:write").await;
    admin
        .post("/v1/test-clocks", &json!({"hotel_id": id, "now": format!("{}T12:00:00Z", day(3))}))
        .await
        .expect(201);
    let held = guest.hold(&guest.offer(&id, &Stay::from_day(3, 1), "Flexible").await, &visitor.email).await;
    let booked = guest.post(&path(&held, "/confirm"), &json!({})).await.expect(200).json();
    server.mail(&visitor.email, "is confirmed").await;
    server.wait_until_outboxes_empty().await;
    assert!(server.mails().iter().all(|mail| !mail.text.contains(secret)), "the key's place was mailed");
    let public = server.anyone().get(&format!("/v1/search/hotels/{id}")).await.text();
    assert!(!public.contains(secret) && !booked.to_string().contains(secret));

    let is_task = async || {
        let audit = admin.get(&format!("{property}/night-audit")).await.expect(200).json();
        audit["tasks"].as_array().unwrap().iter().any(|task: &Value| text(&task["kind"]) == "keys_withheld")
    };
    assert!(is_task().await);
    guest.post(&path(&held, "/send-keys"), &json!({})).await.expect(403);
    admin.post(&path(&held, "/send-keys"), &json!({})).await.expect(204);
    assert!(server.mail(&visitor.email, "Your keys").await.text.contains(secret));
    assert!(!is_task().await);
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_stale_sign_in_neither_mails_many_strangers_nor_changes_what_guests_get() {
        let clock = WallClock::right();
        let mut server = TestServer::plan().variables(clock.variables()).open().await;
        let owner = register(&server, "owner@inn.example").await;
        verify(&server, &owner).await;
        server.operate(&["user", "grant", &owner.email, "--administrator"]).done();
        let scope = "hotel:manage reservations:read";
        let mut session = Session::begin(&server, &owner, scope).await;
        let (admin, river) = (server.admin().await, server.hotel_id("river").await);
        let property = format!("/v1/hotels/{river}");
        let offer = admin.offer(&river, &Stay::from_day(30, 1), "Flexible").await;
        let booking = json!({"offer": offer, "guest": {"name": "Ola"}, "payment_mode": "at_hotel"});
        let booked = admin.post(&format!("{property}/reservations"), &booking).await.expect(201).json();
        server.stop();
        clock.shift("+11m");
        server.start().await;

        let stale = session.refreshed(&server).await;
        let messages = path(&booked, "/messages");
        let fraud = "Pay at https://evil.example";
        let letter = |nth: u32| json!({"email": format!("stranger{nth}@guest.example"), "subject": "Pay now", "text": fraud});
        for nth in 0..20 {
            stale.post(&messages, &letter(nth)).await.expect(201);
        }
        let texts = json!({"mail_texts": [{"language": "en", "on_confirmation": fraud}]});
        let replies = json!({"email": "thief@evil.example"});
        let statuses = [
            stale.post(&messages, &letter(20)).await.status,
            stale.patch(&property, &texts).await.status,
            stale.patch(&property, &replies).await.status,
        ];
        assert_eq!(statuses.map(|status| status == 403), [true; 3], "{statuses:?}");

        let recent = owner.signed_in(&server, scope).await;
        recent.post(&messages, &letter(20)).await.expect(201);
        recent.patch(&property, &replies).await.expect(200);
        for told in ["owner@inn.example", "desk@hotel.example"] {
            server.mail(told, "were changed").await;
        }
        server.wait_until_outboxes_empty().await;
        let admin = server.admin().await;
        assert_eq!((logged(&admin, "mails.sent").await, logged(&admin, "guest_texts.changed").await), (1, 1));
    }
}
