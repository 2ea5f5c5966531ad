//! A full backup while groups are stopped or damaged: their rows are carried over from the earlier backups. So each full backup stays
//! complete, and retention never deletes the last copy of a group.

use std::collections::BTreeMap;

use anyhow::ensure;
use indicatif::ProgressBar;
use protocol::Timestamp;
use tempfile::TempDir;

use super::fetch::fetch;
use super::target::Target;
use crate::archive::changes::Point;
use crate::archive::{Omitted, OmittedGroup};
use crate::data_dir::DataDir;
use crate::restore;

/// Restores the groups that are behind in `point` into a temporary directory. Their rows are those of the point `from`, or of the
/// latest one. Without any backup, they are empty.
pub(super) async fn restore(
    target: &Target,
    data: &DataDir,
    point: &Point,
    from: Option<Timestamp>,
) -> anyhow::Result<(Omitted, Option<TempDir>)> {
    let mut states = BTreeMap::new();
    let mut scratch = None;
    if !point.behind.is_empty() && (from.is_some() || target.catalogue().await?.plan(None).is_some()) {
        let folder = scratch.insert(restore::scratch_in(&data.path)?).path().to_owned();
        let source = fetch(target, &data.key, from, &folder, &ProgressBar::hidden()).await?.source;
        ensure!(from.is_none() || source.point == from, "the last backup of a stopped group is damaged");
        let (groups, key, metadata): (Vec<_>, _, _) =
            (point.behind.keys().cloned().collect(), data.key.clone(), data.metadata());
        let restoring = move || restore::groups(&source, &key, &groups, &metadata, &folder);
        states = tokio::task::spawn_blocking(restoring).await??;
    }
    let omitted = point.behind.iter().map(|(group, until)| {
        let state = states.remove(group);
        (group.clone(), OmittedGroup { state, index: point.positions[group].index, until: *until })
    });
    Ok((omitted.collect(), scratch))
}
