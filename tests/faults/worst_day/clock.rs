//! A machine that starts with a wrong clock, or was really off for days. Without `faketime` the tests are skipped.

use serde_json::{Value, json};
use test_support::{Stay, TestServer, WallClock, eventually};

use crate::journeys::sign_in::{field, submit};

const STOPPED: &str = "nothing can be booked";

async fn hold(server: &TestServer, from_day: i64) -> Value {
    let (admin, river) = (server.admin().await, server.hotel_id("river").await);
    admin.hold(&admin.offer(&river, &Stay::from_day(from_day, 1), "Flexible").await, "a@guest.example").await
}

async fn wait_until_selling(server: &TestServer, is_selling: bool) {
    eventually("the state of the clock", || async {
        (server.anyone().get("/readyz").await.text().contains(STOPPED) != is_selling).then_some(())
    })
    .await;
}

mod with_tools {
    use super::*;

    #[tokio::test]
    async fn a_start_with_the_clock_ten_days_ahead_changes_nothing() {
        let clock = WallClock::right();
        let mut server = TestServer::plan().variables(clock.variables()).open().await;
        let held = hold(&server, 20).await;
        server.stop();
        // It confirms the right time, not that of the next start.
        server.auberge(&["cluster", "confirm-clock", "--data", server.data.to_str().unwrap()]).done();
        let file = server.data.join("clock");
        let last_run = std::fs::read(&file).unwrap();

        clock.shift("+10d");
        server.start().await;
        let (admin, river) = (server.admin().await, server.hotel_id("river").await);
        let offer = admin.offer(&river, &Stay::from_day(21, 1), "Flexible").await;
        let body = json!({"offer": offer, "guest": {"name": "A", "email": "a@guest.example"}});
        let booking = admin.post("/v1/reservations", &body).await;
        assert_eq!(admin.reservation(&held).await["status"], "held", "a timer has fired ten days early");
        booking.problem(503, "unavailable");
        server.stop();
        assert_eq!(std::fs::read(&file).unwrap(), last_run);

        clock.shift("+0");
        server.start().await;
        assert_eq!(server.admin().await.reservation(&held).await["status"], "held");
        hold(&server, 22).await;
        server.assert_invariants().await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn the_bank_corrects_a_start_that_is_hours_ahead() {
        let (clock, bank) = (WallClock::right(), crate::faults::shared_bank::SharedBank::open().await);
        let mut server = bank.server().variables(clock.variables()).open().await;
        let held = hold(&server, 20).await;
        server.stop();
        let before = server.data.join("upgrade/before.backup");
        std::fs::create_dir(before.parent().unwrap()).unwrap();
        std::fs::write(&before, "").unwrap();
        for ahead in ["+20h", "+20d"] {
            clock.shift(ahead);
            server.start().await;
            hold(&server, 21).await;
            assert_eq!(server.admin().await.reservation(&held).await["status"], "held", "{ahead}");
            server.stop();
        }
        assert!(before.exists(), "a wrong clock has deleted the way back from an upgrade");
    }

    #[tokio::test]
    async fn a_hotel_that_was_off_or_paused_goes_on_once_its_clock_is_confirmed() {
        let clock = WallClock::right();
        let mut server = TestServer::plan().variables(clock.variables()).open().await;
        let (email, password) = ("owner@inn.example", "a long sentence");
        let account = json!({"email": email, "password": password, "name": "Owner"});
        server.anyone().post("/v1/users", &account).await.expect(201);
        let mail = server.mail(email, "confirm your address").await;
        let link = mail.link(&format!("{}/verify-email", server.url)).unwrap();
        let token = json!({"token": link.split_once("token=").unwrap().1});
        server.anyone().post("/v1/users/verify-email", &token).await.expect(204);
        server.operate(&["user", "grant", email, "--administrator"]).done();
        let held = hold(&server, 20).await;
        let desk = format!("/desk/{}", server.hotel_id("river").await);

        // Off for three days: the owner signs in, and confirms the date on Today.
        server.stop();
        clock.shift("+3d");
        server.start().await;
        let mut cookie = String::new();
        submit(&server, &mut cookie, ["/sign-in"; 2], &[("email", email), ("password", password)]).await;
        let today = server.anyone().get(&desk).header("cookie", &cookie).await.expect(200).text();
        assert!(today.contains("Yes, it is "), "{today}");
        let (shown, action) = (field(&today, "shown"), format!("{desk}/clock"));
        submit(&server, &mut cookie, [&desk, &action], &[("shown", "0")]).await;
        let (csrf, booking) = (field(&today, "csrf"), held["id"].as_str().unwrap());
        let fields = [("csrf", csrf.as_str()), ("action", "anyway")];
        let check_in = server.anyone().form(&format!("{desk}/bookings/{booking}/check-in"), &fields);
        let refused = check_in
            .header("accept", "text/html")
            .header("origin", &server.url)
            .header("cookie", &cookie)
            .await
            .expect(503)
            .text();
        assert!(refused.contains("not possible right now") && !refused.contains("Find a hotel"), "{refused}");
        assert!(server.anyone().get("/readyz").await.text().contains(STOPPED), "another time was confirmed");
        submit(&server, &mut cookie, [&desk, &action], &[("shown", &shown)]).await;
        let admin = server.admin().await;
        admin.once(&held, "expired").await;
        let log = admin.get("/v1/security-log?kind=clock.confirmed").await.expect(200).json();
        assert_eq!(log["items"].as_array().unwrap().len(), 1, "{log}");

        // Paused for two more days, and then corrected by the system's time synchronisation.
        let held = hold(&server, 21).await;
        clock.shift("+5d");
        wait_until_selling(&server, false).await;
        clock.set_synchronised(Some(5));
        wait_until_selling(&server, true).await;
        server.admin().await.once(&held, "expired").await;
        server.assert_invariants().await;
    }
}
