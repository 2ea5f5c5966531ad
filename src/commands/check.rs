//! `auberge check`: every invariant, over a store or a running server.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use anyhow::bail;
use clap::Args;
use cluster_model::{CheckResult, ClusterResponse, ProblemKind};
use group::Shard;
use group::engine::{AHEAD_MAX_MILLIS, AnyEngine};
use local_files::Installation;
use protocol::Timestamp;
use serde_json::json;
use server::damage::{Condition, LOG, Remedies};
use server::scratch::Scratch;

use crate::commands::output;
use crate::commands::process::Incomplete;
use admin_client::{RetryingClient, Target};

/// Check every invariant and every row's checksum, and compare the replicas of each group. Prints each violation and each skipped
/// check. Exits with 1 if there are violations, or 3 if there are none but the check was incomplete.
///
/// A running server checks itself. The store of a stopped one is not changed: one group at a time is copied to TMPDIR, and checked there.
#[derive(Debug, Args)]
pub struct Arguments {
    /// Print JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    target: Target,
}

/// sled's cache for a store that is read once.
const CACHE_BYTES: u64 = 8 << 20;

/// Runs the command. Fails if an invariant is violated, or something could not be checked.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let Arguments { json, target } = arguments;
    let installation = target.installation(None);
    let is_running = target.is_remote() || admin_client::running_node(&installation).is_some();
    let mut outcome = if is_running {
        check_server(&target).await?
    } else {
        installation.store()?;
        eprintln!("The server is stopped: checking {}", installation.data.display());
        tokio::task::block_in_place(|| check_stopped(&installation))?
    };
    if !target.is_remote() {
        outcome
            .violations
            .extend(installation.nodes().iter().filter_map(|node| server::key_copy::problem(node)));
    }
    let reported = report(&outcome, json);
    if reported.is_err() {
        let remedies = match is_running {
            true => remedies_of_server(&target).await.unwrap_or_default(),
            false => tokio::task::block_in_place(|| remedies_of_stopped(&installation)),
        };
        remedies.iter().for_each(|remedy| eprintln!("{remedy}"));
    }
    reported
}

/// The sentences of the status about damage.
async fn remedies_of_server(target: &Target) -> anyhow::Result<Vec<String>> {
    let status: ClusterResponse = target.sign_in_without_quorum().await?.get("/v1/cluster").await?;
    let damage = status.problems.into_iter().filter(|problem| problem.kind == ProblemKind::Damage);
    Ok(damage.map(|problem| problem.detail).collect())
}

fn remedies_of_stopped(installation: &Installation) -> Vec<String> {
    let damaged = installation.nodes().iter().flat_map(|node| damaged_stores(node)).collect();
    Remedies::of_stopped(&installation.data).all(&damaged).into_iter().collect()
}

/// Prints the result of a check. Fails like the command.
pub(super) fn report(outcome: &CheckResult, json: bool) -> anyhow::Result<()> {
    let summary = summary(outcome);
    if json {
        output::print_json(outcome)?;
    } else {
        for violation in &outcome.violations {
            println!("{violation}");
        }
        for what in &outcome.not_checked {
            println!("not checked: {what}");
        }
        println!("{summary}");
    }
    verdict(outcome)
}

/// Fails if an invariant is violated, or not everything was checked.
pub(super) fn verdict(outcome: &CheckResult) -> anyhow::Result<()> {
    match (outcome.violations.len(), outcome.not_checked.len()) {
        (0, 0) => Ok(()),
        (0, _) => Err(Incomplete("not everything could be checked".to_owned()).into()),
        (1, _) => bail!("1 invariant violated"),
        (count, _) => bail!("{count} invariants violated"),
    }
}

