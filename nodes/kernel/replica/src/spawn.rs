//! Starts tasks. Tokio compiles some 5 kB of code for each type of task, so these functions box the task first.

use futures::FutureExt;
use tokio::task::JoinHandle;

/// As [`tokio::spawn`].
pub(crate) fn task<T: Send + 'static>(task: impl Future<Output = T> + Send + 'static) -> JoinHandle<T> {
    tokio::spawn(task.boxed())
}

/// As [`consensus::blocking::spawn`].
pub(crate) fn blocking<T: Send + 'static>(call: impl FnOnce() -> T + Send + 'static) -> JoinHandle<T> {
    consensus::blocking::spawn(Box::new(call) as Box<dyn FnOnce() -> T + Send>)
}
