//! Leases and reads: a leader in contact with a majority is not replaced, and a replaced leader serves no reads.

use std::time::Duration;

use crate::common::{Disks, Node, TIMEOUT, join, leader, members, settings};
use consensus::testing::InMemoryNetwork;
use consensus::{ProposeError, Settings};

/// Starts three voters with these settings, of which the first leads.
async fn three_led_by_the_first(network: &InMemoryNetwork, settings: [&Settings; 3]) -> [Node; 3] {
    let disks = Disks::new;
    let nodes = [
        join(network, 1, &disks(), settings[0].clone()).await,
        join(network, 2, &disks(), settings[1].clone()).await,
        join(network, 3, &disks(), settings[2].clone()).await,
    ];
    nodes[0].replica.initialize(members(&[1, 2, 3])).await.unwrap();
    let until = tokio::time::Instant::now() + TIMEOUT;
    while !nodes[0].replica.is_leader() {
        nodes[0].replica.trigger_election().await.unwrap();
        assert!(tokio::time::Instant::now() < until, "the first replica does not lead");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    nodes
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restarted_voter_does_not_replace_a_leader_that_has_its_lease() {
    let network = InMemoryNetwork::new();
    // Long, so that the restarted replica is in contact with the leader before its pause ends, however busy the machine is.
    let settings = Settings { heartbeat_ms: 1000, ..settings() };
    let [first, second, third] = three_led_by_the_first(&network, [&settings; 3]).await;
    first.replica.propose(b"1".to_vec()).await.unwrap();
    crate::common::wait_for_equal_rows([&first, &second, &third]).await;
    let term = first.replica.status().term;
    // The third replica loses the leader, and nobody but the second can vote for it.
    network.cut(1, 3);
    tokio::time::sleep(settings.lease() + Duration::from_millis(100)).await;
    second.replica.shutdown().await.unwrap();
    second.log.close();
    let second = join(&network, 2, &second.disks, settings).await;
    let until = tokio::time::Instant::now() + TIMEOUT;
    while !second.replica.is_fresh(TIMEOUT, u64::MAX) {
        third.replica.trigger_election().await.unwrap();
        second.replica.trigger_election().await.unwrap();
        assert!(tokio::time::Instant::now() < until, "the restarted replica does not find the leader");
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    for node in [&first, &second, &third] {
        let status = node.replica.status();
        assert_eq!((status.term, status.leader_id), (term, Some(1)), "{status:?}");
    }
    first.replica.read_barrier().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_leader_whose_clock_stood_still_serves_no_stale_read() {
    // By the clock of the first replica, hardly any time passes: its lease lasts a minute, that of the others 3 s.
    let stands_still = Settings { heartbeat_ms: 20_000, ..settings() };
    let others = Settings { heartbeat_ms: 1000, ..settings() };
    let begun = std::time::Instant::now();
    loop {
        let network = InMemoryNetwork::new();
        let [first, second, third] =
            three_led_by_the_first(&network, [&stands_still, &others, &others]).await;
        let written = first.replica.propose(b"old".to_vec()).await;
        network.isolate(1, true);
        if written.is_err() || !first.replica.is_leader() {
            // The machine was so slow that the others have replaced the first replica already.
            assert!(begun.elapsed() < 6 * TIMEOUT, "the first replica never keeps the lead: {written:?}");
            continue;
        }
        let other = leader([&second, &third]).await;
        other.replica.propose(b"new".to_vec()).await.unwrap();
        // Its virtual machine resumes: it knows no other leader, and by its clock its lease is valid.
        assert!(first.replica.is_leader());
        let resumed = async {
            tokio::time::sleep(Duration::from_millis(50)).await;
            network.isolate(1, false);
        };
        let read = tokio::time::timeout(TIMEOUT, first.replica.read_barrier());
        let (read, ()) = tokio::join!(read, resumed);
        assert!(matches!(read, Ok(Err(ProposeError::NotLeader { .. }))), "{read:?}");
        return;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn one_round_of_messages_serves_all_waiting_reads() {
    const READS: usize = 2000;
    let network = InMemoryNetwork::new();
    let few_heartbeats = Settings { heartbeat_ms: 1000, ..settings() };
    let nodes = three_led_by_the_first(&network, [&few_heartbeats; 3]).await;
    nodes[0].replica.propose(b"1".to_vec()).await.unwrap();
    let before = network.calls();
    let reads = (0..READS).map(|_| nodes[0].replica.read_barrier());
    for read in futures::future::join_all(reads).await {
        read.unwrap();
    }
    let calls = network.calls() - before;
    println!("{READS} reads took {calls} messages");
    assert!(calls < READS as u64 / 10, "{calls} messages for {READS} reads");
}

/// Three voters that hibernate, for so long that openraft's leases have expired.
async fn three_hibernating(network: &InMemoryNetwork) -> [Node; 3] {
    let settings = Settings { heartbeat_ms: 200, ..settings() };
    let nodes = three_led_by_the_first(network, [&settings; 3]).await;
    let (until, mut since) = (tokio::time::Instant::now() + 3 * TIMEOUT, tokio::time::Instant::now());
    loop {
        nodes.iter().for_each(|node| node.replica.confirm_members(|_| true));
        if !nodes.iter().all(|node| node.replica.is_hibernating()) {
            since = tokio::time::Instant::now();
            assert!(since < until, "the group does not hibernate");
        } else if since.elapsed() > 2 * settings.lease() {
            return nodes;
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_hibernating_group_sends_nothing_and_accepts_the_first_write() {
    let network = InMemoryNetwork::new();
    let nodes = three_hibernating(&network).await;
    let calls = network.calls();
    tokio::time::sleep(Duration::from_secs(1)).await;
    assert_eq!(network.calls(), calls);
    for node in &nodes {
        node.replica.confirm_members(|_| true);
        assert!(node.replica.is_fresh(Duration::from_secs(2), 0));
    }
    leader(&nodes).await.replica.propose(b"1".to_vec()).await.unwrap();
    assert!(!crate::common::wait_for_equal_rows(&nodes).await.is_empty());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_hibernating_leader_that_was_replaced_serves_no_read_and_no_write() {
    let network = InMemoryNetwork::new();
    let nodes = three_hibernating(&network).await;
    let old = &leader(&nodes).await.replica;
    network.isolate(old.id(), true);
    let others: Vec<&Node> = nodes.iter().filter(|node| node.replica.id() != old.id()).collect();
    others.iter().for_each(|node| node.replica.confirm_members(|member| member.id != old.id()));
    crate::common::propose_somewhere(&others, "1").await;
    assert!(old.is_hibernating());
    assert!(crate::common::is_not_leader(&old.propose(b"2".to_vec()).await));
    assert!(old.read_barrier().await.is_err());
}
