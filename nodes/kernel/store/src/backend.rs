//! A sled database with error handling, whose writes are durable in their order.
//!
//! sled calls `sync_file_range` where it should call `fsync` (sled #1452): the disk may lose or reorder what sled takes
//! for stable, and sled reuses a part of its file as soon as the data that replaces it is stable. The data file is
//! therefore marked for synchronous updates (`chattr +S`): each write returns when it is on disk. sled writes up to half
//! a MiB at a time, so this costs no more than the syncs that it replaces. Where the file system has no such mark, the file
//! is synced after so few changes that sled does not get to the parts that it could use again.
//!
//! Messages of more than about 128 KiB go to files of their own, which sled never syncs. Callers store rows that are
//! small enough that no page is as large (see [`crate::large`]).

use std::ffi::OsStr;
use std::fs::File;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use rustix::fs::{FlockOperation, IFlags};

use crate::fault::Fault;
use crate::fs::{io_fault, private_dir, rewrite, sync_dir};

/// Directory of the first database, within that of the state. Those of later ones have a number: `tree.1`.
const TREE_DIR: &str = "tree";
/// A database while it is being created.
const NEW_DIR: &str = "tree.new";
/// sled's data file.
const DATA_FILE: &str = "db";
/// sled's settings. Not synced by sled.
const SETTINGS_FILE: &str = "conf";
/// An empty file that exists after a write or sync of the data file has failed. Not synced: it concerns the page cache only.
const DIRTY_FILE: &str = "dirty";
/// Without synchronous updates, the file is synced after so many bytes of rows. sled uses a part of its file again when it
/// has written three others, of half a MiB each.
const UNSYNCED_BYTES_MAX: usize = 128 << 10;
/// The overhead that a changed row adds to them, because sled writes whole pages now and then.
const ROW_COST_BYTES: usize = 1 << 10;
/// sled's background threads keep the lock of a closed database for a moment.
const LOCK_WAIT: Duration = Duration::from_secs(5);

/// A sled database. After the first failure, all operations fail.
#[derive(Debug)]
pub(crate) struct Backend {
    db: Database,
    data: File,
    /// Each write is on disk when it returns.
    synchronous: bool,
    /// Bytes of rows that were written since the last sync, if writes are not synchronous.
    unsynced: AtomicUsize,
    /// Approximate number of bytes that were written since it was opened.
    written: AtomicU64,
    path: PathBuf,
    number: u64,
    broken: OnceLock<Fault>,
    /// The first damage that was found. Undamaged rows can still be used, unless the backend has failed as well.
    damage: OnceLock<Fault>,
}

/// sled syncs when its last handle is dropped, and panics if that fails. So its trees must be dropped before this.
#[derive(Debug)]
struct Database {
    db: Option<sled::Db>,
    dir: PathBuf,
}

impl std::ops::Deref for Database {
    type Target = sled::Db;

    fn deref(&self) -> &sled::Db {
        self.db.as_ref().expect("it is taken only when it is dropped")
    }
}

impl Drop for Database {
    fn drop(&mut self) {
        if catch_unwind(AssertUnwindSafe(|| self.db.take().map(drop))).is_err() {
            mark_dirty(&self.dir, &Fault::Io("the last sync has failed".to_owned()));
        }
    }
}

impl Backend {
    /// Opens the latest database in `path`, and creates one (mode 0700) if there is none: completely or, after a crash, not at all.
    /// `cache_bytes` limits its memory.
    pub(crate) fn open(path: &Path, cache_bytes: u64) -> Result<Self, Fault> {
        private_dir(path)?;
        let numbers = std::fs::read_dir(path).and_then(|entries| {
            entries.map(|entry| Ok(number_of(&entry?.file_name()))).collect::<Result<Vec<_>, _>>()
        });
        let latest = numbers.map_err(|error| io_fault(path, &error))?.into_iter().flatten().max();
        if latest.is_none() {
            create(path, &dir_of(path, 0), &[])?;
        }
        Self::open_number(path, latest.unwrap_or(0), cache_bytes)
    }

    /// Opens the database with this number, which exists.
    pub(crate) fn open_number(path: &Path, number: u64, cache_bytes: u64) -> Result<Self, Fault> {
        let tree = dir_of(path, number);
        if !tree.exists() {
            return Err(Fault::Corrupt(format!("{} is missing", tree.display())));
        }
        let config =
            sled::Config::new().path(&tree).flush_every_ms(None).cache_capacity(cache_bytes.max(1 << 20));
        let db = open_with_retry(&config, path)?;
        // sled has replaced its snapshot. After a crash, the old one would not fit the parts of the file that sled reuses from now on.
        let data = sync_dir(&tree).and_then(|()| File::open(tree.join(DATA_FILE)));
        let data = data.map_err(|error| io_fault(path, &error))?;
        let synchronous = make_synchronous(&data);
        Ok(Self {
            db,
            data,
            synchronous,
            unsynced: AtomicUsize::new(0),
            written: AtomicU64::new(0),
            path: path.to_owned(),
            number,
            broken: OnceLock::new(),
            damage: OnceLock::new(),
        })
    }

