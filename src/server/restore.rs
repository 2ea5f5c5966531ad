//! Restores an archive into an empty data directory.

mod divided;
mod in_place;
mod replay;
mod some_groups;

pub use divided::Shards;
pub use in_place::StoppedStore;
pub(crate) use some_groups::groups;
pub use some_groups::scratch_in;

use std::fs::File;
use std::io::{BufReader, Read};
use std::path::{Path, PathBuf};

use anyhow::{Context, bail};
use indicatif::ProgressBar;
use local_files::write_private;
use protocol::Timestamp;
use token::ClusterKey;

use super::archive::{self, Behind, Head, Source, read_head, read_to_end};
use super::data_dir::{self, DataDir, NodeMetadata, Rollback, SEARCH};
use crate::instance::InstanceMetadata;
use crate::settings::{Settings, stored};

const CACHE_BYTES: u64 = 32 << 20;
/// For rows that are written once and in order. A drill runs beside the server, and has to leave it the memory.
const FILL_CACHE_BYTES: u64 = 4 << 20;

/// Restores an archive for `auberge serve --nodes`: the stores into the directory of the first node, and the cluster key
/// into the authority's folder, from which the other nodes get it.
///
/// # Errors
/// When `dir` has a cluster already, or the archive cannot be restored.
pub fn restore_nodes(
    source: &Source,
    key_file: &Path,
    dir: &Path,
    shards: &Shards,
    progress: &ProgressBar,
) -> anyhow::Result<String> {
    check_is_empty(dir)?;
    let restored = restore(source, key_file, &dir.join("n1"), shards, progress)?;
    let authority = dir.join("authority");
    std::fs::create_dir_all(&authority).with_context(|| format!("making {}", authority.display()))?;
    write_private(&authority.join("cluster.key"), &std::fs::read(key_file)?)?;
    Ok(restored)
}

/// Checks that a restore would overwrite nothing.
///
/// # Errors
/// When the directory has a store or a cluster.
pub fn check_is_empty(data: &Path) -> anyhow::Result<()> {
    let has = |names: &[&str]| names.iter().any(|name| data.join(name).exists());
    if has(&["nodes.toml", "authority"]) {
        bail!(
            "{} already holds a cluster; specify an empty directory with --data, or replace it with --in-place",
            data.display()
        );
    }
    if has(&["groups", "log", "node.json"]) {
        bail!(
            "{} already has a store; specify an empty directory with --data, or replace it with --in-place",
            data.display()
        );
    }
    Ok(())
}

/// Restores an archive into an empty data directory. `shards` has the services that get another number of shards. `progress`
/// counts the bytes of the archive that were read.
///
/// # Errors
/// When the directory already has a store, or the archive cannot be restored.
pub fn restore(
    source: &Source,
    key_file: &Path,
    data: &Path,
    shards: &Shards,
    progress: &ProgressBar,
) -> anyhow::Result<String> {
    check_is_empty(data)?;
    let key = ClusterKey::load(key_file).context("the cluster key")?;
    let archive = Archive { source, key: &key, progress };
    let (_, mut head) = archive.open()?;
    let before = std::mem::take(&mut head.metadata.shards);
    head.metadata.shards = divided::change(&before, shards)?;
    let _lock = store::lock(data).map_err(|fault| anyhow::anyhow!("{fault}"))?;
    // Left over if the directory was emptied by hand.
    crate::log::forget_summary(data)?;
    let _ = std::fs::remove_file(data.join(crate::node_file::NODE_COPY));
    archive.restore(&before, &head, data)?;
    progress.finish_and_clear();
    write_private(&data.join("cluster.key"), &std::fs::read(key_file)?)?;
    if let Some(time) = source.point.or(head.at) {
        crate::clock::set_last_run(data, time)?;
    }
    let mut metadata = NodeMetadata { node: None, ..head.metadata.clone() };
    set_restored(&mut metadata, &head, source, &source.behind(&key)?);
    data_dir::write(data, &metadata)?;
    let groups = std::fs::read_dir(data.join("groups"))?.count();
    Ok(format!(
        "restored {groups} groups into {} (epoch {}){}",
        data.display(),
        metadata.epoch,
        of_shards(shards)
    ))
}

