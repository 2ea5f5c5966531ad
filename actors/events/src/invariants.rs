//! The invariants, checked by tests, by `auberge check` and by the simulation of other services.

use std::collections::{BTreeMap, BTreeSet};

use contracts::events::{DeliveryStatus, EndpointStatus};
use group::View;

use crate::security_log;
use crate::state::{AUDIENCES, DELIVERIES, DUE, ENDPOINTS, EVENTS, FEED, PENDING, READERS, ReaderState};

pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut found = events_are_between_the_ends_of_the_feed(view);
    found.extend(every_endpoint_has_a_position_and_its_audiences(view));
    found.extend(pending_deliveries_are_listed(view));
    found.extend(endpoints_with_pending_deliveries_wait_for_a_timer_or_a_round(view));
    found.extend(security_log::entries_are_indexed_and_counted(view));
    found
}

fn events_are_between_the_ends_of_the_feed(view: &View<'_>) -> Vec<String> {
    let feed = view.get(&FEED, &0).unwrap_or_default();
    let stray =
        view.all(&EVENTS).filter(|(id, event)| *id != event.id || *id > feed.latest || *id <= feed.removed);
    stray.map(|(id, _)| format!("{id} is outside of the feed")).collect()
}

fn every_endpoint_has_a_position_and_its_audiences(view: &View<'_>) -> Vec<String> {
    let listed: BTreeSet<_> = view.all(&AUDIENCES).map(|(key, ())| key).collect();
    let rows: BTreeMap<_, _> = view.all(&ENDPOINTS).collect();
    let expected: BTreeSet<_> = rows
        .iter()
        .flat_map(|(id, row)| row.viewer.audiences().into_iter().map(|audience| (audience, *id)))
        .collect();
    let mut found = Vec::new();
    if listed != expected {
        found.push("the endpoints by audience are not those that exist".to_owned());
    }
    let positions: BTreeSet<_> = view.all(&READERS).map(|(id, _)| id).collect();
    if !positions.iter().eq(rows.keys()) {
        found.push("the positions are not those of the endpoints that exist".to_owned());
    }
    found
}

fn pending_deliveries_are_listed(view: &View<'_>) -> Vec<String> {
    let mut pending = BTreeSet::new();
    let mut due = BTreeSet::new();
    let mut timed = BTreeSet::new();
    for ((endpoint, event), row) in view.all(&DELIVERIES) {
        if row.delivery.status == DeliveryStatus::Pending {
            pending.insert((endpoint, row.object, event));
        }
        if let Some(at) = row.delivery.next_attempt_at {
            due.insert((endpoint, at, event));
            timed.insert((endpoint, row.object, event));
        }
    }
    let mut objects = BTreeSet::new();
    let first: BTreeSet<_> = pending
        .iter()
        .copied()
        .filter(|(endpoint, object, _)| objects.insert((*endpoint, *object)))
        .collect();
    let mut found = Vec::new();
    if !view.all(&PENDING).map(|(key, ())| key).eq(pending) {
        found.push("the list of pending deliveries is wrong".to_owned());
    }
    if !view.all(&DUE).map(|(key, ())| key).eq(due) {
        found.push("the list of deliveries by time is wrong".to_owned());
    }
    if !first.iter().eq(&timed) {
        found.push("not exactly the first pending delivery of each object has a time".to_owned());
    }
    found
}

/// Otherwise the deliveries would be forgotten.
fn endpoints_with_pending_deliveries_wait_for_a_timer_or_a_round(view: &View<'_>) -> Vec<String> {
    let mut found = Vec::new();
    for (id, reader) in view.all(&READERS) {
        let enabled =
            view.get(&ENDPOINTS, &id).is_some_and(|row| row.endpoint.status == EndpointStatus::Enabled);
        let due = view.scan(&DUE, &(id,)).next().map(|((_, at, _), ())| at);
        let pending = view.scan(&PENDING, &(id,)).next().is_some();
        let timed = due.is_some_and(|due| reader.timer.is_some_and(|timer| timer <= due));
        let idle = !pending && reader.state == ReaderState::Idle;
        if enabled && reader.state != ReaderState::Working && !timed && !idle {
            found.push(format!("{id} has something to deliver, and nothing starts a round"));
        }
    }
    found
}
