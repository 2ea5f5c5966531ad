//! Appends events to the feed, and starts the endpoints that subscribe to them.

use std::collections::BTreeMap;

use contracts::events::{Change, Event, EventObject, EventType, Publish, audiences, lists};
use domain::{EndpointId, EventId};

use super::round;
use crate::state::{AUDIENCES, ENDPOINTS, EVENTS, EndpointRow, FEED, LISTS, Listed, limits};
use crate::{Timer, Turn};

/// Gaps that are reported within this time of an announced one belong to the same restore, in seconds.
const SAME_GAP_SECS: i64 = 60;

/// After a restore, each shard reports a gap. The later reports only widen the gap that was announced.
#[group::handler]
fn receive(turn: &mut Turn<'_>, request: Publish) {
    let [Change { object: EventObject::Gap { since }, .. }] = request.changes[..] else {
        return publish(turn, request);
    };
    let announced = turn.get(&FEED, &0).and_then(|feed| turn.get(&EVENTS, &feed.gap?));
    let is_same = |gap: &Event| (request.at.seconds() - gap.at.seconds()).abs() < SAME_GAP_SECS;
    let Some(mut gap) = announced.filter(is_same) else {
        return announce_gap(turn, request);
    };
    if let EventObject::Gap { since: known } = &mut gap.change.object {
        *known = since.min(*known);
    }
    turn.put(&EVENTS, &gap.id, &gap);
}

pub(super) fn publish(turn: &mut Turn<'_>, request: Publish) {
    let mut feed = turn.get(&FEED, &0).unwrap_or_default();
    // Each endpoint with the first event that it wants.
    let mut wanted = BTreeMap::new();
    // The endpoints of each audience: most changes of a request have the same ones.
    let mut receivers = BTreeMap::<u64, Vec<EndpointId>>::new();
    // One scan instead of one for each audience, where nobody uses webhooks.
    let has_endpoints = !turn.first(&AUDIENCES, 1).is_empty();
    let mut listed = BTreeMap::<u64, Vec<(EventId, EventType)>>::new();
    for change in request.changes {
        let id = feed.next(turn.now());
        for list in lists(&change) {
            listed.entry(list).or_default().push((id, change.kind));
        }
        for audience in has_endpoints.then(|| audiences(&change.object)).into_iter().flatten() {
            let endpoints = receivers.entry(audience).or_insert_with(|| {
                let keys = turn.scan(&AUDIENCES, &(audience,), usize::MAX);
                keys.into_iter().map(|((_, endpoint), ())| endpoint).collect()
            });
            let wants = |row: EndpointRow| row.endpoint.is_enabled() && row.wants(&change);
            for endpoint in endpoints {
                if !wanted.contains_key(endpoint) && turn.get(&ENDPOINTS, endpoint).is_some_and(wants) {
                    wanted.insert(*endpoint, id);
                }
            }
        }
        let is_test = change.object.is_test().unwrap_or(request.is_test);
        turn.put(&EVENTS, &id, &Event { id, at: request.at, is_test, change });
    }
    for (list, events) in listed {
        let Some(&(last, _)) = events.last() else { continue };
        // The ids of one message are consecutive, so the distances are small.
        let row = Listed(events.into_iter().map(|(id, kind)| ((last.0 - id.0) as u32, kind)).collect());
        turn.put(&LISTS, &(list, last), &row);
    }
    if !feed.removing {
        feed.removing = true;
        turn.schedule(turn.now().plus_secs(limits::EVENT_SECS), Timer::RemoveOld);
    }
    turn.put(&FEED, &0, &feed);
    for (endpoint, first) in wanted {
        round::published(turn, endpoint, first);
    }
}

/// Appends a [`Publish::gap`].
pub(crate) fn announce_gap(turn: &mut Turn<'_>, gap: Publish) {
    publish(turn, gap);
    let mut feed = turn.get(&FEED, &0).unwrap_or_default();
    let gap = feed.latest;
    feed.gap = Some(gap);
    turn.put(&FEED, &0, &feed);
    for (endpoint, row) in turn.first(&ENDPOINTS, usize::MAX) {
        if row.endpoint.is_enabled() {
            round::published(turn, endpoint, gap);
        }
    }
}
