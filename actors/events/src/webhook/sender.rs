//! Sends the events of a round.

use std::time::Duration;

use contracts::events::{Attempt, AttemptError, Delivered, DeliveredEvent, Endpoint, Event};
use futures::StreamExt;
use futures::stream;
use outbound::{AddressRule, ResolveError, check_url};
use protocol::Timestamp;
use reqwest::header::CONTENT_TYPE;
use tokio::time::Instant;

use super::round::{Round, result};
use super::signature::Keys;
use crate::event::event_json;

/// The time for one delivery, from the resolution of the host to the head of the response.
const TIMEOUT: Duration = Duration::from_secs(10);
/// After this time, a round begins no further delivery: the others follow in the next one.
const ROUND_MAX: Duration = Duration::from_secs(30);
/// The number of simultaneous deliveries to an endpoint.
const PARALLEL: usize = 8;

/// Sends events to endpoints.
#[derive(Debug)]
pub(crate) struct Sender {
    http: reqwest::Client,
    keys: Keys,
    rule: AddressRule,
}

impl Sender {
    /// # Errors
    /// When TLS is not available.
    pub fn new(keys: Keys, rule: AddressRule) -> Result<Self, reqwest::Error> {
        let http = outbound::client(rule, "Auberge-Webhooks/1", TIMEOUT, 0)?;
        Ok(Self { http, keys, rule })
    }

    /// Sends the events of a round. If one fails, the later ones of its object wait.
    pub async fn deliver(&self, round: Round) -> Delivered {
        let Round { endpoint, objects, waiting, until, progress } = round;
        let until_time = Instant::now() + ROUND_MAX;
        let sent = stream::iter(objects).map(|events| self.in_order(&endpoint, events, until_time));
        let sent: Vec<Vec<DeliveredEvent>> = sent.buffer_unordered(PARALLEL).collect().await;
        let events = sent.into_iter().flatten().chain(waiting).collect();
        Delivered { endpoint: endpoint.id, until, progress, events }
    }

    async fn in_order(&self, endpoint: &Endpoint, events: Vec<Event>, until: Instant) -> Vec<DeliveredEvent> {
        let mut results = Vec::with_capacity(events.len());
        let mut stopped = false;
        for event in &events {
            stopped |= Instant::now() >= until;
            let attempt = if stopped { None } else { Some(self.attempt(endpoint, event).await) };
            stopped |= attempt.is_some_and(|attempt| attempt.error.is_some());
            results.push(result(event, attempt));
        }
        results
    }

    async fn attempt(&self, endpoint: &Endpoint, event: &Event) -> Attempt {
        let at = Timestamp::wall_clock();
        let began = Instant::now();
        let (status, error) = match self.send(endpoint, event, at).await {
            Ok(status) if status.is_success() => (Some(status.as_u16()), None),
            Ok(status) => (Some(status.as_u16()), Some(AttemptError::Status)),
            Err(error) => (None, Some(error)),
        };
        let duration_ms = u32::try_from(began.elapsed().as_millis()).unwrap_or(u32::MAX);
        if let Some(error) = error {
            tracing::debug!(endpoint = %endpoint.id, event = %event.id, ?status, error = error.into_str(), "a delivery failed");
            edge::count("auberge_webhook_failures_total");
        } else {
            edge::count("auberge_webhook_deliveries_total");
        }
        Attempt { at, duration_ms, status, error }
    }

    /// Returns the status of the response. Its body is not read.
    async fn send(
        &self,
        endpoint: &Endpoint,
        event: &Event,
        at: Timestamp,
    ) -> Result<reqwest::StatusCode, AttemptError> {
        // Once more: the setting may have changed since the endpoint was created.
        let url = check_url(&endpoint.url, self.rule).map_err(|_| AttemptError::ForbiddenAddress)?;
        let body = event_json(event);
        let signature = self.keys.sign(endpoint, at, &body);
        let request = self.http.post(url).header(CONTENT_TYPE, "application/json");
        let response = request.header("Auberge-Signature", signature).body(body).send().await;
        response.map(|response| response.status()).map_err(|error| reason(&error))
    }
}

fn reason(error: &reqwest::Error) -> AttemptError {
    match outbound::resolve_error(error) {
        Some(ResolveError::Unknown) => AttemptError::UnknownHost,
        Some(ResolveError::Private) => AttemptError::ForbiddenAddress,
        None if error.is_timeout() => AttemptError::Timeout,
        None => AttemptError::Connection,
    }
}
