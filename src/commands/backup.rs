//! `auberge backup create FILE` and `auberge backup verify FILE`.

use std::fs::File;
use std::io::{BufReader, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, bail};
use clap::Subcommand;
use token::ClusterKey;

use admin_client::Target;
use server::{archive, restore};

use super::check;

/// Timeout of the download, which may be large and slow.
const TIMEOUT: Duration = Duration::from_secs(24 * 60 * 60);

/// Commands for backups.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// Create an encrypted, checksummed archive of every group's store, while the server or cluster runs. The archive does
    /// not contain the cluster key and cannot be opened without it: keep a copy of `DATA/cluster.key` elsewhere.
    Create {
        /// The archive to create. An existing file is not overwritten.
        file: PathBuf,
        #[command(flatten)]
        target: Target,
    },
    /// Decrypt and read a whole archive, as a restore would. Needs no server.
    Verify {
        /// The archive.
        file: PathBuf,
        /// The cluster key of the server that the archive was made from: a copy of `DATA/cluster.key`.
        #[arg(long, value_name = "FILE")]
        key: PathBuf,
        /// Also restore it into a temporary directory, and check every invariant there. No server is started, so this has no effect
        /// on the bank or on guests.
        #[arg(long)]
        drill: bool,
    },
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    match arguments {
        Arguments::Create { file, target } => create(file, target).await,
        Arguments::Verify { file, key, drill: true } => tokio::task::block_in_place(|| {
            verify(&file, &key)?;
            check::report(&restore::drill(&file, &key, check::check_store)?, false)
        }),
        Arguments::Verify { file, key, drill: false } => tokio::task::block_in_place(|| verify(&file, &key)),
    }
}

fn verify(file: &Path, key: &Path) -> anyhow::Result<()> {
    let key = ClusterKey::load(key).context("the cluster key")?;
    let archive = File::open(file).with_context(|| format!("reading {}", file.display()))?;
    let (groups, rows) = restore::verify(BufReader::new(archive), &key)
        .with_context(|| format!("{} cannot be restored", file.display()))?;
    println!("{} is complete: {groups} groups with {rows} rows", file.display());
    Ok(())
}

async fn create(file: PathBuf, target: Target) -> anyhow::Result<()> {
    let server = target.sign_in().await?;
    let partial = file.with_extension("part");
    if file.exists() {
        bail!("{} already exists", file.display());
    }
    let created =
        std::fs::OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&partial);
    let mut archive = created.with_context(|| format!("writing {}", partial.display()))?;
    let mut response =
        server.request(reqwest::Method::GET, "/v1/cluster/backup").timeout(TIMEOUT).send().await?;
    if !response.status().is_success() {
        let status = response.status();
        return Err(admin_client::problem(status, &response.bytes().await.unwrap_or_default()));
    }
    let progress = admin_client::progress::bar(0, "bytes");
    let mut last = Vec::new();
    loop {
        let part = match response.chunk().await {
            Ok(Some(part)) => part,
            Ok(None) => break,
            Err(error) => {
                let _ = std::fs::remove_file(&partial);
                return Err(error).context(
                    "the archive was cut off; `auberge cluster status` shows whether a group is damaged",
                );
            }
        };
        archive.write_all(&part).with_context(|| format!("writing {}", partial.display()))?;
        progress.inc(part.len() as u64);
        archive::keep_tail(&mut last, &part);
    }
    progress.finish_and_clear();
    if !archive::is_complete(&last) {
        let _ = std::fs::remove_file(&partial);
        bail!("the archive was cut off: see the server's log");
    }
    archive.sync_all()?;
    std::fs::rename(&partial, &file)?;
    println!(
        "{}: {} bytes. It can be opened only with the cluster key (DATA/cluster.key).",
        file.display(),
        archive.metadata()?.len()
    );
    Ok(())
}
