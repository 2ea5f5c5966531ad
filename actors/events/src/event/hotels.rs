//! Hotels, their rooms and their calendars in the JSON of events.

use api_types::date;
use contracts::events::{AvailabilityChange, RatesChange, RoomChange};
use contracts::reservations::Nights;
use edge::{Date, Instant};
use poem_openapi::Object;

use super::{Head, derived};

/// A hotel, without its details.
#[derive(Object)]
pub(super) struct EventHotel {
    #[oai(flatten)]
    pub head: Head,
    /// The version, as in its `ETag`.
    pub version: u32,
    /// The owner's reference.
    pub reference: String,
    /// Whether it can be booked.
    pub active: bool,
}

/// A numbered room.
#[derive(Object)]
pub(super) struct EventRoom {
    #[oai(flatten)]
    head: Head,
    /// The version, as in its `ETag`.
    version: u32,
    /// The hotel.
    hotel_id: String,
    /// The room type.
    room_type_id: String,
    /// The number on the door.
    number: String,
    /// Its condition, as it was last set.
    condition: String,
    /// The periods in which it is out of order.
    outages: Vec<EventOutage>,
    /// When it was last changed.
    updated_at: Instant,
}

/// A period in which a room is out of order, without its reason.
#[derive(Object)]
struct EventOutage {
    /// The first night.
    from: Date,
    /// The last night, included.
    to: Date,
}

/// The rooms of a type that can be sold.
#[derive(Object)]
pub(super) struct EventAvailability {
    #[oai(flatten)]
    head: Head,
    /// The hotel.
    hotel_id: String,
    /// The room type.
    room_type_id: String,
    /// Consecutive nights that include those which have changed.
    nights: Vec<EventAvailabilityNight>,
}

/// The rooms that can be sold on a night.
#[derive(Object)]
struct EventAvailabilityNight {
    /// The date on which the night begins.
    date: Date,
    /// The number of rooms; 0 while the night is not sold.
    rooms_left: u32,
}

/// The prices and restrictions of a room type.
#[derive(Object)]
pub(super) struct EventRates {
    #[oai(flatten)]
    head: Head,
    /// The hotel.
    hotel_id: String,
    /// The room type.
    room_type_id: String,
    /// The currency of the prices.
    currency: String,
    /// Consecutive nights that include those which have changed.
    nights: Vec<EventRatesNight>,
}

/// The prices and restrictions of a night.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
struct EventRatesNight {
    /// The date on which the night begins.
    date: Date,
    /// The prices of a room by rate plan.
    prices: Vec<EventPrice>,
    /// The minimum stay of guests who arrive on this day, in nights.
    min_stay: u32,
    /// No arrival on this day.
    closed_to_arrival: bool,
    /// No departure on this day.
    closed_to_departure: bool,
    /// The further restrictions of single rate plans; absent if there are none.
    rate_plan_restrictions: Option<Vec<api_types::RatePlanRestriction>>,
}

/// The price of a room for a night.
#[derive(Object)]
struct EventPrice {
    /// The rate plan.
    rate_plan_id: String,
    /// The price in minor units, with included taxes only.
    amount: i64,
}

impl EventRoom {
    pub fn new(room: &RoomChange, test: bool) -> Self {
        let outage = |nights: &Nights| EventOutage { from: date(nights.from), to: date(nights.to) };
        Self {
            head: Head::new("room", room.id, test),
            version: room.version,
            hotel_id: room.hotel.to_string(),
            room_type_id: room.room_type.to_string(),
            number: room.number.clone(),
            condition: room.condition.as_str().to_owned(),
            outages: room.outages.iter().map(outage).collect(),
            updated_at: room.updated_at.into(),
        }
    }
}

impl EventAvailability {
    pub fn new(availability: &AvailabilityChange, test: bool) -> Self {
        let nights = availability.rooms_left.iter().zip(0..).map(|(left, night)| EventAvailabilityNight {
            date: date(availability.from.plus_days(night)),
            rooms_left: *left,
        });
        Self {
            head: Head::new("availability", derived("avl", availability.room_type), test),
            hotel_id: availability.hotel.to_string(),
            room_type_id: availability.room_type.to_string(),
            nights: nights.collect(),
        }
    }
}

impl EventRates {
    pub fn new(rates: &RatesChange, test: bool) -> Self {
        let nights = rates.nights.iter().enumerate().map(|(index, night)| {
            let price = |(plan, prices): &(domain::RatePlanId, Vec<i64>)| {
                prices.get(index).map(|amount| EventPrice { rate_plan_id: plan.to_string(), amount: *amount })
            };
            EventRatesNight {
                date: date(rates.from.plus_days(index as i32)),
                prices: rates.prices.iter().filter_map(price).collect(),
                min_stay: night.min_stay.max(1).into(),
                closed_to_arrival: night.closed_to_arrival,
                closed_to_departure: night.closed_to_departure,
                rate_plan_restrictions: (!night.restrictions.is_empty())
                    .then(|| night.restrictions.iter().map(Into::into).collect()),
            }
        });
        Self {
            head: Head::new("rates", derived("rat", rates.room_type), test),
            hotel_id: rates.hotel.to_string(),
            room_type_id: rates.room_type.to_string(),
            currency: rates.currency.to_string(),
            nights: nights.collect(),
        }
    }
}
