//! Quiet groups on three nodes: they hibernate, and whatever happens next works as if they had not.

use crate::support::{GROUP, LONG, TestCluster, TestNode, bootstrap_group, leader, until};
use replica::Task;

async fn until_all_hibernate(members: &[TestNode]) {
    until("hibernation", || members.iter().all(|member| member.node.hibernating_replicas() == 1)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn leadership_of_a_hibernating_group_is_transferred_and_a_lost_leader_is_replaced_without_a_call() {
    let mut cluster = TestCluster::new();
    let mut members = cluster.three().await;
    let ids = bootstrap_group(&members).await;
    until_all_hibernate(&members).await;
    let transfer = Task::TransferLeadership { group: GROUP.into(), to: ids[2] };
    members[0].node.task_at_leader(transfer, LONG).await.unwrap();
    until("transfer", || members[2].status().leader).await;

    until_all_hibernate(&members).await;
    let data = members.pop().unwrap().kill().await;
    until("other leader", || leader(&members).is_some()).await;
    assert_eq!(members[0].put(&cluster.call(LONG), 7).await, Ok(1));

    members.push(cluster.start("n3", Some(data)).await);
    assert!(members[2].node.reopen_all().await.unwrap().is_empty());
    until_all_hibernate(&members).await;
    assert_eq!(members[2].status().applied, members[0].status().applied);
    for member in members {
        member.stop().await;
    }
}
