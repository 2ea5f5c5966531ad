//! `auberge completions`, `auberge manual` and `auberge licenses`, whose output packages install.

use std::path::PathBuf;

use anyhow::Context;
use clap::{Args, CommandFactory};

use super::{Command, output};

const NOTICES: &str = concat!(
    include_str!("../../nodes/deploy/notices/program.txt"),
    include_str!("../../nodes/deploy/notices/scalar.txt")
);

#[derive(Debug, Args)]
pub struct Completions {
    /// The shell.
    shell: clap_complete::Shell,
}

#[derive(Debug, Args)]
pub struct Manual {
    /// The folder to write them into; created if it is missing.
    folder: PathBuf,
}

pub fn completions(arguments: &Completions) -> anyhow::Result<()> {
    // The library panics when its writer fails.
    let mut script = Vec::new();
    clap_complete::generate(arguments.shell, &mut Command::command(), "auberge", &mut script);
    output::print(script)
}

pub fn manual(Manual { folder }: &Manual) -> anyhow::Result<()> {
    // Unlike the files of all other commands, these are for every user of the machine.
    rustix::process::umask(rustix::fs::Mode::from_bits_truncate(0o022));
    let written =
        std::fs::create_dir_all(folder).and_then(|()| clap_mangen::generate_to(Command::command(), folder));
    written.with_context(|| format!("writing into {}", folder.display()))
}

pub fn licenses() -> anyhow::Result<()> {
    output::print(NOTICES)
}
