//! Rates, inventory and restrictions of single nights.

use domain::{Date, DayRestrictions, Days, HotelId, RatePlanId, RoomTypeId};
use protocol::Request;
use serde::{Deserialize, Serialize};

use crate::search::Night;

/// The most edits of one [`SetCalendar`].
pub const CALENDAR_EDITS_MAX: usize = 5_000;
/// The most nights of a room type in one [`SetCalendar`] or [`GetCalendar`], from the first to the last.
pub const CALENDAR_NIGHTS_MAX: i32 = 732;
/// The most rooms that a room type can be given for a night.
pub const CALENDAR_ROOMS_MAX: u32 = 100_000;
/// The number of rooms that is set for a night.
pub type CalendarRooms = input::Int<0, { CALENDAR_ROOMS_MAX as i64 }>;

/// A range of nights, both ends included.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Nights {
    pub from: Date,
    pub to: Date,
}

impl Nights {
    pub fn contains(self, night: Date) -> bool {
        (self.from..=self.to).contains(&night)
    }

    /// The smallest range that covers both.
    #[must_use]
    pub fn span(self, other: Self) -> Self {
        Self { from: self.from.min(other.from), to: self.to.max(other.to) }
    }

    /// Each night, in order.
    pub fn each(self) -> impl Iterator<Item = Date> {
        (self.from.0..=self.to.0).map(Date)
    }
}

/// Sets rates, inventory or restrictions atomically. It is recorded as one change in the history, and emits
/// one event of each kind per room type.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = CalendarOutcome, at = self.hotel, access = crate::any_of!(RATES_WRITE))]
pub struct SetCalendar {
    pub hotel: HotelId,
    /// Where they overlap, the later one applies.
    pub edits: Vec<CalendarEdit>,
    /// The [version](GetCalendarVersion) that the calendars must have.
    pub expect: Option<u32>,
    /// Whether a price of 0 is meant. Otherwise it is refused.
    pub allows_zero_price: bool,
    /// If set, the edits are only checked and counted.
    pub is_dry_run: bool,
}

/// The result of a [`SetCalendar`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CalendarOutcome {
    /// The [version](GetCalendarVersion) afterwards.
    pub version: u32,
    /// The number of dates on which any value changes.
    pub nights: u32,
    /// The number of room types of which any value changes.
    pub room_types: u32,
}

/// Reads a number that grows whenever a hotel's prices, inventory or restrictions are set: in its calendars, or in the hotel itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = u32, at = self.hotel, access = crate::any_of!(RATES_READ))]
pub struct GetCalendarVersion {
    pub hotel: HotelId,
}

impl SetCalendar {
    /// Unconditional edits without a price of 0.
    pub const fn new(hotel: HotelId, edits: Vec<CalendarEdit>) -> Self {
        Self { hotel, edits, expect: None, allows_zero_price: false, is_dry_run: false }
    }

    /// One change of consecutive nights.
    pub fn one(hotel: HotelId, room_type: RoomTypeId, nights: Nights, change: CalendarChange) -> Self {
        Self::new(hotel, vec![CalendarEdit { room_type, nights, weekdays: Days::ALL.weekdays, change }])
    }
}

/// A change of some nights of a room type.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CalendarEdit {
    pub room_type: RoomTypeId,
    pub nights: Nights,
    /// As [`Days::weekdays`].
    pub weekdays: u8,
    pub change: CalendarChange,
}

impl CalendarEdit {
    /// The nights that the edit applies to.
    pub fn each_night(&self) -> impl Iterator<Item = Date> + use<> {
        let days = Days { weekdays: self.weekdays, ..Days::ALL };
        self.nights.each().filter(move |night| days.contains(*night))
    }
}

/// The changes for each night of a range. `None` leaves a value unchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
pub struct CalendarChange {
    /// The number of rooms; `Some(None)` resets it to the room type's default.
    pub rooms: Option<Option<u32>>,
    /// Rate plan prices in minor units; `None` resets one to the seasonal price.
    pub prices: Vec<(RatePlanId, Option<i64>)>,
    /// Whether the nights are closed for sale.
    pub stop_sell: Option<bool>,
    /// The minimum stay of guests who arrive on these days, in nights; 0 and 1 are no restriction.
    pub min_stay: Option<u8>,
    /// Whether the days are closed to arrival.
    pub closed_to_arrival: Option<bool>,
    /// Whether the days are closed to departure.
    pub closed_to_departure: Option<bool>,
    /// Restrictions of single rate plans. They apply in addition to those of the room type.
    pub restrictions: Vec<(RatePlanId, RestrictionsChange)>,
}

/// The changes to a rate plan's [`DayRestrictions`]. `None` leaves a value unchanged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Default)]
pub struct RestrictionsChange {
    pub closed: Option<bool>,
    pub min_stay: Option<u8>,
    /// 0 removes the maximum.
    pub max_stay: Option<u8>,
    pub closed_to_arrival: Option<bool>,
    pub closed_to_departure: Option<bool>,
}

impl RestrictionsChange {
    /// The restrictions after the change. If none is left, they equal the default.
    pub fn applied_to(self, old: DayRestrictions) -> DayRestrictions {
        DayRestrictions {
            closed: self.closed.unwrap_or(old.closed),
            min_stay: self.min_stay.map_or(old.min_stay, |nights| if nights > 1 { nights } else { 0 }),
            max_stay: self.max_stay.or(old.max_stay).filter(|nights| *nights > 0),
            closed_to_arrival: self.closed_to_arrival.unwrap_or(old.closed_to_arrival),
            closed_to_departure: self.closed_to_departure.unwrap_or(old.closed_to_departure),
        }
    }
}

/// The change that sets every value.
impl From<DayRestrictions> for RestrictionsChange {
    fn from(all: DayRestrictions) -> Self {
        Self {
            closed: Some(all.closed),
            min_stay: Some(all.min_stay),
            max_stay: Some(all.max_stay.unwrap_or(0)),
            closed_to_arrival: Some(all.closed_to_arrival),
            closed_to_departure: Some(all.closed_to_departure),
        }
    }
}

/// Reads nights of a room type, for staff.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<CalendarNight>, at = self.hotel, access = crate::any_of!(RATES_READ))]
pub struct GetCalendar {
    pub hotel: HotelId,
    pub room_type: RoomTypeId,
    pub nights: Nights,
}

/// Reads the prices that the calendar sets in some room types, summed up by periods.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<PricedPeriod>, at = self.hotel, access = crate::any_of!(RATES_READ))]
pub struct ListPricedPeriods {
    pub hotel: HotelId,
    pub room_types: Vec<RoomTypeId>,
    pub nights: Nights,
}

/// Consecutive nights on which the calendar sets the price of a rate plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PricedPeriod {
    pub plan: RatePlanId,
    pub nights: Nights,
    /// In minor units.
    pub lowest: i64,
    pub highest: i64,
}

/// A night of the calendar: its inventory and restrictions, and the price of each rate plan in minor units.
pub type CalendarNight = (Date, Night, Vec<(RatePlanId, i64)>);
