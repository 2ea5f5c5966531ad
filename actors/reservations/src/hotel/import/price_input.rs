//! Price rules, extras and promotion codes, as staff submits and reads them.

use std::collections::BTreeMap;

use api_types::{ExtraTax, ExtraUnit};
use domain::{Days, PriceChange};
use poem_openapi::{Enum, Object};
use serde::Deserialize;

/// A day of the week.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, Deserialize)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub(crate) enum Weekday {
    Monday,
    Tuesday,
    Wednesday,
    Thursday,
    Friday,
    Saturday,
    Sunday,
}

/// The price of a child for a night, in addition to the room.
#[derive(Debug, Clone, Object)]
pub(crate) struct ChildAmount {
    /// It is for children below this age who are too old for the previous one.
    #[oai(validator(minimum(value = "1"), maximum(value = "18")))]
    pub below_age: u8,
    /// In minor units.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    pub amount: i64,
}

/// The price of some nights, in place of the rate plan's `amount` and the room type's `season`.
#[derive(Debug, Clone, Object)]
pub(crate) struct SeasonalAmount {
    /// The first night.
    #[oai(skip_serializing_if_is_none)]
    pub valid_from: Option<edge::Date>,
    /// The last night.
    #[oai(skip_serializing_if_is_none)]
    pub valid_until: Option<edge::Date>,
    /// Only the nights that begin on these days. Absent: all.
    #[oai(skip_serializing_if_is_none, validator(min_items = 1, max_items = 7))]
    pub weekdays: Option<Vec<Weekday>>,
    /// The price of a room for a night, in minor units.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    pub amount: i64,
}

/// The difference of a rate plan's prices from those of another one. It has exactly one of `percent`, `amount` and
/// `amount_per_person`.
#[derive(Debug, Clone, Object)]
pub(crate) struct Derivation {
    /// The reference or the name of a rate plan of the same room type. It may be off sale.
    #[oai(validator(min_length = 1, max_length = 100))]
    pub rate_plan: String,
    /// `-10` for 10 % less.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "-100"), maximum(value = "100")))]
    pub percent: Option<f64>,
    /// Signed minor units for each room and night.
    #[oai(
        skip_serializing_if_is_none,
        validator(minimum(value = "-1000000000000"), maximum(value = "1000000000000"))
    )]
    pub amount: Option<i64>,
    /// Signed minor units for each night and each guest aged 2 and over.
    #[oai(
        skip_serializing_if_is_none,
        validator(minimum(value = "-1000000000000"), maximum(value = "1000000000000"))
    )]
    pub amount_per_person: Option<i64>,
}

/// A discount on all nights of a long stay.
#[derive(Debug, Clone, Object)]
pub(crate) struct StayDiscount {
    /// The fewest nights.
    #[oai(validator(minimum(value = "2"), maximum(value = "60")))]
    pub min_stay: u8,
    /// The discount.
    #[oai(validator(minimum(value = "0"), maximum(value = "100")))]
    pub percent: f64,
}

/// Limits on the stays of a rate plan that begin on some days, or for `closed_to_departure`, end on them.
#[derive(Debug, Clone, Object)]
pub(crate) struct StayRestriction {
    /// The first day.
    #[oai(skip_serializing_if_is_none)]
    pub valid_from: Option<edge::Date>,
    /// The last day.
    #[oai(skip_serializing_if_is_none)]
    pub valid_until: Option<edge::Date>,
    /// Only these days of the week. Absent: all.
    #[oai(skip_serializing_if_is_none, validator(min_items = 1, max_items = 7))]
    pub weekdays: Option<Vec<Weekday>>,
    /// The fewest nights.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "1"), maximum(value = "60")))]
    pub min_stay: Option<u8>,
    /// The most nights.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "1"), maximum(value = "60")))]
    pub max_stay: Option<u8>,
    /// Whether no stay can begin on these days.
    #[oai(default)]
    pub closed_to_arrival: bool,
    /// Whether no stay can end on these days.
    #[oai(default)]
    pub closed_to_departure: bool,
}

