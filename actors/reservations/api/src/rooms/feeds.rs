//! Operations on the calendar feeds of rooms.

use api_types::scope;
use contracts::reservations::{
    self, AddFeed, GetFeedKey, ListBusyPeriods, ListFeeds, RefreshFeed, RemoveFeed, ReplaceFeedKey,
};
use edge::{ApiError, Caller, CreatedUnversioned, Json, NoContent, OptionalLimit, Page, Paging, SignedIn};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};

use crate::reservation::operations::line;
use crate::{Shared, Tag, now};
use ::reservations::feed_file;

pub(crate) struct Api(pub Shared);

/// A portal's feed to read.
#[derive(Object)]
struct CalendarFeedCreate {
    /// The room that the portal sells.
    #[oai(validator(max_length = 40))]
    room_id: String,
    /// The name of the portal, in reports: `Airbnb`.
    #[oai(validator(min_length = 1, max_length = 100))]
    channel: String,
    /// The address that the portal shows for the export of its calendar: `https://` or `webcal://`.
    #[oai(validator(min_length = 1, max_length = 2000))]
    url: String,
}

/// A portal's feed with the bookings of one room.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
struct CalendarFeed {
    /// `fed_…`
    id: String,
    /// The room.
    room_id: String,
    /// The name of the portal.
    channel: String,
    /// The address of the feed.
    url: String,
    /// The user or client that added it.
    by: String,
    /// When it was last read.
    fetched_at: Option<edge::Instant>,
    /// Why the last attempt failed.
    error: Option<String>,
    /// Whether it could not be read for two hours, or not at all.
    stale: bool,
    /// The number of its bookings that are not over.
    bookings: u32,
}

impl From<reservations::Feed> for CalendarFeed {
    fn from(feed: reservations::Feed) -> Self {
        Self {
            id: feed.id.to_string(),
            room_id: feed.room.to_string(),
            stale: feed.is_stale(now()),
            fetched_at: feed.fetched_at.map(Into::into),
            error: feed.error.as_ref().map(wording::for_developers),
            bookings: feed.events.len() as u32,
            channel: feed.channel,
            url: feed.url,
            by: feed.by,
        }
    }
}

/// The address of a room's own feed.
#[derive(Object)]
struct RoomCalendarLink {
    /// Secret: it needs no access token. Give it to the portals that sell the room.
    url: String,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Rooms")]
impl Api {
    /// List the portals' calendar feeds
    ///
    /// For managers.
    #[oai(path = "/properties/:hotel_id/feeds", method = "get", operation_id = "listCalendarFeeds")]
    async fn list(
        &self,
        #[oai(scope = "scope::FEEDS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<CalendarFeed>>, ApiError> {
        let feeds =
            self.0.call(&caller.call(), ListFeeds { hotel: api_types::id_in_path(&hotel_id)? }).await?;
        Ok(Json(paging.page(&self.0.cursors, limit.0, feeds, |feed| feed.id)?.map(CalendarFeed::from)))
    }

    /// Read a portal's calendar feed
    ///
    /// It is fetched now and every 15 minutes. Its bookings become reservations without a guest or a price, and are cancelled when they
    /// leave the feed. A file that cannot be read changes nothing. Repeating the request returns the same feed.
    #[oai(path = "/properties/:hotel_id/feeds", method = "post", operation_id = "addCalendarFeed")]
    async fn add(
        &self,
        #[oai(scope = "scope::FEEDS_WRITE")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        new: Json<CalendarFeedCreate>,
    ) -> Result<CreatedUnversioned<CalendarFeed>, ApiError> {
        let (hotel, room) =
            (api_types::id_in_path(&hotel_id)?, api_types::id_in_body(&new.0.room_id, "/room_id")?);
        let url = new
            .0
            .url
            .trim()
            .strip_prefix("webcal://")
            .map_or_else(|| new.0.url.trim().to_owned(), |rest| format!("https://{rest}"));
        let url = outbound::check_url(&url, self.0.feeds)
            .map_err(|why| ApiError::invalid("/url", why.to_string()))?
            .into();
        let channel = line(Some(new.0.channel), "/channel")?.unwrap_or_default();
        let feed =
            CalendarFeed::from(self.0.call(&caller.call(), AddFeed { hotel, room, channel, url }).await?);
        Ok(CreatedUnversioned { location: format!("/v1/properties/{hotel}/feeds/{}", feed.id), value: feed })
    }

