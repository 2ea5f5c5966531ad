//! The deterministic core of a replica: log entries in, state and results out. Replicas, the simulation and unit tests run
//! the same engine. It does not depend on Raft, actors or clocks.

mod any;
mod apply;
mod batch;
mod changes;
mod checkpoint;
mod clock;
mod commit_lock;
mod divided;
mod entry;
mod inbox;
mod poll;
mod recent;
mod restored;
mod rows;
mod skip;
mod time_zones;
mod vacuum;
mod version;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use parking_lot::RwLockReadGuard;
use protocol::{Principal, Timestamp};
use store::{Batch, Fault, PointInTime, State};
use tokio::sync::watch;

pub use any::{AnyEngine, KernelResult};
pub use apply::Applied;
pub use checkpoint::Checkpoint;
pub use clock::AHEAD_MAX_MILLIS;
pub use divided::{Contents, Division};
pub use entry::{CommandHead, Dropped, Entry, EntryResult, ReportHead, Stamp};
pub use poll::poll;
pub use restored::{begin_epoch, hold_effects, release_effects};
pub(crate) use rows::{META, SERVICES, StoredReply, TIME_ZONES, VACUUM};
pub use rows::{Meta, Parked};
pub(crate) use time_zones::TimeZoneCache;
pub use vacuum::Vacuum;
pub use version::Version;

use crate::ownership::{Ownership, Shard};
use crate::service::{Answer, Query, Refusal, Service};
use crate::source::RowsRead;
use crate::turn::Outgoing;
use crate::view::View;
use changes::AwaitedRows;
use commit_lock::CommitLock;
use inbox::refusal_text;
use rows::{BUCKETS, EFFECTS_HELD, OUTBOX, PARKED, ParkReason, TIME_ZONE_RELEASE, TIMERS};

/// The memory for rows that change during a read, in bytes. The read fails if more change.
const READ_BYTES_MAX: usize = 64 << 20;

/// An entry of the log that is to be applied.
#[derive(Debug, Clone, Copy)]
pub struct LogEntry<'a> {
    pub index: u64,
    /// An encoded [`Entry`].
    pub payload: &'a [u8],
    /// Whether the proposer waits for the result, on this replica.
    pub awaited: bool,
}

/// The replica's follow-up work after a committed batch.
#[derive(Debug, Default)]
pub struct Committed {
    /// New rows of the outbox, for the leader.
    pub outgoing: Vec<(u64, Outgoing)>,
    /// The awaited commands, by id, with the ids that they created and the keys of the rows that they added. The result of an
    /// effect has the number of the effect's row as its id.
    pub causes: Vec<(u128, u128)>,
    /// When the first of the new timers is due, for the leader.
    pub earliest_timer: Option<Timestamp>,
    /// States to check.
    pub checkpoints: Vec<Checkpoint>,
}

impl Committed {
    fn is_empty(&self) -> bool {
        self.outgoing.is_empty()
            && self.causes.is_empty()
            && self.earliest_timer.is_none()
            && self.checkpoints.is_empty()
    }
}

/// Called after each committed batch.
pub type Listener = Box<dyn Fn(Committed) + Send + Sync>;

