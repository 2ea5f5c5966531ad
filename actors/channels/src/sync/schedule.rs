//! Decides when the next exchange begins, and what the credits allow it to do.

use contracts::channels::{AriChanged, FailureKind};
use contracts::reservations::{Nights, WatchAri};
use domain::HotelId;
use group::Turn;
use protocol::Timestamp;

use crate::link::{ALL_NIGHTS, Link, Running, Spans, Steps};
use crate::state::{LINKS, SENT};
use crate::{Channels, Effect, Timer, inbox};

/// The time between routine exchanges, which poll, read back and send.
pub(super) const ROUTINE_SECS: i64 = 20;
/// The time between attempts that are unlikely to succeed without staff.
pub(super) const RETRY_SECS_MAX: i64 = 300;
/// The time between comparisons. They also keep the tokens of a connection that is off from expiring.
pub(crate) const COMPARE_SECS: i64 = 86_400;
/// How often work that waits for credits is considered again.
const WAIT_SECS: i64 = 2;
/// How long the nights of a write are read back.
const ANSWERED_DOUBT_SECS: i64 = 60;
const UNANSWERED_DOUBT_SECS: i64 = 600;

/// The last credits, which only close nights, and those that only close nights and poll.
const CLOSING_PERCENT: i64 = 5;
const POLLING_PERCENT: i64 = 10;
/// Both are released gradually in this time before the reset, at which unused credits lapse.
const RELEASE_SECS: i64 = 100;
/// The credits that are kept for the routine exchanges of a whole period.
const ROUTINE_PERCENT: i64 = 45;
/// The same after a write without a response: exchanges that fail or are repeated use credits too.
const UNRELIABLE_ROUTINE_PERCENT: i64 = 70;
/// The credits that webhooks can use in vain before they are delayed. An earlier poll has often found their booking.
const IDLE_POKES_PERCENT: u32 = 2;

/// The work for which credits remain. Each includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Allowance {
    Nothing,
    Closing,
    Polling,
    Routine,
    Anything,
}

pub(crate) fn ari_changed(
    turn: &mut Turn<'_, Channels>,
    AriChanged { hotel, room_type, nights }: AriChanged,
) {
    let Some(mut link) = turn.get(&LINKS, &hotel).filter(|link| link.is_on) else { return };
    // A day that is closed to departure can close a price of the night before.
    let nights = nights.map_or(ALL_NIGHTS, |nights| Nights { from: nights.from.plus_days(-1), ..nights });
    let rooms = link.mapping.iter().flat_map(|mapping| &mapping.rooms);
    for one in rooms.filter(|one| room_type.is_none_or(|id| id == one.room_type)) {
        link.changed.add(&one.room, nights);
    }
    advance(turn, hotel, &mut link);
}

/// Each call that finds nothing doubles the delay, until the routine polls come first. So a flood of calls costs few credits.
pub(crate) fn poke(turn: &mut Turn<'_, Channels>, hotel: HotelId) {
    let Some(mut link) = turn.get(&LINKS, &hotel).filter(|link| link.is_on && link.poll_at.is_none()) else {
        return;
    };
    let free = link.credits.map_or(0, |credits| credits.limit / 100 * IDLE_POKES_PERCENT);
    link.poll_at = Some(turn.now().plus_secs((1 << link.idle_pokes.saturating_sub(free).min(5)) - 1));
    link.idle_pokes = link.idle_pokes.saturating_add(1);
    advance(turn, hotel, &mut link);
}

/// Continues the work that has waited for the inbox.
pub(crate) fn resume(turn: &mut Turn<'_, Channels>, hotel: HotelId) {
    if inbox::is_settled_in(turn, hotel)
        && let Some(mut link) = turn.get(&LINKS, &hotel)
    {
        advance(turn, hotel, &mut link);
    }
}

