//! Delivers an event that the owner of an endpoint asks for: a test, or one that is in the feed.

use contracts::events::{Change, Delivery, Event, EventObject, EventType, Redeliver, Refusal, SendTest};
use domain::{EndpointId, EventId};

use super::delivered::{first_pending, schedule_first, wait};
use super::{find_own, round};
use crate::Turn;
use crate::state::{DELIVERIES, DeliveryRow, EVENTS, FEED, READERS, ReaderState};

#[group::handler]
fn send_test(turn: &mut Turn<'_>, request: &SendTest) -> Result<Delivery, Refusal> {
    let row = find_own(turn, request.endpoint)?;
    if !row.endpoint.is_enabled() {
        return Err(Refusal::Disabled);
    }
    // No writes above this line, no refusals below it.
    let mut feed = turn.get(&FEED, &0).unwrap_or_default();
    let id = feed.next(turn.now());
    let at = turn.now();
    let change = Change { kind: EventType::EndpointTest, object: EventObject::Endpoint(request.endpoint) };
    turn.put(&FEED, &0, &feed);
    turn.put(&EVENTS, &id, &Event { id, at, is_test: true, change: change.clone() });
    Ok(request_delivery(turn, request.endpoint, id, &change))
}

#[group::handler]
fn redeliver(turn: &mut Turn<'_>, request: &Redeliver) -> Result<Delivery, Refusal> {
    let row = find_own(turn, request.endpoint)?;
    let event = turn.get(&EVENTS, &request.event).filter(|event| row.may_get(event));
    let event = event.ok_or(Refusal::NoSuchEvent)?;
    if !row.endpoint.is_enabled() {
        return Err(Refusal::Disabled);
    }
    // No writes above this line, no refusals below it.
    Ok(request_delivery(turn, request.endpoint, event.id, &event.change))
}

/// Makes a delivery pending, and starts a round if none is in progress.
fn request_delivery(turn: &mut Turn<'_>, endpoint: EndpointId, event: EventId, change: &Change) -> Delivery {
    let object = change.object.order_key();
    let key = (endpoint, event);
    if let Some(first) = first_pending(turn, endpoint, object).filter(|first| *first >= event) {
        wait(turn, endpoint, first);
    }
    let mut row = DeliveryRow::new(event, change.kind, object, turn.now());
    if let Some(earlier) = turn.get(&DELIVERIES, &key) {
        row.delivery.attempts = earlier.delivery.attempts;
        row.delivery.attempted = earlier.delivery.attempted;
    }
    turn.put(&DELIVERIES, &key, &row);
    schedule_first(turn, endpoint, object);
    let reader = turn.get(&READERS, &endpoint).expect("each endpoint has a position");
    match reader.state {
        ReaderState::Idle => {
            let reader = round::settled(turn, reader);
            round::start(turn, endpoint, reader);
        }
        ReaderState::Waiting => round::start(turn, endpoint, reader),
        // The end of the round finds it.
        ReaderState::Working => {}
    }
    turn.get(&DELIVERIES, &key).unwrap_or(row).delivery
}
