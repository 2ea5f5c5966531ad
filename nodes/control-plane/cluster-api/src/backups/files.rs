//! The backups on this node's disk, in `DATA/backups`: `bak_TIME_NODE.backup`, and `….part` while one is being written.

use std::collections::BTreeMap;
use std::fs::{self, File, OpenOptions};
use std::io::{self, BufReader, BufWriter, Read, Seek, SeekFrom, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use cluster_model::{BackupResponse, BackupState};
use edge::Instant;
use protocol::Timestamp;
use replica::ClusterSnapshot;

use crate::LocalNode;

/// Length of the parts in which an archive is sent.
pub const PART_BYTES: u64 = 1 << 20;

/// The backups of this node.
pub struct BackupFiles {
    dir: PathBuf,
    local: Arc<dyn LocalNode>,
    /// The status of backups since the process started. The others are complete.
    states: Mutex<BTreeMap<String, (BackupState, Option<String>)>>,
}

const EXTENSION: &str = ".backup";

/// The name of a backup's file.
pub fn file_name(id: &str) -> String {
    format!("{id}{EXTENSION}")
}

/// The id of a backup that a node begins now.
pub fn new_id(node: &str, now: Timestamp) -> String {
    let time = Instant(Timestamp(now.seconds() * 1000)).to_string().replace(['-', ':'], "");
    format!("bak_{time}_{node}")
}

/// The time and the node in an id. None for anything else, so that an id is always the name of a file of this folder.
pub fn parse_id(id: &str) -> Option<(Instant, &str)> {
    let (time, node) = id.strip_prefix("bak_")?.split_once('_')?;
    let is_name = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    let is_node = !node.is_empty() && node.bytes().all(is_name);
    (is_node && time.bytes().all(|byte| byte.is_ascii_alphanumeric())).then_some((time.parse().ok()?, node))
}

impl BackupFiles {
    pub fn new(data: &Path, local: Arc<dyn LocalNode>) -> Arc<Self> {
        let dir = data.join("backups");
        // Unfinished work of an earlier process.
        let files = fs::read_dir(&dir).into_iter().flatten().flatten().map(|file| file.path());
        for partial in files.filter(|file| file.extension().is_some_and(|end| end == "part")) {
            let _ = fs::remove_file(partial);
        }
        Arc::new(Self { dir, local, states: Mutex::default() })
    }

    fn states(&self) -> MutexGuard<'_, BTreeMap<String, (BackupState, Option<String>)>> {
        self.states.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn set(&self, id: &str, state: BackupState, problem: Option<String>) {
        self.states().insert(id.to_owned(), (state, problem));
    }

    fn file(&self, id: &str) -> PathBuf {
        self.dir.join(file_name(id))
    }

    fn partial(&self, id: &str) -> PathBuf {
        self.dir.join(format!("{id}.part"))
    }

    /// All backups of this node, oldest first.
    pub fn list(&self) -> Vec<BackupResponse> {
        let mut ids: Vec<String> = self.states().keys().cloned().collect();
        let files = fs::read_dir(&self.dir).into_iter().flatten().flatten();
        ids.extend(
            files.filter_map(|file| Some(file.file_name().to_str()?.strip_suffix(EXTENSION)?.to_owned())),
        );
        ids.sort();
        ids.dedup();
        ids.iter().filter_map(|id| self.get(id)).collect()
    }

    /// A backup of this node.
    pub fn get(&self, id: &str) -> Option<BackupResponse> {
        let (created_at, node) = parse_id(id)?;
        let (state, problem) = self.states().get(id).cloned().unwrap_or((BackupState::Created, None));
        let length = |file: PathBuf| fs::metadata(file).ok().map(|file| file.len());
        let bytes = match state {
            BackupState::Creating | BackupState::Failed => length(self.partial(id)),
            // Somebody may have removed the file.
            _ => Some(length(self.file(id))?),
        };
        let id = id.to_owned();
        let node = node.to_owned();
        let bytes = bytes.unwrap_or_default();
        Some(BackupResponse { id, node, created_at, state, bytes, problem })
    }

    /// Notes that a backup is begun. False if another one is being written.
    pub fn begin(&self, id: &str) -> bool {
        let mut states = self.states();
        if states.contains_key(id) || states.values().any(|(state, _)| *state == BackupState::Creating) {
            return false;
        }
        states.insert(id.to_owned(), (BackupState::Creating, None));
        true
    }

    /// Notes that a backup could not be created.
    pub fn fail(&self, id: &str, why: String) {
        let _ = fs::remove_file(self.partial(id));
        tracing::error!(id, why, "backup failed");
        self.set(id, BackupState::Failed, Some(why));
    }

    /// Writes a backup, which lacks the `omitted` groups. Blocks.
    pub fn write(&self, id: &str, snapshot: &ClusterSnapshot, omitted: &[String]) {
        let lacks =
            format!("it has nothing of the damaged {}: keep your earlier backups", omitted.join(", "));
        match self.try_write(id, snapshot) {
            Ok(()) => self.set(id, BackupState::Created, (!omitted.is_empty()).then_some(lacks)),
            Err(error) => self.fail(id, error.to_string()),
        }
    }

    fn try_write(&self, id: &str, snapshot: &ClusterSnapshot) -> io::Result<()> {
        fs::create_dir_all(&self.dir)?;
        let partial = self.partial(id);
        let file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&partial)?;
        let mut to = BufWriter::new(file);
        self.local.write_archive(snapshot, &mut to)?;
        to.flush()?;
        to.get_ref().sync_all()?;
        fs::rename(&partial, self.file(id))?;
        File::open(&self.dir)?.sync_all()
    }

    /// Begins to verify a backup in the background, unless it is being verified. None if there is no complete one of this id.
    pub fn verify(self: &Arc<Self>, id: &str) -> Option<BackupResponse> {
        let backup = self.get(id).filter(|_| self.file(id).exists())?;
        if backup.state == BackupState::Verifying {
            return Some(backup);
        }
        self.set(id, BackupState::Verifying, None);
        let files = Arc::clone(self);
        let id = id.to_owned();
        let state = self.get(&id);
        tokio::task::spawn_blocking(move || {
            let read = File::open(files.file(&id))
                .and_then(|file| files.local.verify_archive(&mut BufReader::new(file)));
            match read {
                Ok(()) => files.set(&id, BackupState::Verified, None),
                // Deleted meanwhile.
                Err(_) if !files.file(&id).exists() => drop(files.states().remove(&id)),
                Err(error) => files.set(&id, BackupState::Damaged, Some(error.to_string())),
            }
        });
        state
    }

    /// Deletes a backup. One that is being written stays.
    ///
    /// # Errors
    /// When the file cannot be deleted.
    pub fn delete(&self, id: &str) -> io::Result<bool> {
        if self.get(id).is_none_or(|backup| backup.state == BackupState::Creating) {
            return Ok(false);
        }
        match fs::remove_file(self.file(id)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            Ok(()) | Err(_) => {}
        }
        self.states().remove(id);
        Ok(true)
    }

    /// A part of an archive, from an offset on; empty at the end. Blocks.
    ///
    /// # Errors
    /// When there is no such file, or it cannot be read.
    pub fn read(&self, id: &str, at: u64) -> io::Result<Vec<u8>> {
        parse_id(id).ok_or(io::ErrorKind::NotFound)?;
        let mut file = File::open(self.file(id))?;
        file.seek(SeekFrom::Start(at))?;
        let mut part = Vec::new();
        file.take(PART_BYTES).read_to_end(&mut part)?;
        Ok(part)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_id_names_the_time_and_the_node_and_no_other_file() {
        let id = new_id("inn-2", Timestamp(1_766_516_488_123));
        assert_eq!(id, "bak_20251223T190128Z_inn-2");
        let (time, node) = parse_id(&id).unwrap();
        assert_eq!((time.0, node), (Timestamp(1_766_516_488_000), "inn-2"));
        for other in [
            "",
            "bak_",
            "bak_20251223T190128Z",
            "bak_20251223T190128Z_",
            "bak_20251223T190128Z_../../node.json",
            "bak_20251223T190128Z_n1.part",
            "bak_../x_n1",
            "../bak_20251223T190128Z_n1",
        ] {
            assert!(parse_id(other).is_none(), "{other}");
        }
    }
}
