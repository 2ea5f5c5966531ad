//! Decides when the next exchange begins, and what the credits allow it to do.

use contracts::channels::{AriChanged, FailureKind, PokeConnection};
use contracts::reservations::{Nights, WatchAri};
use domain::HotelId;
use protocol::Timestamp;

use super::budget::{Allowance, Budget, ROUTINE_SECS};
use crate::link::{ALL_NIGHTS, Link, Running, Spans, Steps};
use crate::state::{LINKS, SENT};
use crate::{Effect, Timer, Turn, inbox};

/// The time between attempts that are unlikely to succeed without staff.
pub(super) const RETRY_SECS_MAX: i64 = 300;
/// The time between comparisons. They also keep the tokens of a connection that is off from expiring.
pub(crate) const COMPARE_SECS: i64 = 86_400;
/// How often work that waits for credits is considered again.
const WAIT_SECS: i64 = 2;
/// How long the nights of a write are read back.
const ANSWERED_DOUBT_SECS: i64 = 60;
const UNANSWERED_DOUBT_SECS: i64 = 600;

/// The credits that webhooks can use in vain before they are delayed. An earlier poll has often found their booking.
const IDLE_POKES_PERCENT: u32 = 2;

#[group::handler]
fn ari_changed(turn: &mut Turn<'_>, AriChanged { hotel, room_type, nights }: AriChanged) {
    let Some(mut link) = turn.get(&LINKS, &hotel).filter(|link| link.is_on) else { return };
    // A day that is closed to departure can close a price of the night before.
    let nights = nights.map_or(ALL_NIGHTS, |nights| Nights { from: nights.from.plus_days(-1), ..nights });
    let rooms = link.mapping.iter().flat_map(|mapping| &mapping.rooms);
    for one in rooms.filter(|one| room_type.is_none_or(|id| id == one.room_type)) {
        link.sending.changed.add(&one.room, nights);
    }
    advance(turn, hotel, &mut link);
}

/// Each call that finds nothing doubles the delay, until the routine polls come first. So a flood of calls costs few credits.
#[group::handler]
fn poke(turn: &mut Turn<'_>, PokeConnection { hotel, .. }: PokeConnection) {
    let Some(mut link) = turn.get(&LINKS, &hotel).filter(|link| link.is_on && link.reading.poll_at.is_none())
    else {
        return;
    };
    let free = link.share.credits.map_or(0, |credits| credits.limit / 100 * IDLE_POKES_PERCENT);
    link.reading.poll_at =
        Some(turn.now().plus_secs((1 << link.reading.idle_pokes.saturating_sub(free).min(5)) - 1));
    link.reading.idle_pokes = link.reading.idle_pokes.saturating_add(1);
    link.share.has_webhook = true;
    advance(turn, hotel, &mut link);
}

/// After a loss of turns: reads the bookings, and compares everything.
pub(crate) fn read_again(turn: &mut Turn<'_>, hotel: HotelId) {
    if let Some(mut link) = turn.get(&LINKS, &hotel).filter(|link| link.is_on) {
        link.reading.is_behind = true;
        link.comparison.next_at = turn.now();
        advance(turn, hotel, &mut link);
    }
}

/// Continues the work that has waited for the inbox.
pub(crate) fn resume(turn: &mut Turn<'_>, hotel: HotelId) {
    if inbox::is_settled_in(turn, hotel)
        && let Some(mut link) = turn.get(&LINKS, &hotel)
    {
        advance(turn, hotel, &mut link);
    }
}

pub(crate) fn fire(turn: &mut Turn<'_>, hotel: HotelId, at: Timestamp) {
    if let Some(mut link) = turn.get(&LINKS, &hotel).filter(|link| link.timer_at == Some(at)) {
        link.timer_at = None;
        advance(turn, hotel, &mut link);
    }
}

