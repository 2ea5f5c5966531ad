//! The process: exit codes, file permissions, file descriptors, signals and restarts.

use std::io::Write;
use std::net::TcpListener;
use std::os::fd::{AsFd, OwnedFd};
use std::os::unix::process::CommandExt;
use std::process::{Command, ExitCode};

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::signal::unix::{Signal, SignalKind, signal};

/// A command was carried out in part, and found nothing wrong with that part. Exit code 3.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct Incomplete(pub String);

/// A status that is not healthy.
#[derive(Debug, Clone, Copy, thiserror::Error)]
pub enum Unhealthy {
    #[error("the cluster is degraded")]
    Degraded = 3,
    #[error("the cluster is unavailable")]
    Unavailable = 4,
}

/// Prints the error as one line on stderr. The exit code is 1, unless it is [`Incomplete`] or [`Unhealthy`].
pub fn fail(error: &anyhow::Error) -> ExitCode {
    let cause = format!("{error:#}");
    let remedy = error.chain().find_map(|cause| server::data_dir::key_remedy(cause.downcast_ref()?));
    let message = [cause].into_iter().chain(remedy).collect::<Vec<_>>().join(". ");
    let _ = writeln!(std::io::stderr(), "auberge: {}", message.replace('\n', " "));
    match error.downcast_ref::<Unhealthy>() {
        Some(state) => ExitCode::from(*state as u8),
        None if error.is::<Incomplete>() => ExitCode::from(3),
        None => ExitCode::FAILURE,
    }
}

/// Tells whoever starts a server that this build is not for a real hotel.
pub fn announce_debug_build() {
    if globals::IS_DEBUG_BUILD {
        println!(
            "This is a debug build, for the demo and for tests. For a real hotel: cargo install --locked --path ."
        );
    }
}

/// Makes all files that this process creates readable by their owner only, including files that libraries create.
pub fn keep_files_private() {
    rustix::process::umask(rustix::fs::Mode::from_bits_truncate(0o077));
}

/// Raises the limit of file descriptors to the hard limit, which needs no privilege. Many systems start processes with 1,024.
pub fn raise_descriptor_limit() {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    if current == maximum {
        return;
    }
    if let Err(error) = setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum }) {
        tracing::warn!(?current, ?maximum, %error, "cannot raise the limit of file descriptors");
    }
}

/// Set for a process whose standard input is the socket of its edge, as with inetd.
const SOCKET_ON_STDIN: &str = "AUBERGE_RESTARTED";

/// Replaces this process by the same command, which reads its settings again. It keeps its id, so a supervisor notices nothing.
/// Connections wait in `socket` meanwhile. Returns only after a failure.
pub fn restart(socket: Option<TcpListener>) -> anyhow::Error {
    let mut command = Command::new(local_files::own_program());
    // That was an order for the first start.
    command.args(std::env::args_os().skip(1).filter(|argument| argument != "--take-over"));
    if let Some(socket) = socket {
        command.stdin(OwnedFd::from(socket)).env(SOCKET_ON_STDIN, "1");
    }
    anyhow::Error::from(command.exec()).context("starting again with the new settings")
}

/// The socket that [`restart`] has passed on, if it listens on this address.
pub fn inherited_socket(address: std::net::SocketAddr) -> Option<TcpListener> {
    std::env::var_os(SOCKET_ON_STDIN)?;
    let socket = TcpListener::from(std::io::stdin().as_fd().try_clone_to_owned().ok()?);
    // Otherwise it would stay open until the process ends.
    rustix::stdio::dup2_stdin(std::fs::File::open("/dev/null").ok()?).ok()?;
    (address.port() == 0 || socket.local_addr().ok()? == address).then_some(socket)
}

/// Why a server stops.
pub enum Ending {
    Stopped,
    Restart,
    Failed(anyhow::Error),
}

/// SIGINT or SIGTERM.
pub struct Stop {
    interrupted: Signal,
    terminated: Signal,
}

impl Stop {
    /// Handles the signals, which then no longer end the process.
    ///
    /// # Errors
    /// When the handlers cannot be installed.
    pub fn listen() -> anyhow::Result<Self> {
        Ok(Self {
            interrupted: signal(SignalKind::interrupt())?,
            terminated: signal(SignalKind::terminate())?,
        })
    }

    /// Resolves when one of the signals arrives.
    pub async fn wait(mut self) {
        tokio::select! {
            _ = self.interrupted.recv() => {}
            _ = self.terminated.recv() => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn new_files_are_readable_by_their_owner_only() {
        super::keep_files_private();
        let dir = tempfile::tempdir().unwrap();
        store::Disk::open(&dir.path().join("store"), 1 << 20).unwrap();
        let mut seen = 0;
        let mut open = vec![dir.path().join("store")];
        while let Some(path) = open.pop() {
            let mode = std::fs::metadata(&path).unwrap().permissions().mode();
            assert_eq!(mode & 0o077, 0, "{}: {mode:o}", path.display());
            seen += 1;
            if path.is_dir() {
                open.extend(std::fs::read_dir(&path).unwrap().map(|entry| entry.unwrap().path()));
            }
        }
        assert!(seen > 2, "a store has files");
    }
}
