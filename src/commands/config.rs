//! `auberge config check FILE`.

use std::path::PathBuf;

use anyhow::{Context, bail};
use clap::Subcommand;

use super::output;
use server::settings::{self, Place, Scope};

/// Commands for settings.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// Print all errors in a settings file, with line numbers.
    ///
    /// Variables (AUBERGE_…) override the file, as they do at startup. Files that the settings refer to are also read:
    /// certificates, and the cluster keys of the nodes whose folders are on this machine.
    Check {
        /// The file.
        file: PathBuf,
        /// The node that runs on this machine. Its certificate and cluster key must be present.
        #[arg(long, value_name = "NODE")]
        name: Option<String>,
        /// A data directory, whose cluster key is checked.
        #[arg(long, value_name = "DIR")]
        data: Option<PathBuf>,
        /// Print the errors as JSON.
        #[arg(long)]
        json: bool,
    },
}

/// Runs the command.
///
/// # Errors
/// When the file cannot be read, or there are errors in it.
pub fn run(arguments: &Arguments) -> anyhow::Result<()> {
    let Arguments::Check { file, name, data, json } = arguments;
    let text = edge::text_file::read(file).with_context(|| format!("reading {}", file.display()))?;
    let (settings, mut findings) = settings::settings_of(&text, Scope::All);
    let place = Place { node: name.as_deref(), data: data.as_deref() };
    findings.extend(settings::check_files(&settings, &text, place));
    findings.sort_by_key(|finding| finding.line.unwrap_or(usize::MAX));
    let warnings = settings::warnings(&settings, &text);
    if *json {
        output::print_json(&serde_json::json!({ "file": file, "errors": findings, "warnings": warnings }))?;
    } else {
        for warning in &warnings {
            println!("{}: warning: {warning}", file.display());
        }
        for finding in &findings {
            println!("{}: {finding}", file.display());
        }
    }
    match findings.len() {
        0 if *json => Ok(()),
        0 => {
            println!("{}: no errors", file.display());
            Ok(())
        }
        count => bail!("{count} error{} in {}", if count == 1 { "" } else { "s" }, file.display()),
    }
}
