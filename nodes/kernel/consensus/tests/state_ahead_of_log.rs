//! A follower applies committed entries before its own log has them on disk. If the log then fails and is opened again, these
//! entries are only in the memory of the state.

use std::ops::Bound;
use std::sync::Arc;

use crate::common::{Disks, GROUP, TIMEOUT, TestStateMachine, leader, member, rows, settings, start};
use crate::single_voter::{put, single_voter};
use consensus::{NoNetwork, Options, Replica, Settings, recover_as_sole_voter};
use store::{Batch, Fault, LogSettings, Memory, NodeLog, Row, Staged, State};

/// A state whose power is cut before it is flushed.
struct NeverFlushed(Arc<Memory>);

impl State for NeverFlushed {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        self.0.get(key)
    }
    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        self.0.scan(from, to, limit, reverse)
    }
    fn commit(&self, batch: Batch) -> Result<(), Fault> {
        self.0.commit(batch)
    }
    fn flush(&self) -> Result<(), Fault> {
        Err(Fault::Io("no power".to_owned()))
    }
    fn size(&self) -> u64 {
        self.0.size()
    }
    fn stage(&self) -> Result<Box<dyn Staged>, Fault> {
        self.0.stage()
    }
    fn install(&self, staged: Box<dyn Staged>) -> Result<(), Fault> {
        self.0.install(staged)
    }
}

/// A log with 10 keys, and a state with 20 that are not flushed.
async fn state_ahead_of_log() -> (Disks, Arc<NodeLog>, Arc<dyn State>) {
    let disks = Disks::new();
    let node = single_voter(&disks, Settings { flush_every_ms: 3_600_000, ..settings() }).await;
    put(&node, 0..10).await;
    let earlier = Arc::new(disks.rows.crash());
    put(&node, 10..20).await;
    // A replica that has failed does not flush when it stops.
    disks.rows.fail(true);
    node.replica.propose(b"lost".to_vec()).await.unwrap_err();
    node.replica.wait_for_role(TIMEOUT, |role| role.stopped.is_some()).await.unwrap();
    node.replica.shutdown().await.unwrap();
    let log = NodeLog::with_storage(earlier.clone(), LogSettings::default()).unwrap();
    (Disks { rows: earlier, state: disks.state.clone() }, log, Arc::new(NeverFlushed(disks.state)))
}

async fn keys_after_a_power_failure(disks: &Disks) -> usize {
    let node = start(7, &disks.crash(), settings(), Arc::new(NoNetwork)).await;
    leader([&node]).await;
    put(&node, 0..1).await;
    rows(&*node.disks.state).len()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_power_failure_while_the_replica_starts_loses_nothing_of_the_log() {
    let (disks, log, state) = state_ahead_of_log().await;
    let machine = TestStateMachine::new(state.clone());
    let started = Replica::start(Options::new(GROUP, 7), log, state, machine, Arc::new(NoNetwork)).await;
    assert!(started.is_err());
    assert_eq!(keys_after_a_power_failure(&disks).await, 10);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_power_failure_during_a_recovery_loses_nothing_of_the_log() {
    let (disks, log, state) = state_ahead_of_log().await;
    recover_as_sole_voter(&GROUP.into(), 8, member(8), &log, &state, b"first").await.unwrap_err();
    assert_eq!(keys_after_a_power_failure(&disks).await, 10);
}
