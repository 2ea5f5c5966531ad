//! The backup archive: a magic line, a nonce, and chunks. Each chunk is compressed (zstd), then encrypted, authenticated and bound to
//! its position (XChaCha20-Poly1305, libsodium's secretstream construction) with a key that is derived from the cluster key. No archive
//! contains the cluster key. The plaintext is a head, then the rows of each group. Decryption fails for a chunk that was
//! changed, omitted or moved. An archive without its last chunk is incomplete.

pub(crate) mod changes;
mod stream;

pub use stream::{OtherKey, is_complete, keep_tail, open};

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufReader, Read, Write};
use std::ops::Bound;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use protocol::Timestamp;
use replica::ClusterSnapshot;
use serde::{Deserialize, Serialize};
use token::ClusterKey;

use super::data_dir::{NodeMetadata, groups_of};
pub(crate) use stream::Sealer;

/// Maximum size of a head, in bytes.
const HEAD_BYTES_MAX: u32 = 1 << 20;
/// Maximum rate at which a backup reads a group.
const BYTES_PER_SECOND: f64 = (96 << 20) as f64;

/// The groups that were stopped or damaged when a backup was made, each with the time until which the backup has its changes. `None`:
/// it has nothing of the group.
pub type Behind = BTreeMap<String, Option<Timestamp>>;

/// The point of a backup, or that of the group which is furthest behind.
pub(crate) fn earliest(point: Timestamp, behind: &Behind) -> Timestamp {
    behind.values().flatten().copied().fold(point, Timestamp::min)
}

/// The groups of an archive that are not in its snapshot.
pub type Omitted = BTreeMap<String, OmittedGroup>;

#[derive(Default)]
pub struct OmittedGroup {
    /// Its state in an earlier backup.
    pub state: Option<store::Disk>,
    /// The last log entry that the state includes.
    pub index: u64,
    /// See [`Behind`].
    pub until: Option<Timestamp>,
}

/// A backup in files of this machine.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Source {
    pub archive: PathBuf,
    /// The changes that were shipped after it, in their order.
    pub changes: Vec<PathBuf>,
    /// The time of their end, if it is known.
    pub point: Option<Timestamp>,
}

impl Source {
    /// The time until which the backup has the changes of every group.
    ///
    /// # Errors
    /// When it cannot be read.
    pub fn complete_until(&self, key: &ClusterKey) -> anyhow::Result<Option<Timestamp>> {
        self.point.map(|point| Ok(earliest(point, &self.behind(key)?))).transpose()
    }

    /// The groups of which it has an older state than of the others. Blocks.
    ///
    /// # Errors
    /// When its last file cannot be read.
    pub fn behind(&self, key: &ClusterKey) -> anyhow::Result<Behind> {
        match self.changes.last() {
            Some(last) => Ok(changes::Reader::open(key, File::open(last)?)?.head.to.behind),
            None => {
                Ok(read_head::<Head>(&mut open(key, BufReader::new(File::open(&self.archive)?))?)?.behind)
            }
        }
    }
}

impl From<PathBuf> for Source {
    fn from(archive: PathBuf) -> Self {
        Self { archive, changes: Vec::new(), point: None }
    }
}

/// The head of an archive.
#[derive(Debug, Serialize, Deserialize)]
pub struct Head {
    /// The metadata of the data directory that the archive was made from.
    #[serde(rename = "fixed")]
    pub metadata: NodeMetadata,
    /// The groups, in the order of their rows.
    pub groups: Vec<String>,
    /// The last log entry that each group's rows include.
    #[serde(default)]
    pub log_indexes: BTreeMap<String, u64>,
    #[serde(default, skip_serializing_if = "Behind::is_empty")]
    pub behind: Behind,
    /// When the archive was made, if a running server has made it.
    #[serde(default)]
    pub at: Option<Timestamp>,
}

