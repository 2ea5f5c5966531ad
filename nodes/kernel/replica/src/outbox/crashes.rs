//! Counts how often the process has died during an effect, so that one effect cannot end it at every start.
//!
//! A running attempt has a file with that count, plus one. The file is not synced: it outlives the process, and a power failure is not
//! the effect's fault. Each node counts its own deaths. An effect is performed even if its file cannot be written.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use group::Outcome;
use group::engine::AnyEngine;

use crate::spawn;

/// An effect is parked when the process has died so often during it.
const DEATHS_MAX: u8 = 2;
const WHY_PARKED: &str = "the process died twice during this effect";
/// The longest wait for another interrupted effect, which may itself wait for a slow server.
const QUEUE_MAX: Duration = Duration::from_secs(5);

/// The files of a node.
#[derive(Debug, Clone)]
pub(crate) struct CrashFiles {
    dir: PathBuf,
    /// Interrupted effects are repeated one at a time, so that a second death counts only against its cause.
    repeating: Arc<tokio::sync::Mutex<()>>,
}

/// The attempts of one open replica.
#[derive(Debug)]
pub(crate) struct CrashGuard {
    files: CrashFiles,
    /// The beginning of the files' names. The row follows.
    prefix: String,
    /// By row, as they were when the replica was opened.
    deaths: Mutex<BTreeMap<u64, u8>>,
    running: Mutex<BTreeSet<u64>>,
}

impl CrashFiles {
    pub fn new(dir: &Path) -> Self {
        Self { dir: dir.to_owned(), repeating: Arc::default() }
    }

    /// Reads the counts of a group, and removes those of effects that another node has finished. Blocks.
    pub fn open(self, group: &str, epoch: u64, engine: &dyn AnyEngine) -> CrashGuard {
        let group = format!("{}.", group.replace('/', "-"));
        let prefix = format!("{group}{epoch}.");
        // The state may not have all entries of the log yet.
        let is_open = |row: &u64| *row > engine.last_row() || !matches!(engine.outgoing(*row), Ok(None));
        let mut deaths = BTreeMap::new();
        for file in fs::read_dir(&self.dir).into_iter().flatten().flatten() {
            let name = file.file_name().to_string_lossy().into_owned();
            let row = name.strip_prefix(&prefix).and_then(|row| row.parse().ok()).filter(is_open);
            match row.zip(fs::read_to_string(file.path()).ok().and_then(|count| count.parse::<u8>().ok())) {
                Some((row, count)) => drop(deaths.insert(row, count)),
                None if name.starts_with(&group) => drop(fs::remove_file(file.path())),
                None => {}
            }
        }
        CrashGuard { files: self, prefix, deaths: Mutex::new(deaths), running: Mutex::default() }
    }
}

impl CrashGuard {
    /// Makes an attempt at the effect in `row`, unless it has to be parked.
    pub async fn run<C>(&self, row: u64, attempt: impl Future<Output = Outcome<C>>) -> Outcome<C> {
        let deaths = lock(&self.deaths).get(&row).copied().unwrap_or_default();
        if deaths >= DEATHS_MAX {
            return Outcome::Poison(WHY_PARKED.to_owned());
        }
        let _alone = match deaths {
            0 => None,
            _ => tokio::time::timeout(QUEUE_MAX, self.files.repeating.lock()).await.ok(),
        };
        lock(&self.running).insert(row);
        let dir = self.files.dir.clone();
        let file = self.file(row);
        let write = move || fs::create_dir_all(dir).and_then(|()| fs::write(file, (deaths + 1).to_string()));
        let _ = spawn::blocking(write).await;
        let outcome = attempt.await;
        lock(&self.deaths).remove(&row);
        self.remove(vec![row]).await;
        lock(&self.running).remove(&row);
        outcome
    }

    /// The replica is being closed: an orderly stop counts against no effect.
    pub async fn close(&self) {
        let running = Vec::from_iter(std::mem::take(&mut *lock(&self.running)));
        self.remove(running).await;
    }

    async fn remove(&self, rows: Vec<u64>) {
        let files: Vec<_> = rows.into_iter().map(|row| self.file(row)).collect();
        let _ = spawn::blocking(move || files.iter().for_each(|file| drop(fs::remove_file(file)))).await;
    }

    fn file(&self, row: u64) -> PathBuf {
        self.files.dir.join(format!("{}{row}", self.prefix))
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
