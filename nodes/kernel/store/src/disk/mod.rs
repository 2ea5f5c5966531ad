//! A replica's state on disk: a sled database and files of sorted rows, plus the changes since the last flush in memory.
//! [`flush`] writes these changes, [`compact`] keeps the database small and the files few, [`scan`] reads ranges, and [`stage`] replaces all
//! rows.
//!
//! An open database takes about a megabyte of memory, however small it is. One that is not used is therefore closed, and the
//! next use opens it: see [`State::unload_if_unused`].
//!
//! Files: `tree/` or `tree.N/`, the database; `journal`; `sorted.N` and `added.N`, see [`crate::files`].

mod compact;
mod flush;
mod scan;
mod stage;

use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::time::Instant;

use crate::backend::Backend;
use crate::batch::{Batch, Row};
use crate::compaction::Compaction;
use crate::fault::Fault;
use crate::large::check_keys;
use crate::overlay::Overlay;
use crate::pin::{PRESERVED_BYTES_MAX, Pin, Pins};
use crate::state::{Slice, Staged, State};
use crate::tree::{Current, Flushes};
use compact::COMPACTION_BYTES;
use flush::{Flushed, LOST, open};
use scan::{SLICE_MARKS, Scan};
use stage::Stages;

/// Opening a database takes about a second for each GiB that was written since it was opened last.
const WRITTEN_MAX: u64 = 64 << 20;

/// A [`State`] in a directory of its own. See the module documentation.
#[derive(Debug)]
pub struct Disk {
    path: PathBuf,
    cache_bytes: u64,
    database: RwLock<Database>,
    /// The database was used since the last call of `unload_if_unused`.
    used: AtomicBool,
    /// The database is [`Database::Unloaded`].
    unloaded: AtomicBool,
    overlay: RwLock<Overlay>,
    /// The one in progress. Locked before the following ones.
    compaction: Mutex<Option<Compaction>>,
    compaction_bytes: u64,
    /// `compact` was called, so that files which flushes add are merged.
    is_compacted: AtomicBool,
    /// Serializes flushes.
    flushes: Mutex<Flushed>,
    /// Serializes staging.
    stages: Mutex<Stages>,
    pins: Pins,
    /// The first damage that was found before the state was reopened.
    damage: Mutex<Option<Fault>>,
}

#[derive(Debug)]
enum Database {
    Open(Current),
    /// Closed because it was not used. It has all flushes up to `last_flush`, and nothing else is to be written.
    Unloaded {
        last_flush: u64,
        size: u64,
    },
    /// Reopening has failed.
    Failed(Fault),
}

impl Disk {
    /// Opens the state in `path`, and creates it if missing. `cache_bytes` limits its memory.
    ///
    /// # Errors
    /// [`Fault::Io`] if the file system fails or another process has opened it; [`Fault::Corrupt`], with the path, if
    /// it is damaged or lacks flushed data.
    pub fn open(path: &Path, cache_bytes: u64) -> Result<Self, Fault> {
        let (current, flushed) = open(path, cache_bytes)?;
        Ok(Self {
            path: path.to_owned(),
            cache_bytes,
            database: RwLock::new(Database::Open(current)),
            used: AtomicBool::new(true),
            unloaded: AtomicBool::new(false),
            overlay: RwLock::default(),
            flushes: Mutex::new(flushed),
            compaction: Mutex::default(),
            compaction_bytes: COMPACTION_BYTES,
            is_compacted: AtomicBool::new(false),
            stages: Mutex::default(),
            pins: Pins::default(),
            damage: Mutex::default(),
        })
    }

    /// Begins compactions when the rows in the database have `bytes`, instead of 16 MiB. The sizes of added files follow it.
    #[must_use]
    pub fn compact_from(self, bytes: u64) -> Self {
        Self { compaction_bytes: bytes, ..self }
    }

    /// Uses the database, and opens it first if it is unloaded.
    fn with_current<T>(&self, call: impl FnOnce(&Current) -> Result<T, Fault>) -> Result<T, Fault> {
        // Written only once: readers on several processors would delay each other.
        if !self.used.load(Ordering::Relaxed) {
            self.used.store(true, Ordering::Relaxed);
        }
        loop {
            match &*self.read_database() {
                Database::Open(current) => return call(current),
                Database::Failed(fault) => return Err(fault.clone()),
                Database::Unloaded { .. } => {}
            }
            self.load()?;
        }
    }

    fn read_database(&self) -> RwLockReadGuard<'_, Database> {
        self.database.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// For use while `compaction`, `flushes` or `stages` is locked, so that reopening finds no copies.
    fn copy_current(&self) -> Result<Current, Fault> {
        self.with_current(|current| Ok(current.clone()))
    }

