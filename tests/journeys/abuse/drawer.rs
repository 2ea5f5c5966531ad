//! A thief at the desk: money that leaves the drawer, free stays, a borrowed name, and the log in which a manager finds them.

use contracts::scope;
use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, WallClock, hotel};

use crate::journeys::sign_in::{Person, Session, register, submit, verify};
use crate::journeys::text;

fn zloty(amount: i64) -> Value {
    json!({"amount": amount * 100, "currency": "PLN"})
}

fn cash(kind: &str, amount: i64) -> Value {
    json!({"kind": kind, "amount": amount * 100, "reason": "Flowers"})
}

fn all_scopes() -> String {
    [&scope::OF_GUESTS[..], &scope::OF_HOTEL].concat().join(" ")
}

/// A new member of staff with this name.
async fn hire(server: &TestServer, hotel: &str, name: &str, role: &str) -> Person {
    let person = register(server, &format!("{}@inn.example", name.to_lowercase())).await;
    verify(server, &person).await;
    person.signed_in(server, "profile").await.patch("/v1/users/me", &json!({"name": name})).await.expect(200);
    let roles = json!({"email": person.email, "administrator": false, "hotel_ids": [hotel], "role": role});
    server.admin().await.put("/v1/users/roles", &roles).await.expect(200);
    person
}

/// The amounts of one kind in a hotel's log, in złoty, oldest first.
async fn logged(reader: &Caller, property: &str, kind: &str) -> Vec<i64> {
    let log = reader.get(&format!("{property}/security-log?kind={kind}")).await.expect(200).json();
    let entries = log["items"].as_array().unwrap().iter().rev();
    entries.map(|entry| entry["amount"].as_i64().unwrap() / 100).collect()
}