/// Why a replica stops.
#[derive(Debug, Clone, thiserror::Error)]
pub enum Halt {
    /// The store failed.
    #[error(transparent)]
    Store(#[from] Fault),
    /// A turn panicked. Turns are deterministic: it panics on every replica.
    #[error("entry {index} cannot be applied: {why}")]
    Poison {
        index: u64,
        /// The id for [`Engine::skip_turns`]. `None` if the panic was outside a turn.
        turn: Option<u64>,
        why: String,
    },
    /// A snapshot is replacing the state; it cannot be read meanwhile.
    #[error("the state is being replaced")]
    Replacing,
    /// A newer program wrote the entry or the state. Replicas that run such a program go on.
    #[error("this program does not support {what}: upgrade it")]
    Unsupported { what: String },
}

/// A service on its state.
pub struct Engine<S: Service> {
    service: S,
    state: Arc<dyn State>,
    /// Locked for writing while a batch is committed, for reading while a read pins the state.
    commits: CommitLock,
    /// `commits` is locked for longer than a commit takes: readers do not wait for it.
    replacing: AtomicBool,
    meta: Mutex<Meta>,
    /// The clock of `meta` (milliseconds) for readers, which do not wait for the batch in progress.
    clock: AtomicI64,
    /// The version of `meta` for readers: see [`Engine::version`].
    version: AtomicU64,
    /// For turns.
    time_zones: TimeZoneCache,
    /// The number of batches applied.
    batches: watch::Sender<u64>,
    awaited_rows: AwaitedRows,
    /// By queries and turns.
    rows_read: RowsRead,
    listener: Listener,
    /// See [`Engine::skip_turns`].
    skipped: OnceLock<Vec<u64>>,
    /// See [`Engine::set_shard`]. Unset while the engine owns all rows.
    ownership: OnceLock<Ownership>,
    /// Set by the test benches: a sensitive command that changes something without [`Turn::audit`](crate::Turn::audit) panics.
    pub(crate) checks_audits: AtomicBool,
}

impl<S: Service> Engine<S> {
    /// Opens the service on a state and has it rebuild its in-memory data.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn open(service: S, state: Arc<dyn State>, listener: Listener) -> Result<Self, Halt> {
        let engine = Self {
            service,
            state,
            commits: CommitLock::default(),
            replacing: AtomicBool::new(false),
            meta: Mutex::new(Meta::default()),
            clock: AtomicI64::default(),
            version: AtomicU64::default(),
            time_zones: TimeZoneCache::default(),
            batches: watch::Sender::new(0),
            awaited_rows: AwaitedRows::default(),
            rows_read: RowsRead::new(service_name::<S>()),
            listener,
            skipped: OnceLock::new(),
            ownership: OnceLock::new(),
            checks_audits: AtomicBool::new(false),
        };
        engine.reopen()?;
        Ok(engine)
    }

