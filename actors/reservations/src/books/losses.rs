//! The lost period of a hotel, during which its business days stay open.
//!
//! A day that was closed in the lost period would otherwise be closed again at once, without the lost postings, and those could only be
//! entered as corrections. So the open day stays as it was in the backup. Postings for later days keep their own dates meanwhile.
//!
//! After a [gap](contracts::gap), staff has probably worked on paper. So scheduled charges wait as well, and so do documents while the
//! disk may be an earlier one.
//!
//! A shard has one row for its losses, however many hotels it has. A hotel finds it when its open day ends.

use contracts::payments::ResumeReceipts;
use domain::HotelId;
use protocol::{LostPeriod, Timestamp};
use serde::{Deserialize, Serialize};

use super::state::{HELD_CHARGES, HOTEL_LOSSES, LOSSES};
use crate::Turn;
use crate::frame::clock;
use crate::frame::clock::plus_millis;
use crate::records::timer::Timer;

/// How long days stay open if no manager closes the lost period.
const OPEN_SECS: i64 = 2 * 86_400;
/// How long a lost period stays among a hotel's tasks.
pub(crate) const LISTED_SECS: i64 = 30 * 86_400;

/// See [`LOSSES`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Losses {
    pub latest: LostPeriod,
    /// The periods that were still listed when the latest began, as one.
    pub earlier: Option<LostPeriod>,
    /// Whether no timer has fired since the latest began. The server's clock may then be doubtful, and days behind.
    pub is_end_doubtful: bool,
    /// The end of the last period that is known to have lost data.
    pub restored_until: Timestamp,
    /// The end of the last gap.
    pub gap_until: Timestamp,
    /// The end of the last gap in which numbers may have been issued; 1970 once that is ruled out, or harmless.
    pub doubted_until: Timestamp,
    /// The last parts of `earlier`, newest first. They tell where it begins for a hotel that has closed some of it.
    pub recent: [Option<LostPeriod>; 8],
}

/// See [`HOTEL_LOSSES`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HotelLosses {
    /// The lost periods that end by this time are closed, or older than the hotel.
    pub closed_until: Timestamp,
    /// How far its test clock was ahead at the end of the latest period.
    pub ahead_millis: i64,
    /// The gaps that end by this time hold no charges, although nobody has closed them.
    pub expired_until: Timestamp,
    /// The gaps that end by this time have been followed by a new series of numbers.
    pub renumbered_until: Timestamp,
    /// The gaps that end by this time have lost data, as staff has reported.
    pub missing_until: Timestamp,
    /// How often a gap has begun a series.
    pub series: u32,
}

impl Losses {
    /// The losses of two shards that become one.
    pub fn merged(self, other: Self) -> Self {
        let earlier = self.earlier.into_iter().chain(other.earlier).reduce(LostPeriod::extended);
        Self {
            latest: self.latest.extended(other.latest),
            earlier,
            recent: Default::default(),
            restored_until: self.restored_until.max(other.restored_until),
            gap_until: self.gap_until.max(other.gap_until),
            ..self
        }
    }

    /// Whether the hotel has yet to close a period that is known to have lost data.
    pub fn lacks_data(self, hotel: HotelLosses) -> bool {
        self.restored_until.max(hotel.missing_until) > hotel.closed_until
    }

    pub fn holds_charges(self, hotel: HotelLosses) -> bool {
        self.gap_until > hotel.closed_until.max(hotel.expired_until)
    }

    pub fn holds_numbers(self, hotel: HotelLosses) -> bool {
        self.doubted_until > hotel.closed_until.max(hotel.renumbered_until)
    }

    /// The periods that a hotel has not closed, as one.
    pub fn open_for(self, hotel: HotelLosses) -> Option<LostPeriod> {
        let is_closed = |period: &LostPeriod| period.until <= hotel.closed_until;
        let recent = self.recent.into_iter().flatten();
        let earlier = self.earlier.filter(|_| !recent.clone().any(|period| is_closed(&period)));
        let all = earlier.into_iter().chain(recent).chain([self.latest]);
        all.filter(|period| !is_closed(period)).reduce(LostPeriod::extended)
    }