/// Restores an archive into a temporary directory, and has `check` examine it. Nothing is started, so nothing has any effect. Blocks.
///
/// # Errors
/// When the archive cannot be restored, or the error of `check`.
pub fn drill<T>(
    source: &Source,
    key_file: &Path,
    check: impl FnOnce(&Path) -> anyhow::Result<T>,
) -> anyhow::Result<T> {
    let scratch = crate::scratch::Scratch::create()?;
    let data = scratch.path().join("data");
    restore(source, key_file, &data, &Shards::new(), &ProgressBar::hidden())?;
    check(&data)
}

/// Restores an archive into the data directory of a running node that has not joined a cluster. Blocks.
///
/// # Errors
/// When the settings contradict the archive, or the archive cannot be restored.
pub fn into_node(
    source: &Source,
    data: &DataDir,
    settings: &Settings,
    shards: &Shards,
) -> anyhow::Result<()> {
    if data.path.join("groups").exists() {
        bail!("{} already has a store: restore into an empty directory", data.path.display());
    }
    let archive = Archive { source, key: &data.key, progress: &ProgressBar::hidden() };
    let (_, mut head) = archive.open()?;
    let before = std::mem::take(&mut head.metadata.shards);
    head.metadata.shards = divided::change(&before, shards)?;
    data_dir::check_settings(&head.metadata, settings)
        .with_context(|| source.archive.display().to_string())?;
    archive.restore(&before, &head, &data.path)?;
    let behind = source.behind(&data.key)?;
    data.update_metadata(|metadata| set_restored(metadata, &head, source, &behind))
}

/// Restores a full backup into `folder` for the earlier release that wrote its rows. Returns the metadata of that store. Blocks.
pub(crate) fn unmigrated(source: &Source, key: &ClusterKey, folder: &Path) -> anyhow::Result<NodeMetadata> {
    let archive = Archive { source, key, progress: &ProgressBar::hidden() };
    let (_, head) = archive.open()?;
    archive.fill_each(&head, folder)?;
    head.groups.iter().try_for_each(|group| begin_epoch(&open_store(folder, group)?, group, &head))?;
    copy_settings(folder)?;
    let mut metadata = head.metadata.clone();
    set_restored(&mut metadata, &head, source, &Behind::new());
    Ok(NodeMetadata { release: head.metadata.release, rules: head.metadata.rules, ..metadata })
}

/// Reads an archive to its end without restoring it. Returns its groups and the number of their rows. Blocks.
///
/// # Errors
/// When it could not be restored.
pub fn verify(archive: impl Read, key: &ClusterKey) -> anyhow::Result<(usize, u64)> {
    let mut opened = archive::open(key, archive)?;
    let head: Head = read_head(&mut opened)?;
    data_dir::check_format(&head.metadata)?;
    let mut rows = 0;
    for group in &head.groups {
        for row in store::RowReader::new(&mut opened) {
            row.map_err(|fault| anyhow::anyhow!("{group}: {fault}"))?;
            rows += 1;
        }
    }
    read_to_end(&mut opened)?;
    Ok((head.groups.len(), rows))
}

/// Sets the metadata of a store that was restored from `head`.
fn set_restored(metadata: &mut NodeMetadata, head: &Head, source: &Source, behind: &Behind) {
    metadata.epoch = head.metadata.epoch + 1;
    metadata.release = group::engine::RELEASE.to_owned();
    metadata.rules = services::versions();
    metadata.upgrade = None;
    metadata.shards.clone_from(&head.metadata.shards);
    metadata.set_up = head.metadata.set_up;
    metadata.demo_settled = head.metadata.demo_settled;
    metadata.effects_held = true;
    metadata.location = None;
    metadata.backup_marker = None;
    metadata.instance = InstanceMetadata::default();
    metadata.sessions_to_end = true;
    metadata.restored = true;
    metadata.lost =
        source.point.or(head.at).map(|point| (archive::earliest(point, behind), Timestamp::wall_clock()));
    metadata.rollbacks.clone_from(&head.metadata.rollbacks);
    // Messages from or to a group that is behind were lost, so the index may differ from the bookings.
    if let Some(point) = behind.values().min() {
        let rollback = Rollback { point: *point, at: None, is_followed_up: false };
        metadata.rollbacks.insert(SEARCH.to_owned(), rollback);
    }
}

