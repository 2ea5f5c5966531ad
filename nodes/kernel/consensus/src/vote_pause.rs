//! Leases across restarts.
//!
//! With each message that a voter accepts from the leader, it grants a lease: until the lease has expired, it votes for
//! no other replica. Leases are not stored. A replica that may have granted one before it was restarted therefore
//! neither votes nor starts an election for one lease after its start. Otherwise it could replace a leader that is in
//! contact with a majority.

use std::time::{Duration, Instant};

/// The time after a start during which a replica takes no part in elections.
#[derive(Debug, Clone, Copy)]
pub(crate) struct VotePause(Option<Instant>);

impl VotePause {
    /// For a replica that has never voted nor followed a leader.
    pub(crate) const NONE: Self = Self(None);

    /// Begins now.
    pub(crate) fn begin(lease: Duration) -> Self {
        Self(Some(Instant::now() + lease))
    }

    pub(crate) fn is_over(&self) -> bool {
        self.0.is_none_or(|until| Instant::now() >= until)
    }

    /// When the replica may start elections: a random part of `spread` after the end of the pause, so that replicas
    /// that were started at the same time do not split the votes.
    pub(crate) fn elections_from(&self, spread: Duration) -> Option<Instant> {
        self.0.map(|until| until + spread.mul_f64(rand::random()))
    }
}
