//! No operation of a disk blocks the workers of the async runtime, which also send heartbeats and answer other groups.

use std::ops::Bound;
use std::sync::Arc;

use crate::common::{Disks, GROUP, TestStateMachine, leader, member, members, settings, wait_for_equal_rows};
use consensus::testing::{InMemoryNetwork, Watchdog};
use consensus::{Options, Replica, Settings};
use store::{Batch, Fault, LogSettings, LogStorage, NodeLog, Pin, Row, Staged, State};

/// A disk whose operations are watched.
struct Watched<T>(Arc<T>, Watchdog);

impl<T: LogStorage> LogStorage for Watched<T> {
    fn put(&self, row: u64, bytes: Vec<u8>) -> Result<(), Fault> {
        self.1.watch("writing the log");
        self.0.put(row, bytes)
    }
    fn sync(&self) -> Result<(), Fault> {
        self.1.watch("syncing the log");
        self.0.sync()
    }
    fn read(&self, row: u64, offset: u32, length: u32) -> Result<Option<Vec<u8>>, Fault> {
        self.1.watch("reading the log");
        self.0.read(row, offset, length)
    }
    fn row(&self, row: u64) -> Result<Option<Vec<u8>>, Fault> {
        self.1.watch("opening the log");
        self.0.row(row)
    }
    fn last(&self) -> Result<Option<u64>, Fault> {
        self.0.last()
    }
    fn remove(&self, rows: &[u64]) -> Result<(), Fault> {
        self.1.watch("removing rows of the log");
        self.0.remove(rows)
    }
    fn remove_before(&self, tail: u64) -> Result<(), Fault> {
        self.1.watch("removing rows of the log");
        self.0.remove_before(tail)
    }
    fn reopen(&self) -> Result<(), Fault> {
        self.1.watch("reopening the log");
        self.0.reopen()
    }
    fn set_aside(&self) -> Result<(), Fault> {
        self.0.set_aside()
    }
}

impl<T: State> State for Watched<T> {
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
        self.1.watch("scanning the state");
        self.0.scan(from, to, limit, reverse)
    }
    fn commit(&self, batch: Batch) -> Result<(), Fault> {
        self.0.commit(batch)
    }
    fn flush(&self) -> Result<(), Fault> {
        self.1.watch("flushing the state");
        self.0.flush()
    }
    fn size(&self) -> u64 {
        self.0.size()
    }
    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        self.0.pin(from)
    }
    fn pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        self.1.watch("reading a pin");
        self.0.pinned(pin, limit)
    }
    fn stage(&self) -> Result<Box<dyn Staged>, Fault> {
        self.1.watch("staging a snapshot");
        self.0.stage()
    }
    fn install(&self, staged: Box<dyn Staged>) -> Result<(), Fault> {
        self.1.watch("installing a snapshot");
        self.0.install(staged)
    }
}

async fn join(network: &InMemoryNetwork, id: u64, disks: &Disks, watchdog: &Watchdog) -> crate::common::Node {
    let rows = Arc::new(Watched(disks.rows.clone(), watchdog.clone()));
    let opening = tokio::task::spawn_blocking(|| NodeLog::with_storage(rows, LogSettings::default()));
    let log = opening.await.unwrap().unwrap();
    let state = Arc::new(Watched(disks.state.clone(), watchdog.clone()));
    let machine = TestStateMachine::new(state.clone());
    let settings = Settings {
        snapshot_every_entries: 100,
        keep_entries: 0,
        message_bytes_max: 2000,
        flush_every_ms: 20,
        ..settings()
    };
    let options = Options { settings, ..Options::new(GROUP, id) };
    let replica = Replica::start(options, log.clone(), state, machine.clone(), network.endpoint(id)).await;
    let node = crate::common::Node { replica: replica.unwrap(), machine, log, disks: disks.clone() };
    network.join(GROUP, id, node.replica.clone());
    node
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn no_disk_blocks_an_async_worker() {
    let (network, watchdog) = (InMemoryNetwork::new(), Watchdog::new());
    let disks = Disks::new();
    let first = join(&network, 1, &disks, &watchdog).await;
    first.replica.initialize(members(&[1])).await.unwrap();
    leader([&first]).await;
    for key in 0..300 {
        first.replica.propose(format!("{key:06}").into_bytes()).await.unwrap();
    }
    // The state on disk is older than the log, which is read from there on.
    let cut = disks.crash();
    first.replica.shutdown().await.unwrap();
    let first = join(&network, 1, &cut, &watchdog).await;
    leader([&first]).await;
    // The second one gets a snapshot, and then entries.
    let second = join(&network, 2, &Disks::new(), &watchdog).await;
    first.replica.add_learner(2, member(2)).await.unwrap();
    for key in 300..400 {
        first.replica.propose(format!("{key:06}").into_bytes()).await.unwrap();
    }
    assert_eq!(wait_for_equal_rows([&first, &second]).await.len(), 400);
    assert_eq!(watchdog.blocking(), Vec::<&str>::new());
}