/// The sentence about services with another number of shards.
fn of_shards(changed: &Shards) -> String {
    let of = |(service, shards): (&String, &u16)| {
        format!(", {service} with {shards} {}", if *shards == 1 { "shard" } else { "shards" })
    };
    changed.iter().map(of).collect()
}

/// An archive that is restored.
struct Archive<'a> {
    source: &'a Source,
    key: &'a ClusterKey,
    progress: &'a ProgressBar,
}

impl Archive<'_> {
    fn open(&self) -> anyhow::Result<(impl Read + use<>, Head)> {
        let name = || self.source.archive.display().to_string();
        let archive = File::open(&self.source.archive).with_context(|| format!("reading {}", name()))?;
        let archive = self.progress.wrap_read(archive);
        let mut opened = archive::open(self.key, BufReader::new(archive))?;
        let head: Head = read_head(&mut opened)?;
        data_dir::check_format(&head.metadata).with_context(name)?;
        Ok((opened, head))
    }

    /// Restores all stores, or none: a start with only some of them would lose data. `before` has the archive's numbers of
    /// shards, and `head` the new ones.
    fn restore(&self, before: &Shards, head: &Head, data: &Path) -> anyhow::Result<()> {
        let restored = if *before == head.metadata.shards {
            self.restore_each(head, data)
        } else if self.source.changes.is_empty() {
            self.restore_divided(before, head, data)
        } else {
            bail!(
                "--shards needs a full backup: add --full-only, or choose one from `auberge backup list` with --at"
            )
        };
        let restored = restored.and_then(|()| copy_settings(data));
        if restored.is_err() {
            let _ = std::fs::remove_dir_all(data.join("groups"));
        }
        restored
    }

    fn restore_each(&self, head: &Head, data: &Path) -> anyhow::Result<()> {
        replay::check_rules(self.source, head, &head.groups, self.key)?;
        self.fill_each(head, data)?;
        replay::replay(self.source, head, &head.groups, self.key, data, self.progress)?;
        for group in &head.groups {
            begin_epoch(&upgraded(open_store(data, group)?, group, self.progress)?, group, head)?;
        }
        Ok(())
    }

    /// Writes each store, and reads the archive to its end.
    fn fill_each(&self, head: &Head, data: &Path) -> anyhow::Result<()> {
        self.begin(1)?;
        let (mut opened, _) = self.open()?;
        for group in &head.groups {
            fill(&mut store::RowReader::new(&mut opened), group, data)?;
        }
        read_to_end(&mut opened)
    }

    /// As [`Archive::restore_each`], with other numbers of shards.
    fn restore_divided(&self, before: &Shards, head: &Head, data: &Path) -> anyhow::Result<()> {
        self.begin(2)?;
        let (mut opened, archived) = self.open()?;
        let contents = divided::contents(&mut opened, &archived)?;
        let (mut opened, _) = self.open()?;
        for groups in head.groups.chunk_by(|one, other| service_of(one) == service_of(other)) {
            let service = service_of(&groups[0]);
            let shards = head.metadata.shards.get(service).copied();
            if let Some(shards) = shards.filter(|shards| before.get(service) != Some(shards)) {
                divided::divide(&mut opened, groups, &contents, service, shards, data)?;
                continue;
            }
            for group in groups {
                let rows = store::RowReader::new(&mut opened).filter_map(|row| {
                    let kept = row.and_then(|row| Ok(contents.keeps(group, &row)?.then_some(row)));
                    kept.transpose()
                });
                begin_epoch(
                    &upgraded(fill(&mut { rows }, group, data)?, group, self.progress)?,
                    group,
                    head,
                )?;
            }
        }
        read_to_end(&mut opened)
    }

    /// Sets the length of the progress, for an archive that is read `times` times.
    fn begin(&self, times: u64) -> anyhow::Result<()> {
        self.progress.reset();
        self.progress.set_length(times * std::fs::metadata(&self.source.archive)?.len());
        Ok(())
    }
}

pub(crate) fn open_store(data: &Path, group: &str) -> anyhow::Result<store::Disk> {
    open_with_cache(data, group, CACHE_BYTES)
}

