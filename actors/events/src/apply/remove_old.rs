//! Removes events after 30 days, with their deliveries.

use std::collections::BTreeSet;

use contracts::events::lists;
use domain::{EndpointId, EventId};

use super::delivered::schedule_first;
use crate::state::{DELIVERIES, ENDPOINTS, EVENTS, FEED, LISTS, limits};
use crate::{Timer, Turn};

pub(crate) fn remove_old(turn: &mut Turn<'_>) {
    let mut feed = turn.get(&FEED, &0).unwrap_or_default();
    let oldest_kept = EventId::first_at(turn.now().plus_secs(-limits::EVENT_SECS));
    let old = turn.scan_while(&EVENTS, &(), Some(&feed.removed), limits::REMOVED_MAX, |id| *id < oldest_kept);
    if let Some((last, _)) = old.last() {
        feed.removed = *last;
    }
    let deliveries = remove_deliveries(turn, feed.removed);
    for (id, event) in &old {
        turn.remove(&EVENTS, id);
        for list in lists(&event.change) {
            turn.remove(&LISTS, &(list, *id));
        }
    }
    let next = if old.len() == limits::REMOVED_MAX || deliveries {
        Some(turn.now())
    } else {
        let oldest = turn
            .scan_after(&EVENTS, &(), &feed.removed, 1)
            .first()
            .map(|(id, _)| id.time().plus_secs(limits::EVENT_SECS));
        oldest.map(|due| due.max(turn.now().plus_secs(limits::REMOVE_PAUSE_SECS)))
    };
    feed.removing = next.is_some();
    if let Some(next) = next {
        turn.schedule(next, Timer::RemoveOld);
    }
    turn.put(&FEED, &0, &feed);
}

/// Removes the deliveries of removed events, and returns whether there may be more of them.
fn remove_deliveries(turn: &mut Turn<'_>, removed: EventId) -> bool {
    let mut left = limits::REMOVED_MAX;
    for (endpoint, _) in turn.first(&ENDPOINTS, usize::MAX) {
        left -= remove_some(turn, endpoint, removed, left);
        if left == 0 {
            return true;
        }
    }
    false
}

/// Removes the deliveries of a deleted endpoint.
pub(crate) fn remove_deleted(turn: &mut Turn<'_>, endpoint: EndpointId) {
    let last = EventId(u128::MAX);
    if remove_some(turn, endpoint, last, limits::REMOVED_MAX) == limits::REMOVED_MAX {
        turn.schedule(turn.now(), Timer::RemoveDeliveries(endpoint));
    }
}

/// Removes at most `rows_max` deliveries of events up to `last`, and returns their number.
fn remove_some(turn: &mut Turn<'_>, endpoint: EndpointId, last: EventId, rows_max: usize) -> usize {
    let old = turn.scan_while(&DELIVERIES, &(endpoint,), None, rows_max, |(_, event)| *event <= last);
    for (key, _) in &old {
        turn.remove(&DELIVERIES, key);
    }
    // Later events of the same objects have waited for these.
    for object in old.iter().map(|(_, row)| row.object).collect::<BTreeSet<_>>() {
        schedule_first(turn, endpoint, object);
    }
    old.len()
}
