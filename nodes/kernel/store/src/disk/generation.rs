//! The rows of a state on disk: the live ones in sled, the finished ones in fjall. No row is in both after a flush.
//!
//! A snapshot and a vacuum fill a new generation beside the current one. Generation 0 has the directories `tree` and `finished`,
//! and a later one `tree.N` and `finished.N`. The latter exists from the first finished row on.

use std::ops::Bound::Included;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, OnceLock};

use super::database::Database;
use super::finished::{Finished, LastFlush};
use super::large::{Rows, Stored, decode, stored_checksum};
use super::prefixes::{KeyRange, Prefixes};
use super::tally::{Tally, Verified, checksum};
use super::{IsFinished, lock};
use crate::fault::Fault;
use crate::fs::{io_fault, private_dir, remove_dir, rewrite_all, sync_dir};
use crate::layers::{Found, directed, merge};

const LIVE: &str = "tree";
const FINISHED: &str = "finished";
/// The row of sled's default tree that has the [`Flushes`], as eight little-endian numbers.
const FLUSHES: &[u8] = b"flushes";
pub(super) const LOST: &str = "flushed data is missing";
/// The number of all flushes into a generation that is not current yet. The flush that makes it current has a higher one.
pub(super) const FILLING: u64 = 0;
/// A flush reads so many live rows before it writes them: few enough that their pages stay in sled's cache.
const COUNTED_ROWS: usize = 256;

#[derive(Debug)]
pub(super) struct Generation {
    pub number: u64,
    dir: PathBuf,
    is_finished: IsFinished,
    finished: OnceLock<Finished>,
    live: Rows,
    live_prefixes: Prefixes,
    flushed_size: AtomicU64,
    pub verified: Mutex<Verified>,
    /// Last, so that it is dropped after its trees.
    pub database: Database,
}

/// The flushes that a generation contains.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) struct Flushes {
    pub begun: u64,
    pub completed: u64,
    /// The last completed one that has changed the finished rows.
    finished: LastFlush,
    /// The live rows, once the first `counted` changes of flush `begun` are applied.
    live: Tally,
    counted: u64,
}

