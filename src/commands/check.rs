//! `auberge check`: every invariant, over a store or a running server.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Instant;

use anyhow::{Context, bail};
use clap::Args;
use cluster_model::CheckResult;
use group::Shard;
use group::engine::{AHEAD_MAX_MILLIS, AnyEngine};
use protocol::Timestamp;
use serde_json::json;

use crate::commands::output;
use crate::commands::process::Incomplete;
use admin_client::{RetryingClient, Target};

/// Check every invariant and every row's checksum, and compare the replicas of each group. Prints each violation and each skipped
/// check. Exits with 1 if there are violations, or 3 if there are none but the check was incomplete.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The store of a server that is not running [default: check the running server].
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    target: Target,
}

/// sled's cache for a store that is read once.
const CACHE_BYTES: u64 = 32 << 20;

/// Runs the command. Fails if an invariant is violated, or something could not be checked.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let found = match &arguments.data {
        Some(data) => tokio::task::block_in_place(|| check_store(data))?,
        None => check_server(&arguments.target).await?,
    };
    report(&found, arguments.json)
}

/// Prints the result of a check. Fails like the command.
pub(super) fn report(found: &CheckResult, json: bool) -> anyhow::Result<()> {
    let summary = summary(found);
    if json {
        output::print_json(found)?;
    } else {
        for violation in &found.violations {
            println!("{violation}");
        }
        for what in &found.not_checked {
            println!("not checked: {what}");
        }
        println!("{summary}");
    }
    match (found.violations.len(), found.not_checked.len()) {
        (0, 0) => Ok(()),
        (0, _) => Err(Incomplete("not everything could be checked".to_owned()).into()),
        (1, _) => bail!("1 invariant violated"),
        (count, _) => bail!("{count} invariants violated"),
    }
}

/// `9 groups with 27 replicas and 120543 rows checked in 3.2 s, no invariant violated`.
fn summary(found: &CheckResult) -> String {
    let CheckResult { groups, groups_total, replicas, rows, seconds, .. } = found;
    let of_total = if groups < groups_total { format!(" of {groups_total}") } else { String::new() };
    let result = match found.violations.len() {
        0 => ", no invariant violated",
        _ => "",
    };
    format!(
        "{groups}{of_total} groups with {replicas} replicas and {rows} rows checked in {seconds:.1} s{result}"
    )
}

/// Checks a running server or cluster. Each request waits for a part of the check.
async fn check_server(target: &Target) -> anyhow::Result<CheckResult> {
    let mut server = RetryingClient::sign_in(target).await?;
    let progress = admin_client::progress::spinner("checking");
    let mut path = "/v1/cluster/check".to_owned();
    loop {
        let found: CheckResult = server.post_idempotent(&path, &json!({})).await?;
        let Some(id) = &found.next_id else {
            progress.finish_and_clear();
            return Ok(found);
        };
        path = format!("/v1/cluster/check?id={id}");
        progress.set_message(in_progress(&found));
    }
}

/// `checking reservations/0: 3 of 9 groups done, 120543 rows read`.
fn in_progress(found: &CheckResult) -> String {
    let CheckResult { groups, groups_total, rows, checking, .. } = found;
    let group = checking.as_deref().unwrap_or_default();
    format!("checking {group}: {groups} of {groups_total} groups done, {rows} rows read")
}

pub(super) fn check_store(data: &Path) -> anyhow::Result<CheckResult> {
    if !data.join("groups").is_dir() {
        bail!("{} is not a data directory", data.display());
    }
    let _lock = store::lock(data)
        .map_err(|fault| anyhow::anyhow!("{fault}: stop the server, or check it with --url"))?;
    let begun = Instant::now();
    let mut found = CheckResult::default();
    let has_log = data.join("log").is_dir();
    if has_log {
        match store::NodeLog::open(&data.join("log"), store::LogSettings::default()) {
            Ok(log) => log.close(),
            Err(fault) => found.violations.push(format!("log: {fault}")),
        }
    }
    found.violations.extend(missing_stores(data)?.iter().map(|name| format!("{name}: the store is missing")));
    let mut groups: Vec<_> = std::fs::read_dir(data.join("groups"))?.collect::<Result<_, _>>()?;
    groups.sort_by_key(std::fs::DirEntry::file_name);
    found.groups_total = groups.len() as u32;
    let metadata = server::data_dir::read(data)?;
    metadata.iter().try_for_each(server::data_dir::check_upgraded)?;
    let progress = admin_client::progress::spinner("checking");
    for entry in groups {
        let name = entry.file_name().to_string_lossy().into_owned();
        found.checking = Some(name.clone());
        progress.set_message(in_progress(&found));
        let group = name.rsplit_once('-').map(|(service, index)| format!("{service}/{index}"));
        let shard = metadata.as_ref().zip(group).map(|(metadata, group)| metadata.shard_of(&group));
        let shard = shard.unwrap_or(Shard { index: 0, count: 1 });
        let (rows, violations) =
            check_group(&name, shard, &entry.path(), has_log).with_context(|| name.clone())?;
        found.groups += 1;
        found.replicas += 1;
        found.rows += rows;
        found.violations.extend(violations.into_iter().map(|violation| format!("{name}: {violation}")));
    }
    progress.finish_and_clear();
    found.checking = None;
    found.seconds = begun.elapsed().as_secs_f64();
    Ok(found)
}

