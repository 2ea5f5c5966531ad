//! `GET /v1/events`: the feed as pages, or as server-sent events.

use std::collections::BTreeSet;
use std::sync::Arc;

use contracts::events::{EventType, Filter, ListEvents};
use domain::EventId;
use edge::{ApiError, Cursor, Limit, ShutdownSignal, SignedIn};
use futures::stream::{BoxStream, StreamExt};
use poem::http::header;
use poem::{Body, IntoResponse, Request, Response};
use poem_openapi::param::{Header, Query};
use poem_openapi::registry::{MetaMediaType, MetaResponses, MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::Type;
use poem_openapi::{ApiResponse, Object, OpenApi};
use tokio::sync::Semaphore;

use super::follower::Follower;
use super::stream::{self, Subscription};
use super::{EVENT_READERS, Shared, Tag};
use crate::event::Event;

/// The largest number of concurrent streams on a node.
const STREAMS_MAX: usize = 2000;
const EVENT_STREAM: &str = "text/event-stream";

/// The operation.
pub(super) struct Api {
    shared: Shared,
    follower: Arc<Follower>,
    places: Arc<Semaphore>,
}

impl Api {
    pub fn new(shared: Shared, follower: Follower) -> Self {
        Self { shared, follower: Arc::new(follower), places: Arc::new(Semaphore::new(STREAMS_MAX)) }
    }
}

/// A page of the feed.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct EventPage {
    /// The events, oldest first.
    #[oai(validator(max_items = 100))]
    pub items: Vec<Event>,
    /// The cursor of the next page; null after the last page.
    #[oai(nullable)]
    pub next_cursor: Option<String>,
    /// Everything up to this event was considered. Pass it as `after` to continue later.
    pub last_event_id: String,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Events")]
impl Api {
    /// List events
    ///
    /// Events about the objects that you may see, oldest first and without gaps, for 30 days: your reservations with their folios,
    /// invoices and payments, your account, and the objects of your hotels that your scopes read. Events of one object are in the order
    /// in which they happened. `types` or a `hotel_id` that your token can never see get 403 with the missing scope.
    ///
    /// To follow the feed, read pages until `next_cursor` is null, then ask again with `after` set to the `last_event_id` that
    /// you got. Or send `Accept: text/event-stream`: new events are then sent as they happen (server-sent events), beginning
    /// after `Last-Event-ID` or `after`, or now. The stream ends when the access token expires: connect again with a new token
    /// and `Last-Event-ID`, and you miss nothing.
    #[oai(path = "/events", method = "get", operation_id = "listEvents")]
    #[allow(clippy::too_many_arguments)] // One argument for each parameter.
    async fn list(
        &self,
        #[oai(scope = "EVENT_READERS")] caller: SignedIn,
        /// Only events of these types, separated by commas, such as `reservation.confirmed,reservation.cancelled`
        #[oai(validator(max_length = 1000))]
        types: Query<Option<String>>,
        /// Only events of this hotel
        #[oai(validator(max_length = 64))]
        hotel_id: Query<Option<String>>,
        /// Only events after this one (`evt_…`)
        #[oai(validator(max_length = 64))]
        after: Query<Option<String>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
        /// For server-sent events: the last event that you got
        #[oai(name = "Last-Event-Id", validator(max_length = 64))]
        last_event_id: Header<Option<String>>,
        request: &Request,
    ) -> Result<Feed, ApiError> {
        let filter = Filter {
            types: parse_types(types.0.as_deref(), "/types")?,
            hotel: hotel_id.0.as_deref().map(|id| api_types::id_in_body(id, "/hotel_id")).transpose()?,
        };
        let after = after.0.as_deref().map(|id| api_types::id_in_body(id, "/after")).transpose()?;
        if accepts_stream(request) {
            let last = last_event_id.0.as_deref().filter(|id| !id.is_empty());
            let last = last.map(|id| api_types::id_in_body(id, "/Last-Event-Id")).transpose()?;
            let place =
                Arc::clone(&self.places).try_acquire_owned().map_err(|_| ApiError::unavailable(10))?;
            let after = last.or(after);
            let subscription =
                Subscription::open(self.shared.clone(), &self.follower, caller.0, filter, after, place)
                    .await?;
            let closing = request.data::<ShutdownSignal>().cloned();
            return Ok(Feed::Stream(stream::events(subscription, closing)));
        }
        let list = ("listEvents", &filter);
        let after = self.shared.cursors.decode::<EventId>(&list, cursor.0)?.or(after);
        let list_events = ListEvents { after, limit: limit.0.get() as u16, filter: filter.clone() };
        let page = self.shared.call(&caller.call(), list_events).await?;
        let next_cursor = page.more.then(|| self.shared.cursors.encode(&list, &page.until).to_string());
        let items = page.events.iter().map(Event::from).collect();
        Ok(Feed::Page(Box::new(EventPage { items, next_cursor, last_event_id: page.until.to_string() })))
    }
}

/// Parses a list of event types. They are sorted, without duplicates.
pub(super) fn parse_types(text: Option<&str>, pointer: &str) -> Result<Vec<EventType>, ApiError> {
    let names =
        text.into_iter().flat_map(|text| text.split(',')).map(str::trim).filter(|name| !name.is_empty());
    let types: Result<BTreeSet<EventType>, ()> = names.map(str::parse).collect();
    types
        .map(Vec::from_iter)
        .map_err(|()| ApiError::invalid(pointer, "not-an-event-type", "not an event type"))
}

fn accepts_stream(request: &Request) -> bool {
    let accept = request.headers().get_all(header::ACCEPT).iter().filter_map(|value| value.to_str().ok());
    accept.flat_map(|value| value.split(',')).any(|range| {
        let media_type = range.split(';').next().unwrap_or_default().trim();
        media_type.eq_ignore_ascii_case(EVENT_STREAM)
    })
}

/// The response.
pub(super) enum Feed {
    Page(Box<EventPage>),
    Stream(BoxStream<'static, String>),
}

impl IntoResponse for Feed {
    fn into_response(self) -> Response {
        match self {
            Self::Page(page) => Response::builder()
                .content_type("application/json")
                .header(header::CACHE_CONTROL, "private, no-cache")
                .body(edge::json_bytes(&*page)),
            Self::Stream(stream) => {
                let bytes = stream.map(|text| Ok::<_, std::io::Error>(text.into_bytes()));
                Response::builder()
                    .content_type(EVENT_STREAM)
                    .header(header::CACHE_CONTROL, "no-store")
                    // Asks proxies not to buffer the response.
                    .header("x-accel-buffering", "no")
                    .body(Body::from_bytes_stream(bytes))
            }
        }
    }
}

impl ApiResponse for Feed {
    fn meta() -> MetaResponses {
        let stream = MetaSchema {
            description: Some("Server-sent events; the data of each is an `Event` in JSON."),
            ..MetaSchema::new("string")
        };
        let page = EventPage::schema_ref();
        let mut meta = edge::response_meta("A page of events, or a stream", 200, "application/json", page);
        let schema = MetaSchemaRef::Inline(Box::new(stream));
        meta.responses[0].content.push(MetaMediaType { content_type: EVENT_STREAM, schema });
        meta
    }

    fn register(registry: &mut Registry) {
        EventPage::register(registry);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn types_are_sorted_and_unknown_ones_are_refused() {
        let types =
            parse_types(Some("reservation.confirmed, reservation.created,reservation.created"), "/types");
        assert_eq!(types.unwrap(), [EventType::ReservationCreated, EventType::ReservationConfirmed]);
        assert_eq!(parse_types(None, "/types").unwrap(), []);
        let error = parse_types(Some("reservation.confirmed,reservation"), "/types").unwrap_err();
        assert_eq!(error.problem().errors()[0].pointer, "/types");
    }
}
