//! `auberge completions` and `auberge manual`, which packages install.

use std::path::PathBuf;

use anyhow::Context;
use clap::{Args, CommandFactory};

use super::Command;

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
    Ok(std::io::Write::write_all(&mut std::io::stdout(), &script)?)
}

pub fn manual(Manual { folder }: &Manual) -> anyhow::Result<()> {
    let written =
        std::fs::create_dir_all(folder).and_then(|()| clap_mangen::generate_to(Command::command(), folder));
    written.with_context(|| format!("writing into {}", folder.display()))
}
