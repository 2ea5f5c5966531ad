//! Prices that few searches need: of rate plans with a condition, with taxes that are not flat, and of single nights.

use contracts::search::NightPrice;
use domain::{Currency, Date, StayDates, pricing, tourist_tax};

use super::{CheapestOffer, IndexedHotel, Plan, Room};
use crate::index::{StayQuery, stay_query};

impl IndexedHotel {
    /// The cheapest available offer for a stay with a rate plan that `suits`.
    pub fn cheapest_with(&self, query: &StayQuery, suits: impl Fn(&Plan) -> bool) -> Option<CheapestOffer> {
        let rooms = self.rooms.iter().enumerate().filter(|(_, room)| room.takes(query.guests, query.rooms));
        let suits = &suits;
        let offers = rooms.flat_map(|(place, room)| {
            let left = room.calendar.available(query.check_in, query.check_out);
            let plans =
                room.plans.iter().enumerate().filter(move |(_, plan)| left >= query.rooms && suits(plan));
            plans.map(move |(index, plan)| {
                let (nightly, total) = self.price(query, room, plan);
                CheapestOffer { room: place, plan: index, nightly, total, left }
            })
        });
        offers.min_by_key(|offer| offer.total)
    }

    /// The sum of the nights for all rooms, and the total.
    fn price(&self, query: &StayQuery, room: &Room, plan: &Plan) -> (i64, i64) {
        let nightly = room.price(query, plan, self.currency).saturating_mul(query.rooms.into());
        if self.has_flat_taxes {
            return (nightly, self.total(nightly, query.occupancy()));
        }
        let nights = (query.check_in..query.check_out)
            .map(Date)
            .map(|night| (night, room.night_price(plan, night, self.currency)));
        let meals = plan.meal_amount.saturating_mul(query.guests.into());
        let price = pricing::price_stay(nights, query.rooms, meals, &self.taxes, self.currency);
        (
            nightly,
            price.total.saturating_add(tourist_tax::added(
                &self.tourist_taxes,
                query.occupancy(),
                self.currency,
            )),
        )
    }

    /// Whether a room type for these guests has a rate plan that `suits`.
    pub fn has_plan(&self, guests: u32, rooms: u32, suits: impl Fn(&Plan) -> bool) -> bool {
        let fitting = self.rooms.iter().filter(|room| room.takes(guests, rooms));
        fitting.flat_map(|room| room.plans.iter()).any(suits)
    }

    /// The lowest price of a night, and the restrictions of its day.
    pub fn night(&self, date: Date, guests: u32, rooms: u32, children: &[u8]) -> NightPrice {
        let mut night = NightPrice { date, price: None, min_stay: None, departure: false };
        let Ok(stay) = StayDates::new(date, date.plus_days(1)) else { return night };
        let query = StayQuery { children: children.to_vec(), ..StayQuery::new(stay, guests, rooms) };
        for room in self.rooms.iter().filter(|room| room.takes(guests, rooms)) {
            let day = room.calendar.day(date.0);
            // Room types that never have enough rooms do not count.
            let sold = room.rooms >= rooms || day.left >= rooms;
            night.departure |= sold && !day.closed_to_departure;
            if day.left < rooms {
                continue;
            }
            let totals = room.plans.iter().map(|plan| self.price(&query, room, plan).1);
            night.price = night.price.into_iter().chain(totals).min();
            night.min_stay = night.min_stay.into_iter().chain(day.min_stay()).min();
        }
        night
    }
}

impl Room {
    /// The price of one room for a night.
    fn night_price(&self, plan: &Plan, night: Date, currency: Currency) -> i64 {
        let (month, weekday) = (self.season.months[night.month0()], self.season.weekdays[night.weekday0()]);
        let set = plan.prices.between(night.0, night.0).first().map(|(_, price)| *price);
        set.unwrap_or_else(|| stay_query::night_price(plan.amount, month, weekday, currency))
    }
}
