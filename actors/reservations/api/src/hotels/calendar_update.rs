//! The bodies that change calendars.

use contracts::reservations::{CalendarChange, CalendarEdit, CalendarRooms, Nights, RestrictionsChange};
use domain::input::{Amount, StayLimit, Weekdays};
use domain::{Date, Days, RatePlanId, RoomTypeId};
use input::{Code, Faults, Input, List, Presence, Record, Shape, Value};

/// With `default`, a member that null clears. See [`Changes`].
type Clearable<T> = Option<T>;

/// A record of changes. It tells a null from an absent member, and refuses it unless the member is [`Clearable`].
pub(super) struct Changes<T> {
    record: T,
    cleared: Vec<&'static str>,
}

impl<T> Changes<T> {
    /// `None` leaves the member unchanged, and `Some(None)` clears it.
    fn change<V>(&self, member: &str, value: Option<V>) -> Option<Option<V>> {
        (value.is_some() || self.cleared.contains(&member)).then_some(value)
    }
}

impl<T: Record> Input for Changes<T> {
    fn shape() -> Shape {
        T::shape()
    }
    fn read(value: &Value, faults: &mut Faults) -> Self {
        let record = T::read(value, faults);
        let mut cleared = Vec::new();
        for member in T::members().iter().filter(|member| value.get(member.name) == Some(&Value::Null)) {
            faults.require(member.name, member.presence == Presence::Default(Value::Null), Code::new("null"));
            cleared.push(member.name);
        }
        Self { record, cleared }
    }
    fn write(value: &Self) -> Value {
        T::write(&value.record)
    }
    fn blank() -> Self {
        Self { record: T::blank(), cleared: Vec::new() }
    }
}

/// A price of a rate plan.
#[derive(Input)]
struct NightPriceUpdate {
    /// The rate plan.
    rate_plan_id: RatePlanId,
    /// The price of a room for a night, in minor units; null: the seasonal price again; absent: unchanged.
    #[input(Option<Amount>, default)]
    amount: Clearable<i64>,
}

/// Changes to the restrictions of one rate plan. Absent members are unchanged.
#[derive(Input)]
struct RatePlanRestrictionUpdate {
    /// The rate plan.
    rate_plan_id: RatePlanId,
    /// Whether the nights are closed for sale.
    closed: Option<bool>,
    /// The minimum stay of guests who arrive on these days, in nights.
    #[input(Option<StayLimit>)]
    min_stay: Option<u8>,
    /// The maximum stay of guests who arrive on these days, in nights; 0 removes it.
    #[input(Option<StayLimit>)]
    max_stay: Option<u8>,
    /// Whether these days are closed to arrival.
    closed_to_arrival: Option<bool>,
    /// Whether these days are closed to departure.
    closed_to_departure: Option<bool>,
}

/// Changes to each night of a range. Absent members are unchanged.
#[derive(Input)]
#[input(check = Self::check_values)]
pub(super) struct CalendarUpdate {
    /// The first night.
    from: Date,
    /// The last night, included.
    to: Date,
    /// Only these days of the week; all by default.
    #[input(Weekdays, sparse = Days::ALL.weekdays)]
    weekdays: u8,
    /// The number of rooms; null: the room type's own number again.
    #[input(Option<CalendarRooms>, default)]
    rooms: Clearable<u32>,
    /// Prices of rate plans.
    #[input(List<Changes<NightPriceUpdate>, 0, 20>, sparse)]
    prices: Vec<Changes<NightPriceUpdate>>,
    /// Whether a price of 0 is meant. Otherwise it is refused.
    #[input(sparse)]
    allow_zero_price: bool,
    /// Whether the nights are closed for sale.
    stop_sell: Option<bool>,
    /// The minimum stay of guests who arrive on these days, in nights.
    #[input(Option<StayLimit>)]
    min_stay: Option<u8>,
    /// Whether these days are closed to arrival.
    closed_to_arrival: Option<bool>,
    /// Whether these days are closed to departure.
    closed_to_departure: Option<bool>,
    /// Restrictions of single rate plans. They apply in addition to those of the room type.
    #[input(List<Changes<RatePlanRestrictionUpdate>, 0, 100>, sparse)]
    rate_plan_restrictions: Vec<Changes<RatePlanRestrictionUpdate>>,
}

/// Changes to the calendars of a hotel: at most 5,000 updates.
#[derive(Input)]
pub(super) struct HotelCalendarUpdate {
    /// The room types that change.
    #[input(List<RoomTypeCalendarUpdate, 1, 50>)]
    pub room_types: Vec<RoomTypeCalendarUpdate>,
}

/// Changes to the calendar of a room type, within 732 nights.
#[derive(Input)]
pub(super) struct RoomTypeCalendarUpdate {
    /// The room type.
    pub room_type_id: RoomTypeId,
    /// Where they overlap, the later one applies.
    #[input(List<Changes<CalendarUpdate>, 1, 5000>)]
    pub updates: Vec<Changes<CalendarUpdate>>,
}

impl CalendarUpdate {
    fn check_values(&self, faults: &mut Faults) {
        faults.require("to", self.from <= self.to, Code::new("ends-before-start"));
        // An invalid amount is read as 0.
        let are_valid = !faults.iter().any(|fault| fault.path.ends_with("/amount"));
        let has_zero = are_valid && self.prices.iter().any(|price| price.record.amount == Some(0));
        faults.require(
            "allow_zero_price",
            self.allow_zero_price || !has_zero,
            Code::new("invalid-zero-price"),
        );
    }
}

impl Changes<CalendarUpdate> {
    pub(super) const fn allows_zero_price(&self) -> bool {
        self.record.allow_zero_price
    }

    pub(super) fn edit(&self, room_type: RoomTypeId) -> CalendarEdit {
        let update = &self.record;
        let price = |price: &Changes<NightPriceUpdate>| {
            Some((price.record.rate_plan_id, price.change("amount", price.record.amount)?))
        };
        let restriction = |Changes { record: own, .. }: &Changes<RatePlanRestrictionUpdate>| {
            let change = RestrictionsChange {
                closed: own.closed,
                min_stay: own.min_stay,
                max_stay: own.max_stay,
                closed_to_arrival: own.closed_to_arrival,
                closed_to_departure: own.closed_to_departure,
            };
            (own.rate_plan_id, change)
        };
        let change = CalendarChange {
            rooms: self.change("rooms", update.rooms),
            prices: update.prices.iter().filter_map(price).collect(),
            stop_sell: update.stop_sell,
            min_stay: update.min_stay,
            closed_to_arrival: update.closed_to_arrival,
            closed_to_departure: update.closed_to_departure,
            restrictions: update.rate_plan_restrictions.iter().map(restriction).collect(),
        };
        let nights = Nights { from: update.from, to: update.to };
        CalendarEdit { room_type, nights, weekdays: update.weekdays, change }
    }
}
