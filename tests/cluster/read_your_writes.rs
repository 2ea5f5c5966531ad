//! A payment that has succeeded on one edge shows in the next read on every other.

use test_support::{Cluster, Stay};

use crate::cluster::history::inn;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_payment_that_succeeded_shows_at_once_on_other_edges() {
    let cluster = Cluster::plan(3).hotels(inn()).open().await;
    let (hotel, partner) = (cluster.hotel("n1").await, cluster.booker("n1").await);
    for (day, edge) in (20..32).zip(cluster.names().into_iter().cycle()) {
        let payer = partner.at(cluster.url(&edge));
        let offer = payer.offer(&hotel, &Stay::from_day(day, 1), "Flexible").await;
        let held = payer.hold(&offer, "ola@guest.example").await;
        assert_eq!(payer.settled(payer.pay(&held, "pm_card_visa").await).await["status"], "succeeded");
        for other in cluster.others(&edge) {
            let read = partner.at(cluster.url(&other)).reservation(&held).await;
            assert_eq!(read["status"], "confirmed", "paid through {edge}, read through {other}");
            assert_eq!(read["paid"], read["total"]);
        }
    }
}
