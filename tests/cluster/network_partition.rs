//! Network partitions, delay and packet loss between nodes on their own hosts.

use std::collections::BTreeMap;

use serde_json::json;
use test_support::{Cluster, Network, Stay, eventually};

use crate::cluster::history::{History, inn};
use crate::cluster::text;

const GROUP: &str = "reservations/0";
/// Operations that have to complete between two faults.
const MEANWHILE: usize = 40;
/// Request timeout in seconds. Requests to a minority wait this long, and the majority has to fail over within it,
/// also on an overloaded machine.
const REQUEST_SECS: u32 = 20;

mod with_tools {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_partitioned_cluster_stays_linearizable() {
        let network = Network::of(3);
        let plan = Cluster::plan(3).default_heartbeat().request_secs(REQUEST_SECS);
        let cluster = plan.hotels(inn()).on(network).open().await;
        let history = History::begin(&cluster).await;
        history.wait_for_operations(MEANWHILE).await;
        assert_eq!(history.refusals(), BTreeMap::new(), "no request is refused before the first fault");

        let (mut held_last, mut partner_last) = (String::new(), cluster.booker("n1").await);
        // Isolate the leader, then a follower.
        for leads in [true, false] {
            let leader = cluster.leader("n1", GROUP).await;
            let isolated = if leads { leader } else { cluster.others(&leader).remove(0) };
            let (admin, partner) = (cluster.admin(&isolated).await, cluster.booker(&isolated).await);
            let hotel = cluster.hotel(&isolated).await;
            // A night that no other client uses.
            let offer = partner.offer(&hotel, &Stay::from_day(400 + i64::from(leads), 1), "Flexible").await;
            history.await_responses_of(cluster.others(&isolated));
            cluster.set_isolated(&isolated, true);
            // The clients still use all nodes, so the responses of the isolated node are part of the history.
            history.wait_for_operations(MEANWHILE).await;

            // The isolated node refuses reads and writes.
            let read = format!("/v1/hotels/{hotel}/offers?{}", Stay::from_day(400, 1).query());
            let body = json!({"offer": offer, "guest": {"name": "Alone", "email": "alone@guest.example"}});
            let key = format!("alone-{leads}");
            let (read, write) =
                tokio::join!(partner.get(&read), partner.post("/v1/reservations", &body).key(&key));
            read.problem(503, "unavailable");
            write.problem(503, "unavailable");
            let readiness = partner.get("/readyz").await;
            assert_eq!(readiness.status, 503, "{}", readiness.text());
            partner.get("/healthz").await.expect(200);
            // The cluster status works without a majority.
            let shown = admin.get("/v1/cluster").await.expect(200).json();
            let down =
                shown["nodes"].as_array().unwrap().iter().filter(|node| node["state"] == "down").count();
            assert_eq!((down, &shown["state"]), (2, &json!("unavailable")), "{shown:#}");

            cluster.set_isolated(&isolated, false);
            cluster.wait_until_healthy().await;
            // Retries with the same key create one reservation.
            let held = partner.post("/v1/reservations", &body).key(&key).await.expect(201).json();
            let again = partner.post("/v1/reservations", &body).key(&key).await.expect(201).json();
            assert_eq!(held["id"], again["id"]);
            (held_last, partner_last) = (text(&held["id"]).to_owned(), partner);
            history.wait_for_operations(MEANWHILE).await;
            let mut refusals = history.refusals();
            refusals.remove(&isolated);
            assert_eq!(refusals, BTreeMap::new(), "{isolated} was isolated; leader: {leads}");
        }

        // Isolate all nodes: none of them serves requests.
        history.await_responses_of(Vec::new());
        for name in cluster.names() {
            cluster.set_isolated(&name, true);
        }
        let read = format!("/v1/reservations/{held_last}");
        let refuses = async |name: String| {
            let partner = partner_last.at(cluster.url(&name));
            // A leader may serve reads until its lease ends: no other leader can commit a change before that.
            eventually(&format!("{name} to refuse reads"), || async {
                let answer = partner.get(&read).await;
                (answer.status != 200).then(|| answer.problem(503, "unavailable"))
            })
            .await;
        };
        futures::future::join_all(cluster.names().into_iter().map(refuses)).await;
        for name in cluster.names() {
            cluster.set_isolated(&name, false);
        }
        cluster.wait_until_healthy().await;
        history.wait_for_operations(MEANWHILE).await;

        // Packets are delayed and lost.
        let network = cluster.network.as_ref().expect("the nodes run on their own hosts");
        let _wires = network.add_delay_and_loss(20, 5);
        history.wait_for_operations(MEANWHILE).await;
        history.end(&cluster).await;
    }
}
