//! The trees of the store: key, value and meaning.

use contracts::events::{
    Change, Delivery, DeliveryStatus, Endpoint, Event, EventObject, EventType, RecordSecurityEntry,
    SecurityEntry, SecurityKind, Viewer,
};
use domain::{EndpointId, EventId, HotelId, SecurityEntryId, UserId};
use group::{Counter, Index, Tree};
use protocol::{Timestamp, codec};
use serde::{Deserialize, Serialize};

group::trees!(
    /// The events of the last 30 days.
    pub(crate) const EVENTS: Tree<EventId, Event> = Tree::new(32, "events").finished();
    /// The events in each of their [lists](contracts::events::lists). Not an index, because the events of one message share a row,
    /// under the last of them: that keeps holds cheap.
    pub(crate) const LISTS: Tree<(u64, EventId), Listed> = Tree::new(40, "lists of events").finished();
    /// Under key 0: where the feed begins and ends.
    pub(crate) const FEED: Tree<u8, Feed> = Tree::new(33, "feed");
    pub(crate) const ENDPOINTS: Tree<EndpointId, EndpointRow> = Tree::new(34, "webhook endpoints");
    /// Finds the endpoints that may get an event, by [`Viewer::audiences`].
    pub(crate) const AUDIENCES: Index<(u64, EndpointId)> = Index::new(
        35,
        "endpoints by audience",
        &ENDPOINTS.keys(|id, row| {
            row.viewer.audiences().into_iter().map(|audience| (audience, *id)).collect::<Vec<_>>()
        }),
    );
    /// How far each endpoint is.
    pub(crate) const READERS: Tree<EndpointId, Reader> = Tree::new(36, "positions of endpoints");
    /// The deliveries to each endpoint, until their events are removed.
    pub(crate) const DELIVERIES: Tree<(EndpointId, EventId), DeliveryRow> =
        Tree::new(37, "deliveries").finished();
    /// The deliveries to each endpoint, by the position of their status.
    pub(crate) const DELIVERIES_BY_STATUS: Index<(EndpointId, u8, EventId)> = Index::new(
        41,
        "deliveries by status",
        &DELIVERIES.keys(|(endpoint, event), row| [(*endpoint, row.delivery.status as u8, *event)]),
    )
    .finished();
    /// All pending deliveries: endpoint, key of the object, event. Of each object, only the first is attempted.
    pub(crate) const PENDING: Index<(EndpointId, u128, EventId)> = Index::new(
        38,
        "pending deliveries",
        &DELIVERIES.keys(|(endpoint, event), row| {
            (row.delivery.status == DeliveryStatus::Pending).then_some((*endpoint, row.object, *event))
        }),
    );
    /// The pending deliveries with a time for the next attempt: the first of each object.
    pub(crate) const DUE: Index<(EndpointId, Timestamp, EventId)> = Index::new(
        39,
        "deliveries by time",
        &DELIVERIES
            .keys(|(endpoint, event), row| row.delivery.next_attempt_at.map(|at| (*endpoint, at, *event))),
    );
    /// The security log.
    pub(crate) const SECURITY_ENTRIES: Tree<SecurityEntryId, SecurityEntry> =
        Tree::new(48, "security entries").finished();
    /// Entries by the position of their kind.
    pub(crate) const ENTRIES_BY_KIND: Index<(u8, SecurityEntryId)> = Index::new(
        50,
        "security entries by kind",
        &SECURITY_ENTRIES.keys(|id, entry| [(entry.action.kind as u8, *id)]),
    )
    .finished();
    /// The number of entries of each kind that has any.
    pub(crate) const ENTRY_COUNTS: Counter<u8> = Index::counter(
        51,
        "security entries, counted",
        &SECURITY_ENTRIES.entries(|_, entry| [(entry.action.kind as u8, 1_u64)]),
    );
    /// Entries by the hash of their actor's id, and by the hash of their account's id.
    pub(crate) const ENTRIES_BY_PARTY: Index<(u128, SecurityEntryId)> = Index::new(
        52,
        "security entries by party",
        &SECURITY_ENTRIES
            .keys(|id, entry| parties(&entry.action).map(|party| (party, *id)).collect::<Vec<_>>()),
    )
    .finished();
    /// The entries that name a hotel.
    pub(crate) const ENTRIES_BY_HOTEL: Index<(HotelId, SecurityEntryId)> = Index::new(
        60,
        "security entries by hotel",
        &SECURITY_ENTRIES.keys(|id, entry| Some((entry.action.hotel?, *id))),
    )
    .finished();
    /// The entries that count repeats, by [`repeat_key`]. The id in the key is inverted, so that the latest entry comes first.
    pub(crate) const LATEST_REPEATS: Index<(u8, UserId, u128), SecurityEntryId> = Index::new(
        53,
        "latest failures",
        &SECURITY_ENTRIES
            .entries(|id, entry| repeat_key(&entry.action).map(|(kind, user)| ((kind, user, !id.0), *id))),
    );
    /// Under key 0: the id of the latest entry of the security log. Not an index, because it stays when that entry is removed.
    pub(crate) const LATEST_SECURITY_ENTRY: Tree<u8, SecurityEntryId> =
        Tree::new(49, "latest security entry");
);

