//! The data directory: the node that it belongs to, and the metadata that was fixed when it was created.
//!
//! ```text
//! DATA/lock            held by the process that uses the directory
//! DATA/pid             the id of that process, while it runs
//! DATA/cluster.key     the secrets that all other keys are derived from (0600); in no backup
//! DATA/cluster-copy.key  its second copy
//! DATA/reserve         space for a start on a full disk
//! DATA/node.json       the metadata ([`NodeMetadata`])
//! DATA/node-copy.json  its second copy
//! DATA/last-start.json the command of the last start, and the target of backups with its sealed credentials
//! DATA/admin.json      the administrator's client (0600)
//! DATA/operators       hashes of the secrets of clients that may operate the cluster, sealed (0600); in no backup
//! DATA/settings        a copy of the settings that were made in the browser, sealed (0600)
//! DATA/site.pem        the certificate that ACME has issued, and its key (0600)
//! DATA/clock           the time at which the server last ran
//! DATA/log/            the log that all groups share
//! DATA/log-summary     replaces a damaged log; from a clean stop until the next start
//! DATA/groups/GROUP/   one store for each group
//! DATA/bank/           the sandbox bank's store
//! DATA/outbox/         mails, if no SMTP server is configured
//! DATA/scheduled-backups/  unless they have another target
//! DATA/rollback/       groups that were restored alone, until the next start
//! DATA/damaged/        the stores and the log that were replaced
//! DATA/upgrade/        the backup from before the last upgrade
//! DATA/cluster-upgrade.json  the last upgrade of the cluster
//! DATA/scratch/        temporary files, removed at each start
//! DATA/recovered.toml  the settings file of the original, after a restore with a recovery file (0600)
//! ```

use std::collections::BTreeMap;
use std::fs;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::{Context, bail};
use contracts::payments::BankMode;
use group::engine::{OtherRules, RELEASE, Version};
use local_files::write_private;
pub use local_files::{ClusterNodeMetadata, LOCAL_CLUSTER_FILE, NODE_FILE, SINGLE_NODE_NAME};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};
use store::DirLock;
use token::ClusterKey;

use crate::instance::InstanceMetadata;
pub use crate::node_file::{read, write};
use crate::settings::Settings;

/// A data directory that belongs to this process.
pub struct DataDir {
    pub path: PathBuf,
    /// The cluster key, from which all other keys are derived.
    pub key: ClusterKey,
    metadata: Mutex<NodeMetadata>,
    _lock: DirLock,
}

/// The content of `node.json`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeMetadata {
    /// The version of the directory's format; absent in those of builds whose records could not grow.
    #[serde(default)]
    pub format_version: u16,
    /// The release that has `rules`.
    #[serde(default)]
    pub release: String,
    /// The latest rules that the stores of each service have.
    #[serde(default)]
    pub rules: BTreeMap<String, Version>,
    /// The last upgrade of a single machine.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub upgrade: Option<crate::upgrade::Record>,
    /// Starts at 1 and grows by 1 with each restore, which distinguishes outbox rows from those before the restore.
    pub epoch: u64,
    /// Shards of each service.
    pub shards: BTreeMap<String, u16>,
    /// The bank that this node has made the bank of the store.
    #[serde(default)]
    pub bank: Option<BankMode>,
    /// Whether the administrator's client and the first signing key were created.
    pub set_up: bool,
    /// Whether the demo hotels were loaded, or declined with `--no-demo`.
    pub demo_settled: bool,
    /// Whether the effects of a restored or copied store are paused until an operator takes over.
    pub effects_held: bool,
    /// Where the node last ran: see [`crate::take_over`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    #[serde(default)]
    pub instance: InstanceMetadata,
    /// Whether the sessions of a restored store are still to be ended.
    pub sessions_to_end: bool,
    pub made_at: Timestamp,
    /// Whether the stores were restored from an archive and have not been started yet. There is no log then.
    #[serde(default)]
    pub restored: bool,
    /// From the point of a restore until the restore: changes of this period are lost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lost: Option<(Timestamp, Timestamp)>,
    /// The fingerprint of the newest secret of the cluster key that the stores may have been written with.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_fingerprint: Option<String>,
    /// The fingerprints of all its secrets, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub key_fingerprints: Vec<String>,
    /// The node's place in its cluster; `None` for a single node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<ClusterNodeMetadata>,
    /// The last rollback of each group that has had one.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub rollbacks: BTreeMap<String, Rollback>,
    /// Where the edge has listened since the last start, for commands on this machine.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<SocketAddr>,
    /// The file that this node has left in its folder of backups.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backup_marker: Option<PathBuf>,
    /// The directory of the cluster's node that has replaced this single machine.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub converted_to: Option<PathBuf>,
}

