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
use crate::archive::changes::Reader;

/// A store is flushed when this much of it is in memory only, in bytes.
const UNFLUSHED_BYTES: usize = 32 << 20;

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
        applied = changes.head.to.indexes();
    }
    engines
        .iter()
        .try_for_each(|(group, engine)| engine.state().flush().map_err(|fault| anyhow!("{group}: {fault}")))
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
