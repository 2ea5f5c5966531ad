//! Nodes whose wall clocks are wrong while they run, with `faketime`. Without `faketime` the tests are skipped.

use std::collections::BTreeMap;

use test_support::{Cluster, NodePlan, WallClock, eventually};

use crate::cluster::history::{History, inn};
use crate::cluster::text;

const GROUP: &str = "reservations/0";
const MEANWHILE: usize = 60;

/// A cluster of three nodes; `clock` is that of `n3`.
async fn open(clock: &WallClock) -> Cluster {
    let plan = NodePlan { variables: clock.variables(), ..NodePlan::default() };
    Cluster::plan(3).node("n3", plan).hotels(inn()).open().await
}

/// Waits until the status mentions a clock, or does not.
async fn attention(cluster: &Cluster, wrong: bool) -> String {
    let admin = cluster.admin("n1").await;
    eventually("the status of the clocks", || async {
        let shown = cluster.status(&admin).await?;
        let sentences = shown["attention"].as_array()?;
        let clock = sentences
            .iter()
            .map(|sentence| text(sentence).to_owned())
            .find(|sentence| sentence.contains("clock"));
        (clock.is_some() == wrong).then(|| clock.unwrap_or_default())
    })
    .await
}

mod with_tools {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_clock_set_back_keeps_the_history_linearizable() {
        let clock = WallClock::right();
        let cluster = open(&clock).await;
        let history = History::begin(&cluster).await;

        // Four seconds back on the leader: no request fails.
        cluster.lead(GROUP, "n3").await;
        history.wait_for_operations(MEANWHILE).await;
        let partner = cluster.booker("n1").await;
        let hotel = cluster.hotel("n1").await;
        let offer = partner.offer(&hotel, &test_support::Stay::from_day(300, 1), "Flexible").await;
        let before = partner.hold(&offer, "before@guest.example").await;
        clock.shift("-4");
        history.wait_for_operations(MEANWHILE * 2).await;
        // Time stamps do not go back.
        let after = partner.hold(&offer, "after@guest.example").await;
        let instant =
            |held: &serde_json::Value| held["hold_expires_at"].as_str().unwrap_or_default().to_owned();
        assert!(instant(&before) <= instant(&after), "{before} {after}");
        assert_eq!(history.refusals(), BTreeMap::new());