/// The format of directories that this program reads and writes.
const FORMAT: u16 = 1;
pub(crate) const SCRATCH: &str = "scratch";

impl DataDir {
    /// Opens the directory of a single node, and creates it if it is missing.
    ///
    /// # Errors
    /// When another process holds the lock, the directory cannot be written, or the settings contradict the metadata.
    pub fn open(path: &Path, settings: &Settings) -> anyhow::Result<Self> {
        if path.join(LOCAL_CLUSTER_FILE).exists() {
            bail!(
                "{} has the nodes of a cluster: start them with --nodes, or name another directory with --data",
                path.display()
            );
        }
        let lock = lock(path)?;
        crate::reserve::adjust(path);
        crate::key_copy::repair(path)?;
        let metadata = read(path)?;
        let key_file = path.join("cluster.key");
        if metadata.is_some() && !key_file.exists() {
            bail!("{}", missing_key(&key_file));
        }
        let key = ClusterKey::load_or_create(&key_file).context("the cluster key")?;
        let metadata = match metadata {
            Some(NodeMetadata { node: Some(node), .. }) => bail!(
                "{} belongs to node {} of the cluster {}: start it with `auberge node`",
                path.display(),
                node.name,
                node.cluster
            ),
            Some(NodeMetadata { converted_to: Some(node), .. }) => bail!(
                "{} was converted to a cluster, whose first node is {}. To go back, and lose every change since then, stop the \
                 cluster and use `auberge serve --take-over`",
                path.display(),
                node.display()
            ),
            Some(metadata) => {
                check_settings(&metadata, settings)?;
                // A service that an earlier program did not have begins without data.
                let mut shards = settings.shards();
                shards.extend(metadata.shards);
                NodeMetadata { restored: false, shards, ..metadata }
            }
            None => NodeMetadata::new(settings),
        };
        Self::create(path, key, metadata, lock)
    }

    /// Opens the directory of a cluster's node, and creates it if it is missing.
    ///
    /// # Errors
    /// As [`DataDir::open`], and when the directory belongs to another node.
    pub fn open_node(path: &Path, settings: &Settings, node: ClusterNodeMetadata) -> anyhow::Result<Self> {
        let lock = lock_with_retry(path)?;
        crate::reserve::adjust(path);
        let key = ClusterKey::load(&path.join("cluster.key")).context("the cluster key")?;
        let metadata = match read(path)? {
            Some(metadata) => {
                let joined = same_node(path, &metadata, &node)?.joined;
                if joined {
                    check_settings(&metadata, settings)?;
                }
                let fixed = joined || metadata.restored;
                let shards = if fixed { metadata.shards } else { settings.cluster_shards() };
                NodeMetadata { shards, node: Some(ClusterNodeMetadata { joined, ..node }), ..metadata }
            }
            None => NodeMetadata {
                node: Some(node),
                shards: settings.cluster_shards(),
                rules: BTreeMap::new(),
                ..NodeMetadata::new(settings)
            },
        };
        Self::create(path, key, metadata, lock)
    }

    fn create(path: &Path, key: ClusterKey, metadata: NodeMetadata, lock: DirLock) -> anyhow::Result<Self> {
        metadata.check_key(&key).with_context(|| format!("the cluster key of {}", path.display()))?;
        let key_fingerprints: Vec<_> =
            key.fingerprints().into_iter().map(|(fingerprint, _)| fingerprint).collect();
        let metadata =
            NodeMetadata { key_fingerprint: key_fingerprints.last().cloned(), key_fingerprints, ..metadata };
        crate::key_copy::renew(path)?;
        let dir = Self { path: path.to_owned(), key, metadata: Mutex::new(metadata), _lock: lock };
        dir.update_metadata(|_| ())?;
        let _ = fs::remove_dir_all(path.join(SCRATCH));
        write_private(&path.join("pid"), format!("{}\n", std::process::id()).as_bytes())?;
        Ok(dir)
    }

