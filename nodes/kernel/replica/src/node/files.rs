//! A replica's files on this node's disk: its store in `DATA/groups/`, its entries in the shared log, and its record
//! in `DATA/replicas.json`.

use std::path::PathBuf;
use std::sync::Arc;

use consensus::StateError;
use store::{Fault, IsFinished, Record, State};
use tokio::sync::oneshot;

use super::launch::Launcher;
use super::stored::StoredReplica;
use super::{HostError, Node};
use crate::spawn;

/// Ids are below this, so that JSON parsers which read numbers as doubles read them exactly.
const ID_LIMIT: u64 = 1 << 53;

/// The data on disk of a group that `replicas.json` does not list.
pub(super) enum Unlisted {
    Nothing,
    /// Rows without a replica's identity, which a restore has put there.
    RestoredRows,
    /// The store or the log of a replica.
    Replica,
}

impl Node {
    pub(super) async fn unlisted_data(&self, group: &str) -> Result<Unlisted, HostError> {
        if self.options.log.contains_group(group) {
            return Ok(Unlisted::Replica);
        }
        if !self.has_state(group) {
            return Ok(Unlisted::Nothing);
        }
        let state = self.open_state(group, None).await?;
        Ok(match self.identity(group, &state).await? {
            Some(_) => Unlisted::Replica,
            None => Unlisted::RestoredRows,
        })
    }

    /// The raft id of the replica to which a state belongs.
    pub(super) async fn identity(
        &self,
        group: &str,
        state: &Arc<dyn State>,
    ) -> Result<Option<u64>, HostError> {
        let state = Arc::clone(state);
        let read = spawn::blocking(move || consensus::replica_id(&*state));
        read.await.unwrap_or_else(|_| Err(panicked().into())).map_err(|error| HostError::state(group, error))
    }

    /// Whether the log has no record of a replica that has applied entries.
    pub(super) async fn lacks_log(&self, group: &str, state: &Arc<dyn State>) -> Result<bool, HostError> {
        if self.options.log.contains_group(group) {
            return Ok(false);
        }
        let state = Arc::clone(state);
        let applied = spawn::blocking(move || consensus::applied_index(&*state)).await;
        let applied = applied.unwrap_or_else(|_| Err(panicked().into()));
        Ok(applied.map_err(|error| HostError::state(group, error))?.is_some())
    }

    /// Deletes all that a closed replica has on the disk, and its record last.
    pub(super) async fn delete_files(&self, group: &str) -> Result<(), HostError> {
        // Renamed first, so that a crash does not leave a part of the store under the group's name.
        let path = self.path_of(group);
        let trash = self.groups_dir().join(format!(".gone-{:016x}", generate_id()));
        let volume = Arc::clone(&self.options.volume);
        let deleted = spawn::blocking(move || match volume.rename(&path, &trash) {
            Ok(()) => volume.remove(&trash),
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(()),
            Err(error) => Err(error),
        });
        let deleted = deleted.await.unwrap_or_else(|error| Err(std::io::Error::other(error)));
        deleted.map_err(|error| HostError::io(group, &error))?;
        if !self.log_is_healthy() {
            // Otherwise supervisors do this, but a drained node has none left.
            let log = Arc::clone(&self.options.log);
            let reopened = spawn::blocking(move || log.reopen()).await.unwrap_or_else(|_| Err(panicked()));
            reopened.map_err(|fault| HostError::store(group, fault))?;
        }
        let (sender, receiver) = oneshot::channel();
        let done = Box::new(move |result| {
            let _ = sender.send(result);
        });
        self.options.log.submit(&group.into(), Record::Drop, Some(done));
        let dropped = receiver.await.unwrap_or_else(|_| Err(Fault::Io("the log was closed".to_owned())));
        dropped.map_err(|fault| HostError::store(group, fault))?;
        self.clear_failed(group);
        self.store_replica(group, None).await?;
        self.changes.notify();
        Ok(())
    }

    /// Opens the store of a group.
    pub(super) async fn open_state(
        &self,
        group: &str,
        service: Option<&Launcher>,
    ) -> Result<Arc<dyn State>, HostError> {
        let volume = Arc::clone(&self.options.volume);
        let path = self.path_of(group);
        let cache_bytes = self.options.cache_bytes;
        let is_finished: IsFinished = service.map_or(|_, _| false, |service| service.is_finished);
        let _permit = self.opening.acquire().await;
        let opened = spawn::blocking(move || volume.open_state(&path, cache_bytes, is_finished));
        opened.await.unwrap_or_else(|_| Err(panicked())).map_err(|fault| HostError::store(group, fault))
    }

    pub(super) fn has_state(&self, group: &str) -> bool {
        self.options.volume.exists(&self.path_of(group))
    }

    fn groups_dir(&self) -> PathBuf {
        self.options.data.join("groups")
    }

    pub(super) fn path_of(&self, group: &str) -> PathBuf {
        self.groups_dir().join(group.replace('/', "-"))
    }

    pub(super) fn stored_replica(&self, group: &str) -> Result<Option<StoredReplica>, HostError> {
        self.stored.get(group).map_err(|error| HostError::io(group, &error))
    }

    pub(super) async fn store_replica(
        &self,
        group: &str,
        replica: Option<StoredReplica>,
    ) -> Result<(), HostError> {
        let stored = Arc::clone(&self.stored);
        let name = group.to_owned();
        let written = spawn::blocking(move || stored.set(&name, replica)).await;
        let written = written.unwrap_or_else(|error| Err(std::io::Error::other(error)));
        written.map_err(|error| HostError::io(group, &error))
    }
}

impl HostError {
    pub(super) fn store(group: &str, fault: Fault) -> Self {
        Self::Store { group: group.to_owned(), fault }
    }

    fn state(group: &str, error: StateError) -> Self {
        match error {
            StateError::Store(fault) => Self::store(group, fault),
            StateError::Unsupported(_) => Self::Start { group: group.to_owned(), why: error.to_string() },
        }
    }

    pub(super) fn io(group: &str, error: &std::io::Error) -> Self {
        Self::store(group, Fault::Io(error.to_string()))
    }
}

/// A random raft id. 1 is reserved for single nodes.
pub(super) fn generate_id() -> u64 {
    rand::random_range(2..ID_LIMIT)
}

fn panicked() -> Fault {
    Fault::Io("opening a store panicked".to_owned())
}
