//! Disks that fail for a while, and damaged files.

use std::os::unix::fs::FileExt;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use crate::support::{
    GROUP, Keys, LONG, Put, Tally, TallyContract, TestCluster, TestNode, bootstrap_group, change_voters,
    leader, until,
};
use group::NoEffects;
use replica::{HealthCheck, Limits, StartMode, Task};
use store::{LogSettings, MemoryLogStorage, NodeLog};

fn limits() -> Limits {
    Limits {
        reopens_max: 1,
        backoff_min: Duration::from_millis(1),
        backoff_max: Duration::from_millis(20),
        verify_pause: Duration::from_millis(1),
        ..Limits::default()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_disk_that_was_full_for_a_while_is_used_again_without_a_restart() {
    let (data, keys) = (tempfile::tempdir().unwrap(), Keys::new());
    let storage = Arc::new(MemoryLogStorage::new());
    let log = NodeLog::with_storage(storage.clone(), LogSettings::default()).unwrap();
    let node = keys.node_with(data.path(), Arc::clone(&log), keys.verifier(), limits());
    node.host(0, 1, replica::Launcher::new(Tally::default, NoEffects)).await.unwrap();
    let put = async |number| {
        let call = keys.call("usr_1", "tally:write", Duration::from_secs(2));
        node.client().command::<TallyContract>(&call, Put::One(number)).await
    };
    until("a leader", || node.ready()).await;
    assert_eq!(put(1).await, Ok(1));
    storage.fail(true);
    assert!(put(2).await.is_err());
    until("quarantine", || node.status()[0].quarantined.is_some()).await;
    storage.fail(false);
    until("a leader again", || node.ready()).await;
    assert_eq!(put(1).await, Ok(2), "what was acknowledged is there");
    assert!(node.status()[0].damaged.is_none());
    node.shutdown().await;
    log.close();
}

/// As above, for the state: its journal cannot be written.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_state_that_could_not_be_flushed_is_used_again_without_a_restart() {
    let (data, keys) = (tempfile::tempdir().unwrap(), Keys::new());
    let journal = data.path().join("groups/tally-0/journal");
    for full in [false, true] {
        if full {
            std::fs::remove_file(&journal).unwrap();
            std::os::unix::fs::symlink("/dev/full", &journal).unwrap();
        }
        let (node, log) = keys.node(data.path(), limits());
        node.host(0, 1, replica::Launcher::new(Tally::default, NoEffects)).await.unwrap();
        if full {
            until("quarantine", || node.status()[0].quarantined.is_some()).await;
            std::fs::remove_file(&journal).unwrap();
        }
        until("a leader", || node.ready()).await;
        let call = keys.call("usr_1", "tally:write", LONG);
        let count = node.client().command::<TallyContract>(&call, Put::One(1)).await;
        assert_eq!(count, Ok(1 + u64::from(full)));
        node.shutdown().await;
        log.close();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_damaged_log_is_found_without_a_reader_and_set_aside() {
    let mut cluster = TestCluster::new();
    cluster.limits = limits();
    let members = cluster.three().await;
    let ids = bootstrap_group(&members).await;
    for number in 0..20 {
        members[0].put(&cluster.call(LONG), number).await.unwrap();
    }
    let damaged = &members[2];
    let log = damaged.data.path().join("log");
    // Each row begins on a block of 4 KiB. Which of them are still needed does not matter.
    let rows = log.join("0000000000000001.rows");
    let used = std::fs::read(&rows).unwrap().iter().rposition(|byte| *byte != 0).unwrap() as u64;
    invert(&rows, (40..used).step_by(4096));
    until("announcement", || reported_as_damaged(&members[0], "n3", ids[2])).await;
    until("the damaged files", || log.join("damaged-1/0000000000000001.rows").exists()).await;
    assert!(damaged.files(), "the state is kept: an operator may need it");
    // The others go on, and the node does not vote as the old replica.
    members[0].put(&cluster.call(LONG), 20).await.unwrap();
    replace(&members, ids[2]).await;
    until("copy", || damaged.status().applied == members[0].status().applied).await;
    assert_eq!(damaged.all().await.len(), 21);
    for member in members {
        member.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_replica_with_a_damaged_state_is_announced() {
    let mut cluster = TestCluster::new();
    cluster.limits = limits();
    let mut members = cluster.three().await;
    let ids = bootstrap_group(&members).await;
    for number in 0..50 {
        members[0].put(&cluster.call(LONG), number).await.unwrap();
    }
    let data = members.pop().unwrap().stop().await;
    let file = data.path().join("groups/tally-0/tree/db");
    let used = std::fs::read(&file).unwrap().iter().rposition(|byte| *byte != 0).unwrap() as u64;
    invert(&file, (100..used).step_by(50));
    members.push(cluster.start("n3", Some(data)).await);
    let _ = members[2].node.reopen_all().await.unwrap();
    until("announcement", || reported_as_damaged(&members[0], "n3", ids[2])).await;
    replace(&members, ids[2]).await;
    until("copy", || members[2].status().applied == members[0].status().applied).await;
    for member in members {
        member.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_leader_whose_disk_hangs_is_replaced() {
    let mut cluster = TestCluster::new();
    cluster.limits.stall_max = Duration::from_secs(1);
    let members = cluster.three().await;
    bootstrap_group(&members).await;
    let hanging = leader(&members).unwrap();
    hanging.disk.hang(true);
    // The first command makes the leader write. It may be applied, or not.
    let _ = hanging.put(&cluster.call(Duration::from_secs(1)), 0).await;
    let others = || members.iter().filter(|member| member.name != hanging.name);
    until("another leader", || leader(others()).is_some()).await;
    for (member, number) in members.iter().zip(1..) {
        assert_eq!(member.put(&cluster.call(LONG), number).await, Ok(1), "through {}", member.name);
    }
    let fails = |member: &TestNode, check| member.node.failing_checks().contains_key(&check);
    until("the report of the disk", || fails(hanging, HealthCheck::Disk)).await;
    let stalled = [hanging.status().id].into();
    until("the report of the replica", || {
        leader(others())
            .is_some_and(|new| new.status().stalled == stalled && fails(new, HealthCheck::Replication))
    })
    .await;

    hanging.disk.hang(false);
    until("all entries", || members.iter().all(|member| member.status().applied == hanging.status().applied))
        .await;
    until("no reports", || members.iter().all(|member| member.node.failing_checks().is_empty())).await;
    for member in members {
        member.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_replica_that_waits_for_its_disk_is_deleted_only_once_it_has_stopped() {
    let mut cluster = TestCluster::new();
    let members = cluster.three().await;
    bootstrap_group(&members).await;
    let leading = leader(&members).unwrap();
    let hanging = members.iter().find(|member| member.name != leading.name).unwrap();
    until("all entries", || hanging.status().applied == leading.status().applied).await;
    hanging.disk.hang(true);
    leading.put(&cluster.call(LONG), 0).await.unwrap();
    until("a write", || hanging.log.stalled_for() > Duration::from_secs(1)).await;

    let id = hanging.status().id;
    // Longer than a node waits for a replica to close, and then for its readers.
    let _ = tokio::time::timeout(Duration::from_secs(22), hanging.node.delete_replica(GROUP, id)).await;
    let was_kept = hanging.log.contains_group(GROUP);
    hanging.disk.hang(false);
    assert!(was_kept, "what the replica still writes would stay in the log");
    hanging.node.delete_replica(GROUP, id).await.unwrap();
    assert_ne!(hanging.node.open(GROUP, StartMode::Join).await.unwrap(), id);
    for member in members {
        member.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_single_node_reports_that_it_does_not_commit() {
    let mut cluster = TestCluster::new();
    cluster.limits.stall_max = Duration::from_millis(200);
    let only = cluster.start("n1", None).await;
    only.task("n1", Task::OpenReplica { group: GROUP.into(), start: StartMode::Bootstrap }).await;
    only.put(&cluster.call(LONG), 1).await.unwrap();
    only.disk.hang(true);
    let call = cluster.call(LONG);
    let reported = async {
        let report = || only.node.failing_checks().remove(&HealthCheck::Replication).unwrap_or_default();
        until("the report", || report().contains("does not commit")).await;
        only.disk.hang(false);
    };
    assert_eq!(tokio::join!(only.put(&call, 2), reported).0, Ok(1));
    only.stop().await;
}

fn reported_as_damaged(at: &TestNode, node: &str, id: u64) -> bool {
    let view = at.node.cluster_view().borrow().clone();
    view.replicas(GROUP).any(|(on, _, replica)| on == node && replica.id == id && replica.damaged.is_some())
}

/// Replaces the third replica, as the directory does.
async fn replace(members: &[TestNode], old: u64) {
    let first = &members[0];
    first.task("n3", Task::DeleteReplica { group: GROUP.into(), id: old }).await;
    let open = Task::OpenReplica { group: GROUP.into(), start: StartMode::Join };
    let new = first.task("n3", open).await.id.unwrap();
    assert_ne!(new, old);
    let add = Task::AddLearner { group: GROUP.into(), id: new, node: "n3".into() };
    first.node.task_at_leader(add, LONG).await.unwrap();
    let voters: Vec<u64> = first.status().voters.into_keys().collect();
    let wanted = voters.iter().copied().filter(|id| *id != old).chain([new]);
    first.node.task_at_leader(change_voters(&voters, wanted), LONG).await.unwrap();
}

/// Inverts bytes of a file. It is opened once, because a node moves it away as soon as it finds damage.
fn invert(file: &Path, offsets: impl Iterator<Item = u64>) {
    let file = std::fs::OpenOptions::new().read(true).write(true).open(file).unwrap();
    for at in offsets {
        let mut byte = [0];
        file.read_exact_at(&mut byte, at).unwrap();
        file.write_all_at(&[!byte[0]], at).unwrap();
    }
}
