//! Follows the feed once for all streams of this node, and encodes each event once.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use contracts::events::{Change, Event, FollowFeed, OpenFeed};
use domain::EventId;
use group::{Call, Client, Credentials};
use tokio::sync::broadcast;

use crate::event::event_json;

/// How long a query waits for events.
const POLL: Duration = Duration::from_secs(20);
/// The pause after a failed query.
const RETRY: Duration = Duration::from_millis(200);
/// The most events of one query.
const EVENTS_MAX: u16 = 500;
/// The batches that a slow stream may lag behind. Beyond, it reads the feed itself.
const BATCHES_MAX: usize = 256;

/// Consecutive events of the feed.
#[derive(Debug)]
pub(super) struct Batch {
    /// The batch has all events after this one.
    pub after: EventId,
    /// The last event of the batch.
    pub until: EventId,
    pub events: Vec<Frame>,
}

/// An event, and the text that streams send for it.
#[derive(Debug)]
pub(super) struct Frame {
    pub id: EventId,
    pub change: Change,
    pub text: String,
}

impl From<Event> for Frame {
    fn from(event: Event) -> Self {
        // JSON contains no raw line breaks, so it fits on one `data` line.
        let mut text = format!("id: {}\nevent: {}\ndata: ", event.id, event.change.kind.as_str());
        text.push_str(&String::from_utf8_lossy(&event_json(&event)));
        text.push_str("\n\n");
        Self { id: event.id, change: event.change, text }
    }
}

pub(super) type Batches = broadcast::Receiver<Arc<Batch>>;
type Sender = broadcast::Sender<Arc<Batch>>;

/// The shared reader of the feed. Its task runs while there are streams.
pub(super) struct Follower {
    client: Client,
    credentials: Arc<dyn Credentials>,
    running: Mutex<Option<Sender>>,
}

impl Follower {
    pub fn new(client: Client, credentials: Arc<dyn Credentials>) -> Self {
        Self { client, credentials, running: Mutex::new(None) }
    }

    /// All batches from now on.
    pub fn subscribe(self: &Arc<Self>) -> Batches {
        let mut running = self.running.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(sender) = &*running {
            return sender.subscribe();
        }
        let (sender, receiver) = broadcast::channel(BATCHES_MAX);
        *running = Some(sender.clone());
        tokio::spawn(Arc::clone(self).run(sender));
        receiver
    }

    async fn run(self: Arc<Self>, sender: Sender) {
        let mut position = None;
        while !self.ends(&sender) {
            match self.read(position).await {
                Ok(batch) => {
                    position = Some(batch.until);
                    // The first batch is empty: it tells streams where the others begin.
                    if batch.after == batch.until || !batch.events.is_empty() {
                        let _ = sender.send(Arc::new(batch));
                    }
                }
                Err(why) => {
                    tracing::debug!(why, "the feed of events cannot be read now");
                    tokio::time::sleep(RETRY).await;
                }
            }
        }
    }

    /// Whether no stream is left. Then the next one starts another task.
    fn ends(&self, sender: &Sender) -> bool {
        let mut running = self.running.lock().unwrap_or_else(PoisonError::into_inner);
        let ends = sender.receiver_count() == 0;
        if ends {
            *running = None;
        }
        ends
    }

    async fn read(&self, position: Option<EventId>) -> Result<Batch, String> {
        let token = self.credentials.service_token("events", None).await.map_err(|why| why.to_string())?;
        let call = Call::bearer(token, POLL);
        let Some(after) = position else {
            let opened = self.client.call(&call, OpenFeed).await.map_err(|why| why.to_string())?;
            return Ok(Batch { after: opened.latest, until: opened.latest, events: Vec::new() });
        };
        let followed = self.client.call(&call, FollowFeed { after, limit: EVENTS_MAX }).await;
        let events: Vec<Frame> =
            followed.map_err(|why| why.to_string())?.events.into_iter().map(Frame::from).collect();
        let until = events.last().map_or(after, |last| last.id);
        Ok(Batch { after, until, events })
    }
}
