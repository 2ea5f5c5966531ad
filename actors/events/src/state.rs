//! The trees of the store: key, value and meaning.

use contracts::events::{Delivery, Endpoint, Event, SecurityEntry, Viewer};
use domain::{EndpointId, EventId, SecurityEntryId, UserId};
use group::Tree;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

/// The events of the last 30 days.
pub(crate) const EVENTS: Tree<EventId, Event> = Tree::new(32, "events");

/// Under key 0: where the feed begins and ends.
pub(crate) const FEED: Tree<u8, Feed> = Tree::new(33, "feed");

pub(crate) const ENDPOINTS: Tree<EndpointId, EndpointRow> = Tree::new(34, "webhook endpoints");

/// Finds the endpoints that may get an event, by [`Viewer::audiences`].
pub(crate) const AUDIENCES: Tree<(u64, EndpointId), ()> = Tree::new(35, "endpoints by audience");

/// How far each endpoint is.
pub(crate) const READERS: Tree<EndpointId, Reader> = Tree::new(36, "positions of endpoints");

/// The deliveries to each endpoint, until their events are removed.
pub(crate) const DELIVERIES: Tree<(EndpointId, EventId), DeliveryRow> = Tree::new(37, "deliveries");

/// All pending deliveries: endpoint, key of the object, event. Of each object, only the first is attempted.
pub(crate) const PENDING: Tree<(EndpointId, u128, EventId), ()> = Tree::new(38, "pending deliveries");

/// The pending deliveries with a time for the next attempt: the first of each object.
pub(crate) const DUE: Tree<(EndpointId, Timestamp, EventId), ()> = Tree::new(39, "deliveries by time");

/// The security log.
pub(crate) const SECURITY_ENTRIES: Tree<SecurityEntryId, SecurityEntry> = Tree::new(48, "security entries");

/// Under key 0: the id of the latest entry of the security log.
pub(crate) const LATEST_SECURITY_ENTRY: Tree<u8, SecurityEntryId> = Tree::new(49, "latest security entry");

/// Entries by the position of their kind.
pub(crate) const ENTRIES_BY_KIND: Tree<(u8, SecurityEntryId), ()> = Tree::new(50, "security entries by kind");

/// The number of entries of each kind that has any.
pub(crate) const ENTRY_COUNTS: Tree<u8, u32> = Tree::new(51, "security entries, counted");

/// Entries by the hash of their actor's id, and by the hash of their account's id.
pub(crate) const ENTRIES_BY_PARTY: Tree<(u128, SecurityEntryId), ()> =
    Tree::new(52, "security entries by party");

/// The latest entry about failures, by kind and account. Addresses without an account share the id 0.
pub(crate) const LATEST_FAILURES: Tree<(u8, UserId), SecurityEntryId> = Tree::new(53, "latest failures");

/// See [`FEED`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Feed {
    /// The latest event.
    pub latest: EventId,
    /// The latest event that was removed.
    pub removed: EventId,
    /// Whether [`crate::Timer::RemoveOld`] is set.
    pub removing: bool,
}

impl Default for Feed {
    fn default() -> Self {
        Self { latest: EventId::START, removed: EventId::START, removing: false }
    }
}

impl Feed {
    /// The id of the next event. Ids contain the time, so that they grow also if the state was set back to a backup.
    pub fn next(&mut self, now: Timestamp) -> EventId {
        self.latest = EventId(self.latest.0 + 1).max(EventId::first_at(now));
        self.latest
    }
}

/// See [`ENDPOINTS`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct EndpointRow {
    /// The events that its OAuth client may see, since the endpoint was created.
    pub viewer: Viewer,
    pub endpoint: Endpoint,
}

/// See [`READERS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Reader {
    /// Events up to this one have a delivery, or are not wanted.
    pub until: EventId,
    pub state: ReaderState,
    /// An event that the endpoint wants was published while an effect was in progress.
    pub published: bool,
    /// For when the next [`crate::Timer::Retry`] is set.
    pub timer: Option<Timestamp>,
    /// Since when all deliveries have failed.
    pub failing_since: Option<Timestamp>,
}

/// The condition that an endpoint is waiting for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ReaderState {
    /// It has all events that it wants: the next one starts a round.
    Idle,
    /// An effect is in the outbox.
    Working,
    /// It is disabled, or too many deliveries are pending: the events since `until` are still to be read.
    Waiting,
}

/// See [`DELIVERIES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DeliveryRow {
    pub delivery: Delivery,
    /// The key of the object.
    pub object: u128,
}

/// The limits of the service.
pub mod limits {
    /// How long events are kept, in seconds.
    pub const EVENT_SECS: i64 = 30 * 86_400;
    /// The shortest pause between two removals of old events, in seconds.
    pub const REMOVE_PAUSE_SECS: i64 = 600;
    /// The most rows of one kind that a turn removes.
    pub const REMOVED_MAX: usize = 1000;
    /// The most rows that are read for one page of a list.
    pub const ROWS_SCANNED_MAX: usize = 10_000;
    /// The most endpoints of an OAuth client.
    pub const ENDPOINTS_MAX: usize = 16;
    /// How long a delivery is attempted, in seconds. An endpoint without any success for as long is disabled.
    pub const DELIVER_SECS: i64 = 3 * 86_400;
    /// The pause after the first failure, in seconds. It triples each time.
    pub const RETRY_SECS: i64 = 10;
    /// The longest pause between two attempts, in seconds.
    pub const RETRY_SECS_MAX: i64 = 8 * 3600;
    /// The most attempts that a delivery lists.
    pub const ATTEMPTS_KEPT: usize = 20;
    /// How long the previous key of signatures is valid, in seconds.
    pub const PREVIOUS_KEY_SECS: i64 = 86_400;
    /// The most objects with a failed delivery: the endpoint gets no new events until some have succeeded.
    pub const FAILING_MAX: usize = 100;
    /// The same for all pending deliveries.
    pub const PENDING_MAX: usize = 2000;
    /// The most events of one round of deliveries.
    pub const ROUND_EVENTS_MAX: usize = 200;
    /// The most events of one object in a round.
    pub const ROUND_OBJECT_MAX: usize = 20;
    /// The most rows of the feed that are read for a round.
    pub const ROUND_ROWS_MAX: usize = 500;
    /// How long entries of the security log are kept, in seconds.
    pub const SECURITY_ENTRY_SECS: i64 = 365 * 86_400;
    /// The most entries of one kind in the security log. Unit tests reach a smaller limit.
    pub const SECURITY_ENTRIES_MAX: u32 = if cfg!(test) { 20 } else { 100_000 };
    /// For how long further failed sign-ins of an account are counted in the entry of the first, in seconds.
    pub const SHARED_FAILURE_SECS: i64 = 600;
}

/// Events and the entries of the security log are only ever removed.
pub(crate) fn is_finished(key: &[u8], _value: &[u8]) -> bool {
    EVENTS.contains(key)
        || DELIVERIES.contains(key)
        || SECURITY_ENTRIES.contains(key)
        || ENTRIES_BY_KIND.contains(key)
        || ENTRIES_BY_PARTY.contains(key)
}
