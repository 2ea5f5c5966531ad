//! For tests and simulation: a network within one process, where replicas can be isolated and single connections cut, and a
//! watchdog that finds operations which block async workers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::BoxFuture;

use crate::{Lane, Network, NetworkError, RaftNode, Replica};

/// Network between replicas of one process. Each replica has its own [`InMemoryNetwork::endpoint`].
#[derive(Clone, Default, derive_more::Debug)]
#[debug("InMemoryNetwork")]
pub struct InMemoryNetwork {
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    replicas: BTreeMap<(String, u64), Replica>,
    isolated: BTreeSet<u64>,
    /// Pairs of replicas that cannot reach each other, the lower id first.
    cut: BTreeSet<(u64, u64)>,
    calls: u64,
}

impl InMemoryNetwork {
    /// Creates a network without replicas.
    pub fn new() -> Self {
        Self::default()
    }

    /// The network as seen by replica `id`.
    pub fn endpoint(&self, id: u64) -> Arc<dyn Network> {
        Arc::new(Endpoint { network: self.clone(), id })
    }

    /// Makes a replica reachable. Replaces a previous one with the same id.
    pub fn join(&self, group: &str, id: u64, replica: Replica) {
        self.lock().replicas.insert((group.to_owned(), id), replica);
    }

    /// Removes a replica.
    pub fn leave(&self, group: &str, id: u64) {
        self.lock().replicas.remove(&(group.to_owned(), id));
    }

    /// Isolates a replica, or reconnects it.
    pub fn isolate(&self, id: u64, isolated: bool) {
        let mut state = self.lock();
        if isolated {
            state.isolated.insert(id);
        } else {
            state.isolated.remove(&id);
        }
    }

    /// Cuts the connection between two replicas. Others still reach both.
    pub fn cut(&self, one: u64, other: u64) {
        self.lock().cut.insert((one.min(other), one.max(other)));
    }

    /// Number of messages sent.
    pub fn calls(&self) -> u64 {
        self.lock().calls
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn find(&self, from: u64, group: &str, to: u64) -> Option<Replica> {
        let mut state = self.lock();
        state.calls += 1;
        let cut = state.cut.contains(&(from.min(to), from.max(to)));
        if cut || state.isolated.contains(&from) || state.isolated.contains(&to) {
            return None;
        }
        state.replicas.get(&(group.to_owned(), to)).cloned()
    }
}

struct Endpoint {
    network: InMemoryNetwork,
    id: u64,
}

impl Network for Endpoint {
    fn call<'a>(
        &'a self,
        _lane: Lane,
        target: u64,
        _node: &'a RaftNode,
        group: &'a str,
        bytes: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Vec<u8>, NetworkError>> {
        Box::pin(async move {
            let unreachable = || NetworkError::Unreachable(format!("replica {target}"));
            let replica = self.network.find(self.id, group, target).ok_or_else(unreachable)?;
            let response = tokio::time::timeout(timeout, replica.handle(bytes)).await;
            let response = response.map_err(|_| NetworkError::Timeout)?;
            // The response can be lost as well.
            self.network.find(target, group, self.id).map(|_| response).ok_or_else(unreachable)
        })
    }
}

/// Finds operations that block the workers of an async runtime, whatever the speed of the machine: each watched operation
/// waits for a task of the runtime. If the runtime has one worker and the operation holds it, that task cannot run.
#[derive(Debug, Clone)]
pub struct Watchdog {
    runtime: tokio::runtime::Handle,
    blocking: Arc<Mutex<BTreeSet<&'static str>>>,
}

impl Watchdog {
    /// Watches the current runtime, which must have one worker.
    ///
    /// # Panics
    /// Outside a runtime.
    pub fn new() -> Self {
        Self { runtime: tokio::runtime::Handle::current(), blocking: Arc::default() }
    }

    /// To be called by an operation that may take long.
    pub fn watch(&self, operation: &'static str) {
        let (running, runs) = std::sync::mpsc::channel();
        self.runtime.spawn(async move {
            let _ = running.send(());
        });
        if runs.recv_timeout(Duration::from_secs(20)) == Err(std::sync::mpsc::RecvTimeoutError::Timeout) {
            self.blocking.lock().unwrap_or_else(PoisonError::into_inner).insert(operation);
        }
    }

    /// The operations that blocked a worker.
    pub fn blocking(&self) -> Vec<&'static str> {
        self.blocking.lock().unwrap_or_else(PoisonError::into_inner).iter().copied().collect()
    }
}

impl Default for Watchdog {
    fn default() -> Self {
        Self::new()
    }
}
