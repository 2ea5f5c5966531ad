//! A sled database with error handling, whose writes are durable in their order.
//!
//! sled calls `sync_file_range` where it should call `fsync` (sled #1452): the disk may lose or reorder what sled takes
//! for stable, and sled reuses a part of its file as soon as the data that replaces it is stable. The data file is
//! therefore marked for synchronous updates (`chattr +S`): each write returns when it is on disk. sled writes up to half
//! a MiB at a time, so this costs no more than the syncs that it replaces. Where the file system has no such mark, the file
//! is synced after so few changes that sled does not get to the parts that it could use again.
//!
//! sled does not slow down a writer that is faster than the disk, and deadlocks if seven of its buffers wait for the disk when it
//! shortens its file: the writer holds a lock while it waits for that task, and the seven threads that could run it wait for the lock.
//! So all changes go through [`Database::change`], which keeps the queue shorter.
//!
//! Messages of more than about 128 KiB go to files of their own, which sled never syncs. Callers store rows that are
//! small enough that no page is as large (see [`super::large`]).

use std::fs::File;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use rustix::fs::{FlockOperation, IFlags};

use crate::fault::Fault;
use crate::fs::{io_fault, rewrite, sync_dir};

/// sled's data file.
const DATA_FILE: &str = "db";
/// An empty file that exists after a write or sync of the data file has failed. Not synced: it concerns the page cache only.
pub(super) const DIRTY_FILE: &str = "dirty";
/// Without synchronous updates, the file is synced after so many bytes of rows. sled uses a part of its file again when it
/// has written three others, of half a MiB each.
const UNSYNCED_BYTES_MAX: usize = 128 << 10;
/// With synchronous updates, the writer waits for the disk after so many bytes of rows. With the pages that sled writes again for
/// them, they fill fewer than seven of its buffers.
const QUEUED_BYTES_MAX: usize = 256 << 10;
/// The overhead that a changed row adds to them, because sled writes whole pages now and then.
const ROW_COST_BYTES: usize = 1 << 10;
/// sled's background threads keep the lock of a closed database for a moment.
const LOCK_WAIT: Duration = Duration::from_secs(5);

/// A sled database. After the first failure, all operations fail.
#[derive(Debug)]
pub(crate) struct Database {
    db: Handle,
    data: File,
    /// Each write is on disk when it returns.
    synchronous: bool,
    /// Bytes of rows that were written since the last sync.
    unsynced: AtomicUsize,
    path: PathBuf,
    broken: OnceLock<Fault>,
    /// The first damage that was found. Undamaged rows can still be used, unless the database has failed as well.
    damage: OnceLock<Fault>,
}

/// sled syncs when its last handle is dropped, and panics if that fails. So its trees must be dropped before this.
#[derive(Debug)]
struct Handle {
    db: Option<sled::Db>,
    dir: PathBuf,
}

impl std::ops::Deref for Handle {
    type Target = sled::Db;

    fn deref(&self) -> &sled::Db {
        self.db.as_ref().expect("it is taken only when it is dropped")
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        if catch_unwind(AssertUnwindSafe(|| self.db.take().map(drop))).is_err() {
            mark_dirty(&self.dir, &Fault::Io("the last sync has failed".to_owned()));
        }
    }
}

impl Database {
    /// Opens the database in `path`, which exists. `cache_bytes` limits its memory.
    pub(crate) fn open(path: &Path, cache_bytes: u64) -> Result<Self, Fault> {
        if !path.exists() {
            return Err(Fault::Corrupt(format!("{} is missing", path.display())));
        }
        let config =
            sled::Config::new().path(path).flush_every_ms(None).cache_capacity(cache_bytes.max(1 << 20));
        let db = open_with_retry(&config, path)?;
        // sled has replaced its snapshot. After a crash, the old one would not fit the parts of the file that sled reuses
        // from now on.
        let data = sync_dir(path).and_then(|()| File::open(path.join(DATA_FILE)));
        let data = data.map_err(|error| io_fault(path, &error))?;
        Ok(Self {
            db,
            synchronous: make_synchronous(&data),
            data,
            unsynced: AtomicUsize::new(0),
            path: path.to_owned(),
            broken: OnceLock::new(),
            damage: OnceLock::new(),
        })
    }