/// The price rules of a rate plan.
#[derive(Debug, Clone, Default, Object)]
pub(crate) struct PriceRules {
    /// The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}`. Other numbers pay
    /// `amount`, but never less than fewer adults.
    #[oai(skip_serializing_if_is_none)]
    pub adult_amounts: Option<BTreeMap<String, i64>>,
    /// The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one applies.
    #[oai(skip_serializing_if_is_none, validator(max_items = 6))]
    pub child_amounts: Option<Vec<ChildAmount>>,
    /// Prices for seasons and weekdays. The last one that contains a night applies.
    #[oai(skip_serializing_if_is_none, validator(max_items = 40))]
    pub seasonal_amounts: Option<Vec<SeasonalAmount>>,
    /// Another rate plan from which this one takes all its prices, in place of `amount` and the three members above.
    #[oai(skip_serializing_if_is_none)]
    pub derived_from: Option<Derivation>,
    /// Discounts for the length of the stay. That of the longest minimum which a stay reaches applies.
    #[oai(skip_serializing_if_is_none, validator(max_items = 6))]
    pub stay_discounts: Option<Vec<StayDiscount>>,
    /// All of them apply, in addition to those of the calendar.
    #[oai(skip_serializing_if_is_none, validator(max_items = 20))]
    pub restrictions: Option<Vec<StayRestriction>>,
    /// It is sold until so many days before arrival.
    #[oai(skip_serializing_if_is_none, validator(maximum(value = "730")))]
    pub min_advance_days: Option<u16>,
    /// It is sold from so many days before arrival on.
    #[oai(skip_serializing_if_is_none, validator(maximum(value = "730")))]
    pub max_advance_days: Option<u16>,
    /// Whether promotion codes do not lower its prices. Absent: they do.
    #[oai(skip_serializing_if_is_none)]
    pub excludes_promotions: Option<bool>,
}

/// A service that guests can add to a stay, such as breakfast or parking.
#[derive(Debug, Clone, Object)]
pub(crate) struct ExtraCreate {
    /// The name that guests see; unique within the property.
    #[oai(validator(min_length = 1, max_length = 80))]
    pub name: String,
    /// The price of one unit, in minor units.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    pub amount: i64,
    /// The unit.
    pub per: ExtraUnit,
    /// The most items or persons in one reservation. Absent: 9 items, or all guests.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
    pub max_quantity: Option<u32>,
    /// Its tax. The property's taxes on rooms do not apply.
    pub tax: Option<ExtraTax>,
}

/// A discount on rooms for guests who know its code. It has either `percent` or `amount`.
#[derive(Debug, Clone, Object)]
pub(crate) struct Promotion {
    /// Letters, digits, `-` and `_`. Case does not matter.
    #[oai(validator(min_length = 3, max_length = 30))]
    pub code: String,
    /// The discount in percent.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "0"), maximum(value = "100")))]
    pub percent: Option<f64>,
    /// The discount for each room and night, in minor units.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    pub amount: Option<i64>,
    /// The first night that is discounted.
    #[oai(skip_serializing_if_is_none)]
    pub valid_from: Option<edge::Date>,
    /// The last night that is discounted.
    #[oai(skip_serializing_if_is_none)]
    pub valid_until: Option<edge::Date>,
    /// Only the nights that begin on these days. Absent: all.
    #[oai(skip_serializing_if_is_none, validator(min_items = 1, max_items = 7))]
    pub weekdays: Option<Vec<Weekday>>,
    /// The fewest nights of the stay.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "1"), maximum(value = "60")))]
    pub min_stay: Option<u8>,
    /// The last day on which the code can be used, local to the hotel.
    #[oai(skip_serializing_if_is_none)]
    pub book_until: Option<edge::Date>,
    /// The most reservations that can have the code. Holds count, and those that are cancelled or expire give their use back.
    #[oai(skip_serializing_if_is_none, validator(minimum(value = "1"), maximum(value = "1000000")))]
    pub max_uses: Option<u32>,
}