    /// Reads the state again after it was replaced.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn reopen(&self) -> Result<(), Halt> {
        self.replace(&mut || Ok(()))
    }

    /// Calls `replace` to replace the state, and reads it again. Reads fail with [`Halt::Replacing`] meanwhile, so that
    /// no reader sees rows of both states, or new rows with the service's memory of the old ones. The caller makes sure
    /// that nothing is applied at the same time.
    ///
    /// # Errors
    /// The error of `replace`, or that the new state cannot be read.
    pub fn replace(&self, replace: &mut dyn FnMut() -> Result<(), Fault>) -> Result<(), Halt> {
        self.replacing.store(true, Ordering::Release);
        let replaced = {
            let _commits = self.commits.write();
            replace().map_err(Halt::Store).and_then(|()| self.read_again())
        };
        self.replacing.store(false, Ordering::Release);
        self.batches.send_modify(|batches| *batches += 1);
        changes::wake(&self.awaited_rows.all());
        replaced
    }

    fn read_again(&self) -> Result<(), Halt> {
        let meta = guarded(0, || {
            let view = View::new(&*self.state, Timestamp::default());
            let meta = view.get(&META, &0).unwrap_or_default();
            check_supported::<S>(meta.version)?;
            self.time_zones.reset(view.has(&TIME_ZONE_RELEASE, &0));
            self.service.opened(&View::new(&*self.state, meta.clock));
            Ok::<_, Halt>(meta)
        })??;
        self.clock.store(meta.clock.millis(), Ordering::Release);
        self.set_version(meta.version);
        *lock(&self.meta) = meta;
        Ok(())
    }

    /// Commits a batch and passes the notes of its turns to the service. No read begins in between.
    fn commit(&self, batch: Batch, notes: Vec<S::Note>, meta: Meta) -> Result<(), Halt> {
        let waiting = self.awaited_rows.changed_by(&batch);
        let commits = self.commits.write();
        self.state.commit(batch)?;
        if !notes.is_empty() {
            guarded(0, || self.service.committed(notes))?;
        }
        self.clock.store(meta.clock.millis(), Ordering::Release);
        self.set_version(meta.version);
        drop(commits);
        changes::wake(&waiting);
        Ok(())
    }

    /// Waits for a commit, but not for the replacement of the state.
    fn exclude_commits(&self) -> Result<RwLockReadGuard<'_, ()>, Halt> {
        match self.commits.try_read() {
            Some(commits) => Ok(commits),
            None if self.replacing.load(Ordering::Acquire) => Err(Halt::Replacing),
            None => Ok(self.commits.read()),
        }
    }

    /// Sets the turns that are not run, by their ids from [`Halt::Poison`]. To be called once, before the first entry is applied,
    /// and with the same ids on all replicas.
    pub fn skip_turns(&self, ids: Vec<u64>) {
        let _ = self.skipped.set(ids);
    }

    /// Limits turns to the rows that this shard owns. To be called once, before the first entry is applied.
    pub fn set_shard(&self, shard: Shard) {
        if let Some(distribution) = S::distribution().filter(|_| shard.count > 1) {
            let _ = self.ownership.set(Ownership { shard, distribution });
        }
    }

    /// The violations of the service's invariants in `state`, and its rows that other shards own.
    fn stored_violations(&self, state: &dyn State, now: Timestamp) -> Vec<String> {
        let foreign = self.ownership.get().map(|ownership| ownership.violations(state));
        [self.service.violations(&View::new(state, now)), foreign.unwrap_or_default()].concat()
    }

    fn skipped(&self) -> &[u64] {
        self.skipped.get().map_or(&[], Vec::as_slice)
    }

    /// The service.
    pub fn service(&self) -> &S {
        &self.service
    }

    /// The state of the service.
    pub fn state(&self) -> &Arc<dyn State> {
        &self.state
    }

    /// Changes after each applied batch.
    pub fn batches(&self) -> watch::Receiver<u64> {
        self.batches.subscribe()
    }

    /// Answers a query from one consistent version of the state.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn query(
        &self,
        caller: &Principal,
        now: Timestamp,
        query: Query<S>,
    ) -> Result<Result<Answer<S>, Refusal<S>>, Halt> {
        self.read(now, |view| self.service.query(&view.counted(&self.rows_read), caller, query))
    }

    /// Checks the service's invariants and in-memory data: one line for each violation. Commits wait
    /// meanwhile: on a running replica use [`Checkpoint`]s.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn violations(&self) -> Result<Vec<String>, Halt> {
        self.between_commits(|view| {
            let in_memory = (0..).map_while(|part| self.service.memory_violations(view, part)).flatten();
            self.stored_violations(&*self.state, view.now()).into_iter().chain(in_memory).collect()
        })
    }

    /// Notices for operators about the state: one line each.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn attention(&self) -> Result<Vec<String>, Halt> {
        self.read(Timestamp::default(), |view| self.service.attention(view))
    }

    /// Reads one consistent version of the state. Commits continue meanwhile.
    ///
    /// # Errors
    /// When the state cannot be read, is replaced, or too much of it changes meanwhile.
    pub fn read<T>(&self, now: Timestamp, read: impl FnOnce(&View<'_>) -> T) -> Result<T, Halt> {
        let (state, now) = self.pin(now)?;
        let result = guarded(0, || read(&View::new(&state, now)));
        if state.is_replaced() { Err(Halt::Replacing) } else { result }
    }

    /// The present state, and the time of a reader of it.
    fn pin(&self, now: Timestamp) -> Result<(PointInTime, Timestamp), Halt> {
        let _commits = self.exclude_commits()?;
        Ok((PointInTime::new(Arc::clone(&self.state), READ_BYTES_MAX)?, self.time_of_read(now)))
    }

    /// Reads the state while commits wait: to compare it with the service's in-memory data, or to pin it at a known entry.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn between_commits<T>(&self, read: impl FnOnce(&View<'_>) -> T) -> Result<T, Halt> {
        let _commits = self.exclude_commits()?;
        let now = self.clock();
        guarded(0, || read(&View::new(&*self.state, now)))
    }

    /// At most `count_max` rows of the outbox, in order, from the one after the row `after`.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn outbox(&self, after: u64, count_max: usize) -> Result<Vec<(u64, Outgoing)>, Halt> {
        self.read(Timestamp::default(), |view| view.all_after(&OUTBOX, &after).take(count_max).collect())
    }

    /// A row of the outbox, unless it was removed or parked.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn outgoing(&self, row: u64) -> Result<Option<Outgoing>, Halt> {
        self.read(Timestamp::default(), |view| view.get(&OUTBOX, &row))
    }

    /// The number of rows in the outbox, counted up to `count_max`.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn outbox_length(&self, count_max: usize) -> Result<usize, Halt> {
        self.read(Timestamp::default(), |view| view.all(&OUTBOX).take(count_max).count())
    }

    /// The highest number that was given to an outbox row, a timer or a row of idempotency keys.
    pub fn last_row(&self) -> u64 {
        lock(&self.meta).last_row()
    }

    /// Whether effects wait until an operator releases them, since this state was restored.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn effects_are_held(&self) -> Result<bool, Halt> {
        self.read(Timestamp::default(), |view| view.get(&EFFECTS_HELD, &0).is_some())
    }

    /// At most `count_max` parked rows, in order, from the one after the row `after`.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn parked(&self, after: u64, count_max: usize) -> Result<Vec<(u64, Parked)>, Halt> {
        self.read(Timestamp::default(), |view| {
            let parked = view.all_after(&PARKED, &after).take(count_max).map(|(row, stored)| {
                let why = match stored.why {
                    ParkReason::Reported(why) => why,
                    ParkReason::Refused(refusal) => {
                        format!("report refused: {}", refusal_text::<S>(&refusal))
                    }
                    ParkReason::Dropped(why) => format!("report dropped: {why}"),
                };
                (row, Parked { outgoing: stored.outgoing, why })
            });
            parked.collect()
        })
    }

    /// When the next timer is due.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn next_timer(&self) -> Result<Option<Timestamp>, Halt> {
        self.read(Timestamp::default(), |view| view.all(&TIMERS).next().map(|((at, _), _)| at))
    }

    /// The oldest hour of which idempotency keys are stored.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn oldest_hour(&self) -> Result<Option<u32>, Halt> {
        self.read(Timestamp::default(), |view| view.all(&BUCKETS).next().map(|((hour, _), _)| hour))
    }
}

