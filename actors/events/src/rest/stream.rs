//! The stream of one client. It begins with stored events, and continues with those that the [`Follower`] reads. Each event
//! is sent once, and none is skipped: if there is a gap between the two, the stream reads the feed itself.

use std::sync::Arc;
use std::time::Duration;

use contracts::events::{Event, Filter, ListEvents, OpenFeed, OpenedFeed, Viewer};
use domain::EventId;
use edge::{ApiError, Caller, ShutdownSignal};
use futures::stream::{self, BoxStream, StreamExt};
use group::{Call, Failure};
use tokio::sync::OwnedSemaphorePermit;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::Instant;

use super::Shared;
use super::follower::{Batch, Batches, Follower, Frame};

/// The interval of heartbeats, and of checks of the token.
const CHECK_EVERY: Duration = Duration::from_secs(5);
/// The timeout of a query.
const QUERY_MAX: Duration = Duration::from_secs(10);
/// The pause while another replica is behind.
const PAUSE: Duration = Duration::from_millis(50);
/// The most events of one query.
const EVENTS_MAX: u16 = 100;

/// A client's stream.
pub(super) struct Subscription {
    shared: Shared,
    follower: Arc<Follower>,
    batches: Batches,
    caller: Caller,
    viewer: Viewer,
    filter: Filter,
    /// All events up to this one were sent, or are not for the client.
    sent: EventId,
    /// Events up to this one are to be read from the feed.
    stored: EventId,
    check_at: Instant,
    _place: OwnedSemaphorePermit,
}

impl Subscription {
    /// Opens the feed for a caller, after an event or from now on.
    ///
    /// # Errors
    /// When the caller may not read the feed, or later events were removed.
    pub async fn open(
        shared: Shared,
        follower: &Arc<Follower>,
        caller: Caller,
        filter: Filter,
        after: Option<EventId>,
        place: OwnedSemaphorePermit,
    ) -> Result<Self, ApiError> {
        // First, so that every event is either in the feed now or in a batch.
        let batches = follower.subscribe();
        let OpenedFeed { viewer, latest } = shared.call(&caller.call(), OpenFeed).await?;
        // Refuses a position that is too old, and a filter that the token cannot serve.
        if after.is_some() || filter != Filter::default() {
            shared.call(&caller.call(), ListEvents { after, limit: 0, filter: filter.clone() }).await?;
        }
        Ok(Self {
            shared,
            follower: Arc::clone(follower),
            batches,
            caller,
            viewer,
            filter,
            sent: after.unwrap_or(latest),
            stored: latest,
            check_at: Instant::now() + CHECK_EVERY,
            _place: place,
        })
    }

    /// The next text to send; none when the token has expired, or the client is too far behind.
    async fn next(&mut self) -> Option<String> {
        loop {
            let text = if Instant::now() >= self.check_at {
                self.check().await?
            } else if self.sent < self.stored {
                self.read_stored().await?
            } else {
                match tokio::time::timeout_at(self.check_at, self.batches.recv()).await {
                    Ok(Ok(batch)) => self.take(&batch),
                    // The next batch begins after `sent`, so that the events between them are read from the feed.
                    Ok(Err(RecvError::Lagged(_))) => String::new(),
                    Ok(Err(RecvError::Closed)) => {
                        self.batches = self.follower.subscribe();
                        String::new()
                    }
                    Err(_elapsed) => String::new(),
                }
            };
            if !text.is_empty() {
                return Some(text);
            }
        }
    }

    /// The events of a batch that are for the client.
    fn take(&mut self, batch: &Batch) -> String {
        if batch.after > self.sent {
            self.stored = batch.until;
            return String::new();
        }
        let new = batch.events.iter().filter(|frame| frame.id > self.sent);
        let wanted = new
            .filter(|frame| self.viewer.may_see(&frame.change.object) && self.filter.matches(&frame.change));
        let text = wanted.map(|frame| frame.text.as_str()).collect();
        self.sent = self.sent.max(batch.until);
        text
    }

    async fn read_stored(&mut self) -> Option<String> {
        let request = ListEvents { after: Some(self.sent), limit: EVENTS_MAX, filter: self.filter.clone() };
        match self.shared.client.call(&self.call(), request).await {
            Ok(page) => {
                if !page.more && page.until < self.stored {
                    tokio::time::sleep(PAUSE).await;
                }
                self.sent = self.sent.max(page.until);
                Some(page.events.into_iter().map(|event: Event| Frame::from(event).text).collect())
            }
            Err(Failure::Unavailable(_)) => {
                tokio::time::sleep(PAUSE).await;
                Some(String::new())
            }
            Err(_) => None,
        }
    }

    /// Checks that the token is still valid, and returns a heartbeat. Its id is the position of the client, so that one who gets
    /// few events does not begin at an old one.
    async fn check(&mut self) -> Option<String> {
        self.check_at = Instant::now() + CHECK_EVERY;
        match self.shared.client.call(&self.call(), OpenFeed).await {
            Ok(OpenedFeed { viewer, latest }) => {
                self.viewer = viewer;
                // Normally, the batches have brought them.
                self.stored = self.stored.max(latest);
            }
            Err(Failure::Unavailable(_)) => {}
            Err(_) => return None,
        }
        Some(format!(": heartbeat\nid: {}\n\n", self.sent))
    }

    /// The deadline of the request does not apply to the stream.
    fn call(&self) -> Call {
        Call { deadline: Instant::now() + QUERY_MAX, ..self.caller.call() }
    }
}

/// The text of a stream, until it ends or the server stops.
pub(super) fn events(
    subscription: Subscription,
    closing: Option<ShutdownSignal>,
) -> BoxStream<'static, String> {
    let first = stream::once(async { "retry: 1000\n\n".to_owned() });
    let texts = stream::unfold(subscription, |mut subscription| async move {
        let text = subscription.next().await?;
        Some((text, subscription))
    });
    let closed = async move {
        match closing {
            Some(closing) => closing.wait().await,
            None => std::future::pending().await,
        }
    };
    first.chain(texts).take_until(closed).boxed()
}
