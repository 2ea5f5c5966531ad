//! The upgrade of a single machine, at the first start of another release, and its way back.
//!
//! ```text
//! DATA/upgrade/before.backup        all groups as the earlier release left them
//! DATA/upgrade/undone-TIME.backup   all groups as the later release left them, after `auberge upgrade --undo`
//! ```
//!
//! Nothing is changed until every migration was rehearsed and the backup was read back. From then on `node.json` has the new rules, so
//! the earlier program refuses the directory, and a start after a crash continues the upgrade.

pub mod undo;
pub(crate) mod watch;

use std::collections::BTreeMap;
use std::fs::File;
use std::io::BufReader;
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context, anyhow, bail, ensure};
use group::engine::{self, Entry, LogEntry, Meta, OtherRules, RELEASE};
use group::{Catalog, Shard};
use protocol::{Timestamp, codec};
use serde::{Deserialize, Serialize};
use store::{Disk, NodeLog, State};

use crate::data_dir::{DataDir, groups_of};
use crate::{restore, stopped};

const FOLDER: &str = "upgrade";
const BEFORE: &str = "before.backup";

/// The last upgrade, in `node.json`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    /// The release before.
    pub from: String,
    pub to: String,
    pub at: Timestamp,
    /// The full backup from before, until it expires. `None` as well if no rules have changed.
    pub backup: Option<PathBuf>,
    /// What was changed, one line each.
    pub steps: Vec<String>,
    /// Whether the backup lacks the last commands before a crash: see [`Leftovers::RunWithNewRules`].
    pub is_backup_incomplete: bool,
    stage: Stage,
    /// The number of turns that each group had run.
    turns: BTreeMap<String, u64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Stage {
    Migrating,
    /// The security log does not have it yet.
    Migrated,
    Done,
    Undoing,
}

/// What to do with entries that an earlier release has left to run.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Leftovers {
    #[default]
    Refuse,
    /// Run them by the new rules, although they may have been answered by the old ones.
    RunWithNewRules,
}

/// Upgrades the directory, if another release or other rules ran in it last. No group may be open. Blocks.
pub(crate) fn run(data: &DataDir, log: &NodeLog, leftovers: Leftovers) -> anyhow::Result<()> {
    let metadata = data.metadata();
    let rules = services::versions();
    let from = metadata.release.clone();
    let changed = metadata.rules.iter().filter_map(|(service, before)| {
        let now = rules.get(service).filter(|now| *now != before && metadata.shards.contains_key(service))?;
        Some(format!("{service}: rules {before} to {now}"))
    });
    let steps: Vec<_> = changed.collect();
    let record = match metadata.upgrade {
        Some(Record { stage: Stage::Undoing, .. }) => {
            bail!("`auberge upgrade --undo` was interrupted: run it again")
        }
        Some(record @ Record { stage: Stage::Migrating, .. }) => record,
        Some(_) | None if steps.is_empty() && from == RELEASE => return Ok(()),
        Some(_) | None => {
            tracing::warn!(from, to = RELEASE, "upgrading");
            let mut record = Record {
                from,
                to: RELEASE.to_owned(),
                at: Timestamp::wall_clock(),
                backup: None,
                steps,
                is_backup_incomplete: false,
                stage: Stage::Migrating,
                turns: BTreeMap::new(),
            };
            if !record.steps.is_empty() {
                prepare(data, log, leftovers, &mut record).with_context(|| {
                    format!("the upgrade was not begun, and Auberge {} still runs on this data", record.from)
                })?;
            }
            record
        }
    };
    data.update_metadata(|metadata| {
        metadata.release = RELEASE.to_owned();
        metadata.rules = rules;
        metadata.upgrade = Some(record.clone());
    })?;
    let record = migrate(data, record)
        .context("the upgrade is incomplete: start again, or run `auberge upgrade --undo`")?;
    let backup = record.backup.as_ref().map(|file| file.display().to_string());
    let way_back = backup
        .as_ref()
        .map(|_| format!("stop the server, and run `auberge upgrade --undo --data {}`", data.path.display()));
    tracing::warn!(
        from = record.from,
        to = RELEASE,
        steps = record.steps.join("; "),
        backup,
        way_back,
        "audit: upgraded"
    );
    data.update_metadata(|metadata| metadata.upgrade = Some(record))
}

