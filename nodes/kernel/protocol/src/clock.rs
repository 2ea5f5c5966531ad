//! The time of this process. It follows the machine's wall clock, and checks it: a wall clock that jumps, or that differs from
//! those of the other nodes, is not followed until it is confirmed.
//!
//! - Between two readings, time passes as the monotonic clock says, time in suspension included. Small differences are slewed.
//! - In a cluster the majority of the clocks decides, this node's own among them ([`compare`]). A node whose wall clock is wrong
//!   continues with the time of the others.
//! - Without other nodes, a jump of a few minutes is followed once it has lasted for a minute.
//! - At the start, the wall clock is compared with the time at which the process last ran ([`start`]). A gap of up to 24 hours is
//!   trusted, unless another clock shows an earlier time.
//! - After a larger jump or gap, the time is uncertain ([`is_uncertain`]). It continues from the last known time, so it may be
//!   behind, but is never ahead. The doubt ends when the wall clock is corrected, when another clock agrees with either time
//!   ([`witness`], [`compare`]), or when a person confirms the wall clock ([`confirm`]).
//!
//! Invariant: an uncertain wall clock changes nothing that is stored, signed or due.

mod decision;

use std::cell::Cell;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use serde::{Deserialize, Serialize};

use crate::Timestamp;
use decision::{Clock, Reading};

/// The wall clock is read at most once in this time.
const CHECK_EVERY_MILLIS: i64 = 250;

/// Two clocks that are read within this time are read at one moment.
const READING_MILLIS_MAX: i64 = 5;
/// How often they are read to achieve that.
const READINGS_MAX: u32 = 10;

/// A node's announcement of its machine's clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Announcement {
    /// The wall clock.
    pub wall_clock: Timestamp,
    /// Its status on this node.
    pub trust: Trust,
    /// The time that the node uses.
    pub time: Timestamp,
    /// The same for all processes of one machine. 0 if it is not known.
    pub machine: u128,
}

/// The status of a node's wall clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Trust {
    /// Nothing: the process has just started.
    Unknown,
    /// A majority of nodes has agreed with it.
    Confirmed,
    /// It contradicts the other nodes or the monotonic clock, and is no evidence for others. Nodes on one machine jump together.
    Doubted,
    /// It is far from the time of the last run, and is evidence only for nodes on other machines.
    Unconfirmed,
}

/// The source of this process's time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Basis {
    /// The machine's wall clock.
    WallClock,
    /// The clocks of the other nodes, which the wall clock contradicts.
    OtherNodes,
    /// The time before the wall clock jumped, and the monotonic clock since then.
    BeforeJump,
    /// The time at which the process ran last, and the monotonic clock since its start: the wall clock was far from it.
    LastRun,
    /// The clock of a [`witness`], which the wall clock contradicts.
    Witness,
}

/// The state of this process's clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Status {
    /// The source of the time.
    pub basis: Basis,
    /// How far the wall clock is ahead of the time, in milliseconds; negative when it is behind.
    pub wall_clock_ahead_millis: i64,
    /// Whether it is unknown which of the two is right, so that nothing should be decided by the time.
    pub uncertain: bool,
}

/// The clock of a process.
pub struct ProcessClock {
    begun: Instant,
    /// Time in suspension since `begun`, in milliseconds: the monotonic clock stands still then.
    suspended: AtomicI64,
    /// The time minus the elapsed time, in milliseconds.
    offset: AtomicI64,
    /// The elapsed time at the last check.
    checked: AtomicI64,
    uncertain: AtomicBool,
    uptime_at_begin: Option<i64>,
    machine: u128,
    clock: Mutex<Clock>,
}

static PROCESS: LazyLock<ProcessClock> = LazyLock::new(|| ProcessClock::new(uptime(), machine()));

thread_local! {
    /// See [`ProcessClock::enter`].
    static ENTERED: Cell<Option<&'static ProcessClock>> = const { Cell::new(None) };
}

fn process() -> &'static ProcessClock {
    ENTERED.get().unwrap_or_else(|| &PROCESS)
}

/// How far a clock may be off the majority by default.
pub const OFFSET_MAX: Duration = Duration::from_secs(2);

/// The time of this process.
pub(crate) fn now() -> Timestamp {
    let elapsed = process().elapsed();
    if elapsed - process().checked.load(Ordering::Relaxed) >= CHECK_EVERY_MILLIS
        // Whoever holds the lock is checking.
        && let Ok(mut clock) = process().clock.try_lock()
    {
        return process().check(&mut clock, Clock::observe);
    }
    Timestamp(elapsed + process().offset.load(Ordering::Relaxed))
}

/// Compares the wall clock with the time at which the process last ran, and sets how far a clock may be off the majority.
/// To be called before anything is opened.
pub fn start(last_run: Option<Timestamp>, offset_max: Duration) {
    process().check(&mut process().clock(), |clock, reading| {
        *clock = Clock::start(reading, last_run, offset_max, process().machine);
    });
}

/// This node's announcement to others.
pub fn announcement() -> Announcement {
    let mut clock = process().clock();
    process().check(&mut clock, Clock::observe);
    clock.announcement()
}

