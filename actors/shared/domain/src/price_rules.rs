//! The rules of a rate plan beyond its base price, and a hotel's promotion codes. [`crate::Rates`] applies them.

use input::{Input, Int, List, Via};
use serde::{Deserialize, Serialize};

use crate::input::{AdultAmounts, AdvanceDays, Amount, Name, Nights, StayDiscount, Weekdays, checks};
use crate::pricing::round;
use crate::{Currency, Date, DayRestrictions, Percent, RatePlanId, StayDates};

/// The rules of a rate plan. By default there are none.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(check = checks::price_rules)]
pub struct PriceRules {
    /// The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}`. Other numbers pay `amount`,
    /// but never less than fewer adults.
    ///
    /// Ascending by that number.
    #[input(AdultAmounts, sparse, kept)]
    pub adult_amounts: Vec<(u8, i64)>,
    /// The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one applies.
    #[input(List<ChildAmount, 0, 6>, sparse, kept)]
    pub child_amounts: Vec<ChildAmount>,
    /// Prices for seasons and weekdays. Of the named seasons that contain a night, that with the shortest period applies, and then
    /// that with the fewest weekdays. Without one, the last price whose own dates contain the night applies.
    ///
    /// As stored, the last one that contains a night applies, and a named season has an entry for each period.
    #[input(List<SeasonalAmount, 0, 40>, sparse, kept)]
    pub seasonal_amounts: Vec<SeasonalAmount>,
    /// With it, the three lists above are empty.
    #[input(skip)]
    pub derived_from: Option<Derivation>,
    /// Discounts for the length of the stay. That of the longest minimum which a stay reaches applies.
    ///
    /// Ascending by that number.
    #[input(List<Via<StayDiscount>, 0, 6>, sparse, kept)]
    pub stay_discounts: Vec<(u8, Percent)>,
    /// All of them apply, in addition to those of the calendar.
    #[input(List<StayRestriction, 0, 20>, sparse, kept)]
    pub restrictions: Vec<StayRestriction>,
    /// The fewest days from booking to arrival.
    #[input(AdvanceDays, name = "min_advance_days", sparse, kept)]
    pub advance_days_min: u16,
    /// The most days from booking to arrival.
    #[input(Option<AdvanceDays>, name = "max_advance_days", kept)]
    pub advance_days_max: Option<u16>,
    /// Whether promotion codes do not lower its prices. Absent: they do.
    #[input(sparse, kept)]
    pub excludes_promotions: bool,
}

/// The price of a child for a night, in addition to the room.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct ChildAmount {
    /// It is for children below this age who are too old for the previous one.
    #[input(Int<1, 18>)]
    pub below_age: u8,
    /// In minor units.
    #[input(Amount)]
    pub amount: i64,
}

/// A price that replaces a rate plan's `amount` and the room type's season factors on some nights.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct SeasonalAmount {
    #[input(flatten)]
    pub nights: Days,
    /// The price of a room for a night, in minor units.
    #[input(Amount)]
    pub amount: i64,
    /// The name of one of the hotel's `seasons`, in place of dates and weekdays.
    #[input(Option<Name>, name = "season_name")]
    pub season: Option<String>,
}

/// A period of a season, for which rate plans can have prices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct Season {
    /// Guests do not see it.
    #[input(Name)]
    pub name: String,
    #[input(flatten)]
    pub nights: Days,
}

/// Some weekdays within a range of dates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(check = checks::days)]
pub struct Days {
    /// The first day or night.
    #[input(name = "valid_from")]
    pub first: Option<Date>,
    /// The last day or night.
    #[input(name = "valid_until")]
    pub last: Option<Date>,
    /// Only these days of the week, or the nights that begin on them. Absent: all.
    ///
    /// Stored as a bit for each weekday; Monday is bit 0.
    #[input(Weekdays, sparse = Days::ALL.weekdays)]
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
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(check = checks::restriction)]
pub struct StayRestriction {
    #[input(flatten)]
    pub days: Days,
    /// The fewest nights.
    #[input(Option<Nights>)]
    pub min_stay: Option<u8>,
    /// The most nights.
    #[input(Option<Nights>)]
    pub max_stay: Option<u8>,
    /// Whether no stay can begin on these days.
    #[input(default)]
    pub closed_to_arrival: bool,
    /// Whether no stay can end on these days.
    #[input(default)]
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
        let window = (!self.is_in_window(stay.check_in(), today)).then_some(Obstacle::Window);
        let arrival = self.on(stay.check_in());
        let departure = self.on(stay.check_out());
        window.into_iter().chain(DayRestrictions::obstacles(stay, arrival, departure))
    }

    /// Whether some stay has [obstacles](Self::obstacles).
    pub fn is_restricted(&self) -> bool {
        !self.restrictions.is_empty() || self.advance_days_min > 0 || self.advance_days_max.is_some()
    }

    /// Whether `day` is within the advance-purchase window on the hotel's date `today`.
    pub fn is_in_window(&self, day: Date, today: Date) -> bool {
        // Staff can sell the running night after midnight.
        let advance = day.0.saturating_sub(today.0).max(0);
        advance >= i32::from(self.advance_days_min)
            && self.advance_days_max.is_none_or(|most| advance <= i32::from(most))
    }

    /// The restrictions of a day, without the advance-purchase window.
    pub fn on(&self, day: Date) -> DayRestrictions {
        let of_rule = |rule: &StayRestriction| DayRestrictions {
            closed: false,
            min_stay: rule.min_stay.unwrap_or(0),
            max_stay: rule.max_stay,
            closed_to_arrival: rule.closed_to_arrival,
            closed_to_departure: rule.closed_to_departure,
        };
        let rules = self.restrictions.iter().filter(|rule| rule.days.contains(day));
        rules.map(of_rule).fold(DayRestrictions::default(), DayRestrictions::and)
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