fn open_with_cache(data: &Path, group: &str, cache_bytes: u64) -> anyhow::Result<store::Disk> {
    let is_finished = services::stored(service_of(group)).map(|service| service.is_finished);
    store::Disk::open_with(&store_of(data, group), cache_bytes, is_finished.unwrap_or(|_, _| false))
        .map_err(|fault| anyhow::anyhow!("{group}: {fault}"))
}

/// Writes the store of a group.
fn fill(
    rows: &mut dyn Iterator<Item = Result<store::Row, store::Fault>>,
    group: &str,
    data: &Path,
) -> anyhow::Result<store::Disk> {
    let disk = open_with_cache(data, group, FILL_CACHE_BYTES)?;
    let filled = store::State::replace(&disk, rows).and_then(|()| store::State::flush(&disk));
    filled.map_err(|fault| anyhow::anyhow!("{group}: {fault}"))?;
    Ok(disk)
}

/// Brings a restored store to this program's rules.
fn upgraded(disk: store::Disk, group: &str, progress: &ProgressBar) -> anyhow::Result<store::Disk> {
    if let Some(service) = services::stored(service_of(group)) {
        let progress = &mut |percent| progress.println(format!("Migrating {group}: {percent} %"));
        let migrated = group::engine::upgrade(&service.catalog, &disk, progress);
        migrated.map_err(|halt| anyhow::anyhow!("{group}: {halt}"))?;
    }
    Ok(disk)
}

fn begin_epoch(disk: &store::Disk, group: &str, head: &Head) -> anyhow::Result<()> {
    let epoch = head.metadata.epoch;
    let begun = group::engine::begin_epoch(disk, epoch, epoch + 1).and_then(|()| store::State::flush(disk));
    begun.map_err(|fault| anyhow::anyhow!("{group}: {fault}"))
}

/// Lets the first start use the settings that were made in the browser.
fn copy_settings(data: &Path) -> anyhow::Result<()> {
    let disk = open_store(data, "auth/0")?;
    stored::keep_copy(data, &auth::sealed_value(&group::View::new(&disk, Timestamp::default()), stored::NAME))
}

/// The directory of a group's store.
pub(crate) fn store_of(data: &Path, group: &str) -> PathBuf {
    data.join("groups").join(group.replace('/', "-"))
}

pub(crate) fn service_of(group: &str) -> &str {
    group.rsplit_once('/').map_or(group, |(service, _)| service)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::io::Write;

    use super::*;

    #[test]
    fn a_partial_restore_is_removed_and_never_started() {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("archive");
        let key_file = dir.path().join("key");
        let data = dir.path().join("data");
        let key = ClusterKey::load_or_create(&key_file).unwrap();
        let made = DataDir::open(&dir.path().join("made"), &Settings::default()).unwrap();
        let groups = vec!["auth/0".into()];
        let log_indexes = BTreeMap::new();
        let behind = Behind::new();
        let head = Head { metadata: made.metadata(), groups, log_indexes, behind, at: None };
        let head = serde_json::to_vec(&head).unwrap();
        let mut archive = Vec::new();
        // A complete archive without the rows of the group that its head names.
        let mut sealer = archive::Sealer::begin(&key, &mut archive).unwrap();
        sealer.write_all(&u32::try_from(head.len()).unwrap().to_le_bytes()).unwrap();
        sealer.write_all(&head).unwrap();
        sealer.finish().unwrap();
        std::fs::write(&file, archive).unwrap();
        let restore =
            || super::restore(&file.clone().into(), &key_file, &data, &Shards::new(), &ProgressBar::hidden());
        for _ in 0..2 {
            let why = restore().unwrap_err().to_string();
            assert!(why.starts_with("auth/0: "), "{why}");
            assert!(!data.join("groups").exists());
        }
        // A restore that is killed leaves the stores that it has written.
        std::fs::create_dir_all(data.join("groups/auth-0")).unwrap();
        let started = DataDir::open(&data, &Settings::default()).map(|_| ());
        assert!(started.unwrap_err().to_string().contains("a restore did not finish"));
        let again = restore().unwrap_err().to_string();
        assert!(again.contains("already has a store"), "{again}");
        std::fs::remove_dir_all(data.join("groups")).unwrap();
        std::fs::create_dir_all(data.join("log")).unwrap();
        assert!(restore().unwrap_err().to_string().contains("already has a store"));
    }
}