    pub fn metadata(&self) -> NodeMetadata {
        self.lock_metadata().clone()
    }

    pub fn node_name(&self) -> String {
        self.lock_metadata()
            .node
            .as_ref()
            .map_or_else(|| SINGLE_NODE_NAME.to_owned(), |node| node.name.clone())
    }

    /// Changes the metadata, and syncs it to disk.
    ///
    /// # Errors
    /// When it cannot be written.
    pub fn update_metadata(&self, change: impl FnOnce(&mut NodeMetadata)) -> anyhow::Result<()> {
        let mut metadata = self.lock_metadata();
        let mut changed = metadata.clone();
        change(&mut changed);
        write(&self.path, &changed)?;
        *metadata = changed;
        Ok(())
    }

    fn lock_metadata(&self) -> MutexGuard<'_, NodeMetadata> {
        self.metadata.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for DataDir {
    fn drop(&mut self) {
        let _ = fs::remove_file(self.path.join("pid"));
    }
}

/// The last rollback of a group, in `node.json`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rollback {
    /// The time of its backup, if it is known.
    pub point: Option<Timestamp>,
    /// When the store was replaced; `None` for a restore of all groups.
    pub at: Option<Timestamp>,
    /// Whether the index is being rebuilt.
    pub is_followed_up: bool,
}

/// The group whose [`Rollback`] has to be followed up.
pub(crate) const SEARCH: &str = "search/0";

impl NodeMetadata {
    /// The shard of a group, such as `reservations/3`.
    pub fn shard_of(&self, group: &str) -> group::Shard {
        let count = group.split_once('/').and_then(|(service, _)| self.shards.get(service));
        group::Shard::of_group(group, count.copied().unwrap_or(1))
    }

    pub(crate) fn new(settings: &Settings) -> Self {
        Self {
            format_version: FORMAT,
            release: RELEASE.to_owned(),
            rules: services::versions(),
            epoch: 1,
            shards: settings.shards(),
            made_at: Timestamp::wall_clock(),
            ..Self::default()
        }
    }

    /// Checks that the stores of this directory were written with `key`.
    ///
    /// # Errors
    /// When they were written with another one.
    pub fn check_key(&self, key: &ClusterKey) -> anyhow::Result<()> {
        let own = key.fingerprints();
        let mut known = self.key_fingerprints.iter().chain(&self.key_fingerprint);
        match known.rfind(|expected| !own.iter().any(|(fingerprint, _)| fingerprint == *expected)) {
            Some(expected) => {
                bail!(
                    "this is not the cluster key that the data was written with (its fingerprint is {}, not {expected}): put the \
                 right `cluster.key` back, as it was after the last rotation",
                    key.fingerprint()
                )
            }
            None => Ok(()),
        }
    }
}

/// The error of a data directory without its cluster key.
pub fn missing_key(file: &Path) -> String {
    format!(
        "{} is missing, and the data cannot be read without it: put it back from the safe copy (mode 0600)",
        file.display()
    )
}

/// The remedy for a cluster key that cannot be parsed.
pub fn key_remedy(error: &token::KeyFileError) -> Option<String> {
    let token::KeyFileError::Format(file) = error else { return None };
    Some(format!(
        "Replace {} (mode 0600) with your safe copy, another node's, or the text of \"cluster_key\" in your recovery file, where \\n \
         is a line break. Nothing is lost then. A new key cannot read the data",
        std::path::absolute(file).unwrap_or_else(|_| file.clone()).display()
    ))
}

fn lock(path: &Path) -> anyhow::Result<DirLock> {
    store::lock(path).map_err(|fault| anyhow::anyhow!("{fault}"))
}