    /// The time at the hotel until which its days stay open, if that is after `now`.
    pub fn days_open_until(self, hotel: HotelLosses, now: Timestamp) -> Option<Timestamp> {
        let end = plus_millis(self.open_for(hotel)?.until, hotel.ahead_millis);
        let end = if self.is_end_doubtful { now } else { end };
        let until = end.plus_secs(OPEN_SECS);
        (now < until).then_some(until)
    }
}

/// See [`Losses::days_open_until`].
pub(super) fn days_open_until(turn: &Turn<'_>, hotel: HotelId) -> Option<Timestamp> {
    let losses = turn.get(&LOSSES, &0)?;
    losses.days_open_until(turn.get(&HOTEL_LOSSES, &hotel).unwrap_or_default(), clock::now(turn, hotel))
}

/// The losses of the shard, and how far a hotel has dealt with them.
pub(crate) fn at_hotel(turn: &Turn<'_>, hotel: HotelId) -> (Losses, HotelLosses) {
    (turn.get(&LOSSES, &0).unwrap_or_default(), turn.get(&HOTEL_LOSSES, &hotel).unwrap_or_default())
}

pub(crate) fn charges_wait(turn: &Turn<'_>, hotel: HotelId) -> bool {
    let (losses, own) = at_hotel(turn, hotel);
    losses.holds_charges(own)
}

pub(crate) fn numbers_wait(turn: &Turn<'_>, hotel: HotelId) -> bool {
    let (losses, own) = at_hotel(turn, hotel);
    losses.holds_numbers(own)
}

/// A number that grows whenever the hotel's documents must begin a series.
pub(crate) fn series(turn: &Turn<'_>, hotel: HotelId) -> u32 {
    turn.series() + at_hotel(turn, hotel).1.series
}

/// Begins a new series of numbers, if a gap has put the hotel's numbers in doubt.
pub(crate) fn renumber(turn: &mut Turn<'_>, hotel: HotelId) {
    let (losses, own) = at_hotel(turn, hotel);
    if losses.holds_numbers(own) {
        let own = HotelLosses { renumbered_until: losses.doubted_until, series: own.series + 1, ..own };
        turn.put(&HOTEL_LOSSES, &hotel, &own);
        resume_receipts(turn, hotel, turn.now());
    }
}

pub(crate) fn resume_receipts(turn: &mut Turn<'_>, hotel: HotelId, until: Timestamp) {
    turn.emit(hotel.0, ResumeReceipts { hotel, until, series: at_hotel(turn, hotel).1.series });
}

/// The days no longer stay open. If nobody has answered for a gap, a series begins, and the charges that have waited become tasks.
pub(super) fn expire(turn: &mut Turn<'_>, hotel: HotelId) {
    if !charges_wait(turn, hotel) {
        return;
    }
    renumber(turn, hotel);
    let (losses, own) = at_hotel(turn, hotel);
    turn.put(&HOTEL_LOSSES, &hotel, &HotelLosses { expired_until: losses.gap_until, ..own });
    for ((_, id), ()) in turn.scan(&HELD_CHARGES, &(hotel,), usize::MAX) {
        // The collection removes the row, which the refund has to see.
        turn.schedule(turn.now(), Timer::SendRefund(id));
        turn.schedule(plus_millis(turn.now(), 1), Timer::Collect(id));
    }
}

/// Closes the lost periods so far for one hotel. Returns whether it had any.
pub(crate) fn close(turn: &mut Turn<'_>, hotel: HotelId) -> bool {
    let (losses, own) = at_hotel(turn, hotel);
    let Some(period) = losses.open_for(own) else { return false };
    turn.put(&HOTEL_LOSSES, &hotel, &HotelLosses { closed_until: period.until, ahead_millis: 0, ..own });
    for (key, ()) in turn.scan(&HELD_CHARGES, &(hotel,), usize::MAX) {
        turn.remove(&HELD_CHARGES, &key);
        turn.schedule(turn.now(), Timer::SendRefund(key.1));
        turn.schedule(turn.now(), Timer::Collect(key.1));
    }
    if losses.holds_numbers(own) {
        resume_receipts(turn, hotel, turn.now());
    }
    true
}