#[tokio::test]
async fn a_manager_finds_who_paid_out_although_he_took_another_name_and_closed_his_account() {
    let hotels = vec![hotel("inn", "Inn", 4), hotel("other", "Other", 4)];
    let server = TestServer::plan().hotels(hotels).open().await;
    let (id, other) = (server.hotel_id("inn").await, server.hotel_id("other").await);
    let [property, foreign] = [&id, &other].map(|id| format!("/v1/hotels/{id}"));
    let (tom, maria) =
        (hire(&server, &id, "Tom", "receptionist").await, hire(&server, &id, "Maria", "manager").await);
    let (thief, manager) =
        (tom.signed_in(&server, &all_scopes()).await, maria.signed_in(&server, &all_scopes()).await);
    let mut cookie = String::new();
    let credentials = [("email", &*maria.email), ("password", &*maria.password)];
    submit(&server, &mut cookie, ["/sign-in"; 2], &credentials).await;
    let page = async |query: &str| {
        let request = server.anyone().get(&format!("/desk/{id}/security{query}")).header("cookie", &cookie);
        request.await.expect(200).text()
    };
    let admin = server.admin().await;
    for (caller, of, amount) in [(&thief, &property, 400), (&admin, &foreign, 777)] {
        for kind in ["cash_in", "payout"] {
            caller.post(&format!("{of}/cash-book/entries"), &cash(kind, amount)).await.expect(201);
        }
    }
    thief.get(&format!("{property}/security-log")).await.problem(403, "insufficient-scope");
    thief.patch("/v1/users/me", &json!({"name": "Maria"})).await.expect(200);
    thief.delete("/v1/users/me").json(&json!({"password": tom.password})).await.expect(204);
    server.wait_until_outboxes_empty().await;

    let book = manager.get(&format!("{property}/cash-book/entries")).await.expect(200).json();
    let names: Vec<_> =
        book["items"].as_array().unwrap().iter().map(|entry| text(&entry["by_name"])).collect();
    assert_eq!(names, ["Tom", "Tom"]);
    assert_eq!(logged(&manager, &property, "cash.paid_out").await, [400]);
    for path in [format!("{foreign}/security-log"), "/v1/security-log".to_owned()] {
        manager.get(&path).await.problem(403, "insufficient-scope");
    }
    let shown = page("?kind=cash.paid_out").await;
    assert!(shown.contains("<bdi>Tom</bdi>") && shown.contains("400.00"), "{shown}");
    admin.post(&format!("{property}/cash-book/entries"), &cash("cash_in", 5)).await.expect(201);
    admin.post(&format!("{property}/cash-book/entries"), &cash("payout", 5)).await.expect(201);
    server.wait_until_outboxes_empty().await;
    let all = page("").await;
    assert!(all.contains("The operator’s API client") && !all.contains("777.00"), "{all}");
    assert!(page("?kind=sale.reversed").await.contains("No entry matches"));
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn no_cash_leaves_the_drawer_and_no_stay_is_given_away_without_a_recent_sign_in() {
        let clock = WallClock::right();
        let mut inn = hotel("inn", "Inn", 4);
        inn["taxes"] = json!([]);
        let mut server = TestServer::plan().hotels(vec![inn]).variables(clock.variables()).open().await;
        let id = server.hotel_id("inn").await;
        let property = format!("/v1/hotels/{id}");
        let entries = format!("{property}/cash-book/entries");
        let tom = hire(&server, &id, "Tom", "receptionist").await;
        let mut session = Session::begin(&server, &tom, &all_scopes()).await;
        server.stop();
        clock.shift("+11m");
        server.start().await;

        // Money that comes in, and a normal count, ask for nothing.
        let (stale, admin) = (session.refreshed(&server).await, server.admin().await);
        let float = stale.post(&entries, &cash("cash_in", 2_000)).await.expect(201).json();
        stale.post(&entries, &cash("count", 1_999)).await.expect(201);
        let acme = json!({"name": "Acme", "address": "Rynek 1", "city": "Opole", "country": "PL"});
        let acme = admin.post(&format!("{property}/companies"), &acme).await.expect(201).json();
        let account = format!("{property}/companies/{}", text(&acme["id"]));
        let payment = json!({"amount": 90_000, "payment_method": "cash"});
        let payment = admin.post(&format!("{account}/payments"), &payment).await.expect(201).json();
        let offer = admin.offer(&id, &Stay::from_day(30, 2), "Flexible").await;
        let free = json!({"offer": offer, "guest": {"name": "A friend"}, "payment_mode": "at_hotel", "agreed_price": zloty(0)});
        let offer = admin.offer(&id, &Stay::from_day(40, 2), "Flexible").await;
        let unpaid = json!({"offer": offer, "guest": {"name": "A guest"}, "payment_mode": "at_hotel"});
        let unpaid = stale.post(&format!("{property}/reservations"), &unpaid).await.expect(201).json();
        let portal = format!("/v1/reservations/{}/portal", text(&unpaid["id"]));
        let collected = json!({"channel": "Booking.com", "external_id": "4001", "collected": zloty(50)});
        stale.put(&portal, &collected).await.problem(403, "stale-sign-in");
        admin.put(&portal, &collected).await.expect(200);
        let takes = [
            (entries.clone(), cash("payout", 400)),
            (entries.clone(), cash("cash_out", 50)),
            (
                format!("{account}/entries/{}/reverse", payment["entry_number"]),
                json!({"reason": "Entered twice"}),
            ),
            (entries.clone(), cash("count", 49)),
            (format!("{property}/reservations"), free),
        ];
        for (path, body) in &takes {
            stale.post(path, body).await.problem(403, "stale-sign-in");
        }
        stale
            .post(&format!("{entries}/{}/reverse", float["entry_number"]), &json!({}))
            .await
            .problem(403, "stale-sign-in");

        // A client has no sign-in, and is logged all the same.
        for (path, body) in &takes {
            let answer = admin.post(path, body).await;
            assert!(answer.status < 300, "{path}: {}", answer.text());
        }
        server.wait_until_outboxes_empty().await;
        assert_eq!(logged(&admin, &property, "cash.paid_out").await, [400, 50, 900]);
        assert_eq!(logged(&admin, &property, "cash.short").await, [1, 1_500]);
        assert_eq!(logged(&admin, &property, "payment.voided").await, [900]);
        assert_eq!(logged(&admin, &property, "portal.collected").await, [50]);
        assert_eq!(logged(&admin, &property, "price.lowered").await.len(), 1);
        server.assert_invariants().await;
    }
}