/// Writes an archive of all groups. One that is neither in the snapshot nor has a state in `omitted` is empty. Blocks.
///
/// # Errors
/// When a state cannot be read to its end, or `to` cannot be written.
pub fn write(
    moment: &ClusterSnapshot,
    mut omitted: Omitted,
    key: &ClusterKey,
    metadata: &NodeMetadata,
    to: &mut dyn Write,
) -> anyhow::Result<()> {
    let runtime = tokio::runtime::Handle::current();
    let mut sealer = Sealer::begin(key, to)?;
    let mut log_indexes = moment.groups();
    let mut behind = Behind::new();
    for group in groups_of(&metadata.shards) {
        log_indexes.entry(group.clone()).or_insert_with(|| {
            let OmittedGroup { index, until, .. } = omitted.entry(group.clone()).or_default();
            behind.insert(group, *until);
            *index
        });
    }
    // An archive is of no node, and its groups were set up before it was made.
    let metadata =
        NodeMetadata { set_up: true, demo_settled: true, node: None, upgrade: None, ..metadata.clone() };
    let at = Some(Timestamp::wall_clock());
    let head = Head { metadata, groups: log_indexes.keys().cloned().collect(), log_indexes, behind, at };
    write_head(&mut sealer, &head)?;
    for group in &head.groups {
        if let Some(OmittedGroup { state, .. }) = omitted.remove(group) {
            match state {
                Some(state) => store::export(&state, Bound::Unbounded, &mut sealer)?,
                None => store::export(&store::Memory::default(), Bound::Unbounded, &mut sealer)?,
            };
            continue;
        }
        let mut at = 0;
        let begun = Instant::now();
        loop {
            let part = runtime.block_on(moment.read(group, at))?;
            if part.is_empty() {
                break;
            }
            sealer.write_all(&part)?;
            at += part.len() as u64;
            // Limits the share of disk and network that the backup takes from requests.
            let due = Duration::from_secs_f64(at as f64 / BYTES_PER_SECOND);
            std::thread::sleep(due.saturating_sub(begun.elapsed()));
        }
    }
    sealer.finish()
}

/// Writes an archive of a store that is not running. Blocks.
pub(crate) fn write_stopped(
    key: &ClusterKey,
    metadata: &NodeMetadata,
    state_of: impl Fn(&str) -> anyhow::Result<Arc<store::Disk>>,
    to: &mut dyn Write,
) -> anyhow::Result<()> {
    let mut sealer = Sealer::begin(key, to)?;
    let groups = groups_of(&metadata.shards);
    let head = Head {
        metadata: NodeMetadata { upgrade: None, ..metadata.clone() },
        groups,
        log_indexes: BTreeMap::new(),
        behind: Behind::new(),
        at: None,
    };
    write_head(&mut sealer, &head)?;
    for group in &head.groups {
        store::export(&*state_of(group)?, consensus::REPLICATED_FROM, &mut sealer).context(group.clone())?;
    }
    sealer.finish()
}

/// Writes JSON, after its length.
pub(crate) fn write_head(to: &mut impl Write, head: &impl Serialize) -> anyhow::Result<()> {
    let text = serde_json::to_vec(head)?;
    to.write_all(&u32::try_from(text.len())?.to_le_bytes())?;
    Ok(to.write_all(&text)?)
}

pub(crate) fn read_head<T: serde::de::DeserializeOwned>(from: &mut impl Read) -> anyhow::Result<T> {
    let mut length = [0; 4];
    from.read_exact(&mut length).context("reading the archive's head")?;
    let length = u32::from_le_bytes(length);
    if length > HEAD_BYTES_MAX {
        bail!("the archive's head is damaged");
    }
    let mut head = vec![0; length as usize];
    from.read_exact(&mut head).context("reading the archive's head")?;
    serde_json::from_slice(&head).context("reading the archive's head")
}

/// Only the end of an archive shows that it is complete.
pub(crate) fn read_to_end(opened: &mut impl Read) -> anyhow::Result<()> {
    std::io::copy(opened, &mut std::io::sink()).context("reading the archive's end")?;
    Ok(())
}
