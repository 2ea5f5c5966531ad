//! Quiet groups send no heartbeats, like TiKV's hibernated regions. The liveness of their nodes replaces the heartbeats.
//!
//! A leader that has had no calls for a while asks its followers to hibernate, and does so itself if all agree. A replica wakes with
//! the next call or message, or when its node no longer [confirms](crate::Replica::confirm_members) the replicas that it depends on.
//!
//! Only availability depends on this. Writes and read barriers still need a majority. A follower that is awake while its leader
//! hibernates asks for votes, and that wakes the others.

use std::sync::atomic::{AtomicBool, AtomicU8, Ordering};
use std::time::Duration;

use tokio::sync::Notify;

use crate::last_contact::LastContact;

/// There was a call or a message since the last heartbeat.
const ACTIVE: u8 = 0;
const QUIET: u8 = 1;
const HIBERNATING: u8 = 2;

/// Whether a replica hibernates.
#[derive(Debug, Default)]
pub(crate) struct Hibernation {
    phase: AtomicU8,
    woken: Notify,
    /// The result of the node's last check of the members.
    is_confirmed: AtomicBool,
    /// The last confirmation while hibernating. It counts as a heartbeat.
    contact: LastContact,
    /// The leader has hibernated. openraft refuses proposals until a majority has answered again.
    pub lacks_lease: AtomicBool,
}

impl Hibernation {
    pub fn is_hibernating(&self) -> bool {
        self.phase.load(Ordering::SeqCst) == HIBERNATING
    }

    /// Records a call or a message.
    pub fn wake(&self) {
        if self.phase.swap(ACTIVE, Ordering::SeqCst) == HIBERNATING {
            self.woken.notify_one();
        }
    }

    /// Returns when the replica is awake.
    pub async fn woken(&self) {
        while self.is_hibernating() {
            self.woken.notified().await;
        }
    }

    /// Whether nothing has happened since the last call of this, and the members are confirmed.
    pub fn was_quiet(&self) -> bool {
        !self.change(ACTIVE, QUIET) && self.is_confirmed.load(Ordering::SeqCst)
    }

    /// Hibernates as the leader, unless something has happened since [`Self::was_quiet`].
    pub fn begin_as_leader(&self) -> bool {
        // First, so that the call which wakes the leader finds it.
        self.lacks_lease.store(true, Ordering::SeqCst);
        self.contact.record();
        self.change(QUIET, HIBERNATING)
    }

    /// Hibernates as a follower, if the leader is confirmed.
    pub fn begin_as_follower(&self) -> bool {
        let is_confirmed = self.is_confirmed.load(Ordering::SeqCst);
        if is_confirmed {
            self.contact.record();
            self.phase.store(HIBERNATING, Ordering::SeqCst);
        }
        is_confirmed
    }

    /// Records the result of the node's check of the members.
    pub fn confirm(&self, is_confirmed: bool) {
        self.is_confirmed.store(is_confirmed, Ordering::SeqCst);
        if !is_confirmed {
            self.contact.clear();
            self.wake();
        } else if self.is_hibernating() {
            self.contact.record();
        }
    }

    /// Whether the replica hibernated with confirmed members at most `silence_max` ago.
    pub fn had_contact_within(&self, silence_max: Duration) -> bool {
        self.contact.within(silence_max)
    }

    fn change(&self, from: u8, to: u8) -> bool {
        self.phase.compare_exchange(from, to, Ordering::SeqCst, Ordering::SeqCst).is_ok()
    }
}
