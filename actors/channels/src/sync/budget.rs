//! Divides the credits of an account at a channel manager among its hotels.
//!
//! The budget is not stored. Each connection has the credits of its last response, and the newest of these count for all, less the
//! cost of the exchanges that are running.
//!
//! Work is ranked, and each rank leaves a reserve for those above it. Unused credits lapse at the reset, so the reserves shrink until
//! then. With 20 hotels and 100 credits for five minutes, a rank stops when so many are left:
//!
//! | Work | At the start | Halfway | At the end |
//! |---|---|---|---|
//! | closing nights | 0 | 0 | 0 |
//! | polls | 40 | 25 | 6 |
//! | changes and read-backs, at a hotel's turn or within its share | 65 | 40 | 6 |
//! | those of a hotel that has used its share | 90 | 52 | 15 |
//!
//! The hotels take turns at routine exchanges, one every 7.5 seconds. So idle hotels use 40 credits, however many there are.

use contracts::channels::{Credits, ExchangeReport};
use domain::HotelId;
use protocol::Timestamp;

use crate::Turn;
use crate::link::{Link, Member, Running};
use crate::state::ACCOUNT_HOTELS;

/// The time between a hotel's routine exchanges, which poll, read back and send, if the account has enough credits.
pub(super) const ROUTINE_SECS: i64 = 20;
/// The credits that the routine polls of all hotels can use.
const IDLE_PERCENT: i64 = 40;

/// The last credits, which only close nights, and those that only close nights and poll.
const CLOSING_PERCENT: i64 = 5;
const POLLING_PERCENT: i64 = 10;
/// Both are released gradually in this time before the reset.
const RELEASE_SECS: i64 = 100;
/// The credits that are kept for the routine exchanges of a whole period.
const ROUTINE_PERCENT: i64 = 45;
/// The same after a write without a response: exchanges that fail or are repeated use credits too.
const UNRELIABLE_ROUTINE_PERCENT: i64 = 70;

/// The credits that each further hotel adds to the reserve for the closings of a whole period, and their limit.
const CLOSING_PERCENT_PER_HOTEL: i64 = 5;
const CLOSING_PERCENT_MAX: i64 = 35;
/// The closings of so many seconds can come at once, even just before the reset.
const BURST_SECS: i64 = 60;
/// The credits that a shared account keeps for the polls of a whole period.
const SHARED_POLLING_PERCENT: i64 = 20;
/// The credits that are divided into equal shares.
const SHARES_PERCENT: i64 = 50;
/// A share covers at least one booking: two polls, a read and a write.
const SHARE_MIN: i64 = 4;

/// The work for which credits remain. Each includes those before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Allowance {
    Nothing,
    Closing,
    Polling,
    Routine,
    Anything,
}

/// An account, as one of its hotels sees it at one time.
pub(super) struct Budget {
    now: Timestamp,
    /// `None` until there is a response.
    credits: Option<Credits>,
    /// The expected cost of the other hotels' running exchanges.
    reserved: i64,
    /// This hotel and the others that are on, and the number of those before it.
    hotels: i64,
    rank: i64,
    /// The credits that this hotel has used in the period.
    spent: i64,
}

impl Budget {
    pub fn read(turn: &Turn<'_>, hotel: HotelId, link: &Link) -> Self {
        let account = link.share.account.clone().map(|account| (link.provider as u8, account));
        let members = account.map_or_else(Vec::new, |key| turn.scan(&ACCOUNT_HOTELS, &key, usize::MAX));
        let others = members.into_iter().map(|((_, _, id), member)| (id, member));
        Self::new(hotel, link, &Vec::from_iter(others.filter(|(id, _)| *id != hotel)), turn.now())
    }

    pub fn new(hotel: HotelId, link: &Link, others: &[(HotelId, Member)], now: Timestamp) -> Self {
        let reports = others.iter().filter_map(|(_, member)| member.credits).chain(link.member().credits);
        // A later time is from a clock that was ahead.
        let reports = reports.filter(|(at, _)| *at <= now);
        let newest = reports.max_by_key(|(at, credits)| (credits.resets_at > now, *at));
        let credits = newest.map(|(_, credits)| {
            let resets_at = now.plus_secs(i64::from(credits.period_secs));
            let renewed = Credits { remaining: credits.limit, resets_at, ..credits };
            if credits.resets_at > now { credits } else { renewed }
        });
        let on = others.iter().filter(|(_, member)| member.is_on);
        Self {
            now,
            credits,
            reserved: others.iter().map(|(_, member)| i64::from(member.reserved)).sum(),
            hotels: on.clone().count() as i64 + 1,
            rank: on.filter(|(id, _)| *id < hotel).count() as i64,
            spent: if link.share.spent_until > now { i64::from(link.share.spent) } else { 0 },
        }
    }

    pub const fn is_shared(&self) -> bool {
        self.hotels > 1
    }

    /// Whether the hotel comes before others that have used more.
    pub fn is_within_share(&self) -> bool {
        let share = |credits: Credits| i64::from(credits.limit) * SHARES_PERCENT / 100 / self.hotels;
        self.is_shared() && self.spent < self.credits.map_or(0, share).max(SHARE_MIN)
    }

