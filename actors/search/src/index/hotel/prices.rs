//! Prices that few searches need: of rate plans with a condition, and of single nights.

use contracts::search::NightPrice;
use domain::tourist_tax::Occupancy;
use domain::{Currency, Date, Stay};

use super::{CheapestOffer, Hotel, Plan, Room};
use crate::index::StayQuery;

impl Hotel {
    /// The cheapest available offer for a stay with a rate plan that `suits`.
    pub fn cheapest_with(&self, query: &StayQuery, suits: impl Fn(&Plan) -> bool) -> Option<CheapestOffer> {
        self.cheapest_of(query, |room| room.cheapest_with(query, self.currency, &suits))
    }

    /// Whether a room type for these guests has a rate plan that `suits`.
    pub fn has_plan(&self, guests: u32, rooms: u32, suits: impl Fn(&Plan) -> bool) -> bool {
        let fitting = self.rooms.iter().filter(|room| room.takes(guests, rooms));
        fitting.flat_map(|room| room.plans.iter()).any(suits)
    }

    /// The lowest price of a night, and the restrictions of its day.
    pub fn night(&self, date: Date, guests: u32, rooms: u32, children: &[u8]) -> NightPrice {
        let mut night = NightPrice { date, price: None, min_stay: None, departure: false };
        let Ok(stay) = Stay::new(date, date.plus_days(1)) else { return night };
        let query = StayQuery::new(stay, guests, rooms);
        for room in self.rooms.iter().filter(|room| room.takes(guests, rooms)) {
            let day = room.calendar.day(date.0);
            // Room types that never have enough rooms do not count.
            let sold = room.rooms >= rooms || day.left >= rooms;
            night.departure |= sold && !day.closed_to_departure;
            if day.left < rooms {
                continue;
            }
            let prices = room.plans.iter().map(|plan| room.price(&query, plan, self.currency));
            let price = prices.min().map(|price| price.saturating_mul(i64::from(rooms)));
            night.price = night.price.into_iter().chain(price).min();
            night.min_stay = night.min_stay.into_iter().chain(day.min_stay()).min();
        }
        let stay = Occupancy { nights: 1, guests, children };
        night.price = night.price.map(|price| self.total(price, stay));
        night
    }
}

impl Room {
    /// As [`Room::cheapest`], of the rate plans that `suits` accepts.
    fn cheapest_with(
        &self,
        query: &StayQuery,
        currency: Currency,
        suits: impl Fn(&Plan) -> bool,
    ) -> Option<(i64, usize, u32)> {
        if !self.takes(query.guests, query.rooms) {
            return None;
        }
        let suits = &suits;
        let plans = || self.plans.iter().zip(0..).filter(move |(plan, _)| suits(plan));
        plans().next()?;
        let left = self.calendar.available(query.check_in, query.check_out);
        if left < query.rooms {
            return None;
        }
        let (sum, plan) = plans().map(|(plan, place)| (self.price(query, plan, currency), place)).min()?;
        Some((sum.saturating_mul(i64::from(query.rooms)), plan, left))
    }
}
