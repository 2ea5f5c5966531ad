//! A replica's state on disk. The changes since the last flush are in memory ([`overlay`]); [`flush`] writes them through the
//! [`journal`] to the current [`generation`], whose live rows are in sled and whose finished rows are in fjall. [`replace`] makes
//! another generation current. [`tally`] detects the loss of rows.

mod database;
mod finished;
mod flush;
mod generation;
mod journal;
mod large;
mod overlay;
mod prefixes;
mod readers;
mod replace;
mod tally;
#[cfg(test)]
mod tests;

use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

use self::flush::Writer;
use self::generation::Generation;
use self::overlay::Overlay;
use self::readers::Readers;
pub(crate) use self::tally::PinTally;
use crate::batch::{Batch, Row, check_keys};
use crate::fault::Fault;
use crate::layers;
use crate::memory::is_empty;
use crate::pin::{PRESERVED_BYTES_MAX, Pin, Pins};
use crate::state::{Staged, State, own_stage};

/// Whether the row with this key and value is not expected to change again. That decides only where it is stored: it can still be
/// changed and removed, and the function may differ between two openings of a state.
pub type IsFinished = fn(&[u8], &[u8]) -> bool;

/// The generation in use, or why reopening has failed.
type Current = Result<Arc<Generation>, Fault>;

/// A [`State`] in a directory of its own. See the module documentation.
#[derive(Debug)]
pub struct Disk {
    path: Arc<PathBuf>,
    cache_bytes: u64,
    is_finished: IsFinished,
    /// Locked before the following ones.
    writer: Mutex<Writer>,
    pins: Pins,
    overlay: RwLock<Overlay>,
    current: RwLock<Current>,
    readers: Readers,
    /// The first damage that was found before the state was reopened.
    damage: Mutex<Option<Fault>>,
}

impl Disk {
    /// As [`Disk::open_with`], for a state whose new rows all count as live.
    ///
    /// # Errors
    /// The same.
    pub fn open(path: &Path, cache_bytes: u64) -> Result<Self, Fault> {
        Self::open_with(path, cache_bytes, |_, _| false)
    }

    /// Opens the state in `path`, and creates it if missing. `cache_bytes` limits the memory for live rows.
    ///
    /// # Errors
    /// [`Fault::Io`] if the file system fails or another process has opened it; [`Fault::Corrupt`], with the path, if it
    /// is damaged or lacks flushed data. It reads all live rows to find out.
    pub fn open_with(path: &Path, cache_bytes: u64, is_finished: IsFinished) -> Result<Self, Fault> {
        let (current, writer) = flush::open(path, cache_bytes, is_finished)?;
        Ok(Self {
            path: Arc::new(path.to_owned()),
            cache_bytes,
            is_finished,
            writer: Mutex::new(writer),
            pins: Pins::default(),
            overlay: RwLock::default(),
            current: RwLock::new(Ok(Arc::new(current))),
            readers: Readers::new(),
            damage: Mutex::default(),
        })
    }

    fn read_current(&self) -> RwLockReadGuard<'_, Current> {
        self.current.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write_current(&self) -> RwLockWriteGuard<'_, Current> {
        self.current.write().unwrap_or_else(PoisonError::into_inner)
    }

    /// Uses the generation, unless it has failed.
    fn with_current<T>(&self, call: impl FnOnce(&Arc<Generation>) -> Result<T, Fault>) -> Result<T, Fault> {
        let current = self.read_current();
        let current = current.as_ref().map_err(Fault::clone)?;
        current.database.health()?;
        call(current)
    }

    /// For use while `writer` is locked or a read is registered, so that reopening finds no copies.
    fn current(&self) -> Current {
        self.with_current(|current| Ok(Arc::clone(current)))
    }

    /// Passes the first `limit` rows of a range that is not empty to `read`, as they are now. No lock is held meanwhile.
    fn with_rows<T>(
        &self,
        range: (Bound<&[u8]>, Bound<&[u8]>),
        limit: usize,
        reverse: bool,
        read: impl FnOnce(&mut dyn Iterator<Item = Result<Row, Fault>>) -> Result<T, Fault>,
    ) -> Result<T, Fault> {
        let _reading = self.readers.enter();
        let overlay = self.read_overlay().excerpt(range, limit, reverse);
        let current = self.current()?;
        let stored = current.range(range, reverse, |key| overlay.find(key).is_some());
        let rows = layers::merge(overlay.range(range, reverse), stored, reverse);
        read(&mut rows.filter_map(|row| row.map(|(key, value)| Some((key, value?))).transpose()).take(limit))
    }

    fn read_overlay(&self) -> RwLockReadGuard<'_, Overlay> {
        self.overlay.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write_overlay(&self) -> RwLockWriteGuard<'_, Overlay> {
        self.overlay.write().unwrap_or_else(PoisonError::into_inner)
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl State for Disk {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        // A row that the overlay lacks is not part of the flush in progress, and the next flush waits for this read.
        let _reading = self.readers.enter();
        if let Some(known) = self.read_overlay().find(key) {
            return Ok(known.clone());
        }
        self.current()?.get(key)
    }

    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        if is_empty(from, to) {
            return Ok(Vec::new());
        }
        self.with_rows((from, to), limit, reverse, |rows| rows.collect())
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
        self.with_current(|_| Ok(()))
    }

    fn damage(&self) -> Option<Fault> {
        let now = || match &*self.read_current() {
            Ok(current) => current.database.damage(),
            Err(fault) => Some(fault.clone()),
        };
        lock(&self.damage).clone().or_else(now).filter(|fault| matches!(fault, Fault::Corrupt(_)))
    }

    fn reopen(&self) -> Result<(), Fault> {
        let mut writer = lock(&self.writer);
        let Err(fault) = self.health() else { return Ok(()) };
        let found = self.damage();
        *lock(&self.damage) = found;
        // Dropped, because sled opens its file once only.
        *self.write_current() = Err(fault);
        self.readers.wait_for_earlier();
        (writer.vacuum, writer.staged) = (None, None);
        let opened = flush::open(&self.path, self.cache_bytes, self.is_finished).map(|(current, opened)| {
            *writer = Writer { generations: writer.generations.max(opened.generations), ..opened };
            Arc::new(current)
        });
        self.pins.lock().invalidate();
        let mut overlay = self.write_overlay();
        *overlay = Overlay::default();
        *self.write_current() = opened;
        self.health()
    }

    fn vacuum(&self, is_first_step: bool) -> Result<bool, Fault> {
        self.vacuum_step(is_first_step)
    }

    fn verify(&self, limit: usize) -> Result<bool, Fault> {
        self.verify_step(limit)
    }

    fn size(&self) -> u64 {
        self.with_current(|current| Ok(current.size())).unwrap_or_default()
    }

    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        // A large state takes long to read, and more of it changes meanwhile: a fixed limit would end every attempt.
        let size = self.with_current(|current| Ok(current.flushed_size())).unwrap_or_default();
        let size = usize::try_from(size).unwrap_or(usize::MAX);
        Some(self.pins.pin(from).limit(PRESERVED_BYTES_MAX.max(size)))
    }

    fn pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        self.read_pinned(pin, limit)
    }

    fn stage(&self) -> Result<Box<dyn Staged>, Fault> {
        Ok(Box::new(self.begin_stage()?))
    }

    fn install(&self, staged: Box<dyn Staged>) -> Result<(), Fault> {
        self.install_stage(*own_stage(staged)?)
    }
}
