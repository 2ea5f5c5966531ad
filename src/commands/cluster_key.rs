//! `auberge keys cluster list|prepare|rotate|retire`. These change a file only: no API can read or replace the cluster key.

use std::path::{Path, PathBuf};

use anyhow::Context;
use clap::Subcommand;
use serde_json::json;
use token::{ClusterKey, KeyState, RotationError};

use crate::commands::output;

/// Commands for the cluster key.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// List the keys in a key file, by their fingerprints.
    List {
        /// The `cluster.key` of a data directory or of the certificate authority.
        file: PathBuf,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Add the next key, which nodes accept but do not use yet.
    ///
    /// The first step of a rotation in a cluster. Install the file on all nodes before you rotate.
    Prepare {
        /// The `cluster.key` of the certificate authority.
        file: PathBuf,
    },
    /// Make the prepared key, or else a new one, the current key.
    ///
    /// Older keys stay valid until you retire them. In a running cluster, prepare the key first.
    Rotate {
        /// The `cluster.key` of a single server's data directory, or of the certificate authority.
        file: PathBuf,
    },
    /// Stop accepting older keys.
    ///
    /// Links, sessions and node credentials that were made with them become invalid. Stored data and backups stay readable.
    Retire {
        /// The `cluster.key` of a single server's data directory, or of the certificate authority.
        file: PathBuf,
        /// Keep the links in booking emails valid. Anybody with an older key can still forge them.
        #[arg(long)]
        keep_booking_links: bool,
    },
}

/// Runs the command.
///
/// # Errors
/// When the file cannot be read or written, or the step is out of order.
pub fn run(arguments: Arguments) -> anyhow::Result<()> {
    match arguments {
        Arguments::List { file, json } => show(&ClusterKey::load(&file)?, json),
        Arguments::Prepare { file } => change(&file, ClusterKey::prepared),
        Arguments::Rotate { file } => change(&file, ClusterKey::rotated),
        Arguments::Retire { file, keep_booking_links } => {
            change(&file, |key| key.retired(keep_booking_links))
        }
    }
}

fn change(
    file: &Path,
    step: impl FnOnce(&ClusterKey) -> Result<ClusterKey, RotationError>,
) -> anyhow::Result<()> {
    let changed =
        step(&ClusterKey::load(file)?).with_context(|| format!("{} is unchanged", file.display()))?;
    changed.replace(file)?;
    show(&changed, false)?;
    println!("\nReplace your safe copy with {}: an older copy may not open new backups.", file.display());
    println!(
        "Then restart the server. In a cluster, copy the file to each node's `certificates` folder, and restart"
    );
    println!("the nodes one at a time. Restart all of them before the next step.");
    Ok(())
}

fn show(key: &ClusterKey, json: bool) -> anyhow::Result<()> {
    let keys = key.fingerprints().into_iter();
    if json {
        let keys =
            keys.map(|(fingerprint, state)| json!({"fingerprint": fingerprint, "state": state.into_str()}));
        return output::print_json(&keys.collect::<Vec<_>>());
    }
    let row = |(fingerprint, state): (String, KeyState)| {
        let uses = match state {
            KeyState::Next => "accepted, not used yet",
            KeyState::Current => "signs and encrypts",
            KeyState::Previous => "still accepted",
            KeyState::BookingLinks => "booking links, stored data and backups only",
            KeyState::Retired => "stored data and backups only",
        };
        vec![fingerprint, state.into_str().to_owned(), uses.to_owned()]
    };
    output::print_table(&["key", "state", "use"], keys.map(row).collect())
}
