//! Commands that the store cannot take, and turns that panic.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use group::{Failure, StoreLimit};

use crate::support::{GROUP, LONG, Put, TallyContract, TestCluster, assert_checked, bootstrap_group, until};

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_turn_beyond_the_limits_of_the_store_is_refused() {
    let mut cluster = TestCluster::new();
    let members = cluster.three().await;
    bootstrap_group(&members).await;
    let call = cluster.call(LONG);
    for (put, limit) in [(Put::Key(395), StoreLimit::Key), (Put::Ballast(1, 17 << 20), StoreLimit::Value)] {
        let refused = members[1].client.command::<TallyContract>(&call, put).await;
        assert_eq!(refused, Err(Failure::TooLarge(limit)));
    }
    assert_eq!(members[0].all().await, BTreeMap::new());
    assert_checked(&members).await;
    for member in members {
        member.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_skipped_turn_is_skipped_on_all_replicas_and_after_restarts() {
    let mut cluster = TestCluster::new();
    cluster.limits.backoff_min = Duration::from_millis(1);
    let mut members = cluster.three().await;
    bootstrap_group(&members).await;
    members[0].put(&cluster.call(LONG), 1).await.unwrap();
    let away = members.pop().unwrap().stop().await;
    let (client, call) = (members[0].client.clone(), cluster.call(LONG));
    let sending = tokio::spawn(async move { client.command::<TallyContract>(&call, Put::Panic).await });
    let poison = || members.iter().find_map(|member| member.status().poison);
    until("a panic", || poison().is_some()).await;
    sending.abort();

    // The client may have sent it again, which made another entry.
    let begun = Instant::now();
    while members[1].put(&cluster.call(Duration::from_secs(1)), 2).await.is_err() {
        assert!(begun.elapsed() < LONG, "the group stays stopped: {:?}", poison());
        if let Some(poison) = poison() {
            members[1].node.skip_turn(GROUP, poison.turn).await.unwrap();
        }
    }
    members.push(cluster.start("n3", Some(away)).await);
    members[2].node.reopen_all().await.unwrap();
    let applied = members[1].status().applied;
    until("all entries", || members.iter().all(|member| member.status().applied >= applied)).await;
    assert_eq!(members[2].all().await.into_keys().collect::<Vec<_>>(), [1, 2]);
    assert!(members.iter().all(|member| member.status().poison.is_none()));
    assert_checked(&members).await;
    for member in members {
        member.stop().await;
    }
}
