//! `auberge backup`: archives on request, and the scheduled backups.

use std::fs::File;
use std::io::{BufReader, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, bail};
use clap::Subcommand;
use serde_json::json;

use server::backups::catalogue;
use server::scratch::Scratch;
use server::{archive, restore};

use super::CommonArguments;
use super::backup_source::{OpenSource, SourceOrStore};
use super::process::Incomplete;
use super::{check, output};

/// Timeout of the download, which may be large and slow.
const TIMEOUT: Duration = Duration::from_hours(24);

/// Commands for backups.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// Create an encrypted, checksummed archive of every group's store, while the server or cluster runs. The archive does
    /// not contain the cluster key and cannot be opened without it: keep a copy of `DATA/cluster.key` elsewhere. Damaged groups are
    /// left out, and the exit code is 3 then.
    Create {
        /// The archive to create. An existing file is not overwritten.
        file: PathBuf,
        #[command(flatten)]
        common: CommonArguments,
    },
    /// List the scheduled backups in a target. Needs no server.
    List {
        #[command(flatten)]
        source: SourceOrStore,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Decrypt and read a whole backup, as a restore would. Needs no server.
    Verify {
        #[command(flatten)]
        source: SourceOrStore,
        /// Also restore it into a temporary directory, and check every invariant there. No server is started, so this has no effect
        /// on the bank or on guests.
        #[arg(long)]
        drill: bool,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    match arguments {
        Arguments::Create { file, common } => create(file, common).await,
        Arguments::List { source, json } => list(&source.open()?, json).await,
        Arguments::Verify { source, drill, json } => verify(&source.open()?, drill, json).await,
    }
}

async fn list(source: &OpenSource, json: bool) -> anyhow::Result<()> {
    let target = source.target()?.context("this is an archive: name a folder, or s3://BUCKET/PREFIX")?;
    let backups = target.catalogue().await.with_context(|| format!("listing {}", target.address))?;
    let latest = backups.plan(None).map(|plan| plan.point());
    let damaged: Vec<_> =
        backups.damaged.iter().map(|(object, why)| format!("{} is damaged ({why})", object.name())).collect();
    let superseded = backups.superseded();
    if json {
        let ends: Vec<_> = superseded.iter().map(|(plan, _)| catalogue::id(plan.point())).collect();
        let fulls: Vec<_> =
            backups.fulls().map(|full| json!({"id": catalogue::id(full.at), "bytes": full.bytes})).collect();
        return output::print_json(
            &json!({"full": fulls, "latest_point": latest.map(catalogue::id), "superseded": ends, "damaged": damaged}),
        );
    }
    let latest = latest
        .with_context(|| format!("{} has no complete backup that was made with this key", target.address))?;
    let row = |full: &catalogue::Object| {
        vec![
            catalogue::id(full.at),
            catalogue::readable(full.at),
            format!("{:.1} MB", full.bytes as f64 / 1e6),
        ]
    };
    output::print_table(&["id", "full backup of", "size"], backups.fulls().map(row).collect())?;
    println!(
        "With the changes since, they reach {}. Only names and sizes were checked: `auberge backup verify` reads them.",
        catalogue::readable(latest)
    );
    for (plan, at) in superseded {
        println!(
            "The history before the take-over of {} reaches {}, and may have changes that the later one lacks: restore it with `--at {}`.",
            catalogue::readable(at),
            catalogue::readable(plan.point()),
            catalogue::id(plan.point())
        );
    }
    damaged.iter().for_each(|sentence| println!("! {sentence}"));
    Ok(())
}

async fn verify(opened: &OpenSource, drill: bool, json: bool) -> anyhow::Result<()> {
    let scratch = Scratch::create()?;
    let fetched = opened.fetch(scratch.path()).await?;
    if !fetched.damaged.is_empty() {
        bail!("{}", fetched.damaged.join("; "));
    }
    let file = &fetched.source.archive;
    let name = fetched.source.point.map_or_else(
        || file.display().to_string(),
        |at| format!("the backup of {}", catalogue::readable(at)),
    );
    tokio::task::block_in_place(|| {
        let archive = BufReader::new(File::open(file).with_context(|| format!("reading {name}"))?);
        let (groups, rows) =
            restore::verify(archive, &opened.key).with_context(|| format!("{name} cannot be restored"))?;
        if !json {
            println!("{name} is complete: {groups} groups with {rows} rows");
            opened.print_groups_behind(&fetched.source)?;
        }
        let checked = drill
            .then(|| restore::drill(&fetched.source, opened.key_file.path(), check::check_restored))
            .transpose()?;
        if json {
            let behind = fetched.source.behind(&opened.key)?.into_iter();
            let behind: Vec<_> = behind
                .map(|(group, until)| json!({"group": group.to_string(), "until": until.map(catalogue::id)}))
                .collect();
            output::print_json(&json!({"groups": groups, "rows": rows, "behind": behind, "drill": checked}))?;
            return checked.as_ref().map_or(Ok(()), check::verdict);
        }
        checked.map_or(Ok(()), |checked| check::report(&checked, false))
    })
}

async fn create(file: PathBuf, CommonArguments { json, target }: CommonArguments) -> anyhow::Result<()> {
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
    let omitted = response.headers().get(cluster_api::OMITTED_GROUPS);
    let omitted = omitted.map(|groups| String::from_utf8_lossy(groups.as_bytes()).into_owned());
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
    let bytes = archive.metadata()?.len();
    let text = format!(
        "{}: {bytes} bytes. It can be opened only with the cluster key (DATA/cluster.key).",
        file.display()
    );
    output::print_either(
        json,
        &json!({"file": file.display().to_string(), "bytes": bytes, "omitted": omitted}),
        &text,
    )?;
    omitted.map_or(Ok(()), |groups| {
        let why = format!("the archive has nothing of the damaged {groups}: keep your earlier backups, and see `auberge cluster status`");
        Err(Incomplete(why).into())
    })
}
