//! A change of a range of nights, as it is typed.

use contracts::reservations::{CalendarChange, CalendarNight, Nights};
use domain::{Date, RatePlanId, Rates, RoomType, RoomTypeId};
use serde_json::{Value, json};

use crate::context::{Fields, PageContext};
use crate::desk::frame::Desk;
use crate::format::{self, parse_amount};

/// The input that resets a price to the standard one.
const STANDARD: &str = "standard";

/// A change of a room type's nights. Some changes can be made for all room types at once.
pub(super) struct Edit {
    room: Option<RoomTypeId>,
    all_rooms: bool,
    pub nights: Nights,
    change: CalendarChange,
    /// The fields that are invalid, with the reasons.
    errors: Vec<(String, String)>,
    typed: Vec<(String, String)>,
}

impl Edit {
    pub fn read(context: &PageContext, desk: &Desk, fields: &Fields) -> Self {
        let on_sale = || desk.hotel.room_types.iter().filter(|room| room.active);
        let wanted: Option<RoomTypeId> = fields.get("room").parse().ok();
        let room = on_sale().find(|room| Some(room.id) == wanted).or_else(|| on_sale().next());
        let date = |name: &str| fields.get(name).parse::<Date>().ok();
        let first = date("first").or_else(|| date("from")).unwrap_or(desk.today);
        let nights = Nights { from: first, to: date("last").unwrap_or(first) };
        let mut errors = Vec::new();
        let mut error = |field: &str, why: &str| errors.push((field.to_owned(), why.to_owned()));
        if nights.to < nights.from {
            error("last", "The last night is before the first one.");
        } else if nights.to.0 - nights.from.0 >= contracts::reservations::CALENDAR_NIGHTS_MAX {
            error("last", "Please choose at most two years.");
        }
        let mut change = CalendarChange::default();
        let digits = format::minor_digits(desk.hotel.currency);
        for plan in room.iter().flat_map(|room| &room.rate_plans) {
            let name = format!("price-{}", plan.id);
            match fields.get(&name) {
                "" => {}
                STANDARD => change.prices.push((plan.id, None)),
                text => match parse_amount(context.locale, text, digits) {
                    Some(price) if price.at_least == price.at_most => {
                        change.prices.push((plan.id, Some(price.at_most)));
                    }
                    _ => error(&name, "Please enter an amount, for example 120, or “standard”."),
                },
            }
        }
        let mut number = |name: &str, max: u32| match fields.get(name) {
            "" => None,
            text => match text.parse::<u32>() {
                Ok(number) if number <= max => Some(number),
                _ => {
                    error(name, &format!("Please enter a number from 0 to {max}."));
                    None
                }
            },
        };
        change.rooms = number("rooms", 100_000).map(Some);
        change.min_stay = number("min_stay", 60).and_then(|nights| u8::try_from(nights).ok());
        let closed = |name: &str| match fields.get(name) {
            "open" => Some(false),
            "closed" => Some(true),
            _ => None,
        };
        change.stop_sell = closed("sale");
        change.closed_to_arrival = closed("arrival");
        change.closed_to_departure = closed("departure");
        Self {
            room: room.map(|room| room.id),
            all_rooms: fields.get("all") == "1",
            nights,
            change,
            errors,
            typed: fields.0.clone(),
        }
    }

    /// Whether something is to be changed, and nothing is invalid.
    pub fn is_complete(&self) -> bool {
        self.errors.is_empty() && self.change != CalendarChange::default()
    }

    /// Whether the form is about this room type.
    pub fn is_for(&self, room: RoomTypeId) -> bool {
        self.room == Some(room)
    }

    /// Whether this room type changes.
    pub fn concerns(&self, room: &RoomType) -> bool {
        room.active
            && (self.is_for(room.id) || self.all_rooms && self.change_of(room) != CalendarChange::default())
    }

    /// The change of a room type. Prices and the number of rooms are those of one room type only.
    pub fn change_of(&self, room: &RoomType) -> CalendarChange {
        match self.is_for(room.id) {
            true => self.change.clone(),
            false => CalendarChange { prices: Vec::new(), rooms: None, ..self.change.clone() },
        }
    }

    /// The night as it would be.
    pub fn applied(&self, desk: &Desk, room: &RoomType, night: &CalendarNight) -> CalendarNight {
        let (date, mut new, prices) = night.clone();
        if !self.is_complete() || !self.concerns(room) || date < self.nights.from || date > self.nights.to {
            return (date, new, prices);
        }
        let change = self.change_of(room);
        new.rooms = change.rooms.unwrap_or(new.rooms);
        new.stop_sell = change.stop_sell.unwrap_or(new.stop_sell);
        new.min_stay = change.min_stay.unwrap_or(new.min_stay);
        new.closed_to_arrival = change.closed_to_arrival.unwrap_or(new.closed_to_arrival);
        new.closed_to_departure = change.closed_to_departure.unwrap_or(new.closed_to_departure);
        for (plan, price) in &change.prices {
            new.prices.retain(|(set, _)| set != plan);
            new.prices.extend(price.map(|price| (*plan, price)));
        }
        let calendar = |plan, _| new.prices.iter().find(|(set, _)| *set == plan).map(|(_, price)| *price);
        let rates = Rates { room_type: room, currency: desk.hotel.currency, calendar };
        let prices = room.rate_plans.iter().map(|plan| (plan.id, rates.standard(plan, date))).collect();
        (date, new, prices)
    }

    /// The form.
    pub fn view(&self, context: &PageContext, desk: &Desk) -> Value {
        let typed = |name: &str| {
            let found = self.typed.iter().find(|(key, _)| key == name);
            found.map(|(_, value)| value.as_str()).unwrap_or_default()
        };
        let wrong = |name: &str| self.errors.iter().find(|(field, _)| field == name).map(|(_, why)| why);
        let field = |name: &str| json!({ "value": typed(name), "wrong": wrong(name) });
        let room = desk.hotel.room_types.iter().find(|room| self.is_for(room.id));
        let price = |id: RatePlanId, label: &str, amount| {
            let name = format!("price-{id}");
            let standard = format::amount_short(context.locale, amount, desk.hotel.currency);
            json!({ "name": name, "label": label, "standard": standard, "value": typed(&name), "wrong": wrong(&name) })
        };
        let plans = room.iter().flat_map(|room| &room.rate_plans).filter(|plan| plan.active);
        let rooms = desk.hotel.room_types.iter().filter(|room| room.active);
        json!({
            "room": room.map(|room| json!({ "id": room.id.to_string(), "name": room.name, "rooms": room.rooms })),
            "rooms": rooms.map(|room| json!({ "id": room.id.to_string(), "name": room.name })).collect::<Vec<_>>(),
            "first": self.nights.from.to_string(), "last": self.nights.to.to_string(), "last_wrong": wrong("last"),
            "prices": plans.map(|plan| price(plan.id, &plan.name, plan.amount)).collect::<Vec<_>>(),
            "count": field("rooms"), "min_stay": field("min_stay"), "sale": typed("sale"), "arrival": typed("arrival"),
            "departure": typed("departure"), "all": self.all_rooms,
            // The same fields again, to save the previewed change.
            "typed": self.typed.iter().filter(|(name, value)| name != "csrf" && !value.is_empty())
                .map(|(name, value)| json!({ "name": name, "value": value })).collect::<Vec<_>>(),
        })
    }
}