    /// `is_unreliable`: a recent write got no response.
    pub fn allowance(&self, is_unreliable: bool) -> Allowance {
        let Some(credits) = self.credits else { return Allowance::Anything };
        let period = i64::from(credits.period_secs.max(1));
        let secs_left = credits.resets_at.seconds() - self.now.seconds();
        let closings = (CLOSING_PERCENT_PER_HOTEL * (self.hotels - 1)).min(CLOSING_PERCENT_MAX);
        let for_closings = closings * (secs_left + BURST_SECS) / (period + BURST_SECS);
        let for_polls = if self.is_shared() { SHARED_POLLING_PERCENT * secs_left / period } else { 0 };
        let routine = if is_unreliable { UNRELIABLE_ROUTINE_PERCENT } else { ROUTINE_PERCENT };
        let for_routine = routine * secs_left / period;
        let kept = |percent: i64| (percent * secs_left.min(RELEASE_SECS) / RELEASE_SECS).max(1);
        let free = i64::from(credits.remaining) - self.reserved;
        match free * 100 / i64::from(credits.limit.max(1)) - for_closings {
            _ if credits.remaining == 0 => Allowance::Nothing,
            percent if percent <= kept(CLOSING_PERCENT) => Allowance::Closing,
            percent if percent <= kept(POLLING_PERCENT) + for_polls => Allowance::Polling,
            percent if percent <= POLLING_PERCENT + for_routine && !self.is_within_share() => {
                Allowance::Routine
            }
            _ => Allowance::Anything,
        }
    }

    /// Sets the time of the hotel's next routine exchange. In a round of 150 seconds with 20 hotels, the third has its turns at 15,
    /// 165, 315 and so on. A turn that is less than half a round away is left out.
    pub fn book_turn(&self, link: &mut Link) {
        let round = self.credits.map_or(0, |credits| {
            let polls = (i64::from(credits.limit) * IDLE_PERCENT / 100).max(1);
            self.hotels * i64::from(credits.period_secs) / polls
        });
        link.share.round_secs = round.max(ROUTINE_SECS);
        link.routine_at = if round <= ROUTINE_SECS {
            self.now.plus_secs(ROUTINE_SECS)
        } else {
            let earliest = self.now.seconds() + round / 2;
            let wait = (self.rank * round / self.hotels - earliest).rem_euclid(round);
            Timestamp(0).plus_secs(earliest + wait)
        };
    }
}

/// Stores the credits that an exchange has left, and counts its requests against the hotel's share.
pub(super) fn record(link: &mut Link, report: &ExchangeReport, running: &Running, now: Timestamp) {
    let share = &mut link.share;
    if report.properties.is_some() {
        share.account.clone_from(&report.account);
    }
    if report.poll.as_ref().is_some_and(|poll| !poll.changed.is_empty()) {
        // A webhook that only comes later than the poll sets this again.
        share.has_webhook = link.reading.idle_pokes > 0;
    }
    let Some(credits) = report.credits else { return };
    if share.spent_until <= now || share.spent_until > now.plus_secs(2 * i64::from(credits.period_secs)) {
        (share.spent, share.spent_until) = (0, credits.resets_at);
    }
    let has_read = report.rooms.iter().any(|room| room.compared.is_some());
    let requests = running.writes + u32::from(report.poll.is_some()) + u32::from(has_read);
    // The poll of a turn is not a part of the share.
    share.spent = share.spent.saturating_add(requests.max(1) - u32::from(running.steps.is_routine));
    share.credits_at = now;
    share.credits = Some(credits);
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp(3_000_000);

    /// That of the third of 20 hotels, of which the first has the newest response.
    fn budget(remaining: u32, secs_left: i64, spent: u32) -> Budget {
        let credits =
            Credits { remaining, limit: 100, period_secs: 300, resets_at: NOW.plus_secs(secs_left) };
        let member = |id: u128| {
            let older = (NOW.plus_secs(-1), Credits { remaining: 100, ..credits });
            let credits = Some(if id == 0 { (NOW, credits) } else { older });
            (HotelId(id), Member { is_on: true, credits, reserved: 0 })
        };
        let mut link = Link::default();
        (link.share.spent, link.share.spent_until) = (spent, credits.resets_at);
        Budget::new(HotelId(2), &link, &Vec::from_iter((0..20).filter(|id| *id != 2).map(member)), NOW)
    }

    #[test]
    fn a_hotel_that_has_used_its_share_stops_before_the_others() {
        // Credits, seconds until the reset, and the credits that the hotel has used.
        let table = [
            (53, 150, 4, Allowance::Anything),
            (52, 150, 4, Allowance::Routine),
            (41, 150, 3, Allowance::Anything),
            (40, 150, 0, Allowance::Polling),
            (25, 150, 0, Allowance::Closing),
            (6, 1, 0, Allowance::Closing),
            (0, 1, 0, Allowance::Nothing),
            (0, 0, 9, Allowance::Anything),
        ];
        for (remaining, secs, spent, expected) in table {
            assert_eq!(budget(remaining, secs, spent).allowance(false), expected, "{remaining} for {secs} s");
        }
    }

    #[test]
    fn hotels_take_turns() {
        let mut link = Link::default();
        budget(100, 300, 0).book_turn(&mut link);
        assert_eq!((link.routine_at, link.share.round_secs), (NOW.plus_secs(165), 150));
    }
}
