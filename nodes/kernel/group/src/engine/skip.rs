//! Skipping turns that panic.
//!
//! A committed entry whose turn panics stops every replica, so the decision to skip it cannot go through the log. Instead each
//! replica is given the ids of the turns to skip, and does not run them. An id follows from the log alone: the entry's index and
//! content, and the turn's position within it. Other turns of the same entry, such as further timers, run as usual.

use protocol::codec;

use super::LogEntry;

/// The turns of the entry that is being applied.
#[derive(Debug, Default)]
pub(super) struct Turns {
    /// The turns that were begun.
    begun: u32,
    /// The last one has not ended. After a panic: it was the cause.
    running: bool,
    /// The entry's digest. Computed only in groups that skip any turn.
    digest: Option<u128>,
}

impl Turns {
    pub fn of(entry: &LogEntry<'_>, skipped: &[u64]) -> Self {
        Self { digest: (!skipped.is_empty()).then(|| digest(entry)), ..Self::default() }
    }

    /// Begins the next turn. Returns `false` if it is skipped.
    pub fn begin(&mut self, skipped: &[u64]) -> bool {
        self.begun += 1;
        self.running = self.digest.is_none_or(|digest| !skipped.contains(&id(digest, self.begun)));
        self.running
    }

    pub fn end(&mut self) {
        self.running = false;
    }

    /// The id of the turn that has panicked. `None` if the panic was outside a turn.
    pub fn interrupted(&self, entry: &LogEntry<'_>) -> Option<u64> {
        self.running.then(|| id(digest(entry), self.begun))
    }
}

fn digest(entry: &LogEntry<'_>) -> u128 {
    codec::hash128(&[&entry.index.to_be_bytes(), entry.payload])
}

fn id(digest: u128, nth: u32) -> u64 {
    codec::hash128(&[&digest.to_be_bytes(), &nth.to_be_bytes()]) as u64
}