/// A change of a row: its key, and its new value with the checksum.
type Change<'a> = (&'a [u8], Option<(&'a [u8], u32)>);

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
        let opened = Self {
            number,
            dir: dir.to_owned(),
            is_finished,
            finished,
            live,
            live_prefixes: Prefixes::new(),
            flushed_size: AtomicU64::default(),
            verified: Mutex::default(),
            database,
        };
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

    /// The flushes that either database of the current generation contains. Fails if fjall has lost one, or sled has lost the one
    /// that made the generation current.
    pub fn flushes(&self) -> Result<Flushes, Fault> {
        let recorded = self.recorded()?;
        let finished = self.last_finished()?;
        let has_finished = finished == recorded.finished || finished.number > recorded.finished.number;
        if !has_finished || (self.number > 0 && recorded.completed == FILLING) {
            return Err(self.database.damaged(LOST));
        }
        Ok(Flushes { begun: recorded.begun.max(finished.number), ..recorded })
    }

    /// Applies flush `number`, and syncs it. No key occurs twice. `repeated`: a crash may have interrupted the same flush before.
    ///
    /// Each change must enter the tally once, also if it is repeated. fjall writes its rows and their tally in one batch. sled has
    /// single writes only, and a repeated flush cannot read a value that the first attempt has replaced. But sled recovers its
    /// writes in order. So some changes are counted first, then the tally is recorded with their number, and then they are written.
    /// If the record says 512 after a crash, any of the first 512 changes may be there, and all are counted; no later one is either.
    pub fn apply<'a>(
        &self,
        number: u64,
        changes: impl Iterator<Item = (&'a [u8], Option<&'a [u8]>)>,
        repeated: bool,
    ) -> Result<(), Fault> {
        let changes: Vec<Change<'a>> =
            changes.map(|(key, value)| (key, value.map(|value| (value, checksum(key, value))))).collect();
        let recorded = self.recorded()?;
        let counted = if repeated && recorded.begun == number { recorded.counted } else { 0 };
        let mut flushes = Flushes { begun: number, counted, ..recorded };
        let mut finished = self.last_finished()?;
        let mut for_finished = Vec::new();
        let mut verified = lock(&self.verified);
        let sum = |value: Option<(&[u8], u32)>| value.map(|(_, sum)| sum);
        for (changes, first) in changes.chunks(COUNTED_ROWS).zip((0..).step_by(COUNTED_ROWS)) {
            let mut for_live = Vec::new();
            for (&(key, value), position) in changes.iter().zip(first..) {
                let is_finished = value.is_some_and(|(value, _)| (self.is_finished)(key, value));
                let (as_live, as_finished) = if is_finished { (None, value) } else { (value, None) };
                let was_live = self.live_checksum(key)?;
                let was_finished =
                    if repeated || was_live.is_none() { self.finished_checksum(key)? } else { None };
                if position == flushes.counted {
                    flushes.live.change(was_live, sum(as_live));
                    flushes.counted += 1;
                }
                if repeated || was_live.is_some() || as_live.is_some() {
                    for_live.push((key, as_live));
                }
                if is_finished || was_finished.is_some() {
                    finished.tally.change(was_finished, sum(as_finished));
                    for_finished.push((key, as_finished.map(|(value, _)| value)));
                }
                if Some(key) <= verified.last.as_deref() {
                    verified.found.change(was_live.or(was_finished), sum(value));
                }
            }
            self.record(flushes)?;
            for (key, value) in for_live {
                self.live_prefixes.add(key);
                self.live.set(&self.database, key, value, repeated)?;
            }
        }
        if !for_finished.is_empty() {
            finished.number = number;
            let database = self.open_finished()?;
            if number == FILLING {
                database.let_catch_up();
            }
            database.write(finished, for_finished)?;
        }
        self.record(Flushes { completed: number, finished, ..flushes })?;
        self.database.sync()?;
        self.flushed_size.store(self.size(), Ordering::Relaxed);
        Ok(())
    }

    /// The rows that it should have. The caller ensures that no flush is in progress.
    pub fn tally(&self) -> Result<Tally, Fault> {
        self.recorded().map(|recorded| recorded.live.plus(recorded.finished.tally))
    }

    /// Reads all live rows, and compares them with their tally. The caller ensures that no flush is in progress.
    pub fn verify_live(&self) -> Result<(), Fault> {
        let mut found = Tally::default();
        self.database.run(|_| {
            let mut values = self.live.rows.iter().values();
            values.try_for_each(|stored| {
                stored.map(|stored| found.change(None, Some(stored_checksum(&stored))))
            })
        })?;
        self.compare(found, self.recorded()?.live)
    }

    /// Records damage unless a pass has found the expected rows.
    pub fn compare(&self, found: Tally, expected: Tally) -> Result<(), Fault> {
        if found == expected {
            return Ok(());
        }
        let counts = format!("{} found, {} expected", found.rows, expected.rows.cast_signed());
        Err(self.database.damaged(&format!("rows are missing or out of date ({counts})")))
    }

    /// The checksum with which a row is in the tally. The caller ensures that no flush writes this row meanwhile.
    pub fn checksum_of(&self, key: &[u8]) -> Result<Option<u32>, Fault> {
        self.live_checksum(key)?.map_or_else(|| self.finished_checksum(key), |sum| Ok(Some(sum)))
    }

    /// The value of a row. The caller ensures that no flush writes this row meanwhile.
    pub fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        match self.get_live(key)? {
            Some(stored) => self.value_of(key, &stored).map(Some),
            None => self.get_finished(key),
        }
    }

    /// The rows in a range that is not empty, in ascending order, or descending if `reverse`. Those for which `is_skipped` is true
    /// may be left out: a flush may be writing them.
    pub fn range<'a>(
        &'a self,
        range: KeyRange<'a>,
        reverse: bool,
        is_skipped: impl Fn(&[u8]) -> bool + 'a,
    ) -> impl Iterator<Item = Found> {
        let rows =
            self.may_be_live(range).then(|| directed(self.live.rows.range::<&[u8], _>(range), reverse));
        let mut rows = rows.into_iter().flatten();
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

    fn may_be_live(&self, range: KeyRange<'_>) -> bool {
        self.live_prefixes.may_have(range, |tree| {
            let first = self.database.run(|_| self.live.rows.range::<&[u8], _>(tree).next().transpose());
            !matches!(first, Ok(None))
        })
    }

    fn get_live(&self, key: &[u8]) -> Result<Option<sled::IVec>, Fault> {
        if !self.may_be_live((Included(key), Included(key))) {
            return self.database.health().map(|()| None);
        }
        self.database.run(|_| self.live.rows.get(key))
    }

    fn live_checksum(&self, key: &[u8]) -> Result<Option<u32>, Fault> {
        Ok(self.get_live(key)?.map(|stored| stored_checksum(&stored)))
    }

    fn finished_checksum(&self, key: &[u8]) -> Result<Option<u32>, Fault> {
        Ok(self.get_finished(key)?.map(|value| checksum(key, &value)))
    }

    fn last_finished(&self) -> Result<LastFlush, Fault> {
        self.finished.get().map_or(Ok(LastFlush::default()), Finished::last_flush)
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
            Fault::Io(_) | Fault::DiskFull(_) => self.database.poison(fault),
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
        let numbers: Vec<u64> = bytes.as_chunks().0.iter().copied().map(u64::from_le_bytes).collect();
        let [begun, completed, counted, rows, sum, number, finished_rows, finished_sum] = numbers[..] else {
            return Err(self.database.damaged("the record of its flushes is damaged"));
        };
        let finished = LastFlush { number, tally: Tally { rows: finished_rows, sum: finished_sum } };
        Ok(Flushes { begun, completed, finished, live: Tally { rows, sum }, counted })
    }

    fn record(&self, Flushes { begun, completed, finished, live, counted }: Flushes) -> Result<(), Fault> {
        let LastFlush { number, tally } = finished;
        let numbers = [begun, completed, counted, live.rows, live.sum, number, tally.rows, tally.sum];
        self.database.run(|db| db.insert(FLUSHES, numbers.map(u64::to_le_bytes).concat()).map(drop))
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
