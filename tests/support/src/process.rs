//! Child processes of a test. They end with the test.

use std::fs::File;
use std::net::TcpListener;
use std::ops::Range;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::net::{SocketAddr, UnixListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant};

/// Below the ephemeral ports and the mesh ports of `serve --nodes`, so that nothing takes a port before its server starts.
const PORTS: Range<u16> = 10_000..20_000;
/// The number of ports in a reservation: the nodes of `serve --nodes` listen on consecutive ports.
const BLOCK: u16 = 4;

/// Reserves a free port on loopback, and the three after it. No other running test gets any of them.
///
/// # Panics
/// When all ports are in use.
pub fn free_port() -> u16 {
    static MINE: Mutex<Vec<UnixListener>> = Mutex::new(Vec::new());
    let blocks = PORTS.step_by(BLOCK.into());
    // Each test runs in its own process: different process ids start at different ports.
    let start = (std::process::id() as usize).wrapping_mul(37) % blocks.len();
    for port in blocks.clone().cycle().skip(start).take(blocks.len()) {
        let Some(lock) = try_lock(&format!("port-{port}")) else { continue };
        let is_free = |port| TcpListener::bind(("127.0.0.1", port)).is_ok();
        if (port..port + BLOCK).all(is_free) {
            // The lock is held until this process exits.
            MINE.lock().expect("the mutex is not poisoned").push(lock);
            return port;
        }
    }
    panic!("no free port in {PORTS:?}");
}

/// Locks a name for all tests on this machine, until the result is dropped. Unlike a lock file, an abstract socket leaves nothing
/// behind that would lock out the next user.
pub(crate) fn try_lock(name: &str) -> Option<UnixListener> {
    let address = SocketAddr::from_abstract_name(format!("auberge-test-{name}")).expect("a short name");
    UnixListener::bind_addr(&address).ok()
}

/// The result of a command that has exited.
#[derive(Debug)]
pub struct Ran {
    /// The exit code; `None` when a signal ended the process.
    pub code: Option<i32>,
    /// Standard output.
    pub out: String,
    /// Standard error.
    pub err: String,
}

impl Ran {
    pub fn of(command: &mut Command) -> Self {
        let output =
            command.stdin(Stdio::null()).output().unwrap_or_else(|error| panic!("{command:?}: {error}"));
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        Self { code: output.status.code(), out: text(&output.stdout), err: text(&output.stderr) }
    }

    /// The standard output of a command that succeeded.
    ///
    /// # Panics
    /// When the exit code is not 0.
    #[track_caller]
    pub fn done(self) -> String {
        assert_eq!(self.code, Some(0), "{}{}", self.out, self.err);
        self.out
    }

    /// The standard output of `auberge cluster status`, whatever the state of the cluster is.
    ///
    /// # Panics
    /// When the command failed.
    #[track_caller]
    pub fn status(self) -> String {
        assert!(matches!(self.code, Some(0 | 3 | 4)), "{}{}", self.out, self.err);
        self.out
    }

    /// The error line of a command that failed: the line on standard error that starts with `auberge: `.
    ///
    /// # Panics
    /// When the exit code is not 1, or there is no such line.
    #[track_caller]
    pub fn refused(self) -> String {
        assert_eq!(self.code, Some(1), "the command should fail with exit code 1: {}{}", self.out, self.err);
        let line = self.err.lines().find(|line| line.starts_with("auberge: "));
        line.unwrap_or_else(|| panic!("no error line: {}", self.err)).to_owned()
    }
}

/// A process that runs in the background. It is killed when dropped.
#[derive(Debug)]
pub struct BackgroundProcess {
    child: Child,
    log: PathBuf,
}

impl BackgroundProcess {
    /// Starts a process. Its standard output and standard error go to the file `log`.
    ///
    /// # Panics
    /// When the process cannot be started.
    pub fn start(command: &mut Command, log: &Path) -> Self {
        let out = File::create(log).expect("cannot create the log file");
        let err = out.try_clone().expect("cannot clone the log file handle");
        let child = command.stdin(Stdio::null()).stdout(out).stderr(err).spawn();
        let child = child.unwrap_or_else(|error| panic!("{command:?}: {error}"));
        Self { child, log: log.to_owned() }
    }

    /// The output so far.
    pub fn log(&self) -> String {
        std::fs::read_to_string(&self.log).unwrap_or_default()
    }

    /// The exit status, or `None` while the process runs.
    pub fn ended(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().ok().flatten()
    }

    /// `kill -9`.
    pub fn kill(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }

    /// The process id.
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Sends a signal, such as `STOP` or `CONT`.
    pub fn signal(&self, name: &str) {
        let order = format!("kill -{name} {}", self.child.id());
        let _ = Command::new("sh").args(["-c", &order]).status();
    }

    /// Sends SIGTERM, waits until the process exits, and returns the exit status.
    ///
    /// # Panics
    /// When the process does not exit.
    pub fn terminate(&mut self) -> ExitStatus {
        self.signal("TERM");
        let begun = Instant::now();
        loop {
            if let Some(status) = self.ended() {
                return status;
            }
            assert!(begun.elapsed() < crate::PATIENCE, "the process does not exit: {}", self.log());
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    /// Waits until the output contains `word`.
    ///
    /// # Errors
    /// The exit status, when the process exits before that.
    ///
    /// # Panics
    /// On a timeout.
    pub async fn wait_for_log(&mut self, word: &str) -> Result<(), ExitStatus> {
        let begun = Instant::now();
        loop {
            if self.log().contains(word) {
                return Ok(());
            }
            if let Some(status) = self.ended() {
                return Err(status);
            }
            assert!(
                begun.elapsed() < crate::PATIENCE,
                "timeout: the output does not contain `{word}`: {}",
                self.log()
            );
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    }

    /// Waits until a port of loopback accepts connections.
    ///
    /// # Panics
    /// When the process exits before that, or on a timeout.
    pub async fn listens(&mut self, port: u16) {
        let begun = Instant::now();
        while tokio::net::TcpStream::connect(("127.0.0.1", port)).await.is_err() {
            assert!(self.ended().is_none(), "the process exited: {}", self.log());
            assert!(
                begun.elapsed() < crate::PATIENCE,
                "timeout: nothing listens on port {port}: {}",
                self.log()
            );
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }
}

impl Drop for BackgroundProcess {
    fn drop(&mut self) {
        self.kill();
    }
}
