//! A disk in memory, with the page cache before it, as Linux has them. A sync that fails leaves its pages in the cache, clean, and never
//! writes them. Changes of directories reach the disk in their order.
//!
//! States are [`store::Memory`], which a crash resets to its last flush. In a run with the [real store](super::real_store), they are
//! its models.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::{Arc, Mutex, MutexGuard};

use store::{Batch, Fault, IsFinished, Memory, Pin, Row, Staged, State, Volume, VolumeFile};

use super::pages::{PAGE, Pages, ZEROS};
use super::real_store::{RealState, RealStores};
use crate::rng::Rng;

/// Cheap to clone: clones are the same disk.
#[derive(Debug, Clone, Default)]
pub struct Disk(Arc<Mutex<Contents>>);

#[derive(Debug, Clone, Default)]
struct Contents {
    names: BTreeMap<PathBuf, Inode>,
    synced_names: BTreeMap<PathBuf, Inode>,
    files: Vec<File>,
    states: Vec<Arc<Memory>>,
    real_stores: Option<Arc<RealStores>>,
    /// By the index of their models in `states`.
    real_states: BTreeMap<usize, RealState>,
    syncs: Syncs,
}

/// The outcome of a sync.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Syncs {
    #[default]
    Work,
    Fail,
    /// The power goes before it ends.
    AreInterrupted,
    /// It reports success and writes nothing. Only for sabotage.
    Lie,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Inode {
    Directory,
    File(usize),
    State(usize),
}

#[derive(Debug, Clone, Default)]
struct File {
    cached: Pages,
    synced: Pages,
    dirty: BTreeSet<usize>,
}

impl File {
    fn write_back(&mut self, mut reaches_disk: impl FnMut() -> bool) {
        self.synced.length = self.cached.length;
        for page in std::mem::take(&mut self.dirty).into_iter().filter(|_| reaches_disk()) {
            self.synced.pages.insert(page, Arc::clone(&self.cached.pages[&page]));
        }
    }
}

/// The parts of a range by page: the page, the offset in it, and the range within the whole.
fn by_page(at: usize, length: usize) -> impl Iterator<Item = (usize, usize, std::ops::Range<usize>)> {
    (at / PAGE..(at + length).div_ceil(PAGE)).map(move |page| {
        let (from, to) = ((page * PAGE).max(at), ((page + 1) * PAGE).min(at + length));
        (page, from % PAGE, from - at..to - at)
    })
}

impl Disk {
    /// An empty disk. Without `real_stores`, its states are in memory.
    pub fn new(real_stores: Option<Arc<RealStores>>) -> Self {
        Self(Arc::new(Mutex::new(Contents { real_stores, ..Contents::default() })))
    }

    fn lock(&self) -> MutexGuard<'_, Contents> {
        self.0.lock().expect("no panic inside")
    }

    pub fn set_syncs(&self, syncs: Syncs) {
        let mut contents = self.lock();
        contents.syncs = syncs;
        contents.real_states.values().for_each(|state| state.set_syncs_fail(contents.check_sync().is_err()));
    }

    /// Whether the process has ended within an operation of a real store.
    pub fn has_crashed(&self) -> bool {
        self.lock().real_states.values().any(RealState::has_crashed)
    }

    /// Closes the real stores of a killed process, which may have leaked their handles.
    pub fn release(&self) {
        std::mem::take(&mut self.lock().real_states).values().for_each(RealState::release);
    }

    /// Another disk with what a killed process leaves.
    pub fn after_kill(&self) -> Self {
        let mut contents = self.lock().clone();
        contents.states.iter_mut().for_each(|state| *state = Arc::new(state.crash()));
        let Contents { names, synced_names, states, real_states, .. } = &mut contents;
        real_states.retain(|at, _| {
            names.values().chain(synced_names.values()).any(|inode| *inode == Inode::State(*at))
        });
        real_states.iter_mut().for_each(|(at, state)| *state = state.after_kill(Arc::clone(&states[*at])));
        Self(Arc::new(Mutex::new(contents)))
    }

    /// Another disk with what was synced, and some of the pages that were not.
    pub fn after_power_loss(&self, rng: &mut Rng) -> Self {
        let disk = self.after_kill();
        let mut contents = disk.lock();
        contents.names = contents.synced_names.clone();
        for file in contents.files.iter_mut().filter(|file| !file.dirty.is_empty()) {
            if rng.chance(60) {
                file.write_back(|| rng.chance(70));
            }
        }
        contents
            .files
            .iter_mut()
            .for_each(|file| (file.cached, file.dirty) = (file.synced.clone(), BTreeSet::new()));
        contents.real_states.values().for_each(|state| state.lose_power(rng));
        drop(contents);
        disk
    }

    /// The rows of the state in `dir`, as its replica has them now.
    pub fn state(&self, dir: &Path) -> Option<Arc<Memory>> {
        let contents = self.lock();
        let Inode::State(state) = contents.names.get(dir)? else { return None };
        Some(Arc::clone(&contents.states[*state]))
    }

    fn handle(&self, file: usize) -> Arc<dyn VolumeFile> {
        Arc::new(OpenFile { disk: self.clone(), file })
    }
}

