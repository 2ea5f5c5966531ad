//! Rotation of the cluster key, node by node: no request is refused.

use std::collections::BTreeMap;

use test_support::{Cluster, Stay};

use crate::cluster::history::{History, inn};

const MEANWHILE: usize = 10;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_cluster_key_is_rotated_node_by_node_without_a_refused_request() {
    let mut cluster = Cluster::plan(3).hotels(inn()).open().await;
    let (partner, hotel) = (cluster.booker("n1").await, cluster.hotel("n1").await);
    let history = History::begin(&cluster).await;
    let file = cluster.authority().join("cluster.key");
    let mut night = 300;
    for step in ["prepare", "rotate"] {
        cluster.auberge(&["keys", "cluster", step, &file.to_string_lossy()]).done();
        for name in cluster.names() {
            std::fs::copy(&file, cluster.authority().join(&name).join("cluster.key")).unwrap();
            cluster.stop(&name);
            cluster.start(&name).await;
            cluster.wait_until_healthy().await;
            assert_eq!(
                std::fs::read(cluster.data(&name).join("cluster.key")).unwrap(),
                std::fs::read(&file).unwrap()
            );
            // Offers are sealed. Until the last restart, the first and the last node are a step apart.
            for (from, to) in [("n1", "n3"), ("n3", "n1")] {
                night += 1;
                let offer =
                    partner.at(cluster.url(from)).offer(&hotel, &Stay::from_day(night, 1), "Flexible").await;
                partner.at(cluster.url(to)).hold(&offer, "key@guest.example").await;
            }
            history.wait_for_operations(MEANWHILE).await;
            assert_eq!(history.refusals(), BTreeMap::new(), "{name} was restarted after `{step}`");
        }
    }
    history.end(&cluster).await;
}