/// `9 groups with 27 replicas and 120543 rows checked in 3.2 s, no invariant violated`.
fn summary(outcome: &CheckResult) -> String {
    let CheckResult { groups, groups_total, replicas, rows, seconds, .. } = outcome;
    let of_total = if groups < groups_total { format!(" of {groups_total}") } else { String::new() };
    let result = match outcome.violations.len() {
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
        let outcome: CheckResult = server.post_idempotent(&path, &json!({})).await?;
        let Some(id) = &outcome.next_id else {
            progress.finish_and_clear();
            return Ok(outcome);
        };
        path = format!("/v1/cluster/check?id={id}");
        progress.set_message(in_progress(&outcome));
    }
}

/// `checking reservations/0: 3 of 9 groups done, 120543 rows read`.
fn in_progress(outcome: &CheckResult) -> String {
    let CheckResult { groups, groups_total, rows, checking, .. } = outcome;
    let group = checking.as_deref().unwrap_or_default();
    format!("checking {group}: {groups} of {groups_total} groups done, {rows} rows read")
}

/// Checks copies of the stores of each node.
fn check_stopped(installation: &Installation) -> anyhow::Result<CheckResult> {
    let scratch = Scratch::create()?;
    let mut all = CheckResult::default();
    for data in installation.nodes() {
        let node = data.strip_prefix(&installation.data).unwrap_or(&data).display().to_string();
        if !node.is_empty() && !data.join("groups").exists() {
            all.not_checked.push(format!("{node}: it has no replica, which is usual for a new node"));
            continue;
        }
        let outcome = check_store(&data, Some(&scratch))?;
        let of_node = |line: String| if node.is_empty() { line } else { format!("{node}: {line}") };
        all.violations.extend(outcome.violations.into_iter().map(of_node));
        all.not_checked.extend(outcome.not_checked.into_iter().map(of_node));
        all.groups = all.groups.max(outcome.groups);
        all.groups_total = all.groups_total.max(outcome.groups_total);
        all.rows = all.rows.max(outcome.rows);
        all.replicas += outcome.replicas;
        all.seconds += outcome.seconds;
    }
    Ok(all)
}

/// Checks a store that was restored for this purpose, and so may be changed.
pub(super) fn check_restored(data: &Path) -> anyhow::Result<CheckResult> {
    check_store(data, None)
}

/// Has `open` work on a copy of `folder` in `scratch`, or on the folder itself without one. The findings name the original.
///
/// # Errors
/// When the copy cannot be made.
fn findings_in(
    folder: &Path,
    scratch: Option<&Scratch>,
    open: impl FnOnce(&Path) -> Vec<String>,
) -> anyhow::Result<Vec<String>> {
    let Some(scratch) = scratch else { return Ok(open(folder)) };
    let copy = scratch.copy(folder)?;
    let of_original = |finding: &String| finding.replace(&*copy.to_string_lossy(), &folder.to_string_lossy());
    Ok(open(&copy).iter().map(of_original).collect())
}