/// Waits up to a second for the lock: a process that was just killed may still hold it.
fn lock_with_retry(path: &Path) -> anyhow::Result<DirLock> {
    for _ in 0..20 {
        if let Ok(lock) = lock(path) {
            return Ok(lock);
        }
        std::thread::sleep(Duration::from_millis(50));
    }
    lock(path)
}

/// Checks that the directory belongs to this node. A directory never changes its node: another node would lose the votes
/// that this one has given.
fn same_node<'a>(
    path: &Path,
    metadata: &'a NodeMetadata,
    node: &'a ClusterNodeMetadata,
) -> anyhow::Result<&'a ClusterNodeMetadata> {
    let place = path.display();
    let Some(before) = &metadata.node else {
        if metadata.restored {
            return Ok(node);
        }
        bail!("{place} was created by `auberge serve`: turn it into a node with `auberge cluster convert`");
    };
    if before.cluster != node.cluster {
        bail!("{place} belongs to the cluster {}, not to {}", before.cluster, node.cluster);
    }
    if before.name != node.name {
        bail!("{place} belongs to node {}, not to {}", before.name, node.name);
    }
    if before.id != node.id {
        bail!(
            "{place} belongs to an earlier node {} (id {}; the certificate says {}): give the new one an empty directory",
            node.name,
            before.id,
            node.id
        );
    }
    Ok(before)
}

/// Checks that this program reads the format, and has the same rules or later ones.
///
/// # Errors
/// When another version wrote it.
pub fn check_format(metadata: &NodeMetadata) -> anyhow::Result<()> {
    let format = metadata.format_version;
    if format > FORMAT {
        bail!("the data was written by a newer version of auberge (format {format})");
    }
    if format < FORMAT {
        bail!(
            "the data was written by a build before the first release, which this one cannot read: name an empty directory \
             with --data"
        );
    }
    for (service, own) in services::versions() {
        if let Some(&version) = metadata.rules.get(&service).filter(|version| !own.includes(**version)) {
            let way_back = match &metadata.upgrade {
                Some(upgrade) if upgrade.backup.is_some() => {
                    ". To go back to the release before, first run `auberge upgrade --undo` with that one"
                }
                Some(_) | None => "",
            };
            bail!("{service}: {}{way_back}", OtherRules { release: metadata.release.clone(), version, own });
        }
    }
    Ok(())
}

/// Checks that the stores need no upgrade, for commands that work on them without a server.
///
/// # Errors
/// When they have earlier rules.
pub fn check_upgraded(metadata: &NodeMetadata) -> anyhow::Result<()> {
    for (service, own) in services::versions() {
        if let Some(&version) = metadata.rules.get(&service).filter(|version| **version != own) {
            bail!("{service}: {}", OtherRules { release: metadata.release.clone(), version, own });
        }
    }
    Ok(())
}

/// Checks the settings against the metadata. The number of shards is fixed when a store is created or restored, because it decides
/// where rows are stored.
///
/// # Errors
/// When the settings contradict the metadata.
pub fn check_settings(metadata: &NodeMetadata, settings: &Settings) -> anyhow::Result<()> {
    for (name, named) in settings.named_shards() {
        if let Some(shards) = metadata.shards.get(name).filter(|shards| **shards != named) {
            bail!(
                "{name} has {shards} shards in this store; the settings have {named}. The number changes only when a backup is restored \
                 (`auberge restore --shards {name}={named}`)"
            );
        }
    }
    Ok(())
}

/// All groups except the directory.
pub fn groups_of(shards: &BTreeMap<String, u16>) -> Vec<String> {
    let of = |(name, count): (&String, &u16)| {
        let name = name.clone();
        (0..*count).map(move |shard| format!("{name}/{shard}"))
    };
    shards.iter().flat_map(of).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directories_of_other_formats_are_refused() {
        for (format, message) in [(FORMAT - 1, "before the first release"), (FORMAT + 1, "a newer version")] {
            let metadata = NodeMetadata { format_version: format, ..NodeMetadata::new(&Settings::default()) };
            let why = check_format(&metadata).unwrap_err().to_string();
            assert!(why.contains(message), "{why}");
        }
        check_format(&NodeMetadata::new(&Settings::default())).unwrap();
    }
}
