//! Erasure and the addresses around an account: former, pending and unverified ones.

use std::path::PathBuf;

use serde_json::json;
use test_support::{Caller, TestServer};

use crate::journeys::privacy::{EMAIL, NAME, book, files_with_traces, path, stores_with_traces};
use crate::journeys::sign_in::{Person, submit};

const OTHER: &str = "ann@guest.example";
const PASSWORD: &str = "a long sentence";

async fn register(server: &TestServer, email: &str) -> Caller {
    let account = json!({"email": email, "password": PASSWORD, "name": "Ann"});
    server.anyone().post("/v1/users", &account).await.expect(201);
    Person::new(email, PASSWORD).signed_in(server, "profile").await
}

async fn request_address(server: &TestServer, user: &Caller, email: &str) {
    user.put("/v1/users/me/email", &json!({"email": email, "password": PASSWORD})).await.expect(200);
    server.wait_until_outboxes_empty().await;
}

async fn erase_without_trace(mut server: TestServer, email: &str) {
    server.wait_until_outboxes_empty().await;
    server.operate(&["privacy", "erase", email, "--now"]).done();
    assert_eq!(files_with_traces(&server.data), [] as [PathBuf; 0]);
    server.assert_invariants().await;
    server.stop();
    assert_eq!(stores_with_traces(&server.data), [""; 0]);
}

#[tokio::test]
async fn mails_to_a_former_address_are_erased_with_the_account() {
    let server = TestServer::open().await;
    let user = register(&server, EMAIL).await;
    let again = json!({"email": EMAIL, "password": PASSWORD, "name": "Ann"});
    server.anyone().post("/v1/users", &again).await.expect(201);
    request_address(&server, &user, OTHER).await;
    let link = server.mail(OTHER, "").await.link(&format!("{}/verify-email", server.url)).unwrap();
    let token = json!({"token": link.split_once("token=").unwrap().1});
    server.anyone().post("/v1/users/verify-email", &token).await.expect(204);
    erase_without_trace(server, OTHER).await;
}

#[tokio::test]
async fn a_closed_account_leaves_no_mail_to_its_pending_address() {
    let server = TestServer::open().await;
    let user = register(&server, OTHER).await;
    request_address(&server, &user, EMAIL).await;
    user.delete("/v1/users/me").json(&json!({"password": PASSWORD})).await.expect(204);
    server.mail(OTHER, "closed").await;
    erase_without_trace(server, OTHER).await;
}

#[tokio::test]
async fn an_address_that_another_account_has_requested_is_erased() {
    let server = TestServer::open().await;
    let user = register(&server, OTHER).await;
    request_address(&server, &user, EMAIL).await;
    // Its stored reply has the pending address too.
    user.patch("/v1/users/me", &json!({"name": "Anna"})).key("rename").await.expect(200);
    let export =
        server.admin().await.post("/v1/privacy/exports", &json!({"email": EMAIL})).await.expect(200).json();
    erase_without_trace(server, EMAIL).await;
    assert_eq!(export["is_pending_address"], true);
}

#[tokio::test]
async fn an_unverified_account_erases_only_its_own_mails() {
    let server = TestServer::open().await;
    book(&server.booker().await, &server.hotel_id("river").await, 30, json!({})).await;
    server.wait_until_outboxes_empty().await;
    let mails = || server.mails().iter().filter(|mail| mail.to.contains(EMAIL)).count();
    let of_booking = mails();
    register(&server, EMAIL).await;
    server.wait_until_outboxes_empty().await;

    let mut cookie = String::new();
    let credentials = [("email", EMAIL), ("password", PASSWORD)];
    submit(&server, &mut cookie, ["/sign-in"; 2], &credentials).await;
    submit(&server, &mut cookie, ["/account/erase"; 2], &credentials[1..]).await;
    server.operate(&["privacy", "erase", "nobody@guest.example", "--now"]).done();
    assert_eq!(mails(), of_booking);
}

#[tokio::test]
async fn an_erased_booking_takes_no_note() {
    let server = TestServer::open().await;
    let (admin, partner) = (server.admin().await, server.booker().await);
    let (booked, _) = book(&partner, &server.hotel_id("river").await, 30, json!({})).await;
    partner.post(&path(&booked, "/cancel"), &json!({})).await.expect(200);
    server.wait_until_outboxes_empty().await;
    server.operate(&["privacy", "erase", EMAIL]).done();
    admin.post(&path(&booked, "/notes"), &json!({"text": NAME})).await.problem(409, "guest-erased");
}
