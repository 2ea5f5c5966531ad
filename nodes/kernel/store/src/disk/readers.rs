//! The reads in progress. They hold no lock while they use a generation, so a commit never waits for one. A flush or a replacement
//! first publishes its change, and then waits for the reads that began earlier: the grace period of read-copy-update.

use std::convert::Infallible;
use std::sync::Mutex;
use std::sync::mpsc::{Receiver, Sender, channel};

use super::lock;

/// Each read has a sender of the channel, which closes when the last one is dropped.
#[derive(Debug)]
pub(super) struct Readers(Mutex<(Sender<Infallible>, Receiver<Infallible>)>);

impl Readers {
    pub fn new() -> Self {
        Self(Mutex::new(channel()))
    }

    /// Registers a read until the result is dropped.
    pub fn enter(&self) -> Sender<Infallible> {
        lock(&self.0).0.clone()
    }

    /// Returns once the reads that began before this call have ended. Later ones are not delayed. For one thread at a time.
    pub fn wait_for_earlier(&self) {
        let (sender, closed) = std::mem::replace(&mut *lock(&self.0), channel());
        drop(sender);
        let _ = closed.recv();
    }
}
