//! The rows of a state on disk: the live ones in sled, the finished ones in fjall. No row is in both after a flush.
//!
//! A snapshot and a vacuum fill a new generation beside the current one. Generation 0 has the directories `tree` and `finished`,
//! and a later one `tree.N` and `finished.N`. The latter exists from the first finished row on.

use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};

use super::IsFinished;
use super::database::Database;
use super::finished::Finished;
use super::large::{Rows, Stored, checksum, decode};
use crate::fault::Fault;
use crate::fs::{io_fault, private_dir, remove_dir, rewrite_all, sync_dir};
use crate::layers::{Found, directed, merge};

const LIVE: &str = "tree";
const FINISHED: &str = "finished";
/// The row of sled's default tree that has the [`Flushes`], as three little-endian numbers.
const FLUSHES: &[u8] = b"flushes";
pub(super) const LOST: &str = "flushed data is missing";

#[derive(Debug)]
pub(super) struct Generation {
    pub number: u64,
    dir: PathBuf,
    is_finished: IsFinished,
    finished: OnceLock<Finished>,
    live: Rows,
    flushed_size: AtomicU64,
    /// Last, so that it is dropped after its trees.
    pub database: Database,
}

/// The flushes that a generation contains.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct Flushes {
    pub begun: u64,
    pub completed: u64,
    /// The last completed one that has changed the finished rows.
    finished: u64,
}

impl Generation {
    /// Creates an empty generation in the state's directory `dir`.
    pub fn create(dir: &Path, number: u64, cache_bytes: u64, is_finished: IsFinished) -> Result<Self, Fault> {
        create_atomically(&path_of(dir, LIVE, number), Database::create)?;
        Self::open(dir, number, cache_bytes, is_finished)
    }

    pub fn open(dir: &Path, number: u64, cache_bytes: u64, is_finished: IsFinished) -> Result<Self, Fault> {
        let database = Database::open(&path_of(dir, LIVE, number), cache_bytes)?;
        let live =
            database.run(|db| Ok(Rows { rows: db.open_tree("rows")?, parts: db.open_tree("parts")? }))?;
        let path = path_of(dir, FINISHED, number);
        let finished = if path.exists() { Finished::open(&path)?.into() } else { OnceLock::new() };
        let flushed_size = AtomicU64::default();
        let opened =
            Self { number, dir: dir.to_owned(), is_finished, finished, live, flushed_size, database };
        opened.flushed_size.store(opened.size(), Ordering::Relaxed);
        Ok(opened)
    }

    /// The numbers of the generations that have a directory.
    pub fn numbers(dir: &Path) -> Result<Vec<u64>, Fault> {
        let entries = dir.read_dir().and_then(Iterator::collect::<Result<Vec<_>, _>>);
        let number = |entry: std::fs::DirEntry| {
            let name = entry.file_name().into_string().ok()?;
            let (kind, number) = name.split_once('.').unwrap_or((&name, "0"));
            number.parse().ok().filter(|_| [LIVE, FINISHED].contains(&kind))
        };
        Ok(entries.map_err(|error| io_fault(dir, &error))?.into_iter().filter_map(number).collect())
    }

    pub fn remove(dir: &Path, number: u64) -> Result<(), Fault> {
        [FINISHED, LIVE].iter().try_for_each(|kind| remove_dir(&path_of(dir, kind, number)))
    }

    /// The flushes that either database contains. Fails if fjall has lost one.
    pub fn flushes(&self) -> Result<Flushes, Fault> {
        let recorded = self.recorded()?;
        let finished = self.finished.get().map_or(Ok(0), Finished::last_flush)?;
        if finished < recorded.finished {
            return Err(self.database.damaged(LOST));
        }
        Ok(Flushes { begun: recorded.begun.max(finished), ..recorded })
    }