/// The members `valid_from`, `valid_until` and `weekdays`.
fn members(days: Days) -> (Option<edge::Date>, Option<edge::Date>, Option<Vec<Weekday>>) {
    use Weekday::{Friday, Monday, Saturday, Sunday, Thursday, Tuesday, Wednesday};
    let week = [Monday, Tuesday, Wednesday, Thursday, Friday, Saturday, Sunday];
    let weekdays = || week.into_iter().filter(|day| days.weekdays >> *day as u8 & 1 == 1).collect();
    (
        days.first.map(api_types::date),
        days.last.map(api_types::date),
        (days.weekdays != Days::ALL.weekdays).then(weekdays),
    )
}

/// `None` for an empty list.
fn listed<T, U, L: FromIterator<U>>(items: &[T], convert: impl Fn(&T) -> U) -> Option<L> {
    (!items.is_empty()).then(|| items.iter().map(convert).collect())
}

impl PriceRules {
    /// The rules of a stored rate plan of `room_type`.
    pub fn of(rules: &domain::PriceRules, room_type: &domain::RoomType) -> Self {
        Self {
            adult_amounts: listed(&rules.adult_amounts, |(adults, amount)| (adults.to_string(), *amount)),
            child_amounts: listed(&rules.child_amounts, |band| ChildAmount {
                below_age: band.below_age,
                amount: band.amount,
            }),
            seasonal_amounts: listed(&rules.seasonal_amounts, |one| {
                let (valid_from, valid_until, weekdays) = members(one.nights);
                SeasonalAmount { valid_from, valid_until, weekdays, amount: one.amount }
            }),
            derived_from: rules.derived_from.and_then(|derivation| {
                let rate_plan = room_type.rate_plan(derivation.base)?.name.clone();
                let none = Derivation { rate_plan, percent: None, amount: None, amount_per_person: None };
                Some(match derivation.change {
                    PriceChange::PercentOff(percent) => {
                        Derivation { percent: Some(-percent.to_f64()), ..none }
                    }
                    PriceChange::PercentMore(percent) => {
                        Derivation { percent: Some(percent.to_f64()), ..none }
                    }
                    PriceChange::PerRoom(amount) => Derivation { amount: Some(amount), ..none },
                    PriceChange::PerPerson(amount) => Derivation { amount_per_person: Some(amount), ..none },
                })
            }),
            stay_discounts: listed(&rules.stay_discounts, |(least, percent)| StayDiscount {
                min_stay: *least,
                percent: percent.to_f64(),
            }),
            restrictions: listed(&rules.restrictions, |rule| {
                let domain::StayRestriction {
                    days,
                    min_stay,
                    max_stay,
                    closed_to_arrival,
                    closed_to_departure,
                } = *rule;
                let (valid_from, valid_until, weekdays) = members(days);
                StayRestriction {
                    valid_from,
                    valid_until,
                    weekdays,
                    min_stay,
                    max_stay,
                    closed_to_arrival,
                    closed_to_departure,
                }
            }),
            min_advance_days: Some(rules.advance_days_min).filter(|days| *days > 0),
            max_advance_days: rules.advance_days_max,
            excludes_promotions: rules.excludes_promotions.then_some(true),
        }
    }
}

impl From<&domain::Extra> for ExtraCreate {
    fn from(extra: &domain::Extra) -> Self {
        let api_types::Extra { name, amount, per, max_quantity, tax, .. } = extra.clone().into();
        Self { name, amount, per, max_quantity, tax }
    }
}

impl From<&domain::Promotion> for Promotion {
    fn from(promotion: &domain::Promotion) -> Self {
        let (valid_from, valid_until, weekdays) = members(promotion.nights);
        let (percent, amount) = match promotion.change {
            PriceChange::PercentOff(percent) => (Some(percent.to_f64()), None),
            PriceChange::PerRoom(amount) => (None, Some(amount.saturating_neg())),
            PriceChange::PercentMore(_) | PriceChange::PerPerson(_) => (None, None),
        };
        let (code, min_stay, book_until) =
            (promotion.code.clone(), promotion.min_stay, promotion.book_until.map(api_types::date));
        Self {
            code,
            percent,
            amount,
            valid_from,
            valid_until,
            weekdays,
            min_stay,
            book_until,
            max_uses: promotion.uses_max,
        }
    }
}