    /// Creates an empty database in the empty directory `path`.
    pub(crate) fn create(path: &Path) -> Result<(), Fault> {
        let db = open_with_retry(&sled::Config::new().path(path).flush_every_ms(None), path)?;
        catch_panic(path, || db.flush()).map(drop)
    }

    /// Records that stored data is damaged, and returns the fault.
    pub(crate) fn damaged(&self, what: &str) -> Fault {
        let fault = Fault::Corrupt(format!("{}: {what}", self.path.display()));
        self.note_damage(&fault);
        fault
    }

    /// Runs a sled call. Any error or panic in it is a fault and makes the database fail permanently: after a failed
    /// write the content of the disk is unknown.
    pub(crate) fn run<T>(&self, call: impl FnOnce(&sled::Db) -> sled::Result<T>) -> Result<T, Fault> {
        self.health()?;
        catch_panic(&self.path, || call(&self.db)).inspect_err(|fault| self.poison(fault))
    }

    /// Makes the database fail permanently, because of a fault outside sled.
    pub(crate) fn poison(&self, fault: &Fault) {
        if self.broken.set(fault.clone()).is_ok() {
            mark_dirty(&self.path, fault);
        }
        self.note_damage(fault);
    }

    /// Records that stored data is damaged, if `fault` indicates that.
    pub(crate) fn note_damage(&self, fault: &Fault) {
        if matches!(fault, Fault::Corrupt(_)) {
            let _ = self.damage.set(fault.clone());
        }
    }

    pub(crate) fn damage(&self) -> Option<Fault> {
        self.damage.get().cloned()
    }

    /// Fails with the fault that made the database fail, if any.
    pub(crate) fn health(&self) -> Result<(), Fault> {
        self.broken.get().map_or(Ok(()), |fault| Err(fault.clone()))
    }

    /// Sets or removes a row of one of the database's trees, and returns its previous value. Waits for the disk now and then.
    pub(crate) fn change(
        &self,
        tree: &sled::Tree,
        key: &[u8],
        value: Option<&[u8]>,
    ) -> Result<Option<sled::IVec>, Fault> {
        let before = self.run(|_| value.map_or_else(|| tree.remove(key), |value| tree.insert(key, value)))?;
        if before.is_some() || value.is_some() {
            let bytes = value.map_or(0, <[u8]>::len) + ROW_COST_BYTES;
            let bytes_max = if self.synchronous { QUEUED_BYTES_MAX } else { UNSYNCED_BYTES_MAX };
            if self.unsynced.fetch_add(bytes, Ordering::Relaxed) >= bytes_max {
                self.sync()?;
            }
        }
        Ok(before)
    }

    /// Returns once all previous writes are on disk.
    pub(crate) fn sync(&self) -> Result<(), Fault> {
        self.run(|db| {
            db.flush()?;
            self.unsynced.store(0, Ordering::Relaxed);
            if !self.synchronous {
                self.data.sync_data()?;
            }
            Ok(())
        })
    }
}

/// Prepares the files of a database that was not closed. Does nothing while another process has it open.
///
/// sled stores a snapshot of its page table when it opens a database. The data that the snapshot refers to must be on disk first:
/// a killed process or a failed sync may have left it in the page cache only. And an unfinished snapshot, because the disk was
/// full or the process was killed, would be taken for a damaged one.
fn prepare(tree: &Path) -> std::io::Result<()> {
    // It does not exist in a new database.
    let Ok(database) = File::options().read(true).write(true).open(tree.join(DATA_FILE)) else {
        return Ok(());
    };
    // The lock that sled takes. It is released when the file is closed.
    if rustix::fs::flock(&database, FlockOperation::NonBlockingLockExclusive).is_err() {
        return Ok(());
    }
    let dirty = tree.join(DIRTY_FILE);
    if dirty.exists() {
        rewrite(&database, 0..database.metadata()?.len())?;
        std::fs::remove_file(dirty)?;
    }
    database.sync_data()?;
    for entry in std::fs::read_dir(tree)? {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "generating") {
            std::fs::remove_file(path)?;
        }
    }
    Ok(())
}

