//! One state in the real store, compared with a model in memory. Without the comparison, the cluster would hide most defects of a
//! store by replacing the replica. A difference is a panic, which ends the run.

use std::any::Any;
use std::collections::BTreeMap;
use std::ops::Bound::{self, Unbounded};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use store::{Batch, Disk, Fault, IsFinished, Memory, Pin, Row, Staged, State};

use super::files::{Files, Image};
use super::syscalls::{Condition, Intercepted};
use super::{HOST, Operation, RealStores, on_host_thread};
use crate::rng::Rng;
use crate::trace;

/// A state on one machine, from the start of a process to its end. Clones are the same state.
#[derive(Debug, Clone)]
pub struct RealState(Arc<Mutex<Inner>>);

#[derive(Debug)]
struct Inner {
    stores: Arc<RealStores>,
    model: Arc<Memory>,
    /// The rows of the flushes and snapshots that have failed since the last success. Each may be on disk.
    in_doubt: Vec<Vec<Row>>,
    store: Option<Arc<Disk>>,
    /// Only the handle of the last opening works.
    openings: u64,
    /// Written from `image` when the state is first opened.
    files: Option<Files>,
    image: Image,
    syncs_fail: bool,
    /// The process has ended, and left `image`.
    has_crashed: bool,
}

impl RealState {
    /// An empty state.
    pub fn new(stores: Arc<RealStores>, model: Arc<Memory>) -> Self {
        Self(Arc::new(Mutex::new(Inner {
            stores,
            model,
            in_doubt: Vec::new(),
            store: None,
            openings: 0,
            files: None,
            image: Image::default(),
            syncs_fail: false,
            has_crashed: false,
        })))
    }

    /// The state that a killed process leaves. `model` has the flushed rows.
    pub fn after_kill(&self, model: Arc<Memory>) -> Self {
        let inner = &mut *self.lock();
        let left = Self::new(Arc::clone(&inner.stores), model);
        left.lock().in_doubt = inner.in_doubt.clone();
        left.lock().image = match &mut inner.files {
            Some(files) if !inner.has_crashed => files.image().expect(HOST),
            _ => inner.image.clone(),
        };
        left
    }

    /// Loses or tears the unsynced data of a state that no process has opened.
    pub fn lose_power(&self, rng: &mut Rng) {
        let mut inner = self.lock();
        inner.image = inner.image.after_power_loss(rng);
    }

    pub fn set_syncs_fail(&self, syncs_fail: bool) {
        self.lock().syncs_fail = syncs_fail;
    }

    /// Whether the process has to be killed, because it ended within an operation.
    pub fn has_crashed(&self) -> bool {
        self.lock().has_crashed
    }

    /// Frees the threads and files of a killed process.
    pub fn release(&self) {
        let mut inner = self.lock();
        inner.close();
        (inner.files, inner.has_crashed) = (None, true);
    }

