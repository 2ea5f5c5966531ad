//! Operations on the calendar feeds of portals.

use api_types::{Body, Id, Scoped, Update, failed, id, scope};
use contracts::channels::{Feed, RefreshFeed, Refusal, RemoveFeed, UpdateFeed};
use domain::{FeedId, HotelId, RoomId};
use edge::{ApiError, CreatedUnversioned, Json, NoContent, OptionalLimit, Page, Paging, SignedIn, Unchecked};
use input::Input;
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};
use protocol::Timestamp;
use use_cases::feeds::{self, NewFeed};

use super::{Dependencies, Tag, problem};

pub(super) struct Api {
    pub(super) shared: Dependencies,
}

/// A portal's feed with the closed nights of one room.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct CalendarFeed {
    /// `fed_…`
    id: Id<FeedId>,
    /// The room.
    room_id: Id<RoomId>,
    /// The name of the portal.
    channel: String,
    /// The address of the feed.
    url: String,
    /// Secret: the address of the room's own feed for this portal, without the portal's closures.
    calendar_url: String,
    /// The user or client that added it.
    by: String,
    /// When it was last read.
    fetched_at: Option<edge::Instant>,
    /// Why the last attempt failed.
    error: Option<String>,
    /// Whether it could not be read for two hours, or not at all.
    stale: bool,
    /// The number of its nights that were not over when it was last read.
    closed_nights: u32,
    /// The number of its events that could not be read. The others count.
    unreadable_events: u32,
    /// Whether only Airbnb's reservations close the room.
    only_reservations: bool,
}

/// A portal's feed, as far as it can be changed.
#[derive(Input)]
#[input(name = "CalendarFeed")]
struct FeedSettings {
    /// Whether only Airbnb's reservations close the room, and not its blocks. Other portals' feeds do not tell them apart.
    only_reservations: bool,
}

impl Api {
    fn response(&self, (feed, path): (Feed, String)) -> CalendarFeed {
        let now = Timestamp::wall_clock();
        CalendarFeed {
            id: Id(feed.id),
            room_id: Id(feed.room),
            url: self.shared.secrets.open::<String>(&feed.url.sealed, now).unwrap_or_default(),
            calendar_url: format!("{}{path}", self.shared.public_url),
            stale: now >= feed.stale_at(),
            fetched_at: feed.fetched_at.map(Into::into),
            error: feed.error.as_ref().map(wording::for_developers),
            closed_nights: feed.closed_nights(),
            unreadable_events: feed.unreadable_events,
            only_reservations: feed.only_reservations,
            channel: feed.channel,
            by: feed.by,
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Channels")]
impl Api {
    /// List the portals' calendar feeds
    ///
    /// For managers.
    #[oai(path = "/hotels/:hotel_id/feeds", method = "get", operation_id = "listCalendarFeeds")]
    async fn list(
        &self,
        #[oai(scope = "scope::FEEDS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<CalendarFeed>>, ApiError> {
        let call = caller.call();
        let listed = feeds::list(&self.shared.client, &call, hotel).await.map_err(failed)?;
        let page = paging.page(&self.shared.cursors, limit.0, listed, |(feed, _)| feed.id)?;
        Ok(Json(page.map(|listed| self.response(listed))))
    }

    /// Read a portal's calendar feed
    ///
    /// It is fetched now and every 15 minutes. Its events become closures of the room. Give the portal the `calendar_url` in
    /// return. A file that cannot be read changes nothing. Repeating the request returns the same feed.
    #[oai(path = "/hotels/:hotel_id/feeds", method = "post", operation_id = "addCalendarFeed")]
    async fn add(
        &self,
        #[oai(scope = "scope::FEEDS_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<NewFeed>,
    ) -> Result<CreatedUnversioned<CalendarFeed>, ApiError> {
        let new = new.0;
        let Dependencies { client, secrets, rule, .. } = &self.shared;
        let feed = self
            .response(feeds::add(client, &caller.call(), secrets, *rule, hotel, new).await.map_err(failed)?);
        Ok(CreatedUnversioned { location: format!("/v1/hotels/{hotel}/feeds/{}", feed.id.0), value: feed })
    }

    /// Get a portal's calendar feed
    ///
    /// With the result of its last fetch.
    #[oai(path = "/hotels/:hotel_id/feeds/:feed_id", method = "get", operation_id = "getCalendarFeed")]
    async fn get(
        &self,
        #[oai(scope = "scope::FEEDS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "feed_id")] id::Path(id): id::Path<FeedId>,
    ) -> Result<Json<CalendarFeed>, ApiError> {
        let listed = feeds::list(&self.shared.client, &caller.call(), hotel).await.map_err(failed)?;
        let feed = listed.into_iter().find(|(feed, _)| feed.id == id);
        Ok(Json(self.response(feed.ok_or_else(|| problem(Refusal::NoSuchFeed))?)))
    }

    /// Change a calendar feed
    ///
    /// With `only_reservations`, all nights that Airbnb lists as not available go on sale at once, also those that the host has blocked.
    #[oai(path = "/hotels/:hotel_id/feeds/:feed_id", method = "patch", operation_id = "updateCalendarFeed")]
    async fn update(
        &self,
        #[oai(scope = "UpdateFeed::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "feed_id")] id::Path(feed): id::Path<FeedId>,
        change: Unchecked<Update<FeedSettings>, true>,
    ) -> Result<Json<CalendarFeed>, ApiError> {
        let new = api_types::patched(FeedSettings { only_reservations: false }, &change)?;
        if let Some(only_reservations) = change.sent("only_reservations", new.only_reservations) {
            self.shared.call(&caller.call(), UpdateFeed { hotel, feed, only_reservations }).await?;
        }
        self.get(caller, id::Path(hotel), id::Path(feed)).await
    }

    /// Stop reading a calendar feed
    ///
    /// Its closures end. The reservations that were made of them stay.
    #[oai(path = "/hotels/:hotel_id/feeds/:feed_id", method = "delete", operation_id = "deleteCalendarFeed")]
    async fn remove(
        &self,
        #[oai(scope = "RemoveFeed::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "feed_id")] id::Path(feed): id::Path<FeedId>,
    ) -> Result<NoContent, ApiError> {
        self.shared.call(&caller.call(), RemoveFeed { hotel, feed }).await?;
        Ok(NoContent)
    }

    /// Fetch a calendar feed now
    ///
    /// The result is in the list of feeds within some seconds.
    #[oai(
        path = "/hotels/:hotel_id/feeds/:feed_id/refresh",
        method = "post",
        operation_id = "refreshCalendarFeed"
    )]
    async fn refresh(
        &self,
        #[oai(scope = "RefreshFeed::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "feed_id")] id::Path(feed): id::Path<FeedId>,
    ) -> Result<NoContent, ApiError> {
        self.shared.call(&caller.call(), RefreshFeed { hotel, feed }).await?;
        Ok(NoContent)
    }
}