    /// Applies flush `number`, and syncs it. `repeated`: a crash may have interrupted the same flush before.
    pub fn apply<'a>(
        &self,
        number: u64,
        changes: impl Iterator<Item = (&'a [u8], Option<&'a [u8]>)>,
        repeated: bool,
    ) -> Result<(), Fault> {
        let mut flushes = Flushes { begun: number, ..self.recorded()? };
        // sled recovers its writes in order: if any of the changes is there after a crash, this record is as well.
        self.record(flushes)?;
        let mut for_finished = Vec::new();
        for (key, value) in changes {
            let is_finished = value.is_some_and(|value| (self.is_finished)(key, value));
            let live = value.filter(|_| !is_finished);
            let was_live = self.live.set(&self.database, key, live, repeated)?;
            if is_finished || ((repeated || !was_live) && self.get_finished(key)?.is_some()) {
                for_finished.push((key, value.filter(|_| is_finished)));
            }
        }
        if !for_finished.is_empty() {
            self.open_finished()?.write(number, for_finished)?;
            flushes.finished = number;
        }
        self.record(Flushes { completed: number, ..flushes })?;
        self.database.sync()?;
        self.flushed_size.store(self.size(), Ordering::Relaxed);
        Ok(())
    }

    /// The value of a row. The caller ensures that no flush writes this row meanwhile.
    pub fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        match self.database.run(|_| self.live.rows.get(key))? {
            Some(stored) => self.value_of(key, &stored).map(Some),
            None => self.get_finished(key),
        }
    }

    /// The rows in a range that is not empty, in ascending order, or descending if `reverse`. Those for which `is_skipped` is true
    /// may be left out: a flush may be writing them.
    pub fn range<'a>(
        &'a self,
        range: (Bound<&'a [u8]>, Bound<&'a [u8]>),
        reverse: bool,
        is_skipped: impl Fn(&[u8]) -> bool + 'a,
    ) -> impl Iterator<Item = Found> {
        let mut rows = directed(self.live.rows.range::<&[u8], _>(range), reverse);
        let live = std::iter::from_fn(move || self.database.run(|_| rows.next().transpose()).transpose())
            .map(move |row| {
                let (key, stored) = row?;
                Ok((key.to_vec(), if is_skipped(&key) { None } else { Some(self.value_of(&key, &stored)?) }))
            });
        let finished =
            self.finished.get().into_iter().flat_map(move |finished| finished.range(range, reverse));
        merge(live, finished.map(|row| row.inspect_err(|fault| self.read_failed(fault))), reverse)
    }

    /// Size on disk, in bytes.
    pub fn size(&self) -> u64 {
        self.database.run(sled::Db::size_on_disk).unwrap_or_default()
            + self.finished.get().map_or(0, Finished::size)
    }

    /// [`Generation::size`] as of the last flush, without a call of the file system.
    pub fn flushed_size(&self) -> u64 {
        self.flushed_size.load(Ordering::Relaxed)
    }

    fn get_finished(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        self.finished
            .get()
            .map_or(Ok(None), |finished| finished.get(key))
            .inspect_err(|fault| self.read_failed(fault))
    }

    /// Other rows can still be used if only a part of a file is damaged.
    fn read_failed(&self, fault: &Fault) {
        match fault {
            Fault::Corrupt(_) => self.database.note_damage(fault),
            Fault::Io(_) => self.database.poison(fault),
        }
    }

    fn open_finished(&self) -> Result<&Finished, Fault> {
        if let Some(finished) = self.finished.get() {
            return Ok(finished);
        }
        let path = path_of(&self.dir, FINISHED, self.number);
        // Opening it again frees the part of its journal that is allocated in advance.
        create_atomically(&path, |new| {
            Finished::open(new).map(drop).and_then(|()| Finished::open(new).map(drop))
        })?;
        let opened = Finished::open(&path)?;
        Ok(self.finished.get_or_init(|| opened))
    }

    /// Decodes and verifies a value of sled, and reads its parts if it has any.
    fn value_of(&self, key: &[u8], stored: &[u8]) -> Result<Vec<u8>, Fault> {
        let value = match decode(key, stored) {
            Some(Stored::Value(value)) => Some(value.to_vec()),
            Some(Stored::Parts(length, sum)) => {
                let value = self.database.run(|_| self.live.join(key, length))?;
                (value.len() == length && checksum(key, &value) == sum).then_some(value)
            }
            None => None,
        };
        value.ok_or_else(|| self.database.damaged("a value does not match its checksum"))
    }

    fn recorded(&self) -> Result<Flushes, Fault> {
        let Some(bytes) = self.database.run(|db| db.get(FLUSHES))? else { return Ok(Flushes::default()) };
        let (&[begun, completed, finished], []) = bytes.as_chunks() else {
            return Err(self.database.damaged("the record of its flushes is damaged"));
        };
        let [begun, completed, finished] = [begun, completed, finished].map(u64::from_le_bytes);
        Ok(Flushes { begun, completed, finished })
    }

    fn record(&self, Flushes { begun, completed, finished }: Flushes) -> Result<(), Fault> {
        self.database.run(|db| {
            db.insert(FLUSHES, [begun, completed, finished].map(u64::to_le_bytes).concat()).map(drop)
        })
    }
}

fn path_of(dir: &Path, kind: &str, number: u64) -> PathBuf {
    dir.join(if number == 0 { kind.to_owned() } else { format!("{kind}.{number}") })
}

/// Creates the directory `path` with the files that `fill` writes: completely or, after a crash, not at all.
fn create_atomically(path: &Path, fill: impl FnOnce(&Path) -> Result<(), Fault>) -> Result<(), Fault> {
    let new = PathBuf::from(format!("{}.new", path.display()));
    remove_dir(&new)?;
    private_dir(&new)?;
    fill(&new)?;
    // Neither library syncs all its files, and a sync may have failed unnoticed.
    let renamed = rewrite_all(&new).and_then(|()| std::fs::rename(&new, path));
    renamed.and_then(|()| sync_dir(path.parent().unwrap_or(path))).map_err(|error| io_fault(path, &error))
}
