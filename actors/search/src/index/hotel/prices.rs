//! Prices that few searches need: of rate plans with a condition, with taxes that are not flat or compulsory charges, and of single nights.

use std::ops::Range;

use contracts::search::NightPrice;
use domain::{Currency, Date, DayRestrictions, StayDates, pricing, tourist_tax};
use protocol::Timestamp;

use super::rules::RuledRoom;
use super::{CheapestOffer, IndexedHotel, Plan, Room};
use crate::index::StayQuery;

impl IndexedHotel {
    /// The cheapest available offer for a stay with a rate plan that `suits`.
    pub fn cheapest_with(&self, query: &StayQuery, suits: impl Fn(&Plan) -> bool) -> Option<CheapestOffer> {
        let equal = self.equal_rooms(query, 0..self.rooms.len(), &suits);
        self.different_rooms(query, &suits, equal).or(equal)
    }

    /// An estimate of the work to find the cheapest offer, or the lowest price without a stay. The unit is one night under one rate plan.
    pub fn effort(&self, query: Option<&StayQuery>) -> usize {
        let nights = query.map_or(0, |query| query.nights as usize);
        // Without rules, prices are not calculated night by night.
        let of_plan = |room: &Room| {
            if room.rules.is_none() && self.has_flat_taxes { 1 + nights / 4 } else { 3 + nights }
        };
        let of_party: usize = self.rooms.iter().map(|room| room.plans.len() * of_plan(room)).sum();
        let Some(query) = query else { return of_party };
        let parties = if domain::combination::is_searched(query.guests, query.rooms) {
            query.guests as usize * (1 + query.children.len())
        } else {
            query.parties.len()
        };
        parties * of_party
    }

    /// The cheapest offer of equal rooms of one of these room types.
    pub(super) fn equal_rooms(
        &self,
        query: &StayQuery,
        room_types: Range<usize>,
        suits: &dyn Fn(&Plan) -> bool,
    ) -> Option<CheapestOffer> {
        let rooms = room_types
            .map(|place| (place, &self.rooms[place]))
            .filter(|(_, room)| room.takes(query.guests, &query.children, query.rooms));
        let offers = rooms.flat_map(|(place, room)| {
            let left = room.calendar.available(query.check_in, query.check_out);
            let plans = room
                .plans
                .iter()
                .enumerate()
                .filter(move |(_, plan)| left >= query.rooms && room.sells(query, plan) && suits(plan));
            plans.filter_map(move |(index, plan)| {
                let (nightly, total) = self.price(query, room, plan)?;
                Some(CheapestOffer { room: place, plan: index, nightly, total, left, others: [None; 3] })
            })
        });
        offers.min_by_key(|offer| offer.total)
    }

    /// The sum of the nights for all rooms, and the total; `None` if a night has no price.
    fn price(&self, query: &StayQuery, room: &Room, plan: &Plan) -> Option<(i64, i64)> {
        let nightly = room.sum(query, plan, self.currency)?;
        let charges = room.charges(&query.parties, query.occupancy(), self.currency);
        if self.has_flat_taxes {
            return Some((nightly, self.total(nightly, query.occupancy()).saturating_add(charges)));
        }
        let nights = query
            .stay
            .nights()
            .filter_map(|night| Some((night, room.night_price(query, plan, night, self.currency)?)));
        let meals =
            plan.meal_amount.saturating_mul(domain::party::diners(query.guests, query.occupancy().children));
        let price = pricing::price_stay(nights, 1, meals, &self.taxes, self.currency);
        let tourist_taxes = tourist_tax::added(&self.tourist_taxes, query.occupancy(), self.currency);
        Some((nightly, price.total.saturating_add(tourist_taxes).saturating_add(charges)))
    }

    /// Whether a room type for these guests has a rate plan that `suits`.
    pub fn has_plan(&self, guests: u32, rooms: u32, children: &[u8], suits: impl Fn(&Plan) -> bool) -> bool {
        let fitting = self.rooms.iter().filter(|room| room.takes(guests, children, rooms));
        fitting.flat_map(|room| room.plans.iter()).any(suits)
    }

