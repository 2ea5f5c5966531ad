//! A single machine whose wall clock is wrong while the server runs, or at its start. The clock is shifted with `faketime`;
//! without it the tests are skipped.

use serde_json::json;
use test_support::{Caller, Stay, TestServer, WallClock, eventually};

use crate::journeys::text;

async fn open(clock: &WallClock) -> TestServer {
    let plan = clock
        .variables()
        .into_iter()
        .fold(TestServer::plan(), |plan, (name, value)| plan.variable(&name, value));
    plan.open().await
}

/// Waits until `/readyz` contains `word`, and returns its status.
async fn readiness(server: &TestServer, word: &str) -> u16 {
    let anyone = server.anyone();
    eventually(&format!("/readyz to say {word:?}"), || async {
        let answer = anyone.get("/readyz").attempt().await.ok()?;
        answer.text().contains(word).then_some(answer.status)
    })
    .await
}

/// Books a room, and checks that the hold ends in time.
async fn book(server: &TestServer, partner: &Caller, days: i64) {
    let hotel = server.hotel_id("river").await;
    let offer = partner.offer(&hotel, &Stay::from_day(days, 1), "Flexible").await;
    let held = partner.hold(&offer, "clock@guest.example").await;
    let expires_at: jiff::Timestamp = text(&held["hold_expires_at"]).parse().unwrap();
    let minutes = expires_at.duration_since(jiff::Timestamp::now()).as_mins();
    assert!((10..=20).contains(&minutes), "the hold ends in {minutes} minutes");
    partner.pay(&held, "pm_card_visa").await;
    partner.once(&held, "confirmed").await;
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_clock_that_is_a_year_ahead_for_a_while_changes_nothing() {
        let clock = WallClock::right();
        let mut server = open(&clock).await;
        let partner = server.booker().await;
        let offer = partner.offer(&server.hotel_id("attic").await, &Stay::from_day(45, 1), "Flexible").await;
        let before = partner.hold(&offer, "before@guest.example").await;

        clock.shift("+365d");
        assert_eq!(readiness(&server, "nothing can be booked").await, 200);
        // Only the clock of this process is wrong.
        clock.set_synchronised(Some(0));
        assert_eq!(readiness(&server, "days ahead of the time of another server").await, 200);
        clock.set_synchronised(None);
        book(&server, &partner, 20).await;
        book(&server, &server.booker().await, 21).await;
        assert_eq!(partner.reservation(&before).await["status"], "held", "no timer fired early");
        let status = server.operate(&["cluster", "status"]).status();
        assert!(status.contains("days ahead"), "{status}");
        server.assert_invariants().await;
        clock.shift("+0");
        assert_eq!(readiness(&server, "ready").await, 200);
        eventually("the clock to be right", || async {
            (server.anyone().get("/readyz").await.text() == "ready").then_some(())
        })
        .await;
        book(&server, &partner, 22).await;
        server.stop();
        server.start().await;
        book(&server, &partner, 23).await;
        assert_eq!(partner.reservation(&before).await["status"], "held");

        // Wrong at the start: the server reads, and books when the clock is right.
        server.stop();
        clock.shift("+365d");
        server.start().await;
        assert_eq!(readiness(&server, "nothing can be booked").await, 200);
        let hotel = server.hotel_id("river").await;
        let offer = partner.offer(&hotel, &Stay::from_day(24, 1), "Flexible").await;
        let body = json!({"offer": offer, "guest": {"name": "A", "email": "a@guest.example"}});
        let refused = partner.post("/v1/reservations", &body).await.problem(503, "unavailable");
        assert!(text(&refused["detail"]).contains("clock"), "{refused}");
        clock.shift("+0");
        eventually("the clock to be right", || async {
            (server.anyone().get("/readyz").await.text() == "ready").then_some(())
        })
        .await;
        book(&server, &partner, 24).await;
        server.assert_invariants().await;
    }

    #[tokio::test]
    async fn an_operator_confirms_the_clock_of_a_server_that_was_off_for_long_and_takes_it_back() {
        let clock = WallClock::right();
        let mut server = open(&clock).await;
        server.stop();
        clock.shift("+200d");
        server.start().await;
        assert_eq!(readiness(&server, "nothing can be booked").await, 200);
        server.operate(&["cluster", "confirm-clock"]).done();
        assert_eq!(readiness(&server, "ready").await, 200);
        let partner = server.booker().await;
        let hotel = server.hotel_id("river").await;
        let offer = partner.offer(&hotel, &Stay::from_day(230, 1), "Flexible").await;
        let held = partner.hold(&offer, "later@guest.example").await;

        // It was a mistake: the clock is corrected, and confirmed again.
        clock.shift("+0");
        assert_eq!(readiness(&server, "behind").await, 200);
        let confirmed = server.operate(&["cluster", "confirm-clock", "--json"]).done();
        let confirmed: serde_json::Value = serde_json::from_str(&confirmed).unwrap();
        let groups = confirmed["groups"].as_array().unwrap();
        let back = |name: &str| {
            let mut own = groups.iter().filter(|group| group["group"].as_str().unwrap().starts_with(name));
            own.any(|group| group["ahead_secs"].as_u64() > Some(199 * 86_400))
        };
        // Only the shard of the hotel has had a command.
        assert!(back("auth/") && back("reservations/"), "{confirmed}");
        // The signing key was rotated in the future, so the reset replaces it, and the server takes a moment to trust the new one.
        let admin = std::fs::read(server.data.join("admin.json")).unwrap();
        let admin: serde_json::Value = serde_json::from_slice(&admin).unwrap();
        let (id, secret) = (text(&admin["client_id"]), text(&admin["client_secret"]));
        let form = [("grant_type", "client_credentials"), ("client_id", id), ("client_secret", secret)];
        eventually("a token that is accepted", || async {
            let issued = server.anyone().form("/oauth/token", &form).await;
            (issued.status == 200).then_some(())
        })
        .await;
        let partner = server.booker().await;
        book(&server, &partner, 20).await;
        let released = server
            .admin()
            .await
            .get(&format!("/v1/reservations/{}", text(&held["id"])))
            .await
            .expect(200)
            .json();
        assert_eq!(released["status"], "expired");
        server.wait_until_outboxes_empty().await;
        server.assert_invariants().await;
    }

    #[tokio::test]
    async fn a_store_that_is_400_days_ahead_is_healed() {
        let clock = WallClock::right();
        clock.shift("+400d");
        let mut server = open(&clock).await;
        let data = server.data.to_string_lossy().into_owned();
        server.stop();
        clock.shift("+0");
        // Without the record of the last time that was seen.
        std::fs::remove_file(server.data.join("clock")).unwrap();
        let why = server.try_start().await.expect_err("no signing key is valid yet");
        assert!(why.contains("days ahead") && why.contains("confirm-clock --data"), "{why}");
        let checked = server.auberge(&["check", "--data", &data]);
        assert!(checked.out.contains("days ahead"), "{}", checked.out);

        server.auberge(&["cluster", "confirm-clock", "--data", &data]).done();
        server.start().await;
        assert_eq!(readiness(&server, "ready").await, 200);
        let partner = server.booker().await;
        book(&server, &partner, 20).await;
        server.wait_until_outboxes_empty().await;
        server.assert_invariants().await;
        server.stop();
        server.start().await;
        book(&server, &partner, 21).await;
    }
}