/// Whether a row of a service's state is finished: see [`Service::IS_FINISHED`].
pub fn is_finished<S: Service>(key: &[u8], value: &[u8]) -> bool {
    S::IS_FINISHED.is_some_and(|is_finished| rows::REPLIES.contains(key) || is_finished(key, value))
}

/// The name of a service, from its contract.
pub fn service_name<S: Service>() -> &'static str {
    <S::Contract as protocol::Contract>::SERVICE
}

/// Fails if this program lacks a version that the group has activated.
fn check_supported<S: Service>(active: Version) -> Result<(), Halt> {
    let supported = Version::supported::<S>();
    if supported.includes(active) {
        return Ok(());
    }
    Err(Halt::Unsupported {
        what: format!("version {active} of the group's state machine (it has version {supported})"),
    })
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Runs code that panics when the store fails or a service has a bug.
fn guarded<T>(index: u64, run: impl FnOnce() -> T) -> Result<T, Halt> {
    catch_unwind(AssertUnwindSafe(run)).map_err(|panic| {
        if let Some(halt) = panic.downcast_ref::<Halt>() {
            return halt.clone();
        }
        if let Some(fault) = panic.downcast_ref::<Fault>() {
            return Halt::Store(fault.clone());
        }
        let why = panic.downcast_ref::<String>().cloned();
        let why = why.or_else(|| panic.downcast_ref::<&str>().map(|why| (*why).to_owned()));
        Halt::Poison { index, turn: None, why: why.unwrap_or_else(|| "a panic without a message".to_owned()) }
    })
}
