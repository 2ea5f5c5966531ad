//! The groups of a single machine that is not running. A state is flushed lazily, so after a crash the latest bookings are only in the log.

use std::fs::File;
use std::io::BufWriter;
use std::path::Path;
use std::sync::Arc;

use anyhow::{Context, anyhow, ensure};
use group::engine::{Entry, LogEntry};
use store::{Disk, NodeLog, State};

use crate::archive;
use crate::data_dir::DataDir;
use crate::restore;

/// The state of a group as it was flushed last.
pub(crate) fn flushed_state(data: &DataDir, group: &str) -> anyhow::Result<Arc<Disk>> {
    ensure!(restore::store_of(&data.path, group).is_dir(), "its store is missing");
    Ok(Arc::new(restore::open_store(&data.path, group)?))
}

/// Applies the rest of a group's log to its state.
pub(crate) fn catch_up(
    data: &DataDir,
    log: &NodeLog,
    group: &str,
    state: Arc<Disk>,
) -> anyhow::Result<Arc<Disk>> {
    let service = services::stored_with_key(restore::service_of(group), &data.key);
    let service = service.context("this program was built without its service")?;
    let engine =
        service.open(state.clone(), data.metadata().shard_of(group)).map_err(|halt| anyhow!("{halt}"))?;
    engine.skip_turns(replica::skipped_turns(&data.path, group)?);
    consensus::replay_as_sole_voter(group, log, &*state, |index, payloads, metadata| {
        let entries: Vec<_> =
            payloads.into_iter().map(|payload| LogEntry { index, payload, awaited: false }).collect();
        engine.apply(&entries, metadata).map(drop).map_err(|halt| anyhow!("{halt}"))
    })?;
    state.flush()?;
    Ok(state)
}

/// The number of entries in a group's log that its state lacks, and that only its own rules may run.
pub(crate) fn entries_to_run(log: &NodeLog, group: &str, state: &Disk) -> anyhow::Result<usize> {
    let mut count = 0;
    consensus::replay_as_sole_voter(group, log, state, |_, payloads, _| {
        count += payloads.into_iter().filter(|payload| Entry::depends_on_rules(payload)).count();
        anyhow::Ok(())
    })?;
    Ok(count)
}

/// Writes a full backup of the states that `state_of` returns. The file has its name only once it is complete and on disk.
pub(crate) fn back_up(
    data: &DataDir,
    file: &Path,
    state_of: impl Fn(&str) -> anyhow::Result<Arc<Disk>>,
) -> anyhow::Result<()> {
    let folder = file.parent().context("a backup needs a folder")?;
    std::fs::create_dir_all(folder)?;
    let scratch = restore::scratch_in(&data.path)?;
    let mut to = BufWriter::new(tempfile::NamedTempFile::new_in(scratch.path())?);
    let state_of = |group: &str| state_of(group).with_context(|| format!("{group} cannot be read"));
    archive::write_stopped(&data.key, &data.metadata(), state_of, &mut to)?;
    to.into_inner()?.persist(file)?.sync_all()?;
    Ok(File::open(folder)?.sync_all()?)
}