    pub fn open(&self, is_finished: IsFinished) -> Result<Arc<dyn State>, Fault> {
        let inner = &mut *self.lock();
        // The store would wait for an earlier handle to be dropped, and no other task runs meanwhile.
        inner.close();
        inner.openings += 1;
        let restore = || on_host_thread(|| Files::restore(&inner.image, &inner.stores.root).expect(HOST));
        let dir = inner.files.get_or_insert_with(restore).state_dir();
        let store = inner.run(Operation::Open, || Disk::open_with(&dir, 0, is_finished))?;
        inner.check_recovery(&store);
        inner.store = Some(Arc::new(store));
        Ok(Arc::new(Handle { state: self.clone(), opening: inner.openings }))
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Inner {
    fn run<T: Send>(
        &mut self,
        operation: Operation,
        call: impl FnOnce() -> Result<T, Fault> + Send,
    ) -> Result<T, Fault> {
        let files = self.files.take_if(|_| !self.has_crashed).ok_or_else(closed)?;
        let condition = if self.syncs_fail { Condition::Fails } else { self.stores.condition(operation) };
        let (Intercepted { files, condition }, result) = Intercepted { files, condition }.run(call);
        self.files = Some(files);
        if !self.syncs_fail && matches!(condition, Condition::Fails | Condition::Crashed(_)) {
            trace::note(format_args!("the store's {operation:?} is interrupted"));
            self.stores.note_interruption(operation);
        }
        if let Condition::Crashed(image) = condition {
            (self.image, self.has_crashed) = (image, true);
            on_host_thread(|| drop(result));
            return Err(closed());
        }
        result.map_err(expected)
    }

    /// A store that was just opened has the rows of its last flush or snapshot, or those of a later attempt.
    fn check_recovery(&mut self, store: &Disk) {
        let (found, flushed) = (rows(store), rows(&self.model.crash()));
        if !std::mem::take(&mut self.in_doubt).contains(&found) {
            compare("a restart", &found, &flushed);
        }
        self.model.replace(&mut found.into_iter().map(Ok)).expect("memory does not fail");
    }

    fn close(&mut self) {
        if let Some(store) = self.store.take() {
            on_host_thread(|| drop(store));
        }
    }
}

struct Handle {
    state: RealState,
    opening: u64,
}

impl Handle {
    fn with<T>(&self, call: impl FnOnce(&mut Inner, &Disk) -> Result<T, Fault>) -> Result<T, Fault> {
        let mut inner = self.state.lock();
        let store = inner.store.clone().filter(|_| inner.openings == self.opening && !inner.has_crashed);
        call(&mut inner, &*store.ok_or_else(closed)?).map_err(expected)
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        let mut inner = self.state.lock();
        if inner.openings == self.opening {
            inner.close();
        }
    }
}

impl State for Handle {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, Fault> {
        self.with(|inner, store| {
            let found = store.get(key)?;
            assert!(found == inner.model.get(key)?, "a store differs from its model at {key:02x?}");
            Ok(found)
        })
    }

    fn scan(
        &self,
        from: Bound<&[u8]>,
        to: Bound<&[u8]>,
        limit: usize,
        reverse: bool,
    ) -> Result<Vec<Row>, Fault> {
        self.with(|inner, store| {
            let found = store.scan(from, to, limit, reverse)?;
            compare("a scan", &found, &inner.model.scan(from, to, limit, reverse)?);
            Ok(found)
        })
    }

    fn commit(&self, batch: Batch) -> Result<(), Fault> {
        self.with(|inner, store| store.commit(batch.clone()).and_then(|()| inner.model.commit(batch)))
    }

    fn flush(&self) -> Result<(), Fault> {
        self.with(|inner, store| {
            let flushed = inner.run(Operation::Flush, || store.flush());
            flushed.inspect_err(|_| inner.in_doubt.push(rows(&*inner.model)))?;
            inner.in_doubt.clear();
            inner.stores.plan().tally.flushes += 1;
            inner.model.flush()
        })
    }

    fn unflushed_bytes(&self) -> usize {
        self.with(|_, store| Ok(store.unflushed_bytes())).unwrap_or_default()
    }

    fn health(&self) -> Result<(), Fault> {
        self.with(|_, store| store.health())
    }

    fn reopen(&self) -> Result<(), Fault> {
        self.with(|inner, store| {
            if store.health().is_err() {
                inner.run(Operation::Open, || store.reopen())?;
                inner.check_recovery(store);
            }
            Ok(())
        })
    }

    fn vacuum(&self, is_first_step: bool) -> Result<bool, Fault> {
        self.with(|inner, store| {
            let continues = inner.run(Operation::Vacuum, || store.vacuum(is_first_step))?;
            compare("a vacuum", &rows(store), &rows(&*inner.model));
            inner.stores.plan().tally.vacuums += usize::from(!continues);
            Ok(continues)
        })
    }

    fn verify(&self, limit: usize) -> Result<bool, Fault> {
        self.with(|_, store| store.verify(limit))
    }

    /// The true size differs between runs.
    fn size(&self) -> u64 {
        1 << 20
    }

    fn pin(&self, from: Bound<&[u8]>) -> Option<Pin> {
        self.with(|_, store| Ok(store.pin(from))).ok()?
    }

    fn pinned(&self, pin: &Pin, limit: usize) -> Result<Option<Vec<Row>>, Fault> {
        self.with(|_, store| store.pinned(pin, limit))
    }

    fn stage(&self) -> Result<Box<dyn Staged>, Fault> {
        let staged = Some(self.with(|inner, store| inner.run(Operation::Stage, || store.stage()))?);
        Ok(Box::new(Stage { state: self.state.clone(), staged, rows: BTreeMap::new() }))
    }

    fn install(&self, stage: Box<dyn Staged>) -> Result<(), Fault> {
        let mut stage = (stage as Box<dyn Any>).downcast::<Stage>().expect("a stage of a real store");
        self.with(|inner, store| {
            let staged = stage.staged.take().expect("it is taken only here");
            let new = Vec::from_iter(std::mem::take(&mut stage.rows));
            let installed = inner.run(Operation::Install, || store.install(staged));
            installed.inspect_err(|_| inner.in_doubt.push(new.clone()))?;
            compare("a snapshot", &rows(store), &new);
            inner.in_doubt.clear();
            inner.stores.plan().tally.snapshots += 1;
            inner.model.replace(&mut new.into_iter().map(Ok))
        })
    }
}

#[derive(Debug)]
struct Stage {
    state: RealState,
    staged: Option<Box<dyn Staged>>,
    rows: BTreeMap<Vec<u8>, Vec<u8>>,
}

impl Staged for Stage {
    fn add(&mut self, rows: Vec<Row>) -> Result<(), Fault> {
        self.rows.extend(rows.clone());
        let staged = self.staged.as_mut().expect("it is taken when it is installed");
        self.state.lock().run(Operation::Stage, || staged.add(rows))
    }
}

impl Drop for Stage {
    fn drop(&mut self) {
        on_host_thread(|| self.staged = None);
    }
}

fn rows(state: &dyn State) -> Vec<Row> {
    state.scan(Unbounded, Unbounded, usize::MAX, false).expect("a healthy state can be read")
}

fn compare(after: &str, found: &[Row], modelled: &[Row]) {
    if let Some(at) = (0..found.len().max(modelled.len())).find(|at| found.get(*at) != modelled.get(*at)) {
        let [found, modelled] = [found, modelled].map(|rows| rows.get(at).map(|(key, _)| key));
        panic!(
            "a store differs from its model after {after}: at {found:02x?}, where the model has {modelled:02x?}"
        );
    }
}

/// Removes the host's path from a fault, because it differs between runs. No fault of a run may damage a store.
fn expected(fault: Fault) -> Fault {
    match fault {
        Fault::Io(text) | Fault::DiskFull(text) => {
            Fault::Io(text.rsplit(": ").next().unwrap_or_default().to_owned())
        }
        Fault::Corrupt(text) => {
            panic!("a store is damaged: {}", text.rsplit("/state/").next().unwrap_or_default())
        }
    }
}

fn closed() -> Fault {
    Fault::Io("the store is closed".to_owned())
}
