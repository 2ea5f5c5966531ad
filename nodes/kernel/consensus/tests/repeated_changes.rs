//! A membership change is repeated while the first attempt is in the leader's log, but not committed.

use std::time::Duration;

use consensus::testing::InMemoryNetwork;

use crate::common::{TIMEOUT, leader, member, propose_somewhere, settings};
use crate::three_voters::three_voters;

#[tokio::test(flavor = "multi_thread")]
async fn a_repeated_change_fails_if_the_next_leader_discards_it() {
    for adds in [true, false] {
        let network = InMemoryNetwork::new();
        let nodes = three_voters(&network, settings()).await;
        let first = &leader(&nodes).await.replica;
        let id = first.status().id;
        if !adds {
            first.add_learner(4, member(4)).await.unwrap();
        }
        let change = || {
            let first = first.clone();
            tokio::spawn(async move {
                if adds { first.add_learner(4, member(4)).await } else { first.remove_learner(4).await }
            })
        };
        while first.status().learners.is_empty() != adds {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        network.isolate(id, true);
        let attempt = change();
        while first.status().learners.is_empty() == adds && !attempt.is_finished() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        let repeated = change();

        let rest: Vec<_> = nodes.iter().filter(|node| node.replica.status().id != id).collect();
        propose_somewhere(&rest, "after").await;
        network.isolate(id, false);
        let repeated = tokio::time::timeout(TIMEOUT, repeated).await.unwrap().unwrap();
        assert!(repeated.is_err(), "adds: {adds}");
    }
}
