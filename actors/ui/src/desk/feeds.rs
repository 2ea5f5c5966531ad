//! The calendar feeds on the page of a room: its own, and those that it reads from portals.

use contracts::reservations::{Feed, GetFeedKey, ListFeeds, RefreshFeed, RemoveFeed, ReplaceFeedKey, Room};
use contracts::scope;
use edge::InProcess;
use poem::{Request, Response, handler};
use serde::Serialize;
use serde_json::{Value, json};

use super::frame::Desk;
use super::words;
use crate::kit::{Fields, PageContext, PageError, format, or_refusal, text};

#[derive(Serialize)]
pub(super) struct Feeds {
    url: String,
    incoming: Vec<IncomingFeed>,
}

#[derive(Serialize)]
struct IncomingFeed {
    id: String,
    channel: String,
    is_stale: bool,
    bookings: usize,
    fetched_at: Option<String>,
    error: Option<String>,
}

/// `None` for staff other than managers: the addresses are secret.
pub(super) async fn view(
    context: &PageContext,
    desk: &Desk,
    room: &Room,
) -> Result<Option<Feeds>, PageError> {
    if !desk.role.may(scope::FEEDS_READ) {
        return Ok(None);
    }
    let (dependencies, hotel) = (&context.site.dependencies, desk.hotel.id);
    let key = dependencies.client.call(&desk.call, GetFeedKey { hotel, room: room.id }).await?;
    let feeds = dependencies.client.call(&desk.call, ListFeeds { hotel }).await?;
    let feed = |feed: &Feed| IncomingFeed {
        id: feed.id.to_string(),
        channel: feed.channel.clone(),
        is_stale: feed.is_stale(context.now),
        bookings: feed.events.len(),
        fetched_at: feed
            .fetched_at
            .map(|at| format::deadline(context.locale, at, &desk.hotel.time_zone, context.now)),
        error: feed.error.map(|error| wording::Worded::words(&error, context.locale)),
    };
    let incoming: Vec<_> = feeds.iter().filter(|feed| feed.room == room.id).map(feed).collect();
    Ok(Some(Feeds { url: format!("{}{}", dependencies.public_url, key.path), incoming }))
}

#[handler]
pub(super) async fn change(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::of(&mut context, scope::FEEDS_WRITE).await?;
    let (hotel, room, client) = (desk.hotel.id, context.param("room")?, context.client());
    let feed = || fields.get("feed").parse().map_err(|_| PageError::BadRequest);
    let result = match fields.get("action") {
        "remove" => client
            .call(&desk.call, RemoveFeed { hotel, feed: feed()? })
            .await
            .map(|()| "desk-calendar-removed"),
        "refresh" => client
            .call(&desk.call, RefreshFeed { hotel, feed: feed()? })
            .await
            .map(|()| "desk-calendar-reading"),
        "replace" => client
            .call(&desk.call, ReplaceFeedKey { hotel, room })
            .await
            .map(|_| "desk-calendar-address-replaced"),
        // The operation of the REST API checks the address.
        _ => {
            let api = InProcess::of(request).ok_or_else(|| PageError::Internal("no operations".into()))?;
            let api = api.with_token(desk.call.token.as_deref().unwrap_or_default());
            let body = json!({ "room_id": room.to_string(), "channel": fields.get("channel"), "url": fields.get("url") });
            if let Err(problem) =
                api.post::<Value>(&["v1", "properties", &hotel.to_string(), "feeds"], &body).await
            {
                let why = problem.errors().first().map_or(problem.kind().title, |error| &error.detail);
                context.flash("failed", text!(context.locale, "desk-calendar-refused", why = why));
                return Ok(context.redirect(&desk.href(&format!("/rooms/{room}"))));
            }
            Ok("desk-calendar-reading")
        }
    };
    match or_refusal(result)? {
        Ok(done) => context.flash("", text!(context.locale, done)),
        Err(refusal) => context.flash("failed", words::refusal(&context, &refusal)),
    }
    Ok(context.redirect(&desk.href(&format!("/rooms/{room}"))))
}
