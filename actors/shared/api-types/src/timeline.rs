//! Timelines of resources.

use domain::StayId;
use poem_openapi::Object;
use protocol::Timestamp;

use crate::Id;

/// An event in the history of a resource.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson)]
pub struct TimelineEntry {
    /// The time of the event.
    pub at: edge::Instant,
    /// The kind of event, such as `held`, `confirmed` or `cancelled`.
    pub what: String,
    /// Of a reservation: the room, if it happened to one of several.
    #[oai(skip_serializing_if_is_none)]
    pub stay_id: Option<Id<StayId>>,
}

impl TimelineEntry {
    /// An event at an instant.
    pub fn new(at: Timestamp, what: impl Into<String>) -> Self {
        Self { at: at.into(), what: what.into(), stay_id: None }
    }
}
