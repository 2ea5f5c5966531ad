//! Requests from nodes to `auberge serve --nodes`, which runs their processes: to kill one, and to start it again. They come
//! through the socket `DIR/processes.sock`, which only the owner of the directory can open.

use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use cluster_api::ProcessChange;
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{UnixListener, UnixStream};
use tokio::sync::{mpsc, oneshot};

/// Maximum time for a request.
const REQUEST_MAX: Duration = Duration::from_secs(10);
const REQUEST_BYTES_MAX: u64 = 4096;

/// A request, as one line of JSON. The response is one line, too.
#[derive(Debug, Serialize, Deserialize)]
struct Request {
    node: String,
    change: ProcessChange,
}

/// The result of a request.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    Done,
    NoSuchNode,
    Failed(String),
}

/// A request that waits for its outcome.
pub struct Requested {
    pub node: String,
    pub change: ProcessChange,
    pub outcome: oneshot::Sender<Outcome>,
}

/// The socket of the cluster to which the data directory of a node belongs, if there is one.
pub fn socket_beside(data: &Path) -> Option<PathBuf> {
    data.parent().map(socket).filter(|socket| socket.exists())
}

fn socket(dir: &Path) -> PathBuf {
    dir.join("processes.sock")
}

/// Receives requests until the receiver is dropped.
///
/// # Errors
/// When the socket cannot be made, for example because its path is too long.
pub fn receive(dir: &Path) -> io::Result<mpsc::Receiver<Requested>> {
    let path = socket(dir);
    // A process that was killed leaves its socket. The directory is locked, so that there is no other.
    let _ = std::fs::remove_file(&path);
    let listener = UnixListener::bind(&path)?;
    std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o600))?;
    let (requests, received) = mpsc::channel(1);
    tokio::spawn(async move {
        loop {
            tokio::select! {
                () = requests.closed() => break,
                accepted = listener.accept() => match accepted {
                    Ok((stream, _)) => {
                        let serving = serve(stream, requests.clone());
                        tokio::spawn(async { tokio::time::timeout(REQUEST_MAX, serving).await });
                    }
                    // For example without a free file descriptor.
                    Err(_) => tokio::time::sleep(Duration::from_millis(100)).await,
                }
            }
        }
        let _ = std::fs::remove_file(&path);
    });
    Ok(received)
}

async fn serve(stream: UnixStream, requests: mpsc::Sender<Requested>) -> io::Result<()> {
    let mut stream = BufReader::new(stream);
    let mut line = String::new();
    (&mut stream).take(REQUEST_BYTES_MAX).read_line(&mut line).await?;
    let Request { node, change } = serde_json::from_str(&line)?;
    let (outcome, result) = oneshot::channel();
    let _ = requests.send(Requested { node, change, outcome }).await;
    let outcome = result.await.unwrap_or_else(|_| Outcome::Failed("the cluster is being stopped".to_owned()));
    stream.write_all(&serde_json::to_vec(&outcome)?).await
}

/// Has the process of a node changed.
///
/// # Errors
/// `NotFound` when there is no such node; others when the process was not changed.
pub async fn request(socket: PathBuf, node: String, change: ProcessChange) -> io::Result<()> {
    let requested = async {
        let mut stream = UnixStream::connect(&socket).await.map_err(|error| {
            io::Error::other(format!("`auberge serve --nodes` has ended ({error}); start it again"))
        })?;
        let mut line = serde_json::to_vec(&Request { node, change })?;
        line.push(b'\n');
        stream.write_all(&line).await?;
        let mut response = Vec::new();
        stream.take(REQUEST_BYTES_MAX).read_to_end(&mut response).await?;
        match serde_json::from_slice(&response)? {
            Outcome::Done => Ok(()),
            Outcome::NoSuchNode => Err(io::ErrorKind::NotFound.into()),
            Outcome::Failed(why) => Err(io::Error::other(why)),
        }
    };
    tokio::time::timeout(REQUEST_MAX, requested).await.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_request_gets_its_outcome() {
        let dir = tempfile::tempdir().unwrap();
        let data = dir.path().join("n1");
        assert_eq!(socket_beside(&data), None);
        let mut received = receive(dir.path()).unwrap();
        let socket = socket_beside(&data).unwrap();
        assert_eq!(std::fs::metadata(&socket).unwrap().permissions().mode() & 0o777, 0o600);
        let answering = tokio::spawn(async move {
            for outcome in [Outcome::Done, Outcome::NoSuchNode, Outcome::Failed("no memory".to_owned())] {
                let requested = received.recv().await.unwrap();
                assert_eq!((requested.node.as_str(), requested.change), ("n2", ProcessChange::Kill));
                requested.outcome.send(outcome).unwrap();
            }
        });
        let ask = || request(socket.clone(), "n2".to_owned(), ProcessChange::Kill);
        ask().await.unwrap();
        assert_eq!(ask().await.unwrap_err().kind(), io::ErrorKind::NotFound);
        assert_eq!(ask().await.unwrap_err().to_string(), "no memory");
        answering.await.unwrap();
        // The receiver is dropped: the cluster has ended.
        while socket.exists() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        assert!(ask().await.unwrap_err().to_string().contains("start it again"));
    }
}