    /// Creates the next database, with these rows in its default tree, and lets `prepare` open what it needs of it. From then on it is the
    /// latest one, also after a crash. After a fault, this one still is.
    pub(crate) fn create_next<T>(
        &self,
        rows: &[(&[u8], Vec<u8>)],
        cache_bytes: u64,
        prepare: impl FnOnce(Self) -> Result<T, Fault>,
    ) -> Result<T, Fault> {
        let number = self.number + 1;
        let next = dir_of(&self.path, number);
        create(&self.path, &next, rows)?;
        Self::open_number(&self.path, number, cache_bytes).and_then(prepare).inspect_err(|_| {
            // Renamed first: a crash must not leave a part of it as the latest one.
            let new = self.path.join(NEW_DIR);
            let removed = std::fs::rename(&next, &new).and_then(|()| sync_dir(&self.path));
            if let Err(error) = removed {
                self.poison(&io_fault(&next, &error));
            }
            let _ = std::fs::remove_dir_all(new);
        })
    }

    /// The directory of the state.
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// The directory of the database.
    pub(crate) fn dir(&self) -> PathBuf {
        dir_of(&self.path, self.number)
    }

    pub(crate) fn number(&self) -> u64 {
        self.number
    }

    /// Runs a sled call. Any error or panic in it is a fault and makes the backend fail permanently: after a failed
    /// write the content of the disk is unknown.
    pub(crate) fn run<T>(&self, call: impl FnOnce(&sled::Db) -> sled::Result<T>) -> Result<T, Fault> {
        self.health()?;
        catch_panic(&self.path, || call(&self.db)).inspect_err(|fault| self.poison(fault))
    }

    /// Makes the backend fail permanently, because of a fault outside sled.
    pub(crate) fn poison(&self, fault: &Fault) {
        if self.broken.set(fault.clone()).is_ok() {
            mark_dirty(&self.dir(), fault);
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

    /// Fails with the fault that made the backend fail, if any.
    pub(crate) fn health(&self) -> Result<(), Fault> {
        self.broken.get().map_or(Ok(()), |fault| Err(fault.clone()))
    }

    /// To be called after each change of a row, with the length of its value.
    pub(crate) fn changed(&self, bytes: usize) -> Result<(), Fault> {
        self.written.fetch_add((bytes + ROW_COST_BYTES) as u64, Ordering::Relaxed);
        if self.synchronous {
            return Ok(());
        }
        let unsynced = self.unsynced.fetch_add(bytes + ROW_COST_BYTES, Ordering::Relaxed);
        if unsynced < UNSYNCED_BYTES_MAX { Ok(()) } else { self.sync() }
    }

    pub(crate) fn written(&self) -> u64 {
        self.written.load(Ordering::Relaxed)
    }

    /// Returns once all previous writes are on disk.
    pub(crate) fn sync(&self) -> Result<(), Fault> {
        self.run(|db| {
            db.flush()?;
            if !self.synchronous {
                self.unsynced.store(0, Ordering::Relaxed);
                self.data.sync_data()?;
            }
            Ok(())
        })
    }
}

fn dir_of(path: &Path, number: u64) -> PathBuf {
    path.join(if number == 0 { TREE_DIR.to_owned() } else { format!("{TREE_DIR}.{number}") })
}

/// The number of the database in a directory of this name, if it has one.
pub(crate) fn number_of(dir: &OsStr) -> Option<u64> {
    match dir.to_str()?.strip_prefix(TREE_DIR)? {
        "" => Some(0),
        number => number.strip_prefix('.')?.parse().ok(),
    }
}

/// Creates a database, and renames it to `tree` when it is on disk.
fn create(path: &Path, tree: &Path, rows: &[(&[u8], Vec<u8>)]) -> Result<(), Fault> {
    let failed = |error| io_fault(path, &error);
    let new = path.join(NEW_DIR);
    if new.exists() {
        std::fs::remove_dir_all(&new).map_err(failed)?;
    }
    private_dir(&new)?;
    let db = open_with_retry(&sled::Config::new().path(&new).flush_every_ms(None), path)?;
    catch_panic(path, || {
        rows.iter().try_for_each(|(key, value)| db.insert(key, value.as_slice()).map(drop))?;
        db.flush()
    })?;
    drop(db);
    // sled has synced the data file, and may have failed to.
    let synced = [DATA_FILE, SETTINGS_FILE].iter().try_for_each(|name| {
        let file = File::options().read(true).write(true).open(new.join(name))?;
        rewrite(&file, 0..file.metadata()?.len())
    });
    synced.and_then(|()| sync_dir(&new)).map_err(failed)?;
    std::fs::rename(&new, tree).and_then(|()| sync_dir(path)).map_err(failed)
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
fn mark_dirty(tree: &Path, fault: &Fault) {
    if matches!(fault, Fault::Io(_)) && !fault.is_disk_full() {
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

fn open_with_retry(config: &sled::Config, path: &Path) -> Result<Database, Fault> {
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
                return opened.map(|db| Database { db: Some(db), dir: config.get_path() });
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
        sled::Error::Unsupported(text) | sled::Error::ReportableBug(text) => {
            Fault::Corrupt(format!("{at}: {text}"))
        }
    }
}
