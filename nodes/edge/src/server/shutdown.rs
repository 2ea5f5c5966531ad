//! Notifies requests and streaming responses of a shutdown.

use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;

/// Resolves when the server shuts down. In each request's data.
#[derive(Debug, Clone)]
pub struct ShutdownSignal(watch::Receiver<Option<Instant>>);

/// Starts the shutdown.
#[derive(Debug)]
pub(super) struct ShutdownSender(watch::Sender<Option<Instant>>);

impl ShutdownSender {
    /// The shutdown begins now.
    pub(super) fn begin(&self) {
        self.0.send_replace(Some(Instant::now()));
    }
}

impl ShutdownSignal {
    /// A sender and its signal.
    pub(super) fn new() -> (ShutdownSender, Self) {
        let (sender, receiver) = watch::channel(None);
        (ShutdownSender(sender), Self(receiver))
    }

    /// Resolves when the server accepts no more requests and waits for those in progress. Streams must end then, or they
    /// delay the shutdown.
    pub async fn wait(self) {
        self.wait_for(Duration::ZERO).await;
    }

    /// Resolves when the shutdown has taken `time`.
    pub(super) async fn wait_for(mut self, time: Duration) {
        let begun = self.0.wait_for(Option::is_some).await.ok().and_then(|begun| *begun);
        match begun {
            Some(begun) => tokio::time::sleep_until(begun + time).await,
            // The server was dropped without being run: there is no shutdown.
            None => std::future::pending().await,
        }
    }
}