    fn write_database(&self) -> RwLockWriteGuard<'_, Database> {
        self.database.write().unwrap_or_else(PoisonError::into_inner)
    }

    fn read_overlay(&self) -> RwLockReadGuard<'_, Overlay> {
        self.overlay.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write_overlay(&self) -> RwLockWriteGuard<'_, Overlay> {
        self.overlay.write().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The database after it was opened again, and whether that succeeded.
fn opened_database(
    opened: Result<(Current, Flushed), Fault>,
    flushed: &mut Flushed,
) -> (Database, Result<(), Fault>) {
    match opened {
        Ok((current, read)) => {
            *flushed = read;
            (Database::Open(current), Ok(()))
        }
        Err(fault) => (Database::Failed(fault.clone()), Err(fault)),
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl State for Disk {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        // While the overlay is locked, no flush begins. A row that it lacks is not part of the current one either.
        let overlay = self.read_overlay();
        match overlay.find(key) {
            Some(known) => Ok(known.clone()),
            None => self.with_current(|current| current.get(key)),
        }
    }

    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        Ok(self.read_range(&Scan { from, to, limit, reverse, marks_max: None })?.rows)
    }

    fn scan_slice(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Slice, Fault> {
        self.read_range(&Scan { from, to, limit, reverse, marks_max: Some(SLICE_MARKS) })
    }

    fn commit(&self, batch: Batch) -> Result<(), Fault> {
        if batch.rows.is_empty() {
            return Ok(());
        }
        check_keys(&batch)?;
        self.health()?;
        let mut pins = self.pins.lock();
        pins.preserve(&batch, |key| self.get(key))?;
        self.write_overlay().commit(batch);
        Ok(())
    }

    fn flush(&self) -> Result<(), Fault> {
        self.flush_changes()
    }

    fn unflushed_bytes(&self) -> usize {
        self.read_overlay().active_bytes()
    }

    fn health(&self) -> Result<(), Fault> {
        match &*self.read_database() {
            Database::Open(current) => current.health(),
            Database::Unloaded { .. } => Ok(()),
            Database::Failed(fault) => Err(fault.clone()),
        }
    }

    fn damage(&self) -> Option<Fault> {
        let now = || match &*self.read_database() {
            Database::Open(current) => current.damage(),
            Database::Unloaded { .. } => None,
            Database::Failed(fault) => Some(fault.clone()),
        };
        lock(&self.damage).clone().or_else(now).filter(|fault| matches!(fault, Fault::Corrupt(_)))
    }

    fn reopen(&self) -> Result<(), Fault> {
        let mut compaction = lock(&self.compaction);
        let (mut flushed, mut stages) = (lock(&self.flushes), lock(&self.stages));
        let Err(fault) = self.health() else { return Ok(()) };
        let found = self.damage();
        *lock(&self.damage) = found;
        // Dropped, because sled opens its file once only.
        *self.write_database() = Database::Failed(fault);
        // Opening removes its file.
        *compaction = None;
        let opened = open(&self.path, self.cache_bytes);
        stages.discard();
        self.pins.lock().invalidate();
        let mut overlay = self.write_overlay();
        *overlay = Overlay::default();
        let (database, done) = opened_database(opened, &mut flushed);
        *self.write_database() = database;
        done
    }

    /// Opens the database again: sled then stores its page table, and reads only what was written later when it is opened next.
    fn shorten_opening(&self) -> Result<(), Fault> {
        let compaction = lock(&self.compaction);
        if compaction.is_some() {
            return Ok(());
        }
        let mut flushed = lock(&self.flushes);
        // Opening would remove the rows of a snapshot that is being received.
        let Some(mut stages) = self.stages.try_lock().ok().filter(|stages| !stages.are_awaited()) else {
            return Ok(());
        };
        let written = match &*self.read_database() {
            Database::Open(current) => current.backend.written(),
            Database::Unloaded { .. } | Database::Failed(_) => 0,
        };
        if written < WRITTEN_MAX {
            return Ok(());
        }
        self.health()?;
        let (begun, found) = (Instant::now(), self.damage());
        *lock(&self.damage) = found;
        let mut database = self.write_database();
        // Dropped, because sled opens its file once only.
        *database = Database::Failed(Fault::Io("the database is being opened again".to_owned()));
        let opened = open(&self.path, self.cache_bytes);
        // Rows that were staged and not installed are removed.
        stages.discard();
        let done;
        (*database, done) = opened_database(opened, &mut flushed);
        tracing::debug!(path = %self.path.display(), written, took = ?begun.elapsed(), "a database was opened again");
        done
    }

    fn unload_if_unused(&self) -> Result<(), Fault> {
        if self.is_unloaded() || self.used.swap(false, Ordering::Relaxed) {
            return Ok(());
        }
        // A compaction, a flush or a stage in progress is a use.
        let (Ok(compaction), Ok(flushed), Ok(mut stages)) =
            (self.compaction.try_lock(), self.flushes.try_lock(), self.stages.try_lock())
        else {
            return Ok(());
        };
        if compaction.is_some() || stages.are_awaited() || !self.read_overlay().is_empty() {
            return Ok(());
        }
        let found = self.damage();
        let mut database = self.write_database();
        let Database::Open(current) = &*database else { return Ok(()) };
        if self.used.load(Ordering::Relaxed) || current.health().is_err() {
            return Ok(());
        }
        *lock(&self.damage) = found;
        let (written, size) = (current.backend.written(), current.size()?);
        *database = Database::Unloaded { last_flush: flushed.last, size };
        self.unloaded.store(true, Ordering::Release);
        // Rows that were staged and not installed are removed.
        stages.discard();
        if written > 0 {
            // sled then stores its page table. The next opening needs no space on the disk, which may be full then.
            drop(Backend::open(&self.path, self.cache_bytes)?);
        }
        Ok(())
    }

    fn is_unloaded(&self) -> bool {
        self.unloaded.load(Ordering::Acquire)
    }

    /// Needs no lock on the flushes: while the database is unloaded, there is none to complete.
    fn load(&self) -> Result<(), Fault> {
        let mut database = self.write_database();
        let Database::Unloaded { last_flush, .. } = *database else { return Ok(()) };
        let complete = Flushes { begun: last_flush, completed: last_flush };
        let opened = Current::open(&self.path, self.cache_bytes).and_then(|(current, flushes)| {
            let lost = || Fault::Corrupt(format!("{}: {LOST}", self.path.display()));
            if flushes == complete { Ok(current) } else { Err(lost()) }
        });
        *database = match opened {
            Ok(current) => Database::Open(current),
            // It stays unloaded, and the next use tries again.
            Err(fault @ Fault::Io(_)) => return Err(fault),
            Err(fault @ Fault::Corrupt(_)) => Database::Failed(fault),
        };
        self.unloaded.store(false, Ordering::Release);
        match &*database {
            Database::Failed(fault) => Err(fault.clone()),
            Database::Open(_) | Database::Unloaded { .. } => Ok(()),
        }
    }

    fn verify(&self, from: Bound<&[u8]>, limit: usize) -> Result<Option<Vec<u8>>, Fault> {
        if self.is_unloaded() {
            return Ok(None);
        }
        let used = self.used.load(Ordering::Relaxed);
        let slice = self.scan_slice(from, Bound::Unbounded, limit, false)?;
        // If the state was used meanwhile, it may be unloaded too early, and is loaded again.
        self.used.store(used, Ordering::Relaxed);
        Ok(slice.end)
    }

    fn compact(&self) -> Result<bool, Fault> {
        self.compact_step(None)
    }

    fn vacuum(&self, progress: Option<u64>) -> Result<Option<u64>, Fault> {
        self.vacuum_step(progress)
    }

    fn size(&self) -> u64 {
        match &*self.read_database() {
            Database::Open(current) => current.size().unwrap_or_default(),
            Database::Unloaded { size, .. } => *size,
            Database::Failed(_) => 0,
        }
    }

    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        // A large state takes long to read, and more of it changes meanwhile: a fixed limit would end every attempt.
        let size = usize::try_from(self.size()).unwrap_or(usize::MAX);
        Some(self.pins.pin(from).limit(PRESERVED_BYTES_MAX.max(size)))
    }

    fn pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        self.pins.lock().read(pin, |from| self.scan_slice(from, Bound::Unbounded, limit, false))
    }

    fn stage(&self, rows: &mut dyn Iterator<Item = Result<Row, Fault>>) -> Result<Staged, Fault> {
        self.stage_rows(rows)
    }

    fn install(&self, staged: Staged, more: Vec<Row>) -> Result<(), Fault> {
        self.install_staged(staged, more)
    }

    /// Atomic, also in a crash: the rows are staged in the other trees, which then become current.
    fn replace(&self, rows: &mut dyn Iterator<Item = Result<Row, Fault>>) -> Result<(), Fault> {
        let staged = self.stage(rows)?;
        self.install(staged, Vec::new())
    }
}
