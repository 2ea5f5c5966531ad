//! Calendar feeds (iCalendar, RFC 5545), with which portals such as Airbnb exchange the bookings of single rooms.
//!
//! The leader [fetches](fetch) each portal's feed at intervals, and [`incoming`] records its bookings. [`outgoing`] is a room's own feed.

pub(crate) mod fetch;
pub(crate) mod incoming;
pub(crate) mod outgoing;

use contracts::reservations::{
    AddFeed, EXTERNAL_ID_CHARS_MAX, FEED_INTERVAL_SECS, FEED_URL_BYTES_MAX, FEEDS_MAX, Feed, InvalidField,
    ListFeeds, RefreshFeed, Refusal, RemoveFeed, TextField,
};
use contracts::scope;
use domain::{FeedId, HotelId};
use group::{Turn, View};
use protocol::Principal;

use crate::state::{FEEDS, ROOMS, Timer};
use crate::{Effect, Reservations, access};

pub(crate) fn add(turn: &mut Turn<'_, Reservations>, request: AddFeed) -> Result<Feed, Refusal> {
    let AddFeed { hotel, room, channel, url } = request;
    access::require(turn.caller(), hotel, scope::FEEDS_WRITE)?;
    let numbered = turn.get(&ROOMS, &(hotel, room)).ok_or(Refusal::NoSuchRoom)?;
    TextField::Channel.check(&channel, EXTERNAL_ID_CHARS_MAX).map_err(Refusal::Invalid)?;
    TextField::Url.check(&url, FEED_URL_BYTES_MAX).map_err(Refusal::Invalid)?;
    let feeds = turn.scan(&FEEDS, &(hotel,), FEEDS_MAX);
    if let Some((_, known)) = feeds.iter().find(|(_, known)| (known.room, &known.url) == (room, &url)) {
        return Ok(known.clone());
    }
    if feeds.len() == FEEDS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyFeeds { max: FEEDS_MAX as u32 }));
    }
    // No writes above this line, no refusals below it.
    let (id, by) = (FeedId(turn.fresh_id(hotel.slot())), turn.caller().effective_subject().to_owned());
    let events = incoming::recorded(turn, &numbered, &url);
    let feed = Feed {
        id,
        hotel,
        room,
        channel,
        url,
        by,
        added_at: turn.now(),
        fetched_at: None,
        error: None,
        events,
    };
    turn.put(&FEEDS, &(hotel, id), &feed);
    wake(turn, hotel, id);
    Ok(feed)
}

pub(crate) fn remove(turn: &mut Turn<'_, Reservations>, request: &RemoveFeed) -> Result<(), Refusal> {
    access::require(turn.caller(), request.hotel, scope::FEEDS_WRITE)?;
    turn.get(&FEEDS, &(request.hotel, request.feed)).ok_or(Refusal::NoSuchFeed)?;
    turn.remove(&FEEDS, &(request.hotel, request.feed));
    Ok(())
}

pub(crate) fn refresh(turn: &mut Turn<'_, Reservations>, request: &RefreshFeed) -> Result<(), Refusal> {
    let RefreshFeed { hotel, feed } = *request;
    access::require(turn.caller(), hotel, scope::FEEDS_WRITE)?;
    turn.get(&FEEDS, &(hotel, feed)).ok_or(Refusal::NoSuchFeed)?;
    turn.effect(feed.0, &Effect::FetchFeed { hotel, feed });
    Ok(())
}

/// Fetches a feed, and sets the timer of the next fetch. Portals know nothing of test clocks, so it follows the server's time.
pub(crate) fn wake(turn: &mut Turn<'_, Reservations>, hotel: HotelId, feed: FeedId) {
    if turn.has(&FEEDS, &(hotel, feed)) {
        turn.effect(feed.0, &Effect::FetchFeed { hotel, feed });
        turn.schedule(turn.now().plus_secs(FEED_INTERVAL_SECS), Timer::FetchFeed(hotel, feed));
    }
}

pub(crate) fn list(view: &View<'_>, caller: &Principal, request: &ListFeeds) -> Result<Vec<Feed>, Refusal> {
    access::require(caller, request.hotel, scope::FEEDS_READ)?;
    Ok(view.scan(&FEEDS, &(request.hotel,)).map(|(_, feed)| feed).collect())
}
