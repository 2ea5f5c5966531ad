//! The way from the task that writes a download to its response. The task waits for a slow reader, and ends when the reader has gone.

use std::io;
use std::time::Duration;

use futures::StreamExt;
use futures::stream::{self, BoxStream};
use tokio::sync::mpsc;
use tokio::task::JoinHandle;

use super::zip::Zip;

pub(super) const PART_BYTES_MAX: usize = 128 << 10;
const WAITING_PARTS_MAX: usize = 4;
/// A reader who takes no part for so long loses the download.
const PATIENCE: Duration = Duration::from_secs(60);

pub(super) struct Output {
    sender: mpsc::Sender<Vec<u8>>,
    zip: Option<Zip>,
}

impl Output {
    /// For an archive, or else for a single file.
    pub fn new(zip: Option<Zip>) -> (Self, mpsc::Receiver<Vec<u8>>) {
        let (sender, receiver) = mpsc::channel(WAITING_PARTS_MAX);
        (Self { sender, zip }, receiver)
    }

    /// Begins the next file of the archive.
    pub fn begin(&mut self, name: &str) -> io::Result<()> {
        self.zip.as_mut().map_or(Ok(()), |zip| zip.begin(name))
    }

    /// Adds a whole file to the archive.
    pub async fn file(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        self.begin(name)?;
        self.write(bytes).await
    }

    pub async fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        for part in bytes.chunks(PART_BYTES_MAX) {
            let part = match &mut self.zip {
                Some(zip) => zip.write(part)?,
                None => part.to_vec(),
            };
            send(&self.sender, part).await?;
        }
        Ok(())
    }

    /// Ends the archive.
    pub async fn finish(self) -> io::Result<()> {
        let rest = self.zip.map(Zip::finish).transpose()?;
        send(&self.sender, rest.unwrap_or_default()).await
    }
}

async fn send(sender: &mpsc::Sender<Vec<u8>>, part: Vec<u8>) -> io::Result<()> {
    // Other requests share this thread.
    tokio::task::yield_now().await;
    if part.is_empty() {
        return Ok(());
    }
    sender.send_timeout(part, PATIENCE).await.map_err(|_| io::ErrorKind::BrokenPipe.into())
}

/// The parts that `task` writes, and then its error if it fails.
pub(super) fn body(
    receiver: mpsc::Receiver<Vec<u8>>,
    task: JoinHandle<io::Result<()>>,
) -> BoxStream<'static, io::Result<Vec<u8>>> {
    let parts = stream::unfold(Some((receiver, task)), |state| async move {
        let (mut receiver, task) = state?;
        if let Some(part) = receiver.recv().await {
            return Some((Ok(part), Some((receiver, task))));
        }
        let error = task.await.unwrap_or_else(|panic| Err(io::Error::other(panic.to_string()))).err()?;
        tracing::warn!(%error, "a download of the books failed");
        Some((Err(error), None))
    });
    parts.fuse().boxed()
}