impl Contents {
    fn file(&self, path: &Path) -> io::Result<usize> {
        let Some(Inode::File(file)) = self.names.get(path) else {
            return Err(io::ErrorKind::NotFound.into());
        };
        Ok(*file)
    }

    /// Takes a name and those below it.
    fn take(&mut self, path: &Path) -> io::Result<BTreeMap<PathBuf, Inode>> {
        let taken: BTreeMap<_, _>;
        (taken, self.names) =
            std::mem::take(&mut self.names).into_iter().partition(|(name, _)| name.starts_with(path));
        if taken.is_empty() { Err(io::ErrorKind::NotFound.into()) } else { Ok(taken) }
    }

    fn check_sync(&self) -> io::Result<()> {
        match self.syncs {
            Syncs::Work | Syncs::Lie => Ok(()),
            Syncs::Fail | Syncs::AreInterrupted => Err(io::Error::other("input/output error")),
        }
    }

    fn sync_names(&mut self) -> io::Result<()> {
        self.check_sync()?;
        self.synced_names = self.names.clone();
        Ok(())
    }
}

fn fault(error: io::Error) -> Fault {
    Fault::Io(error.to_string())
}

impl Volume for Disk {
    fn create_dir(&self, dir: &Path) -> Result<(), Fault> {
        let mut contents = self.lock();
        contents.names.entry(dir.to_owned()).or_insert(Inode::Directory);
        contents.sync_names().map_err(fault)
    }

    fn list(&self, dir: &Path) -> io::Result<Vec<PathBuf>> {
        Ok(self.lock().names.keys().filter(|name| name.parent() == Some(dir)).cloned().collect())
    }

    fn sync_dir(&self, _: &Path) -> io::Result<()> {
        self.lock().sync_names()
    }

    fn exists(&self, path: &Path) -> bool {
        self.lock().names.contains_key(path)
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let file = self.lock().file(path)?;
        let mut bytes = vec![0; self.lock().files[file].cached.length];
        self.handle(file).read_from(0, &mut bytes).map(|()| bytes)
    }

    fn open(&self, path: &Path) -> io::Result<Arc<dyn VolumeFile>> {
        self.lock().file(path).map(|file| self.handle(file))
    }

    fn create(&self, path: &Path) -> io::Result<Arc<dyn VolumeFile>> {
        let mut contents = self.lock();
        let file = contents.files.len();
        contents.files.push(File::default());
        contents.names.insert(path.to_owned(), Inode::File(file));
        Ok(self.handle(file))
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        let mut contents = self.lock();
        for (name, inode) in contents.take(from)? {
            let below = name.components().skip(from.components().count());
            contents.names.insert(to.components().chain(below).collect(), inode);
        }
        Ok(())
    }

    fn remove(&self, path: &Path) -> io::Result<()> {
        self.lock().take(path).map(drop)
    }

    fn free_bytes(&self, _: &Path) -> io::Result<u64> {
        Ok(1 << 40)
    }

