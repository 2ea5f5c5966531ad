//! The contract of `events`: reports from the other services, the event feed that integrators read, their webhook endpoints,
//! and the security log.
//!
//! There is one group, as in `search`: the feed has one order, and a position in it is the id of an event.

mod delivery;
mod endpoint;
mod event;
mod event_type;
mod records;
mod security;
mod viewer;

use domain::{EventId, HotelId};
use input::{Faults, Input, List};
use protocol::{Access, ReadConsistency, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

pub use crate::reservations::{Door, StayOutline, StayProgress};
pub use delivery::*;
pub use endpoint::*;
pub use event::*;
pub use event_type::*;
pub use records::*;
pub use security::*;
pub use viewer::{Viewer, audiences, lists};

/// Callers who may read events, as far as these are theirs: see [`Viewer`].
const READERS: Access = crate::any_of!(
    RESERVATIONS_READ,
    PAYMENTS_READ,
    PROFILE,
    HOTEL_READ,
    RATES_READ,
    ROOMS_READ,
    STAYS_READ,
    INVOICES_READ,
    CLUSTER_MANAGE
);

/// The service itself: its effects, and the streams of the edges.
const SELF: Access = Access::services(&["events"]);

/// Appends changes to the feed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = Route::SINGLE,
    access = Access::services(&["payments", "reservations", "users"]),
)]
pub struct Publish {
    pub changes: Vec<Change>,
    /// The time of the change, by the clock of the sender.
    pub at: Timestamp,
    /// For the objects that do not say it themselves: whether the sender worked with a test bank.
    pub is_test: bool,
}

impl Publish {
    /// A `feed.gap` event, which every reader and every endpoint gets: the sender has lost changes, or the feed their events.
    pub fn gap(lost: protocol::LostPeriod) -> Self {
        let since = Some(lost.since).filter(|since| *since != Timestamp::default());
        let change = Change { kind: EventType::FeedGap, object: EventObject::Gap { since } };
        Self { changes: vec![change], at: lost.until, is_test: false }
    }
}

/// Lists events that the caller may see, in the order of the feed. Refuses a filter that fails [`Filter::check`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = EventList,
    route = Route::SINGLE,
    access = READERS,
    consistency = ReadConsistency::BoundedStaleness, heavy)]
pub struct ListEvents {
    /// Only events after this one; `None`: from the oldest.
    pub after: Option<EventId>,
    /// The most events.
    pub limit: u16,
    pub filter: Filter,
}

/// The subscribed events, among those that the caller may see.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, Input)]
#[input(check = Self::sort_types)]
pub struct Filter {
    /// The types of events to deliver, such as `reservation.confirmed`. Without any, all that your token can see. A type or a hotel
    /// that it can never see gets 403 with the missing scope.
    #[input(List<EventType, 0, 50>, name = "event_types", sparse)]
    pub types: Vec<EventType>,
    /// Deliver only events of this hotel.
    #[input(name = "hotel_id")]
    pub hotel: Option<HotelId>,
}

impl Filter {
    fn sort_types(&mut self, _: &mut Faults) {
        self.types.sort_unstable();
        self.types.dedup();
    }

    /// Whether a change passes the filter. A gap passes all, because the missing events may be of any type and hotel.
    pub fn matches(&self, change: &Change) -> bool {
        if change.kind == EventType::FeedGap {
            return true;
        }
        let of_type = self.types.is_empty() || self.types.contains(&change.kind);
        of_type && self.hotel.is_none_or(|hotel| change.object.hotel() == Some(hotel))
    }
}

/// Some events of the feed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct EventList {
    pub events: Vec<Event>,
    /// All events up to this position were considered.
    pub until: EventId,
    /// Whether the feed has later events, which the filter may exclude.
    pub more: bool,
}

/// Reads the caller's view of the feed, and the position of its end.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = OpenedFeed,
    route = Route::SINGLE,
    // The streams of an edge begin where the feed ends.
    access = READERS.or_services(&["events"]),
    consistency = ReadConsistency::BoundedStaleness,
)]
pub struct OpenFeed;

/// The reply to [`OpenFeed`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct OpenedFeed {
    pub viewer: Viewer,
    /// The position of the latest event.
    pub latest: EventId,
}

/// Waits for events after a position, and returns all of them, whoever may see them. Sent by edges, which serve many streams
/// from one answer.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = FollowedFeed,
    route = Route::SINGLE,
    access = SELF,
    consistency = ReadConsistency::BoundedStaleness,
)]
pub struct FollowFeed {
    pub after: EventId,
    /// The most events.
    pub limit: u16,
}

/// The reply to [`FollowFeed`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FollowedFeed {
    /// Empty if there were none until the deadline.
    pub events: Vec<Event>,
}

/// Why a request is refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refusal {
    /// Events after the requested position were removed, because they are too old.
    #[error("events after this position were removed")]
    Removed,
    #[error("there is no such webhook endpoint")]
    NoSuchEndpoint,
    /// Neither in the feed, nor visible to the endpoint's owner.
    #[error("there is no such event")]
    NoSuchEvent,
    /// Only OAuth clients have webhook endpoints.
    #[error("only OAuth clients have webhook endpoints")]
    NotAClient,
    #[error("a client can have at most {max} webhook endpoints")]
    TooManyEndpoints { max: u32 },
    /// The version is not the expected one.
    #[error("the webhook endpoint has changed")]
    Changed,
    #[error("the webhook endpoint is disabled")]
    Disabled,
    /// The caller can never see a type or the hotel of its filter. One of these scopes, for the hotel, would allow it.
    #[error("a scope is missing")]
    MissingScope { scopes: Vec<String> },
}

protocol::contract! {
    /// The service `events`.
    pub struct Events = "events";
    refusal Refusal;

    /// Commands, stored by position.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Command {
        Publish,
        CreateEndpoint,
        UpdateEndpoint,
        DeleteEndpoint,
        RotateSecret,
        SendTest,
        Redeliver,
        Delivered,
        EndAccess,
        RecordSecurityEntry,
    }

    /// Replies to commands, stored by position.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Reply { Done(()), Endpoint(Box<Endpoint>), Delivery(Delivery) }

    /// Queries.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Query {
        ListEvents,
        OpenFeed,
        FollowFeed,
        GetEndpoint,
        ListEndpoints,
        ListDeliveries,
        ListSecurityEntries,
    }

    /// Replies to queries.
    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    pub enum Answer {
        Events(EventList),
        Opened(OpenedFeed),
        Followed(FollowedFeed),
        Endpoint(Box<Endpoint>),
        Endpoints(Vec<Endpoint>),
        Deliveries(DeliveryPage),
        SecurityEntries(SecurityPage),
    }
}
