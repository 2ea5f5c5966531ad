//! The clocks and the entropy of the simulated machines. The binary answers the C library's `clock_gettime` and `getrandom` from here,
//! so that the product and its libraries need no seam for them. They belong to the process, which therefore runs one seed. Other threads,
//! those of the real store, keep the clocks and the entropy of the host.

use std::cell::Cell;
use std::sync::Mutex;
use std::sync::atomic::{AtomicI64, Ordering::Relaxed};

use protocol::Timestamp;

use crate::rng::Rng;

/// A day in November.
pub const START: Timestamp = Timestamp(1_795_435_200_000);

thread_local! {
    static IS_SIMULATED: Cell<bool> = const { Cell::new(false) };
}

static ELAPSED_MILLIS: AtomicI64 = AtomicI64::new(0);
/// The error of the wall clock of the machine that runs now.
static SKEW_MILLIS: AtomicI64 = AtomicI64::new(0);
static ENTROPY: Mutex<Rng> = Mutex::new(Rng::new(0));

/// From now on time passes only by [`advance`].
pub fn begin(seed: u64) {
    *ENTROPY.lock().expect("no panic inside") = Rng::new(!seed);
    IS_SIMULATED.set(true);
}

/// Whether a run has begun on this thread.
pub fn is_simulated() -> bool {
    IS_SIMULATED.get()
}

/// Milliseconds since the run began.
pub fn elapsed() -> i64 {
    ELAPSED_MILLIS.load(Relaxed)
}

/// The true time.
pub fn now() -> Timestamp {
    Timestamp(START.0 + elapsed())
}

/// The wall clock of the machine that runs now.
pub fn wall_clock() -> Timestamp {
    Timestamp(now().0 + SKEW_MILLIS.load(Relaxed))
}

/// Fills `bytes` from the seed.
pub fn fill(bytes: &mut [u8]) {
    let mut rng = ENTROPY.lock().expect("no panic inside");
    for chunk in bytes.chunks_mut(8) {
        chunk.copy_from_slice(&rng.next().to_le_bytes()[..chunk.len()]);
    }
}

pub(crate) fn advance(millis: i64) {
    ELAPSED_MILLIS.fetch_add(millis, Relaxed);
}

/// Runs `run` on a machine whose wall clock is `millis` ahead.
pub(crate) fn with_skew<T>(millis: i64, run: impl FnOnce() -> T) -> T {
    let before = SKEW_MILLIS.swap(millis, Relaxed);
    let result = run();
    SKEW_MILLIS.store(before, Relaxed);
    result
}