    /// Stop reading a calendar feed
    ///
    /// Its reservations stay.
    #[oai(
        path = "/properties/:hotel_id/feeds/:feed_id",
        method = "delete",
        operation_id = "deleteCalendarFeed"
    )]
    async fn remove(
        &self,
        #[oai(scope = "scope::FEEDS_WRITE")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The feed
        feed_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let (hotel, feed) = (api_types::id_in_path(&hotel_id)?, api_types::id_in_path(&feed_id)?);
        self.0.call(&caller.call(), RemoveFeed { hotel, feed }).await?;
        Ok(NoContent)
    }

    /// Fetch a calendar feed now
    ///
    /// The result is in the list of feeds within some seconds.
    #[oai(
        path = "/properties/:hotel_id/feeds/:feed_id/refresh",
        method = "post",
        operation_id = "refreshCalendarFeed"
    )]
    async fn refresh(
        &self,
        #[oai(scope = "scope::FEEDS_WRITE")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The feed
        feed_id: Path<String>,
    ) -> Result<NoContent, ApiError> {
        let (hotel, feed) = (api_types::id_in_path(&hotel_id)?, api_types::id_in_path(&feed_id)?);
        self.0.call(&caller.call(), RefreshFeed { hotel, feed }).await?;
        Ok(NoContent)
    }

    /// Get the address of a room's calendar feed
    ///
    /// Portals read the nights on which the room is taken from this address. Keep it secret: it needs no access token.
    #[oai(
        path = "/properties/:hotel_id/rooms/:room_id/calendar-link",
        method = "get",
        operation_id = "getRoomCalendarLink"
    )]
    async fn link(
        &self,
        #[oai(scope = "scope::FEEDS_READ")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The room
        room_id: Path<String>,
    ) -> Result<Json<RoomCalendarLink>, ApiError> {
        let (hotel, room) = (api_types::id_in_path(&hotel_id)?, api_types::id_in_path(&room_id)?);
        let path = self.0.call(&caller.call(), GetFeedKey { hotel, room }).await?.path;
        Ok(Json(RoomCalendarLink { url: format!("{}{path}", self.0.links.root()) }))
    }

    /// Replace the address of a room's calendar feed
    ///
    /// The earlier address stops working.
    #[oai(
        path = "/properties/:hotel_id/rooms/:room_id/calendar-link",
        method = "post",
        operation_id = "replaceRoomCalendarLink"
    )]
    async fn replace_link(
        &self,
        #[oai(scope = "scope::FEEDS_WRITE")] caller: SignedIn,
        /// The property
        hotel_id: Path<String>,
        /// The room
        room_id: Path<String>,
    ) -> Result<Json<RoomCalendarLink>, ApiError> {
        let (hotel, room) = (api_types::id_in_path(&hotel_id)?, api_types::id_in_path(&room_id)?);
        self.0.call(&caller.call(), ReplaceFeedKey { hotel, room }).await?;
        self.link(caller, hotel_id, room_id).await
    }

    /// Get a room's calendar feed
    ///
    /// iCalendar (RFC 5545), for portals: the room's stays, and the nights on which it is out of order or its type is closed or sold out.
    /// It has no data about guests.
    #[oai(
        path = "/properties/:hotel_id/rooms/:room_id/calendar.ics",
        method = "get",
        operation_id = "getRoomCalendar"
    )]
    async fn calendar(
        &self,
        caller: Caller,
        /// The property
        hotel_id: Path<String>,
        /// The room
        room_id: Path<String>,
        /// The secret in the address of the feed
        #[oai(default, validator(max_length = 64))]
        key: Parameter<String>,
    ) -> Result<edge::Calendar, ApiError> {
        let (hotel, room) = (api_types::id_in_path(&hotel_id)?, api_types::id_in_path(&room_id)?);
        let periods = self.0.call(&caller.call(), ListBusyPeriods { hotel, room, key: key.0 }).await?;
        let bytes = feed_file(room, &periods, self.0.links.host(), now()).into_bytes();
        Ok(edge::Calendar { name: format!("{room}.ics"), bytes })
    }
}