/// Has the data file written again when it is opened next, also by another process. A full disk is no reason: the writes have
/// failed before they reached the page cache, and filling the holes of the file would need more space.
pub(super) fn mark_dirty(tree: &Path, fault: &Fault) {
    if matches!(fault, Fault::Io(_)) {
        // A disk that takes no empty file has been remounted read-only, which empties the page cache before the next write.
        let _ = File::create(tree.join(DIRTY_FILE));
    }
}

/// Marks a file for synchronous updates. Returns whether the file system supports it.
fn make_synchronous(file: &File) -> bool {
    let marked = rustix::fs::ioctl_getflags(file).and_then(|flags| {
        if !flags.contains(IFlags::SYNC) {
            rustix::fs::ioctl_setflags(file, flags | IFlags::SYNC)?;
        }
        rustix::fs::ioctl_getflags(file)
    });
    marked.is_ok_and(|flags| flags.contains(IFlags::SYNC))
}

fn open_with_retry(config: &sled::Config, path: &Path) -> Result<Handle, Fault> {
    let until = Instant::now() + LOCK_WAIT;
    loop {
        let prepared = prepare(&config.get_path()).map_err(|error| io_fault(path, &error));
        match prepared.and_then(|()| catch_panic(path, || config.open())) {
            Err(Fault::Io(text)) if text.contains("could not acquire lock") => {
                if Instant::now() >= until {
                    return Err(Fault::Io(format!("{} is open in another process", path.display())));
                }
                std::thread::sleep(Duration::from_millis(1));
            }
            opened => {
                let opened = opened.inspect_err(|fault| mark_dirty(&config.get_path(), fault));
                return opened.map(|db| Handle { db: Some(db), dir: config.get_path() });
            }
        }
    }
}

fn catch_panic<T>(path: &Path, call: impl FnOnce() -> sled::Result<T>) -> Result<T, Fault> {
    match catch_unwind(AssertUnwindSafe(call)) {
        Ok(result) => result.map_err(|error| sled_fault(path, error)),
        Err(panic) => {
            let text = panic
                .downcast_ref::<&str>()
                .map(|text| (*text).to_owned())
                .or_else(|| panic.downcast_ref::<String>().cloned())
                .unwrap_or_else(|| "sled panicked".to_owned());
            let text = format!("{}: {text}", path.display());
            // sled also panics where it does not expect an I/O error: on a full disk, for example.
            Err(if text.contains("Os {") { Fault::Io(text) } else { Fault::Corrupt(text) })
        }
    }
}

fn sled_fault(path: &Path, error: sled::Error) -> Fault {
    let at = path.display();
    match error {
        sled::Error::Io(error) => io_fault(path, &error),
        sled::Error::Corruption { at: place, .. } => {
            Fault::Corrupt(format!("{at}: sled reports corruption at {place:?}"))
        }
        sled::Error::CollectionNotFound(name) => {
            Fault::Corrupt(format!("{at}: the tree {:?} is missing", String::from_utf8_lossy(&name)))
        }
        sled::Error::Unsupported(text) if text.contains("0.29") => Fault::Corrupt(format!("{at}: garbled")),
        sled::Error::Unsupported(text) | sled::Error::ReportableBug(text) => {
            Fault::Corrupt(format!("{at}: {text}"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_writer_does_not_run_far_ahead_of_the_disk() {
        let dir = tempfile::tempdir().unwrap();
        Database::create(dir.path()).unwrap();
        let database = Database { synchronous: true, ..Database::open(dir.path(), 0).unwrap() };
        // Less than one of sled's buffers, so that it writes nothing by itself.
        let rows = u16::try_from(QUEUED_BYTES_MAX / ROW_COST_BYTES).unwrap() + 1;
        let mut unwritten = Vec::new();
        for round in [rows / 2, rows + rows / 2] {
            database.sync().unwrap();
            for key in 0..round {
                database.change(&database.db, &key.to_be_bytes(), Some(&round.to_be_bytes())).unwrap();
            }
            unwritten.push(database.db.flush().unwrap());
        }
        assert!(unwritten[1] < 2 * unwritten[0], "{unwritten:?}");
    }
}