        // An hour back on a follower: that node uses the time of the others, and serves all requests.
        cluster.lead(GROUP, "n1").await;
        cluster.lead("auth/0", "n1").await;
        clock.shift("-3600");
        history.wait_for_operations(MEANWHILE * 2).await;
        assert_eq!(history.refusals(), BTreeMap::new());
        clock.shift("+0");
        history.wait_for_operations(MEANWHILE).await;
        history.end(&cluster).await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_leader_whose_clock_is_a_year_ahead_harms_nobody() {
        let clock = WallClock::right();
        let cluster = open(&clock).await;
        let partner = cluster.booker("n1").await;
        let offer = partner
            .offer(&cluster.hotel("n1").await, &test_support::Stay::from_day(300, 1), "Flexible")
            .await;
        let held = partner.hold(&offer, "held@guest.example").await;
        let history = History::begin(&cluster).await;
        for group in [GROUP, "auth/0", "directory/0"] {
            cluster.lead(group, "n3").await;
        }
        history.wait_for_operations(MEANWHILE).await;

        clock.shift("+365d");
        let sentence = attention(&cluster, true).await;
        assert!(sentence.starts_with("n3: ") && sentence.contains("days ahead"), "{sentence}");
        history.wait_for_operations(MEANWHILE * 2).await;
        for group in [GROUP, "auth/0", "directory/0"] {
            eventually(&format!("{group} to have another leader"), || async {
                (cluster.leader("n1", group).await != "n3").then_some(())
            })
            .await;
        }
        // New sign-ins at every node, also at the one with the wrong clock.
        for node in ["n1", "n2", "n3"] {
            assert_eq!(
                cluster.admin(node).await.reservation(&held).await["status"],
                "held",
                "no timer fired early"
            );
        }
        cluster.assert_invariants("n1");
        clock.shift("+0");
        attention(&cluster, false).await;
        cluster.lead(GROUP, "n3").await;
        history.wait_for_operations(MEANWHILE).await;
        assert_eq!(history.refusals(), BTreeMap::new());
        history.end(&cluster).await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_node_whose_clock_is_wrong_at_its_start_follows_the_others() {
        let clock = WallClock::right();
        let mut cluster = open(&clock).await;
        for ahead in ["+1d", "+400d"] {
            cluster.stop("n3");
            clock.shift(ahead);
            cluster.start("n3").await;
            cluster.wait_until_healthy().await;
            let sentence = attention(&cluster, true).await;
            assert!(sentence.starts_with("n3: "), "{sentence}");
            cluster.booker("n3").await;
            clock.shift("+0");
            attention(&cluster, false).await;
        }
        cluster.assert_invariants("n1");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_node_whose_clock_is_wrong_is_elected_when_no_other_can_be() {
        let clock = WallClock::right();
        // n4 has no replica of the group. Its right clock is a reason for n3 not to lead, also while n1 and n2 are down.
        let member =
            |variables| NodePlan { labels: vec!["member".to_owned()], variables, ..NodePlan::default() };
        let plan = Cluster::plan(4).settings("[services.reservations]\nonly_on = [\"member\"]\n");
        let plan = plan.node("n1", member(Vec::new())).node("n2", member(Vec::new()));
        let mut cluster = plan.node("n3", member(clock.variables())).hotels(inn()).open().await;
        cluster.lead(GROUP, "n3").await;
        let partner = cluster.booker("n3").await;
        let hotel = cluster.hotel("n1").await;
        let offer = partner.offer(&hotel, &test_support::Stay::from_day(300, 1), "Flexible").await;
        clock.shift("+60");
        eventually("n3 to step down", || async { (cluster.leader("n1", GROUP).await != "n3").then_some(()) })
            .await;
        cluster.lead(GROUP, "n1").await;
        // n2 misses the hold, so n3 does not vote for it.
        cluster.kill("n2");
        let held = partner.hold(&offer, "held@guest.example").await;
        cluster.kill("n1");
        cluster.launch("n2");
        let path = format!("/v1/reservations/{}", text(&held["id"]));
        eventually("a leader", || async {
            partner.get(&path).attempt().await.ok().filter(|read| read.status == 200)
        })
        .await;
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn an_operator_sets_back_groups_that_are_ahead() {
        let clock = WallClock::right();
        let node = || NodePlan { variables: clock.variables(), ..NodePlan::default() };
        let plan = Cluster::plan(3).node("n1", node()).node("n2", node()).node("n3", node());
        let mut cluster = plan.hotels(inn()).open().await;
        // The machine of all nodes is two days ahead, which an operator confirms by mistake.
        for shift in ["+2d", "+0"] {
            for name in cluster.names() {
                cluster.stop(&name);
            }
            clock.shift(shift);
            for name in cluster.names() {
                if shift == "+0" {
                    let data = cluster.data(&name).to_string_lossy().into_owned();
                    cluster.auberge(&["cluster", "confirm-clock", "--data", &data]).done();
                }
                cluster.launch(&name);
            }
            cluster.wait_until_healthy().await;
            if shift != "+0" {
                // They have compared their clocks by now, and are one witness.
                let sentence = attention(&cluster, true).await;
                assert!(sentence.contains("nothing can be booked"), "{sentence}");
                cluster.operate("n2", &["cluster", "confirm-clock"]).done();
                attention(&cluster, false).await;
                let partner = cluster.booker("n1").await;
                let stay = test_support::Stay::from_day(300, 1);
                let offer = partner.offer(&cluster.hotel("n1").await, &stay, "Flexible").await;
                partner.hold(&offer, "ahead@guest.example").await;
            }
        }
        let sentence = attention(&cluster, true).await;
        assert!(sentence.contains("ahead") && sentence.contains("confirm-clock"), "{sentence}");
        assert_eq!(cluster.operate("n1", &["check"]).code, Some(1));

        let confirmed = cluster.operate("n1", &["cluster", "confirm-clock"]).done();
        assert!(confirmed.contains(GROUP), "{confirmed}");
        attention(&cluster, false).await;
        let partner = cluster.booker("n2").await;
        let stay = test_support::Stay::from_day(301, 1);
        let offer = partner.offer(&cluster.hotel("n2").await, &stay, "Flexible").await;
        let held = partner.hold(&offer, "now@guest.example").await;
        let expires_at: jiff::Timestamp = text(&held["hold_expires_at"]).parse().unwrap();
        assert!(expires_at.duration_since(jiff::Timestamp::now()).as_mins() <= 20, "{held}");
        let audit = cluster.operate("n3", &["cluster", "audit"]).done();
        assert!(audit.contains("reset-clock") && audit.contains(GROUP), "{audit}");
        cluster.wait_until_outboxes_empty("n1").await;
        cluster.assert_invariants("n1");
    }
}
