//! States in the product's own store, [`store::Disk`], with sled and fjall on files of the host.
//!
//! The engines have threads, so the bytes of their files differ between runs of a seed. The run repeats all the same, because nodes see
//! only rows: an operation takes no simulated time, and the store's journal alone decides whether an interrupted flush survives.

mod files;
mod state;
pub mod syscalls;

use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard};

use serde::{Deserialize, Serialize};

use crate::rng::Rng;
pub use state::RealState;
use syscalls::Condition;

const HOST: &str = "the host's temporary directory works";

/// The operations of a store that write to its files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Operation {
    Open,
    Flush,
    /// Receives a snapshot.
    Stage,
    /// Makes a snapshot the current generation.
    Install,
    Vacuum,
}

/// The operations of the real stores of a run.
#[derive(Debug, Default, Clone, Copy, Serialize, Deserialize)]
pub struct StoreTally {
    pub flushes: usize,
    pub snapshots: usize,
    pub vacuums: usize,
    /// The operations during which the process ended, or syncs began to fail.
    pub interrupted: usize,
}

/// Shared by the real stores of all machines.
#[derive(Debug)]
pub struct RealStores {
    root: PathBuf,
    plan: Mutex<Plan>,
}

#[derive(Debug)]
struct Plan {
    rng: Rng,
    to_interrupt: Vec<Operation>,
    tally: StoreTally,
}

impl RealStores {
    /// Stores in the host's directory `root`.
    pub fn new(root: &Path, seed: u64) -> Self {
        // The states of four nodes need more than the usual soft limit of 1,024.
        let limit = rustix::process::getrlimit(rustix::process::Resource::Nofile);
        let raised = rustix::process::Rlimit { current: limit.maximum, ..limit };
        rustix::process::setrlimit(rustix::process::Resource::Nofile, raised)
            .expect("it is within the hard limit");
        let plan = Plan {
            rng: Rng::new(seed.rotate_left(16)),
            to_interrupt: Vec::new(),
            tally: StoreTally::default(),
        };
        Self { root: root.canonicalize().expect(HOST), plan: Mutex::new(plan) }
    }

    /// Has one of the next operations of this kind interrupted, on any machine.
    pub fn interrupt(&self, operation: Operation) {
        self.plan().to_interrupt.push(operation);
    }

    pub fn end_interruptions(&self) {
        self.plan().to_interrupt.clear();
    }

    pub fn tally(&self) -> StoreTally {
        self.plan().tally
    }

    fn plan(&self) -> MutexGuard<'_, Plan> {
        self.plan.lock().expect("no panic inside")
    }

    /// The condition of a working disk at the start of an operation.
    fn condition(&self, operation: Operation) -> Condition {
        let mut plan = self.plan();
        if plan.to_interrupt.contains(&operation) {
            Condition::Armed(Rng::new(plan.rng.next()))
        } else {
            Condition::Works
        }
    }

    fn note_interruption(&self, operation: Operation) {
        let mut plan = self.plan();
        plan.to_interrupt.retain(|other| *other != operation);
        plan.tally.interrupted += 1;
    }
}

/// Runs `run` on a thread with the host's clock and entropy, and waits for it. On the simulation's thread, the engines' timeouts would
/// never end, and their hash maps would change the keys of later ones.
fn on_host_thread<T: Send>(run: impl FnOnce() -> T + Send) -> T {
    std::thread::scope(|scope| scope.spawn(run).join().expect("the store does not panic"))
}
