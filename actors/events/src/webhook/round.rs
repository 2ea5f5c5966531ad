//! Selects the contents of a round: due deliveries and new events.

use std::collections::BTreeMap;

use contracts::events::{DeliveredEvent, Endpoint, Event, Progress};
use domain::{EndpointId, EventId};
use group::View;

use crate::state::{DELIVERIES, DUE, ENDPOINTS, EVENTS, PENDING, READERS, limits};

/// The work of a round.
#[derive(Debug)]
pub(crate) struct Round {
    pub endpoint: Endpoint,
    /// The events of one object each, in the order of the feed: an event is sent when the one before it was accepted.
    pub objects: Vec<Vec<Event>>,
    /// Events that are not sent: new ones behind a pending one of their object, and pending ones that the client may no longer see.
    pub waiting: Vec<DeliveredEvent>,
    /// The position after this round.
    pub until: EventId,
    pub progress: Progress,
}

/// The next round of an endpoint; `None` if it was deleted.
pub(crate) fn plan(view: &View<'_>, id: EndpointId) -> Option<Round> {
    let row = view.get(&ENDPOINTS, &id)?;
    let reader = view.get(&READERS, &id)?;
    let mut round = Round {
        endpoint: row.endpoint.clone(),
        objects: Vec::new(),
        waiting: Vec::new(),
        until: reader.until,
        progress: Progress::Behind,
    };
    if !row.endpoint.is_enabled() {
        return Some(round);
    }
    let due: Vec<_> = view.scan(&DUE, &(id,)).take(limits::FAILING_MAX).map(|(key, ())| key).collect();
    for (_, _, event) in due.iter().filter(|(_, at, _)| *at <= view.now()) {
        let Some(object) = view.get(&DELIVERIES, &(id, *event)).map(|row| row.object) else { continue };
        let prefix = (id, object);
        let pending = view.scan(&PENDING, &prefix).take(limits::ROUND_OBJECT_MAX);
        let events = pending.filter_map(|((_, _, event), ())| view.get(&EVENTS, &event));
        let (allowed, withdrawn): (Vec<_>, Vec<_>) = events.partition(|event| row.may_get(event));
        round.objects.push(allowed);
        round.waiting.extend(withdrawn.iter().map(|event| result(event, None)));
    }
    let pending = view.scan(&PENDING, &(id,)).take(limits::PENDING_MAX).count();
    if due.len() == limits::FAILING_MAX || pending == limits::PENDING_MAX {
        round.progress = Progress::Full;
        return Some(round);
    }
    let mut new: BTreeMap<u128, Vec<Event>> = BTreeMap::new();
    let mut scanned = 0;
    let mut wanted = 0;
    for (event_id, event) in view.scan_after(&EVENTS, &(), &reader.until, false) {
        if scanned == limits::ROUND_ROWS_MAX || wanted == limits::ROUND_EVENTS_MAX {
            round.objects.extend(new.into_values());
            return Some(round);
        }
        (scanned, round.until) = (scanned + 1, event_id);
        if !row.wants(&event.change) {
            continue;
        }
        wanted += 1;
        let object = event.change.object.order_key();
        if view.scan(&PENDING, &(id, object)).next().is_some() {
            round.waiting.push(result(&event, None));
        } else {
            new.entry(object).or_default().push(event);
        }
    }
    round.objects.extend(new.into_values());
    round.progress = Progress::CaughtUp;
    Some(round)
}

/// The result of a delivery, or of none.
pub(super) fn result(event: &Event, attempt: Option<contracts::events::Attempt>) -> DeliveredEvent {
    let change = &event.change;
    DeliveredEvent { event: event.id, kind: change.kind, object: change.object.order_key(), attempt }
}