pub(crate) fn fire(turn: &mut Turn<'_, Channels>, hotel: HotelId, at: Timestamp) {
    if let Some(mut link) = turn.get(&LINKS, &hotel).filter(|link| link.timer_at == Some(at)) {
        link.timer_at = None;
        advance(turn, hotel, &mut link);
    }
}

/// Begins an exchange or sets a timer, unless one is running, and stores the link.
pub(super) fn advance(turn: &mut Turn<'_, Channels>, hotel: HotelId, link: &mut Link) {
    let now = turn.now();
    if link.running.is_none() && (link.code.is_some() || link.credential.is_some()) {
        let was_clock_ahead =
            link.routine_at > now.plus_secs(RETRY_SECS_MAX) || link.compare_at > now.plus_secs(COMPARE_SECS);
        if link.generation != turn.generation() || was_clock_ahead {
            // Another instance may have written since this state was saved.
            link.rooms().into_iter().for_each(|room| turn.remove(&SENT, &(hotel, room)));
            (link.generation, link.compare_at, link.credits) = (turn.generation(), now, None);
        }
        if link.compare_at <= now {
            begin_comparison(turn, hotel, link);
        }
        if let Some(steps) = next_steps(link, now, inbox::is_settled_in(turn, hotel)) {
            begin(turn, hotel, link, steps);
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
    link.unverified.add_all(&running.written);
    let is_answered = running.writes <= writes_ended;
    link.verifies_now |= !is_answered;
    // Rounded up, so that many writes share an entry.
    let rounded = Timestamp(0).plus_secs((now.seconds() / ROUTINE_SECS + 1) * ROUTINE_SECS);
    let until = rounded.plus_secs(if is_answered { ANSWERED_DOUBT_SECS } else { UNANSWERED_DOUBT_SECS });
    link.doubted.entry(until).or_default().add_all(&running.written);
}

/// Feeds have effects too, which must not delay an exchange.
pub(super) const fn effect_key(hotel: HotelId) -> u128 {
    hotel.0 ^ 1
}

fn begin_comparison(turn: &mut Turn<'_, Channels>, hotel: HotelId, link: &mut Link) {
    link.compare_at = turn.now().plus_secs(COMPARE_SECS);
    link.routine_at = turn.now();
    link.reads_properties = true;
    if link.is_on {
        // Repeated, in case `reservations` was restored to a time before the first.
        turn.emit(hotel.0, WatchAri { hotel, is_on: true });
        (link.lists_bookings, link.scan, link.differences_omitted) = (true, None, 0);
        link.uncompared = link.rooms();
        link.uncompared.iter().for_each(|room| link.unverified.add(room, ALL_NIGHTS));
    }
}

fn begin(turn: &mut Turn<'_, Channels>, hotel: HotelId, link: &mut Link, steps: Steps) {
    let changed = std::mem::take(&mut link.changed);
    link.backlog.add_all(&changed);
    link.urgent.extend(changed.0.into_keys());
    if steps.is_routine {
        link.routine_at = turn.now().plus_secs(ROUTINE_SECS);
        link.doubted.values().for_each(|spans| link.unverified.add_all(spans));
        // Later entries are from a clock that was ahead.
        let pending = turn.now()..=turn.now().plus_secs(UNANSWERED_DOUBT_SECS + ROUTINE_SECS);
        link.doubted.retain(|until, _| pending.contains(until));
    }
    link.verifies_now =
        (link.verifies_now || steps.is_routine) && !steps.verifies && !link.unverified.is_empty();
    link.poll_at = link.poll_at.filter(|_| !steps.polls);
    let id = turn.fresh_random();
    link.running = Some(Running { id, steps, writes: 0, written: Spans::default() });
    turn.effect(effect_key(hotel), &Effect::Exchange { hotel, provider: link.provider, id });
}

fn next_steps(link: &Link, now: Timestamp, is_settled: bool) -> Option<Steps> {
    let allowance = allowance(link, now);
    let is_routine = link.routine_at <= now && allowance >= Allowance::Polling;
    if !is_active(link) {
        return (is_routine && has_routine(link)).then_some(Steps { is_routine, ..Steps::default() });
    }
    let is_paging = link.scan.is_some();
    let sends = allowance >= if is_routine || is_paging { Allowance::Routine } else { Allowance::Anything };
    let is_poll_due = sends && link.poll_at.is_some_and(|at| at <= now);
    // After a failure, old work waits for the retry. A new change does not, since the failure may be that of one room.
    let is_healthy = link.failures == 0;
    let is_locked_out =
        link.failure.as_ref().is_some_and(|failure| failure.kind == FailureKind::Unauthorized);
    let may_close =
        allowance >= if is_healthy { Allowance::Closing } else { Allowance::Routine } && !is_locked_out;
    let closes = may_close && (!link.changed.is_empty() || (is_healthy && !link.urgent.is_empty()));
    let continues = sends && is_healthy && is_settled && (link.verifies_now || !link.backlog.is_empty());
    (is_routine || is_poll_due || closes || continues).then_some(Steps {
        is_routine,
        verifies: sends && !is_paging && (is_routine || (link.verifies_now && is_settled && is_healthy)),
        polls: is_routine || is_poll_due || (sends && is_paging),
        sends,
    })
}

fn next_time(link: &Link, now: Timestamp) -> Timestamp {
    let has_work = link.verifies_now || !link.backlog.is_empty() || !link.changed.is_empty();
    let times = [
        has_routine(link).then_some(link.routine_at),
        link.poll_at.filter(|_| is_active(link)),
        (is_active(link) && has_work && link.failures == 0).then_some(now),
    ];
    let times = times.into_iter().flatten().map(|at| if at > now { at } else { now.plus_secs(WAIT_SECS) });
    times.fold(link.compare_at, Timestamp::min)
}

fn is_active(link: &Link) -> bool {
    link.is_on && link.is_verified && link.code.is_none()
}

fn has_routine(link: &Link) -> bool {
    link.is_on || link.code.is_some() || link.reads_properties
}

fn allowance(link: &Link, now: Timestamp) -> Allowance {
    let Some(credits) = link.credits.filter(|credits| credits.resets_at > now) else {
        return Allowance::Anything;
    };
    let percent = i64::from(credits.remaining) * 100 / i64::from(credits.limit.max(1));
    let secs_left = credits.resets_at.seconds() - now.seconds();
    let is_unreliable =
        link.doubted.keys().any(|until| *until > now.plus_secs(ANSWERED_DOUBT_SECS + ROUTINE_SECS));
    let reserve = if is_unreliable { UNRELIABLE_ROUTINE_PERCENT } else { ROUTINE_PERCENT };
    let for_routine = reserve * secs_left / i64::from(credits.period_secs.max(1));
    let kept = |percent: i64| (percent * secs_left.min(RELEASE_SECS) / RELEASE_SECS).max(1);
    match percent {
        _ if credits.remaining == 0 => Allowance::Nothing,
        _ if percent <= kept(CLOSING_PERCENT) => Allowance::Closing,
        _ if percent <= kept(POLLING_PERCENT) => Allowance::Polling,
        _ if percent <= POLLING_PERCENT + for_routine => Allowance::Routine,
        _ => Allowance::Anything,
    }
}

#[cfg(test)]
mod tests {
    use contracts::channels::Credits;

    use super::*;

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
                is_verified: true,
                routine_at: now.plus_secs(i64::from(!is_due)),
                credits: Some(Credits {
                    remaining,
                    limit: 100,
                    period_secs: 300,
                    resets_at: now.plus_secs(secs),
                }),
                ..Link::default()
            };
            link.changed.add("1", ALL_NIGHTS);
            let steps = next_steps(&link, now, true);
            assert_eq!(steps.map(|steps| (steps.polls, steps.sends)), expected, "{remaining} for {secs} s");
        }
    }
}