/// Checks that each group can be upgraded, and takes the backup.
fn prepare(data: &DataDir, log: &NodeLog, leftovers: Leftovers, record: &mut Record) -> anyhow::Result<()> {
    for (group, catalog) in stored_groups(data) {
        let (turns, has_leftovers) =
            prepare_group(data, log, leftovers, &group, &catalog).context(group.clone())?;
        record.turns.insert(group, turns);
        record.is_backup_incomplete |= has_leftovers;
    }
    let file = std::path::absolute(data.path.join(FOLDER).join(BEFORE))?;
    // A service that the earlier release lacked has no store yet.
    stopped::back_up(data, &file, |group| {
        match data.metadata().rules.contains_key(restore::service_of(group)) {
            true => stopped::flushed_state(data, group),
            false => Ok(restore::open_store(&data.path, group)?.into()),
        }
    })?;
    restore::verify(BufReader::new(File::open(&file)?), &data.key).context("reading the backup back")?;
    record.backup = Some(file);
    Ok(())
}

/// Returns the number of the group's turns, and whether the new rules will run entries of the old ones.
fn prepare_group(
    data: &DataDir,
    log: &NodeLog,
    leftovers: Leftovers,
    group: &str,
    catalog: &Catalog,
) -> anyhow::Result<(u64, bool)> {
    let state = stopped::flushed_state(data, group)?;
    if data.metadata().rules.get(restore::service_of(group)) == Some(&catalog.version) {
        return Ok((Meta::of(&*stopped::catch_up(data, log, group, state)?)?.digest.turns, false));
    }
    if let Some(later) = OtherRules::of(catalog, &*state)?.filter(|other| !other.is_earlier()) {
        bail!("{later}");
    }
    let entries = stopped::entries_to_run(log, group, &state)?;
    if entries > 0 {
        let release = data.metadata().release;
        ensure!(
            leftovers == Leftovers::RunWithNewRules,
            "Auberge {release} was not stopped cleanly, and has left {entries} entries that only its own rules may run. Start {release} \
             once, stop it, and start this release again. If {release} cannot run them, add --replay-with-new-rules"
        );
        tracing::warn!(
            group,
            entries,
            "audit: entries of the earlier rules are run by the new ones, and the backup lacks them"
        );
    }
    engine::rehearse(catalog, &*state, &mut |percent| {
        tracing::warn!(group, percent, "rehearsing the migration");
    })?;
    Ok((Meta::of(&*state)?.digest.turns, entries > 0))
}

fn migrate(data: &DataDir, mut record: Record) -> anyhow::Result<Record> {
    for (group, catalog) in stored_groups(data) {
        if !record.turns.contains_key(&group) {
            continue;
        }
        let state = stopped::flushed_state(data, &group).context(group.clone())?;
        let progress = &mut |percent| tracing::warn!(group, percent, "migrating");
        let steps =
            engine::upgrade(&catalog, &*state, progress).map_err(|halt| anyhow!("{group}: {halt}"))?;
        activate(&group, &state).and_then(|()| Ok(state.flush()?)).context(group.clone())?;
        for step in steps.iter().map(|step| format!("{}: {step}", restore::service_of(&group))) {
            if !record.steps.contains(&step) {
                record.steps.push(step);
            }
        }
    }
    Ok(Record { stage: Stage::Migrated, ..record })
}

/// Gives this program's rules to a state that has none, because it was never flushed. Its log would activate the earlier ones.
fn activate(group: &str, state: &Arc<Disk>) -> anyhow::Result<()> {
    let service = services::stored(restore::service_of(group));
    if let Some(service) = service.filter(|_| Meta::of(&**state).is_ok_and(|meta| meta == Meta::default())) {
        let payload = &codec::encode(&Entry::activate(service.catalog.version, None));
        let engine = service.open(state.clone(), Shard { index: 0, count: 1 })?;
        engine.apply(&[LogEntry { index: 0, payload, awaited: false }], Vec::new())?;
    }
    Ok(())
}

/// The groups of the services that `node.json` has rules of, with their catalogs in this program.
fn stored_groups(data: &DataDir) -> impl Iterator<Item = (String, Catalog)> + use<> {
    let metadata = data.metadata();
    groups_of(&metadata.shards).into_iter().filter_map(move |group| {
        let service = restore::service_of(&group);
        let stored = services::stored(service).filter(|_| metadata.rules.contains_key(service))?;
        Some((group, stored.catalog))
    })
}
