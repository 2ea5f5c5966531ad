//! The allocator and the logger of the process.
//!
//! Every request passes through both, and their code is compiled in the crate that installs them. Release builds optimise the
//! command line for size, so both live in this separate crate.

use std::cell::Cell;
use std::io::IsTerminal;
use std::time::{Duration, Instant};

use tracing::{Level, Metadata};
use tracing_subscriber::Layer;
use tracing_subscriber::filter::{FilterExt, Targets, filter_fn};
use tracing_subscriber::prelude::*;

/// Whether the program has the profile `dev`, which sets `debug-assertions` for this crate.
pub const IS_DEBUG_BUILD: bool = cfg!(debug_assertions);

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Has blocks of more than 1 MiB allocated by the system instead of being cut from memory that is used again.
///
/// Each store has 4 MB of page tables, hardly any of which is ever written. Memory from the system is zero without being touched; memory
/// that is used again has to be overwritten, and stays resident. An idle node saves 30 MB, and 2 MB for each further group.
pub fn allocate_large_blocks_from_system() {
    const LARGEST_KIB: std::ffi::c_long = 1024;
    mimalloc::option_set(mimalloc::sys::mi_option_arena_max_object_size, LARGEST_KIB);
}

/// Has the allocator return free memory at once instead of after some seconds. That lowers the peak by a quarter, for more system calls.
pub fn return_memory_at_once() {
    mimalloc::option_set(mimalloc::sys::mi_option_purge_delay, 0);
}

/// Returns the free memory of this thread to the system, once a minute. To be called when it runs out of work: the allocator does so by
/// itself only while a thread keeps allocating.
pub fn return_free_memory() {
    const EVERY: Duration = Duration::from_secs(60);
    thread_local! {
        static RETURNED_AT: Cell<Instant> = Cell::new(Instant::now());
    }
    if RETURNED_AT.get().elapsed() >= EVERY {
        mimalloc::collect(true);
        RETURNED_AT.set(Instant::now());
    }
}

/// Starts logging to stderr: text on a terminal, JSON elsewhere. `AUBERGE_LOG` sets the levels, such as `info,mesh=debug`.
pub fn start_logs() {
    let requested = std::env::var("AUBERGE_LOG").ok().and_then(|filter| filter.parse::<Targets>().ok());
    let requested = requested.unwrap_or_else(|| DEFAULT_FILTER.parse().expect("a valid filter"));
    // Without the level hint every record of the `log` crate (sled has many) would be evaluated.
    let filter = requested.and(filter_fn(may_be_logged).with_max_level_hint(Level::TRACE));
    let to_stderr = tracing_subscriber::fmt::layer().with_writer(std::io::stderr);
    if std::io::stderr().is_terminal() {
        tracing_subscriber::registry().with(to_stderr.with_filter(filter)).init();
    } else {
        tracing_subscriber::registry().with(to_stderr.json().with_filter(filter)).init();
    }
}

/// The default filter. `mesh` logs peer connections, so the libraries need not. Whenever a store opens, `lsm_tree` warns that
/// its cache is too small for filters, which we pin outside the cache.
const DEFAULT_FILTER: &str = "warn,openraft=off,ractor_cluster=error,lsm_tree::tree=error";

/// Below the level info, ractor_cluster logs frames, which contain tokens. They are never logged.
fn may_be_logged(what: &Metadata<'_>) -> bool {
    !what.target().starts_with("ractor_cluster") || *what.level() <= Level::INFO
}
