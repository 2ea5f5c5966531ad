//! `auberge`: the command line. Commands run a server with the crate `server`, or call a running one with `admin-client`.

// The standard macros panic when their reader has gone, so `auberge restore | head` would stop halfway. These go on.
#[macro_use(eprint, eprintln, print, println)]
extern crate anstream;

mod commands;

use std::process::ExitCode;

use clap::Parser;

use commands::{Command, process};

fn main() -> ExitCode {
    let command = Command::parse();
    globals::start_logs();
    if command.is_server() || command.is_drill() {
        globals::allocate_large_blocks_from_system();
    }
    if command.is_drill() {
        globals::return_memory_at_once();
    }
    if let Err(error) = command.become_owner() {
        return process::fail(&error);
    }
    process::keep_files_private();
    process::raise_descriptor_limit();
    let mut runtime = tokio::runtime::Builder::new_multi_thread();
    let runtime = match runtime.enable_all().on_thread_park(globals::return_free_memory).build() {
        Ok(runtime) => runtime,
        Err(error) => return process::fail(&error.into()),
    };
    match runtime.block_on(command.run()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => process::fail(&error),
    }
}
