//! Downloads a portal's feed.

use std::time::Duration;

use contracts::channels::{Command, Feed, FeedError, FeedFetched, RemoveFeedsOfRoom};
use contracts::reservations::{FeedReading, FeedZone, GetFeedZone};
use domain::{FeedId, HotelId};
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
}

impl Fetcher {
    pub fn new(rule: AddressRule) -> Result<Self, String> {
        let http = outbound::client(rule, "Auberge-Calendars/1", TIMEOUT, REDIRECTS_MAX);
        Ok(Self { http: http.map_err(|error| format!("the client of calendar feeds: {error}"))?, rule })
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
            (Ok(Some(found)), Ok(call)) => (found, call),
            (Ok(None), _) => return Outcome::Done,
            (Err(unavailable), _) | (_, Err(unavailable)) => return Outcome::Retry(unavailable.to_string()),
        };
        let zone = match context.client.call(&call, GetFeedZone { hotel, room }).await {
            Ok(zone) => zone,
            Err(Failure::Refused(_)) => return Outcome::Report(RemoveFeedsOfRoom { hotel, room }.into()),
            Err(failure) => return Outcome::Retry(failure.to_string()),
        };
        let result = match secrets.open::<String>(&url.sealed, added_at) {
            Ok(url) => self.fetch(&url, zone).await,
            Err(_) => Err(FeedError::SealedAddress),
        };
        Outcome::Report(FeedFetched { hotel, feed, result }.into())
    }

    async fn fetch(&self, url: &str, zone: FeedZone) -> Result<FeedReading, FeedError> {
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
        let (sender, receiver) = tokio::sync::oneshot::channel();
        tokio::task::spawn_blocking(move || {
            let reading = read(&String::from_utf8_lossy(&body), &zone, &|| sender.is_closed());
            drop(sender.send(reading));
        });
        let reading = tokio::time::timeout(READING_MAX, receiver).await.map_err(|_| FeedError::TooLarge)?;
        reading.unwrap_or(Err(FeedError::Malformed))
    }
}
