//! Replies to commands without an idempotency key. Only the kernel's client repeats such a command, for up to [`REPEATED_MAX`]. Its
//! reply is therefore stored for minutes, whereas the reply to a command with a key is stored for a day.
//!
//! The id of such a command begins with the time when it was generated (see [`Attempt::first`](crate::client::Attempt::first)), so
//! the oldest replies are the first rows of the tree.

use protocol::Timestamp;
use store::State;

use super::batch::PendingBatch;
use super::rows::RECENT_REPLIES;
use super::{EngineCore, Halt};
use crate::client::REPEATED_MAX;

/// The digest of commands without a key.
const NO_DIGEST: u64 = 0;
/// How far the time in an id may be from that of the entry. With another one, the reply is stored as if there were a key.
const DIFFERENCE_MAX_MILLIS: u64 = 60_000;
/// How old the id of a command is when its reply is removed: so that the reply was stored for twice as long as commands are repeated.
const KEPT_SECS: i64 = 2 * REPEATED_MAX.as_secs() as i64 + DIFFERENCE_MAX_MILLIS as i64 / 1000;

/// The time at the beginning of an id, in milliseconds since 1970.
fn millis(id: u128) -> u64 {
    (id >> 80) as u64
}

/// Whether the reply to a command is stored for minutes only.
pub(super) fn is_recent(id: u128, digest: u64, now: Timestamp) -> bool {
    digest == NO_DIGEST && millis(id).abs_diff(now.millis().unsigned_abs()) <= DIFFERENCE_MAX_MILLIS
}

/// Whether the reply to a command may be among the recent ones.
pub(super) fn may_be_recent(digest: u64) -> bool {
    digest == NO_DIGEST
}

impl PendingBatch {
    /// Removes at most `rows_max` replies to commands whose ids are of before `before`. Returns whether there may be more.
    pub fn forget_recent(&mut self, state: &dyn State, before: Timestamp, rows_max: u16) -> bool {
        let limit = usize::from(rows_max);
        let mut old = self.reader(state).first_keys(&RECENT_REPLIES, limit);
        old.retain(|id| millis(*id) < before.millis().unsigned_abs());
        for id in &old {
            self.overlay.insert(RECENT_REPLIES.key(id), None);
        }
        old.len() == limit
    }

    /// After the clock was set back: removes the replies to commands of later times, which would stay until then.
    pub fn forget_later(&mut self, state: &dyn State, now: Timestamp) {
        let ids = self.reader(state).first_keys(&RECENT_REPLIES, usize::MAX);
        for id in ids.into_iter().filter(|id| millis(*id) > now.millis().unsigned_abs()) {
            self.overlay.insert(RECENT_REPLIES.key(&id), None);
        }
    }
}

impl EngineCore {
    /// Before which time the ids of commands have to be, so that their replies can be removed at `now`. `None` if there are no such
    /// replies.
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn expired_before(&self, now: Timestamp) -> Result<Option<Timestamp>, Halt> {
        let before = now.plus_secs(-KEPT_SECS);
        let oldest = self.read(Timestamp::default(), |view| view.first_key(&RECENT_REPLIES))?;
        Ok(oldest.filter(|id| millis(*id) < before.millis().unsigned_abs()).map(|_| before))
    }
}
