//! Hotels' local time. Turns use the time zone rules stored in the group ([`in_turn`]), so that replicas
//! agree. All other code uses the rules built into the program ([`named`]).

use contracts::reservations::{PaymentSchedule, Policy};
use domain::{Cancellation, Date, Hotel, PaymentTerms, TimeOfDay};
use jiff::tz::TimeZone;
use protocol::Timestamp;

use crate::Turn;

/// Whether a time zone with this name exists. Hotels with an unknown time zone are refused.
pub fn exists(name: &str) -> bool {
    TimeZone::get(name).is_ok()
}

/// The time zone with this name. A name that an older release accepted but this one lacks falls back to UTC.
pub fn named(name: &str) -> TimeZone {
    TimeZone::get(name).unwrap_or(TimeZone::UTC)
}

/// The time zone with this name, from the rules that all replicas share.
pub(crate) fn in_turn(turn: &Turn<'_>, name: &str) -> TimeZone {
    turn.time_zone(name).unwrap_or(TimeZone::UTC)
}

/// The local date.
pub fn today(zone: &TimeZone, now: Timestamp) -> Date {
    local(zone, now).date().into()
}

/// [`today`], in a turn, for the time zone with this name.
pub(crate) fn date_at(turn: &Turn<'_>, name: &str, now: Timestamp) -> Date {
    today(&in_turn(turn, name), now)
}

/// A hotel's business date at a time, in a turn.
pub(crate) fn business_date(turn: &Turn<'_>, hotel: &Hotel, at: Timestamp) -> Date {
    hotel.times.business_date(&in_turn(turn, &hotel.time_zone), at)
}

/// The local date and time.
pub fn local(zone: &TimeZone, at: Timestamp) -> jiff::ZonedDateTime {
    let at = jiff::Timestamp::from_millisecond(at.millis()).unwrap_or(jiff::Timestamp::UNIX_EPOCH);
    at.to_zoned_datetime(zone.clone())
}

/// A stay's check-in time, from which cancellation deadlines are counted.
#[derive(Debug, Clone, Copy)]
pub struct CheckIn {
    begins: Timestamp,
    /// The last millisecond of the check-in day.
    day_ends: Timestamp,
}

impl CheckIn {
    /// On a local date, at a hotel whose check-in begins at `time`.
    pub fn new(zone: &TimeZone, date: Date, time: TimeOfDay) -> Self {
        let begins = time.on(date, zone);
        Self { begins, day_ends: Timestamp(TimeOfDay::MIDNIGHT.on(date.plus_days(1), zone).millis() - 1) }
    }

    /// The cancellation policy of the stay. `free_until_hours` counts elapsed hours before the check-in, whatever daylight saving
    /// time does. Guests can cancel until the check-in day ends.
    pub fn policy(self, cancellation: &Cancellation) -> Policy {
        let before = |hours| self.begins.plus_secs(-3600 * i64::from(hours));
        let mut steps: Vec<_> =
            cancellation.steps.iter().map(|step| (before(step.hours_before), step.penalty)).collect();
        let mut free_until = cancellation.free_until_hours.map(before);
        let mut penalty = cancellation.penalty;
        while penalty.is_zero() && !steps.is_empty() {
            let first = steps.remove(0);
            (free_until, penalty) = (Some(first.0), first.1);
        }
        Policy {
            free_until,
            penalty,
            guest_until: self.day_ends,
            steps,
            fee_min: None,
            fixed_nights: None,
            discounts: None,
        }
    }

    /// The payment schedule of a stay booked at `now`. If its charge date has passed, the total is due now.
    pub fn payment(self, terms: PaymentTerms, now: Timestamp) -> PaymentSchedule {
        match terms.charge_days().map(|days| self.begins.plus_secs(-86_400 * i64::from(days))) {
            Some(at) if at <= now => PaymentSchedule::default(),
            charge_at => {
                PaymentSchedule { due: terms.due, percent: terms.percent, charge_at, transfer: None }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn date(text: &str) -> Date {
        text.parse().unwrap()
    }

    fn at(text: &str) -> Timestamp {
        Timestamp(text.parse::<jiff::Timestamp>().unwrap().as_millisecond())
    }

    #[test]
    fn deadlines_are_counted_back_from_the_hotel_s_check_in_time() {
        let table = [
            // An ordinary day, in winter and in summer.
            ("Europe/Berlin", "2026-12-24", 24, "2026-12-23T14:00:00Z"),
            ("Europe/Berlin", "2026-07-01", 24, "2026-06-30T13:00:00Z"),
            // Daylight saving time begins or ends in the night before: 24 hours are still 24 hours.
            ("Europe/Berlin", "2027-03-28", 24, "2027-03-27T13:00:00Z"),
            ("Europe/Berlin", "2026-10-25", 24, "2026-10-24T14:00:00Z"),
            ("America/New_York", "2026-03-08", 48, "2026-03-06T19:00:00Z"),
            ("America/New_York", "2026-11-01", 6, "2026-11-01T14:00:00Z"),
            // An offset with three quarters of an hour.
            ("Asia/Kathmandu", "2026-12-24", 0, "2026-12-24T09:15:00Z"),
            ("Asia/Kathmandu", "2026-12-24", 72, "2026-12-21T09:15:00Z"),
            ("Pacific/Kiritimati", "2027-01-01", 24, "2026-12-31T01:00:00Z"),
        ];
        for (zone, check_in, hours, expected) in table {
            let check_in = CheckIn::new(&named(zone), date(check_in), TimeOfDay::hour(15));
            let policy = check_in.policy(&Cancellation::new(Some(hours), 50));
            assert_eq!(policy.free_until, Some(at(expected)), "{zone} {check_in:?} {hours}");
        }
        let rule = Cancellation::new(Some(24), 50);
        let check_in = CheckIn::new(&named("Europe/Berlin"), date("2026-12-24"), "16:30".parse().unwrap());
        let policy = check_in.policy(&rule);
        assert_eq!(policy.free_until, Some(at("2026-12-23T15:30:00Z")));
        assert_eq!(policy.guest_until, Timestamp(at("2026-12-24T23:00:00Z").millis() - 1));
    }

    #[test]
    fn today_is_the_local_date() {
        let now = at("2026-11-23T19:00:00Z");
        for (zone, expected) in [
            ("Europe/Berlin", "2026-11-23"),
            ("America/New_York", "2026-11-23"),
            ("Asia/Kathmandu", "2026-11-24"),
            ("Pacific/Kiritimati", "2026-11-24"),
            ("Nowhere/Land", "2026-11-23"),
        ] {
            assert_eq!(today(&named(zone), now), date(expected), "{zone}");
        }
        assert!(exists("Asia/Kathmandu"));
        assert!(!exists("Nowhere/Land"));
    }
}
