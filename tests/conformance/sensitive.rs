//! Sends every example with a sign-in that is not recent. The operations that refuse it are in a golden file, and each of them is in
//! the security log when it is allowed. Reads other than exports are sensitive by their content: see `disclosure_pages.rs`.

use contracts::scope;
use serde_json::Value;
use test_support::{Caller, TestServer, WallClock, eventually};

use crate::conformance::operations::operations;
use crate::conformance::scene::{Findings, PASSWORD, Scene, Sender};
use crate::conformance::{golden, goldens};
use crate::journeys::sign_in::{Person, Session};

async fn newest_entry(server: &TestServer, admin: &Caller) -> Value {
    server.wait_until_outboxes_empty().await;
    let log = admin.get("/v1/security-log?limit=20").await.expect(200).json();
    // The reply of any operation can cause one of these.
    let is_own =
        |entry: &&Value| entry["kind"] != "contacts.read" && entry["kind"] != "identity_documents.read";
    log["items"].as_array().unwrap().iter().find(is_own).cloned().unwrap_or_default()
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn what_needs_a_recent_sign_in_is_logged() {
        let clock = WallClock::right();
        let mut scene = Scene::on(TestServer::plan().variables(clock.variables())).await;
        let email = scene.user().await;
        scene.server.operate(&["user", "grant", &email, "--administrator"]).done();
        let person = Person::new(&email, PASSWORD);
        let mut session = Session::begin(&scene.server, &person, &scope::of_administrators().join(" ")).await;
        scene.server.stop();
        clock.shift("+11m");
        scene.server.start().await;

        let (mut found, mut refused) = (Findings::default(), String::new());
        for operation in operations().iter().filter(|one| !one.is_open()) {
            let is_export =
                ["/export/", "books.zip", "backup"].iter().any(|part| operation.path.contains(part));
            if operation.method.is_safe() && !is_export {
                continue;
            }
            // Reads need no particular state.
            let example = if operation.method.is_safe() {
                scene.example(operation).await
            } else {
                scene.arrange(operation).await
            };
            let example = example.unwrap_or_else(|why| panic!("{}: {why}", operation.name));
            // A user's own account has its password instead.
            if example.step.by == Sender::Person {
                continue;
            }
            let answer = example.request(&session.refreshed(&scene.server).await).await;
            if answer.status == 403 && answer.json()["type"] == "/problems/stale-sign-in" {
                refused += &format!("{}\n", operation.name);
                let admin = scene.server.admin().await;
                let before = newest_entry(&scene.server, &admin).await;
                let allowed = example.request(&admin).await;
                if found.expect(operation, allowed.status < 300, "by the administrator's client", &allowed) {
                    // Some entries are written in the background.
                    let logged =
                        || async { (newest_entry(&scene.server, &admin).await != before).then_some(()) };
                    eventually(&format!("{} to be logged", operation.name), logged).await;
                }
            }
            if !operation.method.is_safe() {
                scene.begin();
            }
        }
        found.assert_none();
        golden(&goldens().join("sensitive.txt"), &refused);
    }
}