/// The groups of a stopped server whose stores are missing or cannot be read to their end, each with its condition.
pub(super) fn damaged_stores(data: &Path) -> BTreeMap<String, String> {
    let Ok(stores) = std::fs::read_dir(data.join("groups")) else { return BTreeMap::new() };
    let Ok(_lock) = store::lock(data) else { return BTreeMap::new() };
    let unreadable = stores.flatten().filter_map(|entry| {
        let disk = store::Disk::open(&entry.path(), CACHE_BYTES);
        let read =
            disk.and_then(|disk| store::export(&disk, std::ops::Bound::Unbounded, &mut std::io::sink()));
        Some((entry.file_name().to_string_lossy().into_owned(), format!("is damaged ({})", read.err()?)))
    });
    let missing =
        missing_stores(data).unwrap_or_default().into_iter().map(|name| (name, "is missing".to_owned()));
    unreadable.chain(missing).map(|(name, why)| (name.replace('-', "/"), why)).collect()
}

/// The folders in `groups/` that the node needs, and that do not exist.
fn missing_stores(data: &Path) -> anyhow::Result<Vec<String>> {
    let groups = match server::data_dir::read(data)? {
        Some(metadata) if metadata.node.is_none() => server::data_dir::groups_of(&metadata.shards),
        Some(_) | None => replica::active_groups(data)?,
    };
    let folders = groups.into_iter().map(|group| group.replace('/', "-"));
    Ok(folders.filter(|folder| !data.join("groups").join(folder).is_dir()).collect())
}

/// The number of rows, and the violations.
fn check_group(name: &str, shard: Shard, path: &Path, has_log: bool) -> anyhow::Result<(u64, Vec<String>)> {
    let disk = match store::Disk::open(path, CACHE_BYTES) {
        Ok(disk) => disk,
        Err(fault) => return Ok((0, vec![fault.to_string()])),
    };
    let rows = match store::export(&disk, std::ops::Bound::Unbounded, &mut std::io::sink()) {
        Ok(rows) => rows,
        Err(fault) => return Ok((0, vec![fault.to_string()])),
    };
    // A restored store has no log until it is opened for the first time.
    if !has_log && consensus::applied_index(&disk)?.is_some() {
        let why = "the directory `log` is missing, so writes acknowledged since the last flush are lost";
        return Ok((rows, vec![why.to_owned()]));
    }
    let service = name.rsplit_once('-').map_or(name, |(service, _)| service);
    let violations = match services::stored(service).map(|service| service.open(Arc::new(disk), shard)) {
        None => vec!["this version has no such service".to_owned()],
        Some(Err(halt)) => vec![halt.to_string()],
        Some(Ok(engine)) => violations(&*engine),
    };
    Ok((rows, violations))
}

/// Checks the invariants of a service's state.
fn violations(engine: &dyn AnyEngine) -> Vec<String> {
    let mut violations = engine.violations().unwrap_or_else(|halt| vec![halt.to_string()]);
    let ahead = engine.clock().millis().saturating_sub(Timestamp::wall_clock().millis());
    if ahead > AHEAD_MAX_MILLIS {
        violations.push(replica::group_clock_problem(ahead.unsigned_abs() / 1000));
    }
    for (row, parked) in engine.parked(0, usize::MAX).unwrap_or_default() {
        violations.push(format!("outbox row {row} is parked: {}", parked.why));
    }
    violations
}