/// Takes the clock of another node into account. `round_trip` is the time that the question for it took.
pub fn compare(node: &str, announced: Announcement, round_trip: Duration) {
    process().check(&mut process().clock(), |clock, reading| {
        clock.compare(node, announced, round_trip, reading);
    });
}

/// An operator states that the wall clock is right. Returns whether it is followed from now on: not if the majority of the nodes
/// contradicts it.
pub fn confirm() -> bool {
    let mut followed = false;
    process().check(&mut process().clock(), |clock, reading| followed = clock.confirm(reading));
    followed
}

/// Takes the present time of an independent clock into account. It decides while the time is uncertain, and at a start whose
/// wall clock is ahead of it.
pub fn witness(time: Timestamp) {
    process().check(&mut process().clock(), |clock, reading| clock.witness(time, reading));
}

/// Takes into account that `time` has passed already, because it is stored. The record of the last run can be a minute old, and a
/// token that a group issues after its last turn would not be valid yet by that record.
pub fn has_passed(time: Timestamp) {
    if is_uncertain() {
        process().check(&mut process().clock(), |clock, reading| clock.has_passed(time, reading));
    }
}

/// The wall clock's time while it waits for a confirmation.
pub fn doubtful_time() -> Option<Timestamp> {
    status().uncertain.then(|| Timestamp(wall_clock()))
}

/// The state of this process's clock.
pub fn status() -> Status {
    let mut clock = process().clock();
    process().check(&mut clock, Clock::observe);
    clock.status()
}

/// [`Status::uncertain`], for each call.
pub fn is_uncertain() -> bool {
    process().uncertain.load(Ordering::Relaxed)
}

/// The wall clock of the machine as it is, in milliseconds since 1970. For comparisons with it only.
pub fn wall_clock() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since.as_millis()).unwrap_or(i64::MAX)
}

impl ProcessClock {
    /// The clock of a simulated process, which is never suspended. It is never freed. See [`Announcement::machine`].
    pub fn simulated(machine: u128) -> &'static Self {
        Box::leak(Box::new(Self::new(None, machine)))
    }

    /// Makes this the process's clock while `run` runs on this thread.
    pub fn enter<T>(&'static self, run: impl FnOnce() -> T) -> T {
        let before = ENTERED.replace(Some(self));
        let result = run();
        ENTERED.set(before);
        result
    }

    fn new(uptime_at_begin: Option<i64>, machine: u128) -> Self {
        let wall = wall_clock();
        Self {
            begun: Instant::now(),
            suspended: AtomicI64::new(0),
            offset: AtomicI64::new(wall),
            checked: AtomicI64::new(0),
            uncertain: AtomicBool::new(false),
            uptime_at_begin,
            machine,
            clock: Mutex::new(Clock::start(Reading { elapsed: 0, wall }, None, OFFSET_MAX, machine)),
        }
    }

    fn elapsed(&self) -> i64 {
        let running = i64::try_from(self.begun.elapsed().as_millis()).unwrap_or(i64::MAX);
        running.saturating_add(self.suspended.load(Ordering::Relaxed))
    }

    /// Reads both clocks at one moment. On a busy machine a thread may wait for long between two readings, which would look
    /// like a jump.
    fn read(&self) -> Reading {
        let mut before = self.elapsed();
        let mut attempts = 0;
        loop {
            let wall = wall_clock();
            let after = self.elapsed();
            attempts += 1;
            if after - before <= READING_MILLIS_MAX || attempts == READINGS_MAX {
                return Reading { elapsed: before + (after - before) / 2, wall };
            }
            before = after;
        }
    }

    fn clock(&self) -> MutexGuard<'_, Clock> {
        self.clock.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Reads the machine's clocks, changes the clock, and publishes the result.
    fn check(&self, clock: &mut Clock, change: impl FnOnce(&mut Clock, Reading)) -> Timestamp {
        if let Some(begin) = self.uptime_at_begin
            && let Some(now) = uptime()
        {
            let running = i64::try_from(self.begun.elapsed().as_millis()).unwrap_or(i64::MAX);
            let suspended = now - begin - running;
            // Smaller differences come from the resolution of the uptime.
            if suspended - self.suspended.load(Ordering::Relaxed) > 100 {
                self.suspended.store(suspended, Ordering::Relaxed);
            }
        }
        let reading = self.read();
        change(clock, reading);
        self.checked.store(reading.elapsed, Ordering::Relaxed);
        self.offset.store(clock.offset(), Ordering::Relaxed);
        self.uncertain.store(clock.status().uncertain, Ordering::Relaxed);
        Timestamp(reading.elapsed + clock.offset())
    }
}

/// Identifies the running kernel, whose clock all its processes and containers share.
fn machine() -> u128 {
    let id = std::fs::read("/proc/sys/kernel/random/boot_id");
    id.map_or(0, |id| crate::codec::hash128(&[id.as_slice()]))
}

/// Milliseconds since the machine was booted, time in suspension included. `None` where the system does not say.
fn uptime() -> Option<i64> {
    let text = std::fs::read_to_string("/proc/uptime").ok()?;
    let (secs, hundredths) = text.split_whitespace().next()?.split_once('.')?;
    Some(secs.parse::<i64>().ok()? * 1000 + hundredths.parse::<i64>().ok()? * 10)
}
