//! The rules of a rate plan beyond its base price, and a hotel's promotion codes. [`crate::Rates`] applies them.

use serde::{Deserialize, Serialize};

use crate::pricing::round;
use crate::{Currency, Date, Percent, RatePlanId, StayDates};

/// The rules of a rate plan. By default there are none.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PriceRules {
    /// The price of a room for a night by the number of adults, in minor units; ascending by that number.
    pub adult_amounts: Vec<(u8, i64)>,
    /// Ascending by age. A child who is older than all of them pays as an adult.
    pub child_amounts: Vec<ChildAmount>,
    /// The last one that contains a night applies.
    pub seasonal_amounts: Vec<SeasonalAmount>,
    /// With it, the three lists above are empty.
    pub derived_from: Option<Derivation>,
    /// The discount for stays of at least so many nights; ascending by that number.
    pub stay_discounts: Vec<(u8, Percent)>,
    /// All of them apply.
    pub restrictions: Vec<StayRestriction>,
    /// The fewest days from booking to arrival.
    pub advance_days_min: u16,
    /// The most days from booking to arrival.
    pub advance_days_max: Option<u16>,
    pub excludes_promotions: bool,
}

/// The price of a child for a night, in addition to the room.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChildAmount {
    pub below_age: u8,
    /// In minor units.
    pub amount: i64,
}

/// A price that replaces a rate plan's `amount` and the room type's season factors on some nights.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeasonalAmount {
    pub nights: Days,
    /// In minor units.
    pub amount: i64,
}

/// Some weekdays within a range of dates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Days {
    pub first: Option<Date>,
    pub last: Option<Date>,
    /// A bit for each weekday; Monday is bit 0.
    pub weekdays: u8,
}

impl Days {
    pub const ALL: Self = Self { first: None, last: None, weekdays: 0b111_1111 };

    pub fn contains(self, day: Date) -> bool {
        self.first.is_none_or(|first| first <= day)
            && self.last.is_none_or(|last| day <= last)
            && self.weekdays >> day.weekday0() & 1 == 1
    }
}

/// A rate plan's prices as a difference from those of another one of the same room type, which may be off sale.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Derivation {
    pub base: RatePlanId,
    pub change: PriceChange,
}

/// A change of a room's price for a night. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PriceChange {
    PercentOff(Percent),
    PercentMore(Percent),
    /// Signed minor units.
    PerRoom(i64),
    /// Signed minor units for each guest who is not an infant.
    PerPerson(i64),
}

impl PriceChange {
    /// The changed price, in minor units. It can be negative.
    pub fn apply(self, price: i64, persons: u32, currency: Currency) -> i64 {
        let times = |factor: i128| round(i128::from(price) * factor, Percent::WHOLE, currency);
        let plus = |amount: i128| round(i128::from(price) + amount, 1, currency);
        match self {
            Self::PercentOff(percent) => times(Percent::WHOLE - percent.millionths()),
            Self::PercentMore(percent) => times(Percent::WHOLE + percent.millionths()),
            Self::PerRoom(amount) => plus(amount.into()),
            Self::PerPerson(amount) => plus(i128::from(amount) * i128::from(persons)),
        }
    }
}

/// Limits on the stays of a rate plan that begin on some days, or for `closed_to_departure`, end on them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct StayRestriction {
    pub days: Days,
    /// In nights.
    pub min_stay: Option<u8>,
    /// In nights.
    pub max_stay: Option<u8>,
    pub closed_to_arrival: bool,
    pub closed_to_departure: bool,
}

/// A reason why a rate plan is not sold for a stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Obstacle {
    /// The arrival is outside the advance-purchase window.
    Window,
    Arrival,
    Departure,
    TooShort,
    TooLong,
}

impl PriceRules {
    /// The reasons why a stay is not sold on the hotel's date `today`.
    pub fn obstacles(&self, stay: StayDates, today: Date) -> impl Iterator<Item = Obstacle> + use<> {
        let is_too_long =
            |rule: &StayRestriction| rule.max_stay.is_some_and(|most| stay.length() > u32::from(most));
        let found = [
            (!self.is_in_window(stay.check_in(), today), Obstacle::Window),
            (!self.allows_arrival(stay.check_in()), Obstacle::Arrival),
            (!self.allows_departure(stay.check_out()), Obstacle::Departure),
            (stay.length() < u32::from(self.min_stay(stay.check_in())), Obstacle::TooShort),
            (self.restrictions_on(stay.check_in()).any(is_too_long), Obstacle::TooLong),
        ];
        found.into_iter().filter_map(|(applies, obstacle)| applies.then_some(obstacle))
    }

    /// Whether some stay has [obstacles](Self::obstacles).
    pub fn is_restricted(&self) -> bool {
        !self.restrictions.is_empty() || self.advance_days_min > 0 || self.advance_days_max.is_some()
    }

    pub fn allows_arrival(&self, day: Date) -> bool {
        self.restrictions_on(day).all(|rule| !rule.closed_to_arrival)
    }

    /// Whether `day` is within the advance-purchase window on the hotel's date `today`.
    pub fn is_in_window(&self, day: Date, today: Date) -> bool {
        // Staff can sell the running night after midnight.
        let advance = day.0.saturating_sub(today.0).max(0);
        advance >= i32::from(self.advance_days_min)
            && self.advance_days_max.is_none_or(|most| advance <= i32::from(most))
    }

    pub fn allows_departure(&self, day: Date) -> bool {
        self.restrictions_on(day).all(|rule| !rule.closed_to_departure)
    }

    /// The fewest nights of a stay that begins on `day`.
    pub fn min_stay(&self, day: Date) -> u8 {
        self.restrictions_on(day).filter_map(|rule| rule.min_stay).max().unwrap_or(1)
    }

    fn restrictions_on(&self, day: Date) -> impl Iterator<Item = &StayRestriction> {
        self.restrictions.iter().filter(move |rule| rule.days.contains(day))
    }
}

/// A discount for guests who know its code. Only staff who set prices can read it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Promotion {
    /// In capitals. Guests can type it in any case.
    pub code: String,
    /// It never takes a price below 0.
    pub change: PriceChange,
    /// The nights that are discounted.
    pub nights: Days,
    /// In nights.
    pub min_stay: Option<u8>,
    /// The hotel's last date on which it can be used.
    pub book_until: Option<Date>,
    /// The most reservations that have it, without those that were cancelled or have expired.
    pub uses_max: Option<u32>,
}

impl Promotion {
    /// The promotion with a code in capitals, on the hotel's date `today`.
    pub fn find<'a>(promotions: &'a [Self], code: &str, today: Date) -> Option<&'a Self> {
        promotions.iter().find(|one| one.code == code && one.book_until.is_none_or(|last| today <= last))
    }

    /// Whether it lowers the price of some night of a stay.
    pub fn applies_to(&self, stay: StayDates) -> bool {
        self.min_stay.is_none_or(|least| stay.length() >= u32::from(least))
            && stay.nights().any(|night| self.nights.contains(night))
    }
}
