//! Shows `reservations` and `payments` that the server is running, so that they notice a [gap](contracts::gap).

use std::sync::Arc;
use std::time::{Duration, Instant};

use contracts::gap::PULSE_SECS;
use contracts::{payments, reservations};
use futures::future::join_all;
use group::{Call, Client, Credentials};
use protocol::{Slot, Timestamp};

const TIMEOUT: Duration = Duration::from_secs(5);
/// The pause while a shard is down, since the others get an entry with each attempt.
const RETRY: Duration = Duration::from_secs(20);

pub(crate) struct Pulse {
    client: Client,
    credentials: Arc<dyn Credentials>,
    /// The time and the content of the last pulse that every shard has got.
    sent: Option<(Timestamp, bool)>,
    failed_at: Option<Instant>,
}

impl Pulse {
    pub fn new(client: Client, credentials: Arc<dyn Credentials>) -> Self {
        Self { client, credentials, sent: None, failed_at: None }
    }

    /// A clock that is confirmed jumps, so a pulse is due at once then. `is_latest`: see [`payments::Pulse`].
    pub async fn send_if_due(&mut self, is_latest: bool) {
        let now = Timestamp::wall_clock();
        let is_fresh = |(at, sent): (Timestamp, bool)| {
            sent == is_latest && (at..at.plus_secs(PULSE_SECS)).contains(&now)
        };
        if self.sent.is_some_and(is_fresh) || self.failed_at.is_some_and(|at| at.elapsed() < RETRY) {
            return;
        }
        let is_sent = self.send(is_latest).await;
        self.sent = is_sent.then_some((now, is_latest));
        self.failed_at = (!is_sent).then(Instant::now);
    }

    async fn send(&self, is_latest: bool) -> bool {
        let Ok(token) = self.credentials.service_token("payments", None).await else { return false };
        let (client, call) = (&self.client, &Call::bearer(token, TIMEOUT));
        let slots = |service| Slot::of_each_shard(client.shards_of(service).unwrap_or(1));
        let (of_reservations, of_payments) = tokio::join!(
            join_all(
                slots("reservations").map(|slot| client.call(call, reservations::Pulse { slot, is_latest }))
            ),
            join_all(slots("payments").map(|slot| client.call(call, payments::Pulse { slot, is_latest }))),
        );
        of_reservations.iter().all(Result::is_ok) && of_payments.iter().all(Result::is_ok)
    }
}
