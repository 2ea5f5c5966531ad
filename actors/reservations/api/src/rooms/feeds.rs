//! Operations on the closures of rooms, and on their own calendar feeds.

use api_types::{Body, Id, Schema, Scoped, id};
use contracts::reservations::{
    self, BookClosure, BusyPeriods, ClosureStay, DismissFeedTasks, GetFeedKey, ListBusyPeriods, ListClosures,
    ReplaceFeedKey,
};
use domain::{FeedId, HotelId, RoomId};
use edge::{ApiError, Caller, Created, Json, NoContent, OptionalLimit, Page, Paging, SignedIn};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};

use crate::reservation::response::ReservationResponse;
use crate::{Shared, Tag, now};
use ::reservations::feed_file;

pub(crate) struct Api(pub Shared);

/// Consecutive nights on which a portal's calendar feed has closed a room.
#[derive(Debug, Object, edge::WriteJson)]
pub(super) struct Closure {
    /// The room.
    room_id: Id<RoomId>,
    /// The feed.
    feed_id: Id<FeedId>,
    /// The name of the portal.
    channel: String,
    /// The first night.
    from: edge::Date,
    /// The last night, included.
    to: edge::Date,
}

impl From<reservations::Closure> for Closure {
    fn from(reservations::Closure { room, feed, channel, nights }: reservations::Closure) -> Self {
        let from = api_types::date(nights.from);
        let to = api_types::date(nights.to);
        Self { room_id: Id(room), feed_id: Id(feed), channel, from, to }
    }
}

/// A matter to check at a portal. A feed has at most one of each kind.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct CalendarFeedTask {
    /// The reason.
    kind: Schema<reservations::FeedTaskKind>,
    /// The feed.
    feed_id: Id<FeedId>,
    /// Its room.
    room_id: Id<RoomId>,
    /// The first affected night. Absent if the task is about the whole feed.
    from: Option<edge::Date>,
    /// The last affected night.
    to: Option<edge::Date>,
}

impl From<&reservations::FeedTask> for CalendarFeedTask {
    fn from(task: &reservations::FeedTask) -> Self {
        let (from, to) =
            task.nights.span().map(|span| (api_types::date(span.from), api_types::date(span.to))).unzip();
        Self { kind: task.kind.into(), feed_id: Id(task.feed), room_id: Id(task.room), from, to }
    }
}

/// The address of a room's own feed.
#[derive(Object, edge::WriteJson)]
struct RoomCalendarLink {
    /// Secret: it needs no access token. A portal whose feed is read here must get that feed's `calendar_url` instead.
    url: String,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Rooms")]
impl Api {
    /// List the closures of rooms
    ///
    /// The periods that portals' calendar feeds have closed, if they have a night in the range. They can reach beyond it. They include
    /// neither our own nights that a portal repeats, nor the nights of that portal's reservations.
    #[oai(path = "/hotels/:hotel_id/closures", method = "get", operation_id = "listClosures")]
    async fn closures(
        &self,
        #[oai(scope = "ListClosures::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<Closure>>, ApiError> {
        let nights = crate::nights(from.0, to.0);
        let closures = self.0.call(&caller.call(), ListClosures { hotel, nights, rooms: None }).await?;
        let page = paging.page(&self.0.cursors, limit.0, closures, |one| (one.feed, one.nights.from))?;
        Ok(Json(page.map(Closure::from)))
    }

    /// Make a reservation of a closure
    ///
    /// It is a confirmed reservation of the portal in the feed's room. Its guest has the portal's name until you change it. Portals join
    /// neighbouring bookings, so it may take only some of the closure's nights. 409 `room-taken` if a night has a stay already.
    #[oai(
        path = "/hotels/:hotel_id/feeds/:feed_id/reservations",
        method = "post",
        operation_id = "createClosureReservation"
    )]
    async fn book(
        &self,
        #[oai(scope = "BookClosure::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "feed_id")] id::Path(feed): id::Path<FeedId>,
        new: Body<ClosureStay>,
    ) -> Result<Created<ReservationResponse>, ApiError> {
        let booked = self.0.call(&caller.call(), BookClosure { hotel, feed, stay: new.0 }).await?;
        Ok(self.0.created(&caller.call(), booked).await)
    }

    /// Dismiss the tasks of a calendar feed
    ///
    /// They leave `feed_tasks` of the night audit, except for `stale`, `reopening`, `arriving` and `possible_duplicate`, which end with
    /// their cause. No closure changes.
    #[oai(
        path = "/hotels/:hotel_id/feeds/:feed_id/dismiss",
        method = "post",
        operation_id = "dismissCalendarFeedTasks"
    )]
    async fn dismiss(
        &self,
        #[oai(scope = "DismissFeedTasks::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "feed_id")] id::Path(feed): id::Path<FeedId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), DismissFeedTasks { hotel, feed }).await?;
        Ok(NoContent)
    }

    /// Get the address of a room's calendar feed
    ///
    /// It has the nights on which the room is taken. Keep it secret: it needs no access token.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/calendar-link",
        method = "get",
        operation_id = "getRoomCalendarLink"
    )]
    async fn link(
        &self,
        #[oai(scope = "GetFeedKey::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
    ) -> Result<Json<RoomCalendarLink>, ApiError> {
        let path = self.0.call(&caller.call(), GetFeedKey { hotel, room }).await?.path;
        Ok(Json(RoomCalendarLink { url: format!("{}{path}", self.0.links.root()) }))
    }

    /// Replace the address of a room's calendar feed
    ///
    /// The earlier address stops working, and so does the earlier `calendar_url` of each of its feeds.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/calendar-link",
        method = "post",
        operation_id = "replaceRoomCalendarLink"
    )]
    async fn replace_link(
        &self,
        #[oai(scope = "ReplaceFeedKey::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
    ) -> Result<Json<RoomCalendarLink>, ApiError> {
        self.0.call(&caller.call(), ReplaceFeedKey { hotel, room }).await?;
        self.link(caller, id::Path(hotel), id::Path(room)).await
    }

    /// Get a room's calendar feed
    ///
    /// iCalendar (RFC 5545), for portals: the room's stays, and the nights on which it is out of order or closed by another portal, or
    /// its type is closed or sold out. It has no data about guests.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/calendar.ics",
        method = "get",
        operation_id = "getRoomCalendar"
    )]
    async fn calendar(
        &self,
        caller: Caller,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
        /// The secret in the address of the feed
        #[oai(default, validator(max_length = 64))]
        key: Parameter<String>,
        /// The feed of the portal that reads it, as in that feed's `calendar_url`
        #[oai(validator(max_length = 64))]
        feed_id: Parameter<Option<String>>,
    ) -> Result<edge::Calendar, ApiError> {
        let feed = feed_id.0.as_deref().map(api_types::id_in_path).transpose()?;
        let BusyPeriods { periods, publication } =
            self.0.call(&caller.call(), ListBusyPeriods { hotel, room, key: key.0, feed }).await?;
        if let Some(publication) = publication {
            self.0.call(&self.0.service_call(&caller.call()).await?, publication).await?;
        }
        let bytes = feed_file(room, &periods, self.0.links.host(), now()).into_bytes();
        Ok(edge::Calendar { name: format!("{room}.ics"), bytes })
    }
}
