//! The trace of a run: the steps, the faults, and the logs of the nodes. Its digest also covers every packet.

use std::cell::{Cell, RefCell};
use std::fmt::Display;
use std::io::Write;

use protocol::codec;
use tracing::Level;
use tracing_subscriber::filter::{LevelFilter, Targets};
use tracing_subscriber::prelude::*;

use crate::machine;

/// The most characters of a line.
const CHARS_MAX: usize = 400;

thread_local! {
    static IS_PRINTED: Cell<bool> = const { Cell::new(false) };
    static DIGEST: Cell<u128> = const { Cell::new(0) };
    /// The node that runs now.
    static NODE: Cell<&'static str> = const { Cell::new("") };
    /// Supervisors and runtimes catch panics, but none is expected.
    static PANIC: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Begins the trace, on the standard output if it `is_printed`.
pub fn begin(is_printed: bool) {
    IS_PRINTED.set(is_printed);
    let targets = Targets::new().with_default(Level::INFO).with_target("openraft", LevelFilter::OFF);
    let lines = tracing_subscriber::fmt::layer().without_time().with_ansi(false).with_writer(|| NodeLog);
    tracing_subscriber::registry().with(lines).with(targets).init();
    std::panic::set_hook(Box::new(|panic| {
        let place = panic.location().map(ToString::to_string).unwrap_or_default();
        let payload = panic.payload();
        let text =
            payload.downcast_ref::<String>().map(String::as_str).or_else(|| payload.downcast_ref().copied());
        let line = format!("{} panicked: {} ({place})", NODE.get(), text.unwrap_or_default());
        println!("{line}");
        PANIC.set(PANIC.take().or(Some(line)));
    }));
}

/// Adds a line.
pub fn note(what: impl Display) {
    if IS_PRINTED.get() {
        let (line, millis): (String, _) =
            (what.to_string().chars().take(CHARS_MAX).collect(), machine::elapsed());
        println!("{:>7}.{:03} {:2} {line}", millis / 1000, millis % 1000, NODE.get());
    }
}

/// Adds bytes to the digest.
pub fn record(bytes: &[u8]) {
    DIGEST.set(codec::hash128(&[&DIGEST.get().to_be_bytes(), &machine::elapsed().to_be_bytes(), bytes]));
}

pub fn digest() -> u128 {
    DIGEST.get()
}

/// Runs `run`, whose lines are those of `node`.
pub fn on_node<T>(node: &'static str, run: impl FnOnce() -> T) -> T {
    let before = NODE.replace(node);
    let result = run();
    NODE.set(before);
    result
}

/// The first panic since the last call.
pub fn take_panic() -> Option<String> {
    PANIC.take()
}

struct NodeLog;

impl Write for NodeLog {
    fn write(&mut self, line: &[u8]) -> std::io::Result<usize> {
        record(line);
        note(String::from_utf8_lossy(line).trim());
        Ok(line.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}