/// Begins an exchange or sets a timer, unless one is running, and stores the link.
pub(super) fn advance(turn: &mut Turn<'_>, hotel: HotelId, link: &mut Link) {
    let now = turn.now();
    if link.running.is_none() && (link.access.code.is_some() || link.access.credential.is_some()) {
        let was_clock_ahead = link.routine_at > now.plus_secs(RETRY_SECS_MAX.max(2 * link.share.round_secs))
            || link.comparison.next_at > now.plus_secs(COMPARE_SECS);
        if link.generation != turn.generation() || was_clock_ahead {
            // Another instance may have written since this state was saved.
            link.rooms().into_iter().for_each(|room| turn.remove(&SENT, &(hotel, room)));
            (link.generation, link.comparison.next_at, link.share.credits) = (turn.generation(), now, None);
        }
        let budget = Budget::read(turn, hotel, link);
        if link.comparison.next_at <= now {
            begin_comparison(turn, hotel, link, &budget);
        }
        if link.routine_at <= now && skips_turn(link, &budget) {
            link.share.has_skipped = true;
            budget.book_turn(link);
        }
        if let Some(steps) = next_steps(link, &budget, now, inbox::is_settled_in(turn, hotel)) {
            begin(turn, hotel, link, &budget, steps);
        } else {
            let at = next_time(link, now);
            if link.timer_at.is_none_or(|set| at < set) {
                link.timer_at = Some(at);
                turn.schedule(at, Timer::Exchange { hotel, at });
            }
        }
    }
    turn.put(&LINKS, &hotel, link);
}

/// Ends the running exchange, of whose writes so many were answered.
pub(super) fn end(link: &mut Link, writes_ended: u32, now: Timestamp) {
    let Some(running) = link.running.take().filter(|running| running.writes > 0) else { return };
    link.sending.unverified.add_all(&running.written);
    let is_answered = running.writes <= writes_ended;
    link.sending.verifies_now |= !is_answered;
    // Rounded up, so that many writes share an entry.
    let rounded = Timestamp(0).plus_secs((now.seconds() / ROUTINE_SECS + 1) * ROUTINE_SECS);
    let until = rounded.plus_secs(if is_answered { ANSWERED_DOUBT_SECS } else { UNANSWERED_DOUBT_SECS });
    link.sending.doubted.entry(until).or_default().add_all(&running.written);
}

/// Feeds have effects too, which must not delay an exchange.
pub(super) const fn effect_key(hotel: HotelId) -> u128 {
    hotel.0 ^ 1
}

fn begin_comparison(turn: &mut Turn<'_>, hotel: HotelId, link: &mut Link, budget: &Budget) {
    // Hotels that were switched on together must not use the credits of one period every day.
    let earlier = if budget.is_shared() { i64::from(hotel.0 as u32) % (COMPARE_SECS / 2) } else { 0 };
    link.comparison.next_at = turn.now().plus_secs(COMPARE_SECS - earlier);
    link.routine_at = turn.now();
    link.comparison.reads_properties = true;
    link.sending.removes_once = false;
    if link.is_on {
        // Repeated, in case `reservations` has lost the first.
        turn.emit(hotel.0, WatchAri { hotel, is_on: true });
        (link.comparison.lists_bookings, link.reading.scan, link.comparison.differences_omitted) =
            (true, None, 0);
        link.comparison.uncompared = link.rooms();
        link.comparison.uncompared.iter().for_each(|room| link.sending.unverified.add(room, ALL_NIGHTS));
    }
}

fn begin(turn: &mut Turn<'_>, hotel: HotelId, link: &mut Link, budget: &Budget, steps: Steps) {
    let changed = std::mem::take(&mut link.sending.changed);
    link.sending.backlog.add_all(&changed);
    link.sending.urgent.extend(changed.0.into_keys());
    if steps.is_routine {
        budget.book_turn(link);
        link.share.has_skipped = false;
        link.sending.doubted.values().for_each(|spans| link.sending.unverified.add_all(spans));
        // Later entries are from a clock that was ahead.
        let pending = turn.now()..=turn.now().plus_secs(UNANSWERED_DOUBT_SECS + ROUTINE_SECS);
        link.sending.doubted.retain(|until, _| pending.contains(until));
    }
    link.sending.verifies_now = (link.sending.verifies_now || steps.is_routine)
        && !steps.verifies
        && !link.sending.unverified.is_empty();
    link.reading.poll_at = link.reading.poll_at.filter(|_| !steps.polls);
    let id = turn.fresh_random();
    link.running = Some(Running { id, steps, writes: 0, written: Spans::default() });
    turn.effect(effect_key(hotel), &Effect::Exchange { hotel, provider: link.provider, id });
}

/// A hotel with nothing to do but poll leaves out every second turn, if webhooks announce its bookings or credits are short.
fn skips_turn(link: &Link, budget: &Budget) -> bool {
    let has_work = [&link.sending.changed, &link.sending.backlog, &link.sending.unverified]
        .iter()
        .any(|spans| !spans.is_empty())
        || !link.sending.doubted.is_empty()
        || link.reading.poll_at.is_some()
        || link.reading.scan.is_some()
        || link.comparison.reads_properties
        || link.is_comparing()
        || link.health.failure.is_some();
    is_active(link)
        && !has_work
        && !link.share.has_skipped
        && (link.share.has_webhook || budget.allowance(false) <= Allowance::Polling)
}

