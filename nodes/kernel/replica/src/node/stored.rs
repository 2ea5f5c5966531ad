//! Which replicas this node has, stored where a restart finds it: `DATA/replicas.json`.
//!
//! ```text
//! {"format": 1, "replicas": {"reservations/3": {"id": 5082, "start": "join", "lifecycle": "active"}},
//!  "fenced": {"auth/0": [77, 9024]}}
//! ```
//! `fenced` lists the raft ids of fenced replicas, of this node or any other (see [`super::fenced`]), and `skipped` the turns
//! that operators have skipped (see [`super::skipped`]).
//!
//! The file is written as a whole, synced and renamed: before a replica is created, and after it is deleted. Hence a
//! store on the disk is either listed here, or was not created by this node.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use group::StartMode;
use serde::{Deserialize, Serialize};
use store::Volume;

use crate::cluster::fenced::{FencedReplicas, SkippedTurns};

const FORMAT: u16 = 1;
const FILE: &str = "replicas.json";
/// Fenced ids stored for each group. A recovery adds a handful.
const FENCED_MAX: usize = 4096;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredReplica {
    pub id: u64,
    pub start: StartMode,
    pub lifecycle: Lifecycle,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Lifecycle {
    /// Being created. Its store may not exist yet.
    Creating,
    /// In use. Its store exists, unless somebody removed it.
    Active,
    /// Being deleted.
    Deleting,
    /// Becoming the only voter of its group, under this id.
    Recovering(u64),
    /// Closed, because its part of the log is lost, and with it the votes that it gave. Its state is kept until the
    /// directory replaces it, or an operator recovers the group from it.
    LogLost,
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct StoredFile {
    format: u16,
    replicas: BTreeMap<String, StoredReplica>,
    #[serde(default, skip_serializing_if = "FencedReplicas::is_empty")]
    fenced: FencedReplicas,
    #[serde(default, skip_serializing_if = "SkippedTurns::is_empty")]
    skipped: SkippedTurns,
}

/// The file, and its content once it was read.
pub(crate) struct StoredReplicas {
    volume: Arc<dyn Volume>,
    path: PathBuf,
    content: Mutex<Option<StoredFile>>,
}

impl StoredReplicas {
    pub fn new(volume: Arc<dyn Volume>, data: &Path) -> Self {
        Self { volume, path: data.join(FILE), content: Mutex::new(None) }
    }

    /// All replicas, by group.
    pub fn all(&self) -> io::Result<BTreeMap<String, StoredReplica>> {
        let mut content = self.lock();
        Ok(self.loaded(&mut content)?.replicas.clone())
    }

    pub fn fenced(&self) -> io::Result<FencedReplicas> {
        let mut content = self.lock();
        Ok(self.loaded(&mut content)?.fenced.clone())
    }

    /// Adds fenced replicas. Returns all of them if any was new. They are on disk when this returns.
    pub fn add_fenced(&self, more: &FencedReplicas) -> io::Result<Option<FencedReplicas>> {
        let mut content = self.lock();
        let mut changed = self.loaded(&mut content)?.clone();
        let mut added = false;
        for (group, ids) in more {
            let stored = changed.fenced.entry(group.clone()).or_default();
            let before = stored.len();
            stored.extend(ids.iter().take(FENCED_MAX.saturating_sub(before)));
            added |= stored.len() > before;
        }
        if !added {
            return Ok(None);
        }
        self.write(&changed)?;
        let fenced = changed.fenced.clone();
        *content = Some(changed);
        Ok(Some(fenced))
    }

    pub fn skipped(&self) -> io::Result<SkippedTurns> {
        let mut content = self.lock();
        Ok(self.loaded(&mut content)?.skipped.clone())
    }

    /// Adds skipped turns. Returns whether any was new. They are on disk when this returns.
    pub fn add_skipped(&self, more: &SkippedTurns) -> io::Result<bool> {
        let mut content = self.lock();
        let before = self.loaded(&mut content)?;
        let mut changed = before.clone();
        for (group, ids) in more {
            changed.skipped.entry(group.clone()).or_default().extend(ids);
        }
        let added = changed.skipped != before.skipped;
        if added {
            self.write(&changed)?;
            *content = Some(changed);
        }
        Ok(added)
    }

    /// The replica of `group`.
    pub fn get(&self, group: &str) -> io::Result<Option<StoredReplica>> {
        let mut content = self.lock();
        Ok(self.loaded(&mut content)?.replicas.get(group).copied())
    }

    /// Marks all replicas whose votes were in a log that is lost. The change is on disk when this returns.
    pub fn set_log_lost(&self) -> io::Result<()> {
        let mut content = self.lock();
        let mut changed = self.loaded(&mut content)?.clone();
        for stored in changed.replicas.values_mut() {
            match stored.lifecycle {
                Lifecycle::Creating | Lifecycle::Active => stored.lifecycle = Lifecycle::LogLost,
                Lifecycle::Deleting | Lifecycle::Recovering(_) | Lifecycle::LogLost => {}
            }
        }
        self.write(&changed)?;
        *content = Some(changed);
        Ok(())
    }

    /// Sets or removes the replica of `group`. The change is on disk when this returns.
    pub fn set(&self, group: &str, replica: Option<StoredReplica>) -> io::Result<()> {
        let mut content = self.lock();
        let mut changed = self.loaded(&mut content)?.clone();
        let before = match replica {
            Some(replica) => changed.replicas.insert(group.to_owned(), replica),
            None => changed.replicas.remove(group),
        };
        if before != replica {
            self.write(&changed)?;
            *content = Some(changed);
        }
        Ok(())
    }

    fn lock(&self) -> MutexGuard<'_, Option<StoredFile>> {
        self.content.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn loaded<'a>(&self, content: &'a mut Option<StoredFile>) -> io::Result<&'a StoredFile> {
        if content.is_none() {
            let written = match self.volume.read(&self.path) {
                Ok(text) => serde_json::from_slice::<StoredFile>(&text).map_err(io::Error::other)?,
                Err(error) if error.kind() == io::ErrorKind::NotFound => StoredFile::default(),
                Err(error) => return Err(error),
            };
            if written.format > FORMAT {
                let why = format!("{} was written by a newer version", self.path.display());
                return Err(io::Error::other(why));
            }
            *content = Some(written);
        }
        content.as_ref().ok_or_else(|| io::Error::other("the file was not read"))
    }

    fn write(&self, content: &StoredFile) -> io::Result<()> {
        let written = StoredFile { format: FORMAT, ..content.clone() };
        let temporary = self.path.with_extension("new");
        let file = self.volume.create(&temporary)?;
        file.write_to(0, &serde_json::to_vec_pretty(&written).map_err(io::Error::other)?)?;
        file.sync()?;
        self.volume.rename(&temporary, &self.path)?;
        self.volume.sync_dir(self.path.parent().unwrap_or(Path::new(".")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_replicas_are_read_after_a_restart() {
        let data = tempfile::tempdir().unwrap();
        let first = StoredReplica { id: 7, start: StartMode::Bootstrap, lifecycle: Lifecycle::Active };
        let second =
            StoredReplica { id: u64::MAX, start: StartMode::Join, lifecycle: Lifecycle::Recovering(9) };
        let replicas = StoredReplicas::new(Arc::new(store::LocalVolume), data.path());
        assert_eq!(replicas.all().unwrap(), BTreeMap::new());
        replicas.set("till/0", Some(first)).unwrap();
        replicas.set("till/1", Some(second)).unwrap();
        let again = StoredReplicas::new(Arc::new(store::LocalVolume), data.path());
        assert_eq!(again.get("till/0").unwrap(), Some(first));
        assert_eq!(again.get("till/1").unwrap(), Some(second));
        let fenced =
            |ids: &[u64]| FencedReplicas::from([("till/0".to_owned(), ids.iter().copied().collect())]);
        assert_eq!(again.add_fenced(&fenced(&[5, 6])).unwrap(), Some(fenced(&[5, 6])));
        assert_eq!(again.add_fenced(&fenced(&[6])).unwrap(), None, "no id is new");
        assert_eq!(again.add_fenced(&fenced(&[7])).unwrap(), Some(fenced(&[5, 6, 7])));
        again.set("till/0", None).unwrap();
        assert_eq!(
            StoredReplicas::new(Arc::new(store::LocalVolume), data.path()).fenced().unwrap(),
            fenced(&[5, 6, 7])
        );
        assert_eq!(
            StoredReplicas::new(Arc::new(store::LocalVolume), data.path()).all().unwrap(),
            BTreeMap::from([("till/1".to_owned(), second)])
        );
    }

    #[test]
    fn a_file_of_a_newer_version_is_not_overwritten() {
        let data = tempfile::tempdir().unwrap();
        std::fs::write(data.path().join(FILE), r#"{"format": 2, "replicas": {}}"#).unwrap();
        assert!(StoredReplicas::new(Arc::new(store::LocalVolume), data.path()).set("till/0", None).is_err());
    }
}
