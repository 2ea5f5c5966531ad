//! Catches up with a hotel's portals after a loss of turns.
//!
//! | Turns were lost | Work |
//! |---|---|
//! | in `reservations` | The messages and the feeds' results of that period are sent again. Then as below. |
//! | here | Pending messages are sent again, because their answers may be lost. The channel manager and all feeds are read. |
//!
//! Meanwhile the hotel is paused: no availability rises at the channel manager, and `reservations` sells nothing online. That service
//! gets its reports under the key of the messages and results, so it has applied those when the pause ends.
//!
//! A portal that fails for [`FAILING_SECS`] no longer prolongs the pause, and is a notice until it is read. That time runs only from a
//! failure, so a restored store whose effects are held stays paused until it takes over, or for [`PAUSE_SECS_MAX`].

use std::collections::BTreeSet;

use contracts::channels::{
    BookingApplied, CatchUpPortals, Connection, Disconnect, Exchanged, FeedFetched, Provider, Refusal,
    RemoveFeed, RemoveFeedsOfRoom, UpdateConnection,
};
use contracts::reservations::{PortalProgress, ReportPortals};
use domain::HotelId;
use group::View;
use protocol::Timestamp;

use crate::state::{CATCH_UPS, CatchUp, FEEDS, LINKS, OPEN_MESSAGES, Resending};
use crate::{Effect, Timer, Turn, feeds, inbox, sync};

/// During a pause: the time between two reports, and between two fetches of a feed that fails.
pub(crate) const RETRY_SECS: i64 = 30;
const FAILING_SECS: i64 = 120;
const PAUSE_SECS_MAX: i64 = 86_400;
/// From the first exchange on. A channel manager can answer without ever listing all bookings.
const READING_SECS_MAX: i64 = 900;
/// Messages take time to arrive, and the clocks of two nodes differ.
const OVERLAP_SECS: i64 = 60;
/// The most hotels that the cluster's status names.
const NOTICES_MAX: usize = 5;

#[group::handler]
fn for_reservations(turn: &mut Turn<'_>, request: &CatchUpPortals) {
    begin(turn, request.hotel, Some(request.request), Some(request.since.plus_secs(-OVERLAP_SECS)));
}

pub(crate) fn after_own_loss(turn: &mut Turn<'_>) {
    let mut hotels = BTreeSet::new();
    let links = turn.scan(&LINKS, &(), usize::MAX);
    hotels.extend(links.into_iter().filter(|(_, link)| link.is_on).map(|(hotel, _)| hotel));
    hotels.extend(turn.scan(&FEEDS, &(), usize::MAX).into_iter().map(|((hotel, _), _)| hotel));
    hotels.extend(turn.scan(&OPEN_MESSAGES, &(), usize::MAX).into_iter().map(|(_, (hotel, _))| hotel));
    for hotel in hotels {
        begin(turn, hotel, None, None);
    }
}

fn begin(turn: &mut Turn<'_>, hotel: HotelId, request: Option<u128>, since: Option<Timestamp>) {
    let earlier = turn.get(&CATCH_UPS, &hotel).unwrap_or_default();
    let unfinished = earlier.resending.and_then(|pass| pass.since);
    let row = CatchUp {
        request: request.or(earlier.request),
        ends_at: turn.now().plus_secs(PAUSE_SECS_MAX),
        resending: Some(Resending { since: since.into_iter().chain(unfinished).min(), after: 0 }),
        feeds: feeds::read_again(turn, hotel, since).into_iter().map(|feed| (feed, None)).collect(),
        progress: PortalProgress { is_paused: true, ..PortalProgress::default() },
        ..CatchUp::default()
    };
    // The schedule of exchanges reads the pause.
    turn.put(&CATCH_UPS, &hotel, &row);
    sync::read_again(turn, hotel);
    proceed(turn, hotel, row);
}

pub(crate) fn wake(turn: &mut Turn<'_>, hotel: HotelId, at: Timestamp) {
    let row = turn.get(&CATCH_UPS, &hotel).filter(|row| row.timer_at == at && row.progress.is_paused);
    let Some(row) = row else { return };
    for (feed, failed_at) in &row.feeds {
        if failed_at.is_some() && row.resending.is_none() {
            turn.effect(feed.0, &Effect::FetchFeed { hotel, feed: *feed });
        }
    }
    proceed(turn, hotel, row);
}

#[group::handler]
fn fetched(turn: &mut Turn<'_>, request: FeedFetched) {
    let FeedFetched { hotel, feed, .. } = request;
    let has_failed = request.result.is_err();
    feeds::fetched(turn, request);
    let Some(mut row) = turn.get(&CATCH_UPS, &hotel) else { return };
    if !has_failed {
        row.feeds.remove(&feed);
    } else if let Some(failed_at) = row.feeds.get_mut(&feed) {
        *failed_at = failed_at.or(Some(turn.now()));
    }
    report(turn, hotel, row);
}

