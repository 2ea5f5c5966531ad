//! Applies shipped entries to the stores of a restored archive, as its replicas once did. Nothing is sent and no timer fires: both are
//! entries themselves.

use std::collections::BTreeMap;
use std::fs::File;
use std::path::Path;
use std::sync::Arc;

use anyhow::{Context, anyhow, bail, ensure};
use group::engine::{AnyEngine, LogEntry};
use indicatif::ProgressBar;
use replica::LogPart;
use token::ClusterKey;

use super::{Source, open_store, service_of};
use crate::archive::Head;
use crate::archive::changes::{self, Reader};
use crate::times::{id, readable};

/// A store is flushed when this much of it is in memory only, in bytes.
const UNFLUSHED_BYTES: usize = 32 << 20;

/// Fails if other rules than this program's have proposed entries of `groups`.
pub(super) fn check_rules(
    source: &Source,
    head: &Head,
    groups: &[String],
    key: &ClusterKey,
) -> anyhow::Result<()> {
    let Some(last) = source.changes.last() else { return Ok(()) };
    let end = Reader::open(key, File::open(last)?)?.head.to;
    let own = services::versions();
    let release = &head.metadata.release;
    for (group, written) in end.written.iter().filter(|(group, _)| groups.contains(group)) {
        let has_entries =
            end.positions.get(group).map(|end| end.index) != head.log_indexes.get(group).copied();
        ensure!(
            !has_entries || !written.rules.is_set() || own.get(service_of(group)) == Some(&written.rules),
            "the changes of {group} since the last full backup can only be replayed by Auberge {release} (rules {}). Restore with \
             {release}, and upgrade afterwards; or add --full-only, and lose those changes",
            written.rules
        );
    }
    Ok(())
}

/// Applies the entries of `groups`.
pub(super) fn replay(
    source: &Source,
    head: &Head,
    groups: &[String],
    key: &ClusterKey,
    data: &Path,
    progress: &ProgressBar,
) -> anyhow::Result<()> {
    let open = |file: &Path| Reader::open(key, progress.wrap_read(File::open(file)?));
    let Some(last) = source.changes.last() else { return Ok(()) };
    // The last file knows all of them.
    let skipped = open(last)?.head.skipped;
    progress.reset();
    progress.set_length(source.changes.iter().filter_map(|file| Some(file.metadata().ok()?.len())).sum());
    let mut engines: BTreeMap<String, Box<dyn AnyEngine>> = BTreeMap::new();
    let mut applied = head.log_indexes.clone();
    for file in &source.changes {
        let mut changes = open(file)?;
        ensure!(
            changes.head.from.indexes() == applied,
            "the shipped changes do not continue the backup before them"
        );
        while let Some((group, frames)) = changes.next_part()? {
            if !engines.contains_key(&group) {
                if !groups.contains(&group) {
                    continue;
                }
                let Some(service) = services::stored_with_key(service_of(&group), key) else {
                    bail!("this program was built without the service of {group}")
                };
                let engine = service
                    .open(Arc::new(open_store(data, &group)?), head.metadata.shard_of(&group))
                    .map_err(|halt| anyhow!("{group}: {halt}"))?;
                engine.skip_turns(skipped.get(&group).into_iter().flatten().copied().collect());
                engines.insert(group.clone(), engine);
            }
            apply(&*engines[&group], &frames).context(group)?;
        }
        engines.iter().try_for_each(|(group, engine)| compare(group, &**engine, &changes.head, head))?;
        applied = changes.head.to.indexes();
    }
    engines
        .iter()
        .try_for_each(|(group, engine)| engine.state().flush().map_err(|fault| anyhow!("{group}: {fault}")))
}

/// Fails unless the turns have written the same as on the server that shipped them.
fn compare(group: &str, engine: &dyn AnyEngine, changes: &changes::Head, full: &Head) -> anyhow::Result<()> {
    let changes::Head { from, to, .. } = changes;
    let Some(written) = to.written.get(group).filter(|written| written.digest != engine.digest()) else {
        return Ok(());
    };
    bail!(
        "{group}: this program computes other writes than the server did, in the entries {} to {}, between {} and {} (digest {}, not {}). \
         Its rules differ under the same number. Restore with the program that made the backup (Auberge {}), or only until then with --at {}",
        from.positions[group].index.saturating_add(1),
        to.positions[group].index,
        readable(from.at),
        readable(to.at),
        engine.digest(),
        written.digest,
        full.metadata.release,
        id(from.at)
    )
}

fn apply(engine: &dyn AnyEngine, frames: &[u8]) -> anyhow::Result<()> {
    let entries = LogPart::entries(frames).context("the shipped changes are damaged")?;
    let entries: Vec<_> =
        entries.into_iter().map(|(index, payload)| LogEntry { index, payload, awaited: false }).collect();
    engine.apply(&entries, Vec::new()).map_err(|halt| anyhow!("{halt}"))?;
    if engine.state().unflushed_bytes() > UNFLUSHED_BYTES {
        engine.state().flush()?;
    }
    Ok(())
}
