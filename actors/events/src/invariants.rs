//! The invariants, checked by tests, by `auberge check` and by the simulation of other services.

use std::collections::BTreeSet;

use contracts::events::{DeliveryStatus, EventType, lists};
use group::View;

use crate::state::{DELIVERIES, DUE, ENDPOINTS, EVENTS, FEED, LISTS, PENDING, READERS, ReaderState};

pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut violations = events_are_between_the_ends_of_the_feed(view);
    violations.extend(the_lists_have_the_events_of_the_feed(view));
    violations.extend(every_endpoint_has_a_position(view));
    violations.extend(only_the_first_pending_delivery_of_each_object_has_a_time(view));
    violations.extend(endpoints_with_pending_deliveries_wait_for_a_timer_or_a_round(view));
    violations
}

fn events_are_between_the_ends_of_the_feed(view: &View<'_>) -> Vec<String> {
    let feed = view.get(&FEED, &0).unwrap_or_default();
    let stray =
        view.all(&EVENTS).filter(|(id, event)| *id != event.id || *id > feed.latest || *id <= feed.removed);
    stray.map(|(id, _)| format!("{id} is outside of the feed")).collect()
}

fn the_lists_have_the_events_of_the_feed(view: &View<'_>) -> Option<String> {
    // An endpoint's test is not published, and no reader of the feed sees it.
    let published = view.all(&EVENTS).filter(|(_, event)| event.change.kind != EventType::EndpointTest);
    let expected: usize = published.map(|(_, event)| lists(&event.change).len()).sum();
    let removed = view.get(&FEED, &0).unwrap_or_default().removed;
    let mut listed = 0;
    for ((list, last), row) in view.all(&LISTS) {
        // A row stays until its last event is removed.
        for (id, kind) in row.events(last).filter(|(id, _)| *id > removed || *id == last) {
            let change = view.get(&EVENTS, &id).map(|event| event.change);
            if change.is_none_or(|change| change.kind != kind || !lists(&change).contains(&list)) {
                return Some(format!("{id} is in a wrong list"));
            }
            listed += 1;
        }
    }
    (listed != expected).then(|| format!("the lists have {listed} events instead of {expected}"))
}

fn every_endpoint_has_a_position(view: &View<'_>) -> Option<String> {
    let positions = view.all(&READERS).map(|(id, _)| id);
    let endpoints = view.all(&ENDPOINTS).map(|(id, _)| id);
    positions.ne(endpoints).then(|| "the positions are not those of the endpoints that exist".to_owned())
}

fn only_the_first_pending_delivery_of_each_object_has_a_time(view: &View<'_>) -> Option<String> {
    let mut objects = BTreeSet::new();
    // The deliveries to an endpoint are in the order of their events.
    let is_wrong = view.all(&DELIVERIES).any(|((endpoint, _), row)| {
        let is_first =
            row.delivery.status == DeliveryStatus::Pending && objects.insert((endpoint, row.object));
        is_first != row.delivery.next_attempt_at.is_some()
    });
    is_wrong.then(|| "not exactly the first pending delivery of each object has a time".to_owned())
}

/// Otherwise the deliveries would be forgotten.
fn endpoints_with_pending_deliveries_wait_for_a_timer_or_a_round(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    for (id, reader) in view.all(&READERS) {
        let enabled = view.get(&ENDPOINTS, &id).is_some_and(|row| row.endpoint.is_enabled());
        let due = view.scan(&DUE, &(id,)).next().map(|((_, at, _), ())| at);
        let pending = view.scan(&PENDING, &(id,)).next().is_some();
        let timed = due.is_some_and(|due| reader.timer.is_some_and(|timer| timer <= due));
        let idle = !pending && reader.state == ReaderState::Idle;
        if enabled && reader.state != ReaderState::Working && !timed && !idle {
            violations.push(format!("{id} has something to deliver, and nothing starts a round"));
        }
    }
    violations
}
