//! Code that may block: it must not delay the other tasks of a runtime's worker. A runtime with one thread, such as a simulation's,
//! runs it in place, so that the order of events is its scheduler's alone.

use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::task::JoinHandle;

/// Runs `call` as a task of its own.
pub fn spawn<T: Send + 'static>(call: impl FnOnce() -> T + Send + 'static) -> JoinHandle<T> {
    if has_workers() { tokio::task::spawn_blocking(call) } else { tokio::spawn(async move { call() }) }
}

/// Runs `call` within the current task.
pub fn in_place<T>(call: impl FnOnce() -> T) -> T {
    if has_workers() { tokio::task::block_in_place(call) } else { call() }
}

fn has_workers() -> bool {
    Handle::try_current().is_ok_and(|runtime| runtime.runtime_flavor() == RuntimeFlavor::MultiThread)
}
