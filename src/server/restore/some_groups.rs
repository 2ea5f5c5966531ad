//! Restores some groups of a backup, beside a store whose other groups stay as they are.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, anyhow, ensure};
use indicatif::ProgressBar;
use tempfile::TempDir;
use token::ClusterKey;

use super::{Archive, Source, fill, open_store, read_to_end, replay, service_of, upgraded};
use crate::data_dir::{NodeMetadata, SCRATCH};

/// A temporary directory on the disk that is known to be large enough for a store. The next start removes one that is left over.
///
/// # Errors
/// When it cannot be created.
pub fn scratch_in(data: &Path) -> anyhow::Result<TempDir> {
    let folder = data.join(SCRATCH);
    let created = std::fs::create_dir_all(&folder).and_then(|()| tempfile::tempdir_in(&folder));
    created.with_context(|| format!("creating a directory in {}", folder.display()))
}

/// Restores the states of `groups` under `folder`, for the store with this metadata. Their effects are held. Blocks.
pub(crate) fn groups(
    source: &Source,
    key: &ClusterKey,
    groups: &[String],
    metadata: &NodeMetadata,
    folder: &Path,
) -> anyhow::Result<BTreeMap<String, store::Disk>> {
    let progress = ProgressBar::hidden();
    let (mut opened, head) = Archive { source, key, progress: &progress }.open()?;
    for service in groups.iter().map(|group| service_of(group)) {
        let is_same = head.metadata.shards.get(service) == metadata.shards.get(service);
        ensure!(is_same, "the backup has another number of shards of {service}");
    }
    replay::check_rules(source, &head, groups, key)?;
    for group in &head.groups {
        let mut rows = store::RowReader::new(&mut opened);
        if groups.contains(group) {
            fill(&mut rows, group, folder)?;
        } else {
            rows.try_for_each(|row| row.map(drop)).map_err(|fault| anyhow!("{group}: {fault}"))?;
        }
    }
    read_to_end(&mut opened)?;
    replay::replay(source, &head, groups, key, folder, &progress)?;
    let open = |group: &String| {
        let disk = upgraded(open_store(folder, group)?, group, &progress)?;
        group::engine::begin_epoch(&disk, head.metadata.epoch, metadata.epoch)?;
        Ok((group.clone(), disk))
    };
    groups.iter().map(open).collect()
}