fn check_store(data: &Path, scratch: Option<&Scratch>) -> anyhow::Result<CheckResult> {
    if !data.join("groups").is_dir() {
        bail!("{} has no folder `groups`", data.display());
    }
    let _lock = store::lock_for_reading(data).map_err(|fault| anyhow::anyhow!("{fault}"))?;
    let begun = Instant::now();
    let mut outcome = CheckResult::default();
    let needs_log = server::log::is_needed(data);
    let has_log = data.join("log").is_dir() || !needs_log;
    if data.join("log").is_dir() {
        match findings_in(&data.join("log"), scratch, check_log) {
            Ok(faults) if !needs_log => {
                faults.iter().for_each(|fault| {
                    eprintln!("{fault}. Nothing is lost: the next start replaces the log.");
                });
            }
            Ok(violations) => outcome.violations.extend(violations),
            Err(error) => outcome.not_checked.push(format!("log: {error:#}")),
        }
    }
    outcome
        .violations
        .extend(missing_stores(data)?.iter().map(|name| format!("{name}: the store is missing")));
    let mut groups: Vec<_> = std::fs::read_dir(data.join("groups"))?.collect::<Result<_, _>>()?;
    groups.sort_by_key(std::fs::DirEntry::file_name);
    outcome.groups_total = groups.len() as u32;
    let metadata = server::data_dir::read(data)?;
    metadata.iter().try_for_each(server::data_dir::check_upgraded)?;
    let progress = admin_client::progress::spinner("checking");
    for entry in groups {
        let name = entry.file_name().to_string_lossy().into_owned();
        outcome.checking = Some(name.clone());
        progress.set_message(in_progress(&outcome));
        let group = name.rsplit_once('-').map(|(service, index)| format!("{service}/{index}"));
        let shard = metadata.as_ref().zip(group).map(|(metadata, group)| metadata.shard_of(&group));
        let shard = shard.unwrap_or(Shard { index: 0, count: 1 });
        let mut rows = 0;
        let checked = findings_in(&entry.path(), scratch, |path| {
            let (count, violations) = check_group(&name, shard, path, has_log)
                .unwrap_or_else(|error| (0, vec![format!("{error:#}")]));
            rows = count;
            violations
        });
        let violations = match checked {
            Ok(violations) => violations,
            Err(error) => {
                outcome.not_checked.push(format!("{name}: {error:#}"));
                continue;
            }
        };
        outcome.groups += 1;
        outcome.replicas += 1;
        outcome.rows += rows;
        outcome.violations.extend(violations.into_iter().map(|violation| format!("{name}: {violation}")));
    }
    progress.finish_and_clear();
    outcome.checking = None;
    outcome.seconds = begun.elapsed().as_secs_f64();
    Ok(outcome)
}

fn check_log(path: &Path) -> Vec<String> {
    match store::NodeLog::open(path, store::LogSettings::default()) {
        Ok(log) => {
            log.close();
            Vec::new()
        }
        Err(fault) => vec![format!("log: {fault}")],
    }
}

/// The groups of a stopped server whose stores are missing or cannot be read to their end, each with its condition. Opens only copies.
pub(super) fn damaged_stores(data: &Path) -> BTreeMap<String, Condition> {
    let unchecked = |why: String| BTreeMap::from([("the store".to_owned(), Condition::Unchecked(why))]);
    let _lock = match store::lock_for_reading(data) {
        Ok(lock) => lock,
        Err(fault) => return unchecked(fault.to_string()),
    };
    let scratch = match Scratch::create() {
        Ok(scratch) => scratch,
        Err(error) => return unchecked(format!("{error:#}")),
    };
    let read = |path: &Path| -> Vec<String> {
        let disk = store::Disk::open(path, CACHE_BYTES);
        let read =
            disk.and_then(|disk| store::export(&disk, std::ops::Bound::Unbounded, &mut std::io::sink()));
        read.err().map(|fault| fault.to_string()).into_iter().collect()
    };
    let stores = std::fs::read_dir(data.join("groups")).into_iter().flatten();
    let unreadable = stores.flatten().filter_map(|entry| {
        let why = match findings_in(&entry.path(), Some(&scratch), read) {
            Ok(mut findings) => Condition::Unreadable(findings.pop()?),
            Err(error) => Condition::Unchecked(format!("{error:#}")),
        };
        Some((entry.file_name().to_string_lossy().into_owned(), why))
    });
    let missing = missing_stores(data).unwrap_or_default().into_iter().map(|name| (name, Condition::Missing));
    let groups = unreadable.chain(missing).map(|(name, why)| (name.replace('-', "/"), why));
    groups.chain(damaged_file(data, &scratch)).collect()
}

/// The metadata or the log, if the server cannot start with it, and its condition.
fn damaged_file(data: &Path, scratch: &Scratch) -> Option<(String, Condition)> {
    let metadata = match server::data_dir::read(data) {
        Ok(metadata) => metadata?,
        Err(error) => return Some(("the store".to_owned(), Condition::Unopened(format!("{error:#}")))),
    };
    let log = data.join("log");
    let why = match log.is_dir() {
        _ if !server::log::is_needed(data) => None,
        true => findings_in(&log, Some(scratch), check_log).ok()?.pop().map(Condition::Unreadable),
        false => (!metadata.restored).then_some(Condition::Missing),
    };
    Some((LOG.to_owned(), why?))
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
