//! Records the attempts of a round of deliveries, and decides when the failed ones are repeated.

use std::collections::BTreeSet;

use contracts::events::{Delivered, DeliveredEvent, DeliveryStatus, DisabledBy, EndpointStatus, Progress};
use domain::{EndpointId, EventId};

use super::{endpoint, round};
use crate::state::{DELIVERIES, DeliveryRow, ENDPOINTS, EVENTS, FEED, PENDING, READERS, ReaderState, limits};
use crate::{Effect, Turn};

#[group::handler]
fn delivered(turn: &mut Turn<'_>, request: Delivered) {
    let Delivered { endpoint: id, until, mut progress, events } = request;
    // Deleted meanwhile.
    let Some((mut reader, row)) = turn.get(&READERS, &id).zip(turn.get(&ENDPOINTS, &id)) else { return };
    let removed = turn.get(&FEED, &0).unwrap_or_default().removed;
    let mut objects = BTreeSet::new();
    let mut succeeded = false;
    let mut failed = false;
    let mut ended = false;
    for event in events.iter().filter(|event| event.event > removed) {
        objects.insert(event.object);
        let is_sent = event.attempt.is_some_and(|attempt| attempt.error.is_none());
        // The client has lost its right to the event while the delivery was pending.
        if !is_sent && turn.get(&EVENTS, &event.event).is_some_and(|event| !row.may_get(&event)) {
            turn.remove(&DELIVERIES, &(id, event.event));
            ended = true;
            continue;
        }
        let status = record(turn, id, event);
        ended |= status != DeliveryStatus::Pending;
        succeeded |= status == DeliveryStatus::Succeeded;
        failed |= event.attempt.is_some_and(|attempt| attempt.error.is_some());
    }
    for object in objects {
        schedule_first(turn, id, object);
    }
    reader.until = reader.until.max(until);
    reader.state = ReaderState::Waiting;
    reader.failing_since = match reader.failing_since {
        _ if succeeded => None,
        None if failed => Some(turn.now()),
        since => since,
    };
    if progress == Progress::Full && ended {
        progress = Progress::Behind;
    }
    if reader.failing_since.is_some_and(|since| since.plus_secs(limits::DELIVER_SECS) <= turn.now()) {
        return disable_failing(turn, id, reader);
    }
    round::go_on(turn, id, reader, progress);
}

/// Stores the result of an attempt, or that the event waits.
fn record(turn: &mut Turn<'_>, endpoint: EndpointId, result: &DeliveredEvent) -> DeliveryStatus {
    let now = turn.now();
    let key = (endpoint, result.event);
    let new = || DeliveryRow::new(result.event, result.kind, result.object, now);
    let mut row = turn.get(&DELIVERIES, &key).unwrap_or_else(new);
    let delivery = &mut row.delivery;
    if let Some(attempt) = result.attempt {
        delivery.next_attempt_at = None;
        delivery.attempted += 1;
        delivery.attempts.push(attempt);
        if delivery.attempts.len() > limits::ATTEMPTS_KEPT {
            delivery.attempts.remove(0);
        }
        let since = delivery.requested_at;
        delivery.status = if attempt.error.is_none() {
            DeliveryStatus::Succeeded
        } else if since.plus_secs(limits::DELIVER_SECS) <= now {
            DeliveryStatus::Failed
        } else {
            // Otherwise an earlier event of the object was requested again meanwhile, and this one waits for it.
            if first_pending(turn, endpoint, row.object).is_none_or(|first| first >= result.event) {
                let failures = delivery.attempts.iter().filter(|attempt| attempt.at >= since).count();
                delivery.next_attempt_at = Some(now.plus_secs(pause_secs(failures)));
            }
            DeliveryStatus::Pending
        };
    }
    // A later event of the object may have been requested again during this round.
    let later = first_pending(turn, endpoint, row.object).filter(|first| *first > result.event);
    if let Some(later) = later.filter(|_| row.delivery.status == DeliveryStatus::Pending) {
        wait(turn, endpoint, later);
    }
    turn.put(&DELIVERIES, &key, &row);
    row.delivery.status
}

/// The pause after so many failures, in seconds.
fn pause_secs(failures: usize) -> i64 {
    let factor = 3i64.saturating_pow(failures.saturating_sub(1).min(20) as u32);
    limits::RETRY_SECS.saturating_mul(factor).min(limits::RETRY_SECS_MAX)
}

pub(super) fn first_pending(turn: &Turn<'_>, endpoint: EndpointId, object: u128) -> Option<EventId> {
    turn.scan(&PENDING, &(endpoint, object), 1).first().map(|((_, _, event), ())| *event)
}

/// Takes the time of the next attempt from a delivery, which is not the first of its object any more.
pub(super) fn wait(turn: &mut Turn<'_>, endpoint: EndpointId, event: EventId) {
    let key = (endpoint, event);
    let Some(mut row) = turn.get(&DELIVERIES, &key) else { return };
    if row.delivery.next_attempt_at.take().is_some() {
        turn.put(&DELIVERIES, &key, &row);
    }
}

/// Makes the first pending delivery of an object due, unless it already has a time.
pub(super) fn schedule_first(turn: &mut Turn<'_>, endpoint: EndpointId, object: u128) {
    let Some(event) = first_pending(turn, endpoint, object) else { return };
    let Some(mut row) = turn.get(&DELIVERIES, &(endpoint, event)) else { return };
    if row.delivery.next_attempt_at.is_none() {
        row.delivery.next_attempt_at = Some(turn.now());
        turn.put(&DELIVERIES, &(endpoint, event), &row);
    }
}

/// Disables an endpoint without any success for three days. Its pending deliveries and later events wait until it is enabled.
fn disable_failing(turn: &mut Turn<'_>, id: EndpointId, reader: crate::state::Reader) {
    if let Some(mut row) = turn.get(&ENDPOINTS, &id)
        && row.endpoint.is_enabled()
    {
        row.endpoint.status = EndpointStatus::Disabled(DisabledBy::Failures);
        endpoint::save(turn, row);
        // Another key than that of deliveries, which the mail must not delay.
        turn.effect(id.0 ^ 1, &Effect::MailDisabled { endpoint: id });
    }
    endpoint::disable(turn, id, reader);
}
