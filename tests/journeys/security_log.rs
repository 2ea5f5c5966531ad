//! The security log: every service reports to it, and only administrators read it.

use serde_json::{Value, json};
use test_support::{Caller, Stay, TestServer, eventually};

use crate::journeys::sign_in::Person;
use crate::journeys::text;

/// All entries that pass a filter, oldest first, read in small pages.
async fn entries(admin: &Caller, filter: &str) -> Vec<Value> {
    let (mut found, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = admin.get(&format!("/v1/security-log?limit=4{filter}{cursor}")).await.expect(200).json();
        found.extend(page["items"].as_array().unwrap().iter().cloned());
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    assert!(found.is_sorted_by(|one, next| text(&one["id"]) > text(&next["id"])), "newest first: {found:?}");
    found.reverse();
    found
}

/// Sorted, because entries of different services arrive in any order.
fn kinds(entries: &[Value]) -> Vec<&str> {
    let mut kinds: Vec<&str> = entries.iter().map(|entry| text(&entry["kind"])).collect();
    kinds.sort_unstable();
    kinds
}

#[tokio::test]
async fn the_security_log_shows_who_did_what_with_ids_only() {
    let server = TestServer::open().await;
    let (anyone, admin, river) = (server.anyone(), server.admin().await, server.hotel_id("river").await);

    // An account is guessed at, signs in, changes its password and gets a role.
    let ada = Person::new("ada@guest.example", "correct horse battery");
    let account = json!({"email": ada.email, "password": ada.password, "name": "Lovelace"});
    anyone.post("/v1/users", &account).await.expect(201);
    let link =
        server.mail(&ada.email, "confirm your address").await.link(&format!("{}/verify-email", server.url));
    let token = json!({"token": link.unwrap().split_once("token=").unwrap().1});
    anyone.post("/v1/users/verify-email", &token).await.expect(204);
    for email in [&ada.email, &ada.email, "nobody@guest.example"] {
        assert!(Person::new(email, "a wrong guess").try_sign_in(&server, "profile").await.is_none());
    }
    let me = ada.signed_in(&server, "profile").await;
    let change = json!({"password": ada.password, "new_password": "another good one"});
    let user = me.put("/v1/users/me/password", &change).await.expect(200).json();
    let user = text(&user["id"]);
    admin
        .put(
            "/v1/users/roles",
            &json!({"email": ada.email, "administrator": false, "hotel_ids": [river], "role": "manager"}),
        )
        .await
        .expect(200);

    // A client invites staff and refunds, and is then changed and revoked.
    let (client, secret) = server.new_client("hotel:manage staff:write cluster:read", &[&river]).await;
    let (staff, booker) = (server.sign_in(&client, &secret).await, server.booker().await);
    staff.get("/v1/security-log").await.problem(403, "insufficient-scope");
    let invitation = json!({"email": "grace@guest.example", "role": "receptionist"});
    staff.post(&format!("/v1/hotels/{river}/invitations"), &invitation).await.expect(201);
    let held = booker.hold(&booker.offer(&river, &Stay::from_day(40, 1), "Flexible").await, &ada.email).await;
    let payment = booker.settled(booker.pay(&held, "pm_card_visa").await).await;
    let refunds = format!("/v1/payments/{}/refunds", text(&payment["id"]));
    let all = json!({"reason": "The wrong card", "beyond_credit": "due_again"});
    let refund = staff.post(&refunds, &all).await.expect(201).json();
    let path = format!("/v1/clients/{client}");
    admin.patch(&path, &json!({"name": "Night desk"})).await.expect(200);
    admin.post(&format!("{path}/secret"), &json!({})).await.expect(200);
    assert_eq!(admin.delete(&path).await.status / 100, 2);

    let backup = admin.post("/v1/cluster/backups", &json!({})).await.expect(202).json();
    let archive = format!("/v1/cluster/backups/{}/archive", text(&backup["id"]));
    eventually("the backup", || async { (admin.get(&archive).await.status == 200).then_some(()) }).await;
    server.wait_until_outboxes_empty().await;

    let about = entries(&admin, &format!("&user_id={user}")).await;
    assert_eq!(
        kinds(&about),
        ["consent.granted", "password.changed", "role.granted", "sign_in.failed", "sign_in.succeeded"]
    );
    let by_user = entries(&admin, &format!("&actor={user}")).await;
    assert_eq!(kinds(&by_user), ["consent.granted", "password.changed", "sign_in.succeeded"]);
    assert_eq!(admin.get(&format!("/v1/users/{user}")).await.expect(200).json()["email"], ada.email);
    let failures = entries(&admin, "&kind=sign_in.failed").await;
    let failures: Vec<_> = failures
        .iter()
        .map(|entry| json!([entry["actor"], entry["user_id"], entry["occurrences"]]))
        .collect();
    assert_eq!(failures, [json!([null, user, 2]), json!([null, null, 1])]);
    let role = &entries(&admin, &format!("&kind=role.granted&user_id={user}")).await[0];
    assert_eq!(json!([role["actor"], role["role"], role["hotel_id"]]), json!(["admin", "manager", river]));

    let by_client = entries(&admin, &format!("&actor={client}")).await;
    assert_eq!(kinds(&by_client), ["invitation.created", "refund.created"]);
    assert!(by_client.iter().any(|entry| entry["refund_id"] == refund["id"] && entry["hotel_id"] == river));
    let by_admin = entries(&admin, "&actor=admin").await;
    let with = |member: &str, id: &str| {
        by_admin.iter().filter(|entry| entry[member] == id).cloned().collect::<Vec<_>>()
    };
    assert_eq!(
        kinds(&with("client_id", &client)),
        ["client.created", "client.revoked", "client.secret_rotated", "client.updated"]
    );
    assert_eq!(kinds(&with("backup_id", text(&backup["id"]))), ["backup.created", "backup.downloaded"]);

    let all = json!(entries(&admin, "").await).to_string();
    for typed in ["@", "Lovelace", "Noise", "Night desk", "wrong guess"] {
        assert!(!all.contains(typed), "{typed} is in {all}");
    }
    admin.get("/v1/security-log?kind=nonsense").await.complains_of(400, "invalid-request", "/kind");
    server.assert_invariants().await;
}
