//! Adds and lists the calendar feeds of portals. Each comes with the path of the room's own feed for that portal.

use contracts::channels::{AddFeed, FEED_URL_CHARS_MAX, Feed, FeedUrl, ListFeeds, Refusal};
use contracts::reservations::{self, EXTERNAL_ID_CHARS_MAX, FeedKey, GetFeedKey};
use domain::{HotelId, RoomId};
use group::{Call, Client, Failure};
use input::{Input, Text};
use outbound::AddressRule;
use token::Seal;

/// A portal's feed to read.
#[derive(Clone, Input)]
#[input(name = "CalendarFeedCreate")]
pub struct NewFeed {
    /// The room that the portal sells.
    #[input(name = "room_id")]
    pub room: RoomId,
    /// The name of the portal: `Airbnb`.
    #[input(Text<1, EXTERNAL_ID_CHARS_MAX>)]
    pub channel: String,
    /// The address that the portal shows for the export of its calendar: `https://` or `webcal://`.
    #[input(Text<1, FEED_URL_CHARS_MAX>)]
    pub url: String,
}

/// Seals the address before a command carries it. Safe to repeat.
///
/// # Errors
/// An unknown room, an address that the rule forbids, and the refusals of [`AddFeed`].
pub async fn add(
    client: &Client,
    call: &Call,
    secrets: &Seal,
    rule: AddressRule,
    hotel: HotelId,
    NewFeed { room, channel, url }: NewFeed,
) -> Result<(Feed, String), Failure<Refusal>> {
    let key = key(client, call, hotel, room).await?;
    let url = sealed(&url, secrets, rule).ok_or(Failure::Refused(Refusal::InvalidFeedUrl))?;
    let feed = client.call(call, AddFeed { hotel, room, channel, url }).await?;
    let path = key.path_for(feed.id);
    Ok((feed, path))
}

/// A typed address as it is stored. `None` if the rule forbids it.
pub fn sealed(typed: &str, secrets: &Seal, rule: AddressRule) -> Option<FeedUrl> {
    let https = typed.strip_prefix("webcal://").map(|rest| format!("https://{rest}"));
    let url: String = outbound::check_url(https.as_deref().unwrap_or(typed), rule).ok()?.into();
    Some(FeedUrl { hash: protocol::codec::hash128(&[url.as_bytes()]), sealed: secrets.seal(&url, None) })
}

/// By id.
///
/// # Errors
/// The refusals of [`ListFeeds`].
pub async fn list(
    client: &Client,
    call: &Call,
    hotel: HotelId,
) -> Result<Vec<(Feed, String)>, Failure<Refusal>> {
    let mut listed = Vec::new();
    for feed in client.call(call, ListFeeds { hotel }).await? {
        let path = match key(client, call, hotel, feed.room).await {
            // The feed is being removed with its room.
            Err(Failure::Refused(Refusal::NoSuchRoom)) => continue,
            key => key?.path_for(feed.id),
        };
        listed.push((feed, path));
    }
    Ok(listed)
}

async fn key(
    client: &Client,
    call: &Call,
    hotel: HotelId,
    room: RoomId,
) -> Result<FeedKey, Failure<Refusal>> {
    client.call(call, GetFeedKey { hotel, room }).await.map_err(|failure| match failure {
        Failure::Refused(reservations::Refusal::NotYourHotel) => Failure::Refused(Refusal::NotYourHotel),
        Failure::Refused(reservations::Refusal::MissingScope { scope }) => {
            Failure::Refused(Refusal::MissingScope { scope })
        }
        Failure::Refused(_) => Failure::Refused(Refusal::NoSuchRoom),
        Failure::Unauthenticated(why) => Failure::Unauthenticated(why),
        Failure::Forbidden(scopes) => Failure::Forbidden(scopes),
        Failure::StaleSignIn => Failure::StaleSignIn,
        Failure::KeyReused => Failure::KeyReused,
        Failure::Unavailable(why) => Failure::Unavailable(why),
        Failure::TooLarge(limit) => Failure::TooLarge(limit),
    })
}