/// The kind and the account, if repeats of the action share an entry. Addresses without an account share the id 0.
pub(crate) fn repeat_key(action: &RecordSecurityEntry) -> Option<(u8, UserId)> {
    let account = match action.kind {
        SecurityKind::SignInFailed | SecurityKind::SecondFactorFailed => action.user.unwrap_or(UserId(0)),
        SecurityKind::ManyMailsSent => action.actor.as_deref()?.parse().ok()?,
        _ => return None,
    };
    Some((action.kind as u8, account))
}

/// The hashes in [`ENTRIES_BY_PARTY`].
fn parties(action: &RecordSecurityEntry) -> impl Iterator<Item = u128> {
    let user = action.user.map(|user| party_key(&user.to_string()));
    action.actor.as_deref().map(party_key).into_iter().chain(user)
}

/// The hash of an actor's or an account's id.
pub(crate) fn party_key(id: &str) -> u128 {
    codec::hash128(&[b"party", id.as_bytes()])
}

/// See [`LISTS`]. Each event, oldest first, with its distance from the id in the key: events 7 and 9 are 2 and 0 under the key 9.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Listed(pub Vec<(u32, EventType)>);

impl Listed {
    /// The events of the row whose key has `last`.
    pub fn events(self, last: EventId) -> impl Iterator<Item = (EventId, EventType)> {
        self.0.into_iter().map(move |(distance, kind)| (EventId(last.0 - u128::from(distance)), kind))
    }
}

/// See [`FEED`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Feed {
    /// The latest event.
    pub latest: EventId,
    /// The latest event that was removed.
    pub removed: EventId,
    /// Whether [`crate::Timer::RemoveOld`] is set.
    pub removing: bool,
    /// The latest `feed.gap` event.
    pub gap: Option<EventId>,
}

impl Default for Feed {
    fn default() -> Self {
        Self { latest: EventId::START, removed: EventId::START, removing: false, gap: None }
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

impl EndpointRow {
    /// Whether its client may see a change, and has subscribed to it.
    pub fn wants(&self, change: &Change) -> bool {
        self.viewer.may_see(&change.object) && self.endpoint.filter.matches(change)
    }

    /// Whether an event may be delivered to it: its client may see it now, or it is the endpoint's test.
    pub fn may_get(&self, event: &Event) -> bool {
        let object = &event.change.object;
        self.viewer.may_see(object) || *object == EventObject::Endpoint(self.endpoint.id)
    }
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

impl DeliveryRow {
    /// A delivery that has had no attempt.
    pub fn new(event: EventId, kind: EventType, object: u128, requested_at: Timestamp) -> Self {
        let delivery = Delivery {
            event,
            kind,
            status: DeliveryStatus::Pending,
            attempts: Vec::new(),
            attempted: 0,
            next_attempt_at: None,
            requested_at,
        };
        Self { delivery, object }
    }
}

/// The limits of the service.
pub mod limits {
    /// How long events are kept, in seconds.
    pub const EVENT_SECS: i64 = 30 * 86_400;
    /// The shortest pause between two removals of old events, in seconds.
    pub const REMOVE_PAUSE_SECS: i64 = 600;
    /// The most rows of one kind that a turn removes.
    pub const REMOVED_MAX: usize = 1000;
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
    /// For how long further failed sign-ins or mails of an account are counted in the entry of the first, in seconds.
    pub const SHARED_ENTRY_SECS: i64 = 600;
}