    fn open_state(&self, dir: &Path, _: u64, is_finished: IsFinished) -> Result<Arc<dyn State>, Fault> {
        let mut contents = self.lock();
        let state = if let Some(Inode::State(state)) = contents.names.get(dir) {
            *state
        } else {
            let state = contents.states.len();
            contents.states.push(Arc::default());
            contents.names.insert(dir.to_owned(), Inode::State(state));
            state
        };
        contents.sync_names().map_err(fault)?;
        if let Some(stores) = contents.real_stores.clone() {
            let model = Arc::clone(&contents.states[state]);
            let real =
                contents.real_states.entry(state).or_insert_with(|| RealState::new(stores, model)).clone();
            drop(contents);
            return real.open(is_finished);
        }
        Ok(Arc::new(OpenState { disk: self.clone(), state, has_failed: AtomicBool::new(false) }))
    }
}

#[derive(Debug)]
struct OpenFile {
    disk: Disk,
    file: usize,
}

impl VolumeFile for OpenFile {
    fn read_from(&self, at: u64, bytes: &mut [u8]) -> io::Result<()> {
        let cached = &self.disk.lock().files[self.file].cached;
        if at as usize + bytes.len() > cached.length {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        for (page, offset, part) in by_page(at as usize, bytes.len()) {
            let page = cached.pages.get(&page).map_or(&ZEROS, |page| page);
            bytes[part.clone()].copy_from_slice(&page[offset..][..part.len()]);
        }
        Ok(())
    }

    fn write_to(&self, at: u64, bytes: &[u8]) -> io::Result<()> {
        let file = &mut self.disk.lock().files[self.file];
        file.cached.length = file.cached.length.max(at as usize + bytes.len());
        for (number, offset, part) in by_page(at as usize, bytes.len()) {
            if file.cached.pages.contains_key(&number) || bytes[part.clone()] != ZEROS[..part.len()] {
                let page = Arc::make_mut(file.cached.pages.entry(number).or_insert_with(|| Arc::new(ZEROS)));
                page[offset..][..part.len()].copy_from_slice(&bytes[part]);
                file.dirty.insert(number);
            }
        }
        Ok(())
    }

    fn sync(&self) -> io::Result<()> {
        let mut contents = self.disk.lock();
        match contents.syncs {
            Syncs::Work => contents.files[self.file].write_back(|| true),
            Syncs::Fail => contents.files[self.file].dirty.clear(),
            Syncs::AreInterrupted | Syncs::Lie => {}
        }
        contents.check_sync()
    }
}

/// After a flush has failed, everything fails until it is reopened, as with [`store::Disk`].
struct OpenState {
    disk: Disk,
    state: usize,
    has_failed: AtomicBool,
}

impl OpenState {
    fn memory(&self) -> Result<Arc<Memory>, Fault> {
        self.health()?;
        Ok(Arc::clone(&self.disk.lock().states[self.state]))
    }

    fn synced(&self) -> Result<Arc<Memory>, Fault> {
        self.has_failed.fetch_or(self.disk.lock().check_sync().is_err(), Relaxed);
        self.memory()
    }
}

impl State for OpenState {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        self.memory()?.get(key)
    }

    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        self.memory()?.scan(from, to, limit, reverse)
    }

    fn commit(&self, batch: Batch) -> Result<(), Fault> {
        self.memory()?.commit(batch)
    }

    fn flush(&self) -> Result<(), Fault> {
        self.synced()?.flush()
    }

    fn health(&self) -> Result<(), Fault> {
        if self.has_failed.load(Relaxed) { Err(Fault::Io("a flush has failed".to_owned())) } else { Ok(()) }
    }

    fn reopen(&self) -> Result<(), Fault> {
        if self.has_failed.swap(false, Relaxed) {
            let state = &mut self.disk.lock().states[self.state];
            *state = Arc::new(state.crash());
        }
        Ok(())
    }

    fn size(&self) -> u64 {
        1 << 20
    }

    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        self.memory().ok()?.pin(from)
    }

    fn pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        self.memory()?.pinned(pin, limit)
    }

    fn stage(&self) -> Result<Box<dyn Staged>, Fault> {
        self.memory()?.stage()
    }

    fn install(&self, staged: Box<dyn Staged>) -> Result<(), Fault> {
        self.synced()?.install(staged)
    }
}
