//! A change of a range of nights, as it is typed.

use contracts::reservations::{CalendarChange, CalendarEdit, CalendarNight, Nights};
use domain::{Date, Days, Percent, PriceChange, RatePlanId, Rates, RoomType, RoomTypeId};
use serde_json::{Value, json};

use crate::desk::frame::Desk;
use crate::desk::words::MONDAY;
use crate::kit::format::{self, parse_amount};
use crate::kit::{Fields, PageContext, text};

/// The input that resets a price to the standard one.
const STANDARD: &str = "standard";

/// A new price.
#[derive(Clone, Copy)]
enum Price {
    Standard,
    Amount(i64),
    /// A change of each night's present price.
    By(PriceChange),
}

/// A change of the nights of a room type, and of others with it.
pub(super) struct Edit {
    room: Option<RoomTypeId>,
    others: Vec<RoomTypeId>,
    pub nights: Nights,
    /// As [`Days::weekdays`].
    weekdays: u8,
    /// By the name of the rate plan, which other room types can have too.
    prices: Vec<(String, Price)>,
    /// Without prices.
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
            error("last", &text!(context.locale, "desk-last-night-before-first"));
        } else if nights.to.0 - nights.from.0 >= contracts::reservations::CALENDAR_NIGHTS_MAX {
            error("last", &text!(context.locale, "desk-choose-at-most-two"));
        }
        let mut change = CalendarChange::default();
        let mut prices = Vec::new();
        for plan in room.iter().flat_map(|room| &room.rate_plans) {
            let name = format!("price-{}", plan.id);
            match read_price(context, desk, fields.get(&name)) {
                Some(price) => prices.push((plan.name.clone(), price)),
                None if fields.get(&name).is_empty() => {}
                None => {
                    error(&name, &text!(context.locale, "desk-enter-amount-such-as-120"));
                }
            }
        }
        let weekdays = fields
            .all("weekday")
            .filter_map(|day| 1u8.checked_shl(day.parse().ok()?))
            .fold(0, |all, day| all | day);
        let mut number = |name: &str, max: u32| match fields.get(name) {
            "" => None,
            text => match text.parse::<u32>() {
                Ok(number) if number <= max => Some(number),
                _ => {
                    error(name, &text!(context.locale, "desk-enter-number-from-0-to-max", max = max));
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
            others: fields.all("also").filter_map(|id| id.parse().ok()).collect(),
            nights,
            weekdays: if weekdays == 0 { Days::ALL.weekdays } else { weekdays },
            prices,
            change,
            errors,
            typed: fields.0.clone(),
        }
    }

    /// Whether something is to be changed, and nothing is invalid.
    pub fn is_complete(&self) -> bool {
        self.errors.is_empty() && (self.change != CalendarChange::default() || !self.prices.is_empty())
    }

    /// Whether the form is about this room type.
    pub fn is_for(&self, room: RoomTypeId) -> bool {
        self.room == Some(room)
    }

    /// Whether this room type changes.
    pub fn concerns(&self, room: &RoomType) -> bool {
        room.active && (self.is_for(room.id) || self.others.contains(&room.id))
    }

    /// The change of a night with these prices. The number of rooms is that of one room type only.
    fn change_of(&self, desk: &Desk, room: &RoomType, present: &[(RatePlanId, i64)]) -> CalendarChange {
        let price = |(plan, amount): &(RatePlanId, i64)| {
            let (_, price) = self
                .prices
                .iter()
                .find(|(name, _)| room.rate_plan(*plan).is_some_and(|plan| plan.name == *name))?;
            Some(match *price {
                Price::Standard => (*plan, None),
                Price::Amount(amount) => (*plan, Some(amount)),
                Price::By(change) => (*plan, Some(change.apply(*amount, 0, desk.hotel.currency).max(0))),
            })
        };
        let rooms = self.change.rooms.filter(|_| self.is_for(room.id));
        CalendarChange { prices: present.iter().filter_map(price).collect(), rooms, ..self.change.clone() }
    }

    fn includes(&self, night: Date) -> bool {
        self.nights.contains(night) && Days { weekdays: self.weekdays, ..Days::ALL }.contains(night)
    }

    /// The edits of a room type with this `calendar` of the nights: one for each run of nights that change alike.
    pub fn edits(&self, desk: &Desk, room: &RoomType, calendar: &[CalendarNight]) -> Vec<CalendarEdit> {
        let mut edits: Vec<CalendarEdit> = Vec::new();
        for (night, _, prices) in calendar.iter().filter(|(night, ..)| self.includes(*night)) {
            let (change, nights) = (self.change_of(desk, room, prices), Nights { from: *night, to: *night });
            match edits.last_mut() {
                Some(last) if last.change == change => last.nights.to = *night,
                _ if change == CalendarChange::default() => {}
                _ => edits.push(CalendarEdit { room_type: room.id, nights, weekdays: self.weekdays, change }),
            }
        }
        edits
    }

    /// The night as it would be.
    pub fn applied(&self, desk: &Desk, room: &RoomType, night: &CalendarNight) -> CalendarNight {
        let (date, mut new, prices) = night.clone();
        if !self.is_complete() || !self.concerns(room) || !self.includes(date) {
            return (date, new, prices);
        }
        let change = self.change_of(desk, room, &prices);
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
        let rooms = desk.hotel.room_types.iter().filter(|room| room.active && !self.is_for(room.id));
        let weekday = |day: i32| {
            (format::weekday(context.locale, MONDAY.plus_days(day)), self.weekdays >> day & 1 == 1)
        };
        json!({
            "room": room.map(|room| json!({ "id": room.id.to_string(), "name": room.name, "rooms": room.rooms })),
            "rooms": rooms.map(|room| json!({ "id": room.id.to_string(), "name": room.name, "checked": self.others.contains(&room.id) })).collect::<Vec<_>>(),
            "weekdays": (0..7).map(weekday).collect::<Vec<_>>(),
            "first": self.nights.from.to_string(), "last": self.nights.to.to_string(), "last_wrong": wrong("last"),
            "prices": plans.map(|plan| price(plan.id, &plan.name, plan.amount)).collect::<Vec<_>>(),
            "count": field("rooms"), "min_stay": field("min_stay"), "sale": typed("sale"), "arrival": typed("arrival"),
            "departure": typed("departure"),
            // The same fields again, to save the previewed change.
            "typed": self.typed.iter().filter(|(name, value)| name != "csrf" && name != "seen" && !value.is_empty())
                .map(|(name, value)| json!({ "name": name, "value": value })).collect::<Vec<_>>(),
        })
    }
}

/// Reads `120`, `+10`, `-15%` or [`STANDARD`].
fn read_price(context: &PageContext, desk: &Desk, text: &str) -> Option<Price> {
    let amount = |text: &str| {
        let typed = parse_amount(context.locale, text.trim(), format::minor_digits(desk.hotel.currency))?;
        (typed.at_least == typed.at_most).then_some(typed.at_most)
    };
    let Some(size) = text.strip_prefix(['+', '-', '−']) else {
        return if text.eq_ignore_ascii_case(STANDARD) {
            Some(Price::Standard)
        } else {
            amount(text).map(Price::Amount)
        };
    };
    let percent = size
        .strip_suffix('%')
        .map(|percent| Percent::from_f64(percent.trim().replace(',', ".").parse().ok()?));
    Some(Price::By(match (percent, text.starts_with('+')) {
        (Some(percent), true) => PriceChange::PercentMore(percent?),
        (Some(percent), false) => PriceChange::PercentOff(percent?),
        (None, is_more) => PriceChange::PerRoom(amount(size)? * if is_more { 1 } else { -1 }),
    }))
}
