//! A full disk, and a directory that cannot be written.

use std::path::Path;
use std::sync::Arc;

use serde_json::json;
use test_support::{ReadOnly, SmallDisk, Stay, TestServer};

use crate::faults::ledger::{Keyed, Marks, Shared};
use crate::faults::shared_bank::SharedBank;
use crate::faults::text;

fn name(path: &Path) -> &str {
    path.to_str().unwrap()
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_full_disk_refuses_and_loses_nothing() {
        let disk = SmallDisk::mount(192);
        let mut server = TestServer::plan().data(disk.place.join("data")).open().await;
        let (id, secret) =
            server.new_client("reservations:read reservations:write payments:read payments:write", &[]).await;
        let partner = server.sign_in(&id, &secret).await;
        let hotel = server.hotel_id("river").await;
        let ledger: Shared = Arc::default();
        let offer = partner.offer(&hotel, &Stay::from_day(30, 1), "Flexible").await;
        let ballast = disk.fill();
        // Sends holds until the server refuses them. Everything acknowledged before must be kept.
        let mut refused = 0;
        for number in 0..400 {
            let key = format!("full-{number}");
            let body = json!({"offer": offer, "guest": {"name": "Full", "email": "full@guest.example"}, "requests": "x".repeat(900)});
            let answer = partner.post("/v1/reservations", &body).key(&key).attempt().await;
            match answer {
                Ok(answer) if answer.status == 201 => {
                    let held = text(&answer.json()["id"]).to_owned();
                    let mut ledger = ledger.lock().unwrap();
                    ledger.reservations.push(held.clone());
                    ledger.keyed.push(Keyed { path: "/v1/reservations", key, body, id: Some(held) });
                }
                // 409: all 200 rooms are held.
                Ok(answer) if answer.status == 409 => break,
                Ok(answer) => {
                    assert_eq!(answer.status, 503, "{}", answer.text());
                    answer.problem(503, "unavailable");
                    refused += 1;
                }
                Err(_) => refused += 1,
            }
            if refused > 3 {
                break;
            }
        }
        println!(
            "{} holds on the full disk, then {refused} refusals",
            ledger.lock().unwrap().reservations.len()
        );
        // Guests still find hotels. If `search` was writing when the log failed, it is opened again first.
        let (anyone, search) = (
            server.anyone(),
            format!("/v1/search/hotels?city=Krak%C3%B3w&{}", Stay::from_day(30, 1).query()),
        );
        let found = test_support::eventually("a search on the full disk", || async {
            Some(anyone.get(&search).await).filter(|answer| answer.status != 503)
        })
        .await
        .expect(200)
        .json();
        assert!(!found["items"].as_array().unwrap().is_empty(), "{found}");
        // The operator frees disk space and restarts the server: nothing is lost, and it serves again.
        server.kill();
        server.start().await;
        let status = server.admin().await.get("/v1/cluster").await.expect(200).json();
        assert!(status["attention"].to_string().contains("disk"), "{status}");
        server.kill();
        std::fs::remove_file(&ballast).unwrap();
        server.start().await;
        let partner = server.sign_in(&id, &secret).await;
        let mut kept = std::mem::take(&mut *ledger.lock().unwrap());
        kept.is_kept(&partner, &server.admin().await, &Marks::default()).await;
        kept.repeats(&partner, 0).await;
        server.wait_until_outboxes_empty().await;
        server.assert_invariants().await;
        server.stop();
    }

    #[tokio::test]
    async fn a_disk_that_was_full_is_used_again_without_a_restart() {
        let disk = SmallDisk::mount(192);
        let server = TestServer::plan().data(disk.place.join("data")).open().await;
        let partner = server.booker().await;
        let hotel = server.hotel_id("river").await;
        let offer = partner.offer(&hotel, &Stay::from_day(40, 1), "Flexible").await;
        let hold = |number: u32| {
            let guest = json!({"name": "Full", "email": "full@guest.example"});
            let body = json!({"offer": offer, "guest": guest, "requests": format!("{number:0900}")});
            let request = partner.post("/v1/reservations", &body).key(&format!("freed-{number}"));
            async move { request.attempt().await.ok().filter(|answer| answer.status == 201) }
        };
        let admin = server.admin().await;
        let ballast = disk.fill();
        let mut held = 0;
        while held < 190 && hold(held).await.is_some() {
            held += 1;
        }
        println!("{held} holds on the full disk");
        std::fs::remove_file(&ballast).unwrap();
        test_support::eventually("a hold after space was freed", || hold(1000)).await;
        // The other groups learn from their next write that the log was read anew. A check writes to each of them. They
        // are unavailable while they start again, so `auth` may issue no token now.
        test_support::eventually("all groups", || async {
            let checked = admin.check().await;
            (checked.status == 200 && checked.json()["not_checked"] == json!([])).then_some(())
        })
        .await;
        server.assert_invariants().await;
    }

    #[tokio::test]
    async fn the_sandbox_bank_works_again_after_a_full_disk() {
        let disk = SmallDisk::mount(192);
        let bank = SharedBank::open_in(&disk.place.join("bank")).await;
        let (caller, description) = (bank.caller(), "x".repeat(400));
        let fields = [("amount", "1000"), ("currency", "eur"), ("description", &description)];
        let create = || async {
            let created = caller.form("/v1/payment_intents", &fields).await;
            (created.status == 200).then(|| text(&created.json()["id"]).to_owned())
        };
        let mut intents = vec![create().await.unwrap()];
        let ballast = disk.fill();
        while let Some(intent) = create().await {
            intents.push(intent);
        }
        std::fs::remove_file(&ballast).unwrap();
        test_support::eventually("a payment after space was freed", create).await;
        for intent in intents {
            assert_eq!(caller.get(&format!("/v1/payment_intents/{intent}")).await.status, 200);
        }
    }

    #[tokio::test]
    async fn a_server_that_cannot_write_its_log_ends_and_says_why() {
        let mut server = TestServer::plan().variable("AUBERGE_LIMITS__LOG_FAILURE_MAX", "2s").open().await;
        let partner = server.booker().await;
        let hotel = server.hotel_id("river").await;
        let offer = partner.offer(&hotel, &Stay::from_day(30, 1), "Flexible").await;
        let held = partner.hold(&offer, "log@guest.example").await;
        let log = server.data.join("log");
        let read_only = ReadOnly::of(&log);
        let guest = json!({"name": "Lost", "email": "log@guest.example"});
        partner
            .post("/v1/reservations", &json!({"offer": offer, "guest": guest}))
            .await
            .problem(503, "unavailable");
        let (code, output) = server.ends().await;
        assert_eq!(code, Some(1), "{output}");
        let last = output.lines().last().unwrap_or_default();
        assert!(last.starts_with("auberge: ") && last.contains(name(&log)), "{last}");
        drop(read_only);
        server.start().await;
        server.admin().await.get(&format!("/v1/reservations/{}", text(&held["id"]))).await.expect(200);
        server.assert_invariants().await;
    }

    #[tokio::test]
    async fn a_directory_that_cannot_be_written_is_named() {
        let server = TestServer::open().await;
        // Not even root can create a directory in `/proc`.
        let refused = server
            .auberge(&["serve", "--data", "/proc/auberge", "--http", "127.0.0.1:0", "--no-demo"])
            .refused();
        assert!(refused.contains("/proc/auberge"), "{refused}");
        let disk = SmallDisk::mount(1);
        disk.fill();
        let data = disk.place.join("data");
        let refused = server
            .auberge(&["serve", "--data", &data.to_string_lossy(), "--http", "127.0.0.1:0", "--no-demo"])
            .refused();
        assert!(refused.contains(name(&data)), "{refused}");
    }
}
