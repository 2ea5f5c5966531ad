//! Downloads a portal's feed.

use std::time::Duration;

use contracts::channels::{Command, Feed, FeedError, FeedFetched, RemoveFeedsOfRoom};
use contracts::reservations::{FeedReading, FeedZone, GetFeedZone};
use domain::{FeedId, HotelId};
use group::work::{Deadline, FairQueue, Lane};
use group::{EffectContext, Failure, Outcome};
use outbound::{AddressRule, ResolveError};
use token::Seal;

use super::read::read;
use crate::state::FEEDS;

const TIMEOUT: Duration = Duration::from_secs(20);
/// A rule that never matches is searched for thousands of years, so the size of a file does not limit the time to read it.
const READING_MAX: Duration = Duration::from_secs(5);
const REDIRECTS_MAX: usize = 3;
const BYTES_MAX: usize = 2 << 20;

#[derive(Debug)]
pub(crate) struct Fetcher {
    http: outbound::Client,
    rule: AddressRule,
    /// Hotels take turns: one can have hundreds of feeds.
    readers: FairQueue,
}

impl Fetcher {
    pub fn new(rule: AddressRule) -> Result<Self, String> {
        let http = outbound::client(rule, "Auberge-Calendars/1", TIMEOUT, REDIRECTS_MAX);
        let http = http.map_err(|error| format!("the client of calendar feeds: {error}"))?;
        Ok(Self { http, rule, readers: FairQueue::default() })
    }

    /// The portal's failure is reported, not retried: the next fetch is scheduled already.
    pub async fn perform(
        &self,
        context: &EffectContext,
        secrets: &Seal,
        hotel: HotelId,
        feed: FeedId,
    ) -> Outcome<Command> {
        let stored = context.read(move |view| view.get(&FEEDS, &(hotel, feed))).await;
        let (Feed { room, url, added_at, .. }, call) = match (stored, context.call(TIMEOUT).await) {
            (Ok(Some(stored)), Ok(call)) => (stored, call),
            (Ok(None), _) => return Outcome::Done,
            (Err(unavailable), _) | (_, Err(unavailable)) => return Outcome::Retry(unavailable.to_string()),
        };
        let zone = match context.client.call(&call, GetFeedZone { hotel, room }).await {
            Ok(zone) => zone,
            Err(Failure::Refused(_)) => return Outcome::Report(RemoveFeedsOfRoom { hotel, room }.into()),
            Err(failure) => return Outcome::Retry(failure.to_string()),
        };
        let result = match secrets.open::<String>(&url.sealed, added_at) {
            Ok(url) => self.fetch(hotel, &url, zone).await,
            Err(_) => Err(FeedError::SealedAddress),
        };
        Outcome::Report(FeedFetched { hotel, feed, result }.into())
    }

    async fn fetch(&self, hotel: HotelId, url: &str, zone: FeedZone) -> Result<FeedReading, FeedError> {
        // Once more: the setting may have changed since the feed was added.
        let url = outbound::check_url(url, self.rule).map_err(|_| FeedError::ForbiddenAddress)?;
        let mut response =
            self.http.get(url).send().await.map_err(|error| match outbound::resolve_error(&error) {
                Some(ResolveError::Private) => FeedError::ForbiddenAddress,
                Some(ResolveError::Unknown) | None => FeedError::Unreachable,
            })?;
        if !response.status().is_success() {
            return Err(FeedError::Status(response.status().as_u16()));
        }
        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(|_| FeedError::Unreachable)? {
            body.extend_from_slice(&chunk);
            if body.len() > BYTES_MAX {
                return Err(FeedError::TooLarge);
            }
        }
        let parser = move |deadline: &Deadline| {
            read(&String::from_utf8_lossy(&body), &zone, &|| deadline.has_passed())
        };
        let reading = self.readers.parse(None, Lane::Own(Lane::key(hotel)), READING_MAX, parser);
        // The wait counts too: a feed behind the slow ones of its hotel holds a place among the effects of all hotels.
        let reading = tokio::time::timeout(READING_MAX, reading).await.map_err(|_| FeedError::TooLarge)?;
        reading.unwrap_or(Err(FeedError::Malformed))
    }
}