    /// The lowest price of a night, and the restrictions of its day.
    pub fn night(&self, date: Date, guests: u32, rooms: u32, children: &[u8], now: Timestamp) -> NightPrice {
        let mut night =
            NightPrice { date, price: None, min_stay: None, departure: false, is_sold_out: false };
        let Ok(stay) = StayDates::new(date, date.plus_days(1)) else { return night };
        let query = StayQuery::new(stay, guests, children, rooms, now);
        for room in self.rooms.iter().filter(|room| room.takes(guests, children, rooms)) {
            let day = room.calendar.day(date.0);
            // Room types that never have enough rooms do not count.
            let sold = room.rooms >= rooms || day.left >= rooms;
            for plan in &room.plans {
                let rules =
                    room.rules.as_ref().map(|rules| (rules.of_plan(plan.position), rules.today(&query)));
                let of_rules = rules.map(|(rules, _)| rules.on(date)).unwrap_or_default();
                let own = plan.restrictions_on(date).and(of_rules);
                night.departure |= sold && !day.closed_to_departure && !own.closed_to_departure;
                night.is_sold_out |= sold && day.left < rooms && !day.stop_sell && !own.closed;
                // A rate plan that is outside its advance-purchase window has no price to show.
                let is_in_window = rules.is_none_or(|(rules, today)| rules.is_in_window(date, today));
                let Some((_, total)) = self
                    .price(&query, room, plan)
                    .filter(|_| day.left >= rooms && is_in_window && !own.closed)
                else {
                    continue;
                };
                night.price = night.price.into_iter().chain([total]).min();
                let can_arrive =
                    |least: &u8| !own.closed_to_arrival && own.max_stay.is_none_or(|most| *least <= most);
                let min_stay = day.min_stay().map(|least| least.max(own.min_stay)).filter(can_arrive);
                night.min_stay = night.min_stay.into_iter().chain(min_stay).min();
            }
        }
        night.is_sold_out &= night.price.is_none();
        night
    }
}

impl Plan {
    fn restrictions_on(&self, day: Date) -> DayRestrictions {
        self.restrictions.between(day.0, day.0).first().map(|(_, own)| *own).unwrap_or_default()
    }
}

impl Room {
    /// Whether the restrictions of a rate plan allow the stay.
    pub(super) fn sells(&self, query: &StayQuery, plan: &Plan) -> bool {
        let obstacle = |rules: &RuledRoom| {
            let own = rules.of_plan(plan.position);
            own.is_restricted().then(|| own.obstacles(query.stay, rules.today(query)).next())?
        };
        self.rules.as_deref().and_then(obstacle).is_none()
            && (plan.restrictions.is_empty()
                || DayRestrictions::allow(query.stay, |day| plan.restrictions_on(day)))
    }

    /// The price of all nights and rooms; `None` if a night has none.
    pub(super) fn sum(&self, query: &StayQuery, plan: &Plan, currency: Currency) -> Option<i64> {
        if self.rules.is_none() {
            return Some(self.price(query, plan, currency).saturating_mul(query.rooms.into()));
        }
        query.stay.nights().try_fold(0i64, |sum, night| {
            Some(sum.saturating_add(self.night_price(query, plan, night, currency)?))
        })
    }

    /// The price of all rooms for a night.
    fn night_price(&self, query: &StayQuery, plan: &Plan, night: Date, currency: Currency) -> Option<i64> {
        if let Some(rules) = &self.rules {
            return rules.night_price(query, plan.position, night);
        }
        let set = plan.prices.between(night.0, night.0).first().map(|(_, price)| *price);
        let price =
            set.unwrap_or_else(|| pricing::seasonal(plan.amount, self.season.factor(night), currency));
        Some(price.saturating_mul(query.rooms.into()))
    }
}