#[group::handler]
fn exchanged(turn: &mut Turn<'_>, request: Exchanged) {
    let hotel = request.hotel;
    let has_listed = request.report.poll.is_some();
    let has_failed = request.report.failure.is_some();
    sync::exchanged(turn, request);
    let Some(mut row) = turn.get(&CATCH_UPS, &hotel) else { return };
    row.ends_at = row.ends_at.min(turn.now().plus_secs(READING_SECS_MAX));
    let failed_at = row.manager_failed_at.or(has_failed.then_some(turn.now()));
    row.manager_failed_at = failed_at.filter(|_| !has_listed);
    report(turn, hotel, row);
}

/// Stops waiting for a feed that was removed, or a connection that is off.
pub(crate) fn review(turn: &mut Turn<'_>, hotel: HotelId) {
    if let Some(row) = turn.get(&CATCH_UPS, &hotel) {
        report(turn, hotel, row);
    }
}

/// Sends the next messages, and sets the timer unless the pause is over.
fn proceed(turn: &mut Turn<'_>, hotel: HotelId, mut row: CatchUp) {
    row.resending = row.resending.and_then(|pass| inbox::resend(turn, hotel, pass));
    let at = turn.now().plus_secs(if row.resending.is_some() { 0 } else { RETRY_SECS });
    row.timer_at = at;
    if report(turn, hotel, row) {
        turn.schedule(at, Timer::CatchUp { hotel, at });
    }
}

/// Stores and reports the progress, and returns whether the hotel is still paused.
fn report(turn: &mut Turn<'_>, hotel: HotelId, mut row: CatchUp) -> bool {
    let now = turn.now();
    let link = turn.get(&LINKS, &hotel).filter(|link| link.is_on && link.reading.is_behind);
    let manager = link.map(|link| match link.provider {
        Provider::Beds24 => ("Beds24".to_owned(), row.manager_failed_at),
    });
    let mut unread = Vec::from_iter(manager);
    for (feed, failed_at) in &row.feeds {
        unread.extend(turn.get(&FEEDS, &(hotel, *feed)).map(|feed| (feed.channel, *failed_at)));
    }
    // A failure in the future comes from a clock that ran ahead.
    let is_recent = |at: Timestamp| (at..at.plus_secs(FAILING_SECS)).contains(&now);
    let may_answer = now < row.ends_at && unread.iter().any(|(_, failed_at)| failed_at.is_none_or(is_recent));
    let was_paused = row.progress.is_paused;
    let is_paused = was_paused && (row.resending.is_some() || may_answer);
    let names: BTreeSet<_> = unread.into_iter().map(|(name, _)| name).collect();
    let is_done = row.resending.is_none() && names.is_empty();
    let progress = PortalProgress { is_done, is_paused, unread: names.into_iter().collect() };
    // Without reports, `reservations` ends the pause by itself.
    if is_paused || progress != row.progress {
        turn.emit(hotel.0, ReportPortals { hotel, request: row.request, progress: progress.clone() });
    }
    row.progress = progress;
    if is_done {
        turn.remove(&CATCH_UPS, &hotel);
    } else {
        turn.put(&CATCH_UPS, &hotel, &row);
    }
    if was_paused && !is_paused {
        sync::resume(turn, hotel);
    }
    is_paused
}

pub(crate) fn attention(view: &View<'_>) -> Vec<String> {
    let notice = |(hotel, row): (HotelId, CatchUp)| {
        let names = row.progress.unread.join(", ");
        format!(
            "{hotel} sells again after a loss of data, although {names} could not be read: compare the bookings there with the tape chart"
        )
    };
    view.all(&CATCH_UPS).filter(|(_, row)| !row.progress.is_paused).take(NOTICES_MAX).map(notice).collect()
}

// A change of a hotel's portals may end the wait for them.

#[group::handler]
fn remove_feed(turn: &mut Turn<'_>, request: &RemoveFeed) -> Result<(), Refusal> {
    feeds::remove(turn, request).map(|()| review(turn, request.hotel))
}

#[group::handler]
fn remove_feeds_of_room(turn: &mut Turn<'_>, request: &RemoveFeedsOfRoom) {
    feeds::remove_of_room(turn, request);
    review(turn, request.hotel);
}

#[group::handler]
fn update_connection(turn: &mut Turn<'_>, request: UpdateConnection) -> Result<Box<Connection>, Refusal> {
    sync::update(turn, request).inspect(|connection| review(turn, connection.hotel))
}

#[group::handler]
fn disconnect(turn: &mut Turn<'_>, request @ Disconnect { hotel, .. }: Disconnect) -> Result<(), Refusal> {
    sync::disconnect(turn, request).map(|()| review(turn, hotel))
}

#[group::handler]
fn booking_applied(turn: &mut Turn<'_>, event @ BookingApplied { hotel, .. }: BookingApplied) {
    crate::inbox::applied(turn, event);
    sync::resume(turn, hotel);
}
