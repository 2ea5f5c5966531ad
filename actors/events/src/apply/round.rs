//! Starts delivery rounds for an endpoint: one at a time, and only if there is something to deliver.

use contracts::events::Progress;
use domain::{EndpointId, EventId};

use crate::state::{DUE, ENDPOINTS, FEED, READERS, Reader, ReaderState};
use crate::{Effect, Timer, Turn};

/// An event that the endpoint wants was published.
pub(super) fn published(turn: &mut Turn<'_>, endpoint: EndpointId, event: EventId) {
    let Some(mut reader) = turn.get(&READERS, &endpoint) else { return };
    match reader.state {
        ReaderState::Idle => {
            // It wants none of the events before.
            reader.until = reader.until.max(EventId(event.0 - 1));
            start(turn, endpoint, reader);
        }
        ReaderState::Working if !reader.published => {
            reader.published = true;
            turn.put(&READERS, &endpoint, &reader);
        }
        ReaderState::Working | ReaderState::Waiting => {}
    }
}

/// Starts a round, whatever the endpoint waits for.
pub(super) fn start(turn: &mut Turn<'_>, endpoint: EndpointId, mut reader: Reader) {
    if reader.state != ReaderState::Working {
        reader.state = ReaderState::Working;
        turn.effect(endpoint.0, &Effect::Deliver { endpoint });
    }
    reader.published = false;
    turn.put(&READERS, &endpoint, &reader);
}

/// The timer of an endpoint.
pub(crate) fn retry(turn: &mut Turn<'_>, endpoint: EndpointId) {
    let Some(mut reader) = turn.get(&READERS, &endpoint) else { return };
    if reader.timer.is_some_and(|at| at <= turn.now()) {
        reader.timer = None;
    }
    match reader.state {
        ReaderState::Idle => go_on(turn, endpoint, settled(turn, reader), Progress::CaughtUp),
        ReaderState::Waiting => go_on(turn, endpoint, reader, Progress::Full),
        // The end of the round sets the next timer.
        ReaderState::Working => turn.put(&READERS, &endpoint, &reader),
    }
}

/// An idle endpoint wants no event that was published so far. Says so by its position, before its wishes change.
pub(super) fn settled(turn: &Turn<'_>, mut reader: Reader) -> Reader {
    if reader.state == ReaderState::Idle {
        reader.until = turn.get(&FEED, &0).unwrap_or_default().latest.max(reader.until);
    }
    reader
}

/// Starts the next round if there is something to deliver, or waits until there is. No round is in progress.
pub(super) fn go_on(turn: &mut Turn<'_>, endpoint: EndpointId, mut reader: Reader, progress: Progress) {
    let enabled = turn.get(&ENDPOINTS, &endpoint).is_some_and(|row| row.endpoint.is_enabled());
    reader.state = match progress {
        Progress::CaughtUp if enabled && !reader.published => ReaderState::Idle,
        Progress::CaughtUp | Progress::Behind | Progress::Full => ReaderState::Waiting,
    };
    if !enabled {
        reader.published = false;
        turn.put(&READERS, &endpoint, &reader);
        return;
    }
    let due = turn.scan(&DUE, &(endpoint,), 1).first().map(|((_, at, _), ())| *at);
    // While too many deliveries are pending, new events wait with the others.
    let more = progress == Progress::Behind || progress == Progress::CaughtUp && reader.published;
    if more || due.is_some_and(|at| at <= turn.now()) {
        return start(turn, endpoint, reader);
    }
    reader.published = false;
    if let Some(due) = due.filter(|due| reader.timer.is_none_or(|timer| *due < timer)) {
        reader.timer = Some(due);
        turn.schedule(due, Timer::Retry(endpoint));
    }
    turn.put(&READERS, &endpoint, &reader);
}