fn next_steps(link: &Link, budget: &Budget, now: Timestamp, is_settled: bool) -> Option<Steps> {
    let is_unreliable =
        link.sending.doubted.keys().any(|until| *until > now.plus_secs(ANSWERED_DOUBT_SECS + ROUTINE_SECS));
    let allowance = budget.allowance(is_unreliable);
    let is_routine = link.routine_at <= now && allowance >= Allowance::Polling;
    if !is_active(link) {
        return (is_routine && has_routine(link)).then_some(Steps { is_routine, ..Steps::default() });
    }
    let is_paging = link.reading.scan.is_some();
    let sends = allowance >= if is_routine || is_paging { Allowance::Routine } else { Allowance::Anything };
    // In a shared account, the next turn can be minutes away.
    let polls_for_webhooks = budget.is_shared()
        && allowance >= Allowance::Polling
        && !is_paging
        && !link.comparison.lists_bookings;
    let is_poll_due = (sends || polls_for_webhooks) && link.reading.poll_at.is_some_and(|at| at <= now);
    // After a failure, old work waits for the retry. A new change does not, since the failure may be that of one room.
    let is_healthy = link.health.failures == 0;
    let failure = link.health.failure.as_ref().map(|failure| failure.kind);
    let retries_closings = is_healthy || (budget.is_shared() && failure == Some(FailureKind::OutOfCredits));
    let needed =
        if retries_closings || budget.is_within_share() { Allowance::Closing } else { Allowance::Routine };
    let may_close = allowance >= needed && failure != Some(FailureKind::Unauthorized);
    let closes = may_close
        && (!link.sending.changed.is_empty() || (retries_closings && !link.sending.urgent.is_empty()));
    let is_settled = is_settled && link.sending.resumes_at <= now;
    let continues =
        sends && is_healthy && is_settled && (link.sending.verifies_now || !link.sending.backlog.is_empty());
    (is_routine || is_poll_due || closes || continues).then_some(Steps {
        is_routine,
        verifies: sends
            && !is_paging
            && (is_routine || (link.sending.verifies_now && is_settled && is_healthy)),
        polls: is_routine || is_poll_due || (sends && is_paging),
        sends,
    })
}

fn next_time(link: &Link, now: Timestamp) -> Timestamp {
    let has_work =
        link.sending.verifies_now || !link.sending.backlog.is_empty() || !link.sending.changed.is_empty();
    let times = [
        has_routine(link).then_some(link.routine_at),
        link.reading.poll_at.filter(|_| is_active(link)),
        (is_active(link) && has_work && link.health.failures == 0).then_some(now),
    ];
    let times = times.into_iter().flatten().map(|at| if at > now { at } else { now.plus_secs(WAIT_SECS) });
    times.fold(link.comparison.next_at, Timestamp::min)
}

fn is_active(link: &Link) -> bool {
    link.is_on && link.access.is_verified && link.access.code.is_none()
}

fn has_routine(link: &Link) -> bool {
    link.is_on || link.access.code.is_some() || link.comparison.reads_properties
}

#[cfg(test)]
mod tests {
    use contracts::channels::Credits;

    use super::*;
    use crate::link::Access;

    #[test]
    fn the_last_credits_close_nights() {
        let now = Timestamp(1_000_000);
        // Credits, seconds until the reset, whether the routine is due; whether the exchange polls and sends.
        let table = [
            (90, 290, false, Some((false, true))),
            (40, 290, false, Some((false, false))),
            (40, 290, true, Some((true, true))),
            (40, 30, false, Some((false, true))),
            (8, 150, true, Some((true, false))),
            (9, 70, true, Some((true, true))),
            (3, 30, true, Some((true, false))),
            (1, 30, true, Some((false, false))),
            (0, 30, true, None),
            (0, 0, true, Some((true, true))),
        ];
        for (remaining, secs, is_due, expected) in table {
            let mut link = Link {
                is_on: true,
                access: Access { is_verified: true, ..Access::default() },
                routine_at: now.plus_secs(i64::from(!is_due)),
                ..Link::default()
            };
            link.share.credits =
                Some(Credits { remaining, limit: 100, period_secs: 300, resets_at: now.plus_secs(secs) });
            link.sending.changed.add("1", ALL_NIGHTS);
            let steps = next_steps(&link, &Budget::new(HotelId(1), &link, &[], now), now, true);
            assert_eq!(steps.map(|steps| (steps.polls, steps.sends)), expected, "{remaining} for {secs} s");
        }
    }
}
