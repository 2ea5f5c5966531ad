//! The dates for which a stay can be booked.

use contracts::reservations::{LATE_ENTRY_DAYS, Refusal};
use domain::{Date, HotelTimes, StayDates};
use jiff::tz::TimeZone;
use protocol::Timestamp;

use crate::frame::zone;

/// The dates that are on sale to one caller.
#[derive(Debug, Clone, Copy)]
pub(crate) struct BookingWindow {
    /// The calendar date at the hotel.
    pub today: Date,
    /// The earliest check-in date. After midnight, staff can still sell the current night. Guests cannot,
    /// because nobody may be awake to let them in.
    first: Date,
    /// The latest check-out.
    last: Date,
    /// The number of days by which a stay can begin before `first`.
    late_days: i32,
}

impl BookingWindow {
    pub fn new(
        zone: &TimeZone,
        times: HotelTimes,
        now: Timestamp,
        horizon_days: u32,
        is_staff: bool,
    ) -> Self {
        let today = zone::today(zone, now);
        let first = if is_staff { times.business_date(zone, now) } else { today };
        Self { today, first, last: Date(today.0.saturating_add_unsigned(horizon_days)), late_days: 0 }
    }

    /// With `is_allowed`, it also has the stays that staff enters after they have begun.
    pub const fn with_late_entries(self, is_allowed: bool) -> Self {
        Self { late_days: if is_allowed { LATE_ENTRY_DAYS } else { 0 }, ..self }
    }

    /// Whether this night is within the window.
    pub fn contains(self, night: Date) -> bool {
        (self.first..self.last).contains(&night)
    }

    /// Refuses stays that begin too early or end too late.
    pub fn check(self, stay: StayDates) -> Result<(), Refusal> {
        if stay.check_in() < self.first.plus_days(-self.late_days) {
            return Err(Refusal::InThePast { today: self.first });
        }
        self.check_end(stay)
    }

    /// Refuses stays that end after the last night that is sold.
    pub fn check_end(self, stay: StayDates) -> Result<(), Refusal> {
        if stay.check_out() > self.last { Err(Refusal::BeyondHorizon { last: self.last }) } else { Ok(()) }
    }
}
