//! A hotel with the data that queries and lists need. The rest is in the store.

mod different_rooms;
mod prices;
mod rules;

use std::sync::Arc;

use contracts::search::{Night, Position, Sort};
use domain::TaxAmount;
use domain::party::{RoomParty, beds_needed, distribute};
use domain::tourist_tax::{Occupancy, TaxDue};
use domain::{
    Currency, Date, DayRestrictions, Extra, Hotel, HotelId, MealPlan, Percent, RatePlanId, RoomType,
    RoomTypeId, SeasonFactors, TaxRule, TimeOfDay, TouristTax, pricing, tourist_tax,
};

use self::rules::RuledRoom;
use super::amenities::AmenityBits;
use super::calendar::{Calendar, Column};
use super::json;
use super::stay_query::{self, StayQuery};
use super::zones::Zones;
use crate::places::{CityKey, Location};
use gazetteer::metres_between;

/// The number of room sizes for price floors: rooms for one, two, and three or more guests.
pub(crate) const SIZES: usize = 3;

/// The data that a search reads for each hotel that it considers. It mostly waits for memory, so all other data is stored apart.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct IndexedHotel {
    pub id: HotelId,
    pub active: bool,
    pub city: CityKey,
    pub stars: u8,
    pub rating_tenths: u8,
    pub distance_metres: u32,
    pub currency: Currency,
    /// Whether every added tax is flat: then the lowest sum of nights has the lowest total.
    pub has_flat_taxes: bool,
    /// Whether it has compulsory charges. They can differ by room type, so that totals have to be compared.
    pub has_charges: bool,
    /// With flat taxes, only those that are added.
    pub taxes: Box<[TaxRule]>,
    /// The taxes with an amount for each person and night.
    pub tourist_taxes: Box<[TouristTax]>,
    /// The time zone as a number of [`Zones`].
    pub zone: u16,
    /// When check-in begins.
    pub check_in: TimeOfDay,
    /// The amenities as bits of [`AmenityBits`].
    pub amenity_bits: u128,
    /// The JSON of the hotel up to its first price.
    pub text: Arc<str>,
    /// The room types that are sold, in the owner's order.
    pub rooms: Box<[Room]>,
    /// By the minimum number of guests (from 1 to [`SIZES`]) and by month: a lower bound of the price of a night with taxes.
    /// `i64::MAX` if there is no such room.
    pub floors: Box<[[i64; 12]; SIZES]>,
    pub description: Box<Description>,
}

/// The hotel data that pages show.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Description {
    pub location: Location,
    pub latitude: f64,
    pub longitude: f64,
    pub approximate_position: bool,
    pub name: Arc<str>,
    pub address: Arc<str>,
    pub time_zone: Arc<str>,
    pub photos: Arc<[String]>,
    /// Of the names of room types and rate plans.
    pub translations: Arc<[domain::Translation]>,
    pub amenities: Arc<[String]>,
    pub demo: bool,
}

/// A room type that is sold. The first fields, which are adjacent in memory, suffice to price a stay without calendar entries.
#[derive(Debug, Clone, PartialEq)]
#[repr(C)]
pub(crate) struct Room {
    pub sleeps: u32,
    /// With the allowance for overbooking.
    pub rooms: u32,
    /// The amount of the first rate plan.
    amount: i64,
    /// The price of a night on the cheapest weekday of the cheapest month.
    pub from: i64,
    pub season: SeasonFactors,
    /// Whether no night has a calendar entry, and no rate plan has rules.
    is_plain: bool,
    cots: u8,
    /// If a rate plan has rules, all prices come from here.
    rules: Option<Box<RuledRoom>>,
    /// The rate plans that are sold, at least one, by price and then in the owner's order. The season applies to all alike.
    pub plans: Box<[Plan]>,
    calendar: Calendar,
    pub name: Arc<str>,
    pub id: RoomTypeId,
    /// Its compulsory charges.
    charges: Box<[Extra]>,
    /// Its lowest price in each month. `None` after its prices have changed, until [`IndexedHotel::update_floors`].
    floors: Option<Box<[i64; 12]>>,
}

/// A rate plan that is sold.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Plan {
    pub id: RatePlanId,
    pub name: Arc<str>,
    pub amount: i64,
    /// See [`domain::Cancellation::free_until_hours`].
    pub free_until_hours: Option<u32>,
    /// The meals in the price, if the hotel states them.
    pub meals: Option<MealPlan>,
    /// Its position among all rate plans of the room type.
    position: usize,
    /// The price of the meals of each guest.
    meal_amount: i64,
    /// The JSON of an offer of it up to the number of nights.
    pub text: Arc<str>,
    /// Prices of the calendar, as they are charged.
    prices: Column<i64>,
    /// Its own restrictions in the calendar.
    restrictions: Column<DayRestrictions>,
}

/// The cheapest offer for a stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct CheapestOffer {
    pub room: usize,
    pub plan: usize,
    /// The sum for all nights and rooms, without taxes that are added.
    pub nightly: i64,
    pub total: i64,
    /// The number of rooms available on every night.
    pub left: u32,
    /// For a combination of different rooms: the room type and the rate plan of each room after the first.
    pub others: [Option<(u16, u16)>; 3],
}

impl IndexedHotel {
    /// A hotel with empty calendars.
    pub fn new(profile: &Hotel, place: &Location, amenities: &mut AmenityBits, zones: &mut Zones) -> Self {
        let metres = metres_between(place.centre, (profile.latitude, profile.longitude));
        let distance_metres = metres.round() as u32;
        let has_flat_taxes = profile.night_taxes().all(|tax| tax.included || tax.is_flat());
        let mut hotel = Self {
            id: profile.id,
            active: profile.active,
            city: place.key,
            stars: profile.stars,
            rating_tenths: profile.rating_tenths,
            distance_metres,
            currency: profile.currency,
            has_flat_taxes,
            has_charges: profile.extras.iter().any(|extra| extra.is_compulsory),
            taxes: profile.night_taxes().filter(|tax| !(has_flat_taxes && tax.included)).cloned().collect(),
            tourist_taxes: profile.tourist_taxes.as_slice().into(),
            zone: zones.add(&profile.time_zone),
            check_in: profile.times.check_in,
            amenity_bits: amenities.add(&profile.amenities),
            text: json::hotel(profile, place, distance_metres),
            rooms: profile.room_types.iter().filter_map(|room| Room::new(room, profile)).collect(),
            floors: Box::new([[0; 12]; SIZES]),
            description: Box::new(Description {
                location: place.clone(),
                latitude: profile.latitude,
                longitude: profile.longitude,
                approximate_position: profile.approximate_position,
                name: profile.name.as_str().into(),
                address: profile.address.as_str().into(),
                time_zone: profile.time_zone.as_str().into(),
                photos: profile.photos.clone().into(),
                translations: profile.translated_names().cloned().collect(),
                amenities: profile.amenities.clone().into(),
                demo: profile.demo,
            }),
        };
        hotel.update_floors();
        hotel
    }

    /// Its position in an order; none for the order by price, which depends on the stay.
    pub fn position(&self, sort: Sort) -> Option<Position> {
        let key = match sort {
            Sort::Price => return None,
            Sort::Rating => -i64::from(self.rating_tenths),
            // The centre itself often stands in for an unknown position.
            Sort::Distance if self.description.approximate_position => i64::from(u32::MAX),
            Sort::Distance => i64::from(self.distance_metres),
            Sort::Recommended => -self.score(),
        };
        Some(Position { group: 0, key, hotel: self.id })
    }

    /// The score of the recommended order: a tenth of a rating is equivalent to 400 m of distance, a star to three tenths.
    /// Distances beyond 16 km are equal. Hotels without a rating count as average ones.
    fn score(&self) -> i64 {
        const UNRATED_TENTHS: i64 = 70;
        let rating = if self.rating_tenths == 0 { UNRATED_TENTHS } else { i64::from(self.rating_tenths) };
        rating * 10 + i64::from(self.stars) * 30 - i64::from(self.distance_metres / 40).min(400)
    }

    /// The cheapest available offer for a stay.
    pub fn cheapest(&self, query: &StayQuery) -> Option<CheapestOffer> {
        if !self.has_flat_taxes || self.has_charges {
            return self.cheapest_with(query, |_| true);
        }
        let mut best: Option<CheapestOffer> = None;
        for (place, room) in self.rooms.iter().enumerate() {
            if let Some((nightly, plan, left)) = room.cheapest(query, self.currency)
                && best.is_none_or(|best| nightly < best.nightly)
            {
                best = Some(CheapestOffer { room: place, plan, nightly, total: 0, left, others: [None; 3] });
            }
        }
        // Tourist taxes are the same for all rooms, so the cheapest one stays the cheapest.
        let equal =
            best.map(|best| CheapestOffer { total: self.total(best.nightly, query.occupancy()), ..best });
        self.different_rooms(query, &|_| true, equal).or(equal)
    }

    /// The price of nights with all taxes that are added to them, if these are flat.
    fn total(&self, nightly: i64, stay: Occupancy<'_>) -> i64 {
        let added = tourist_tax::added(&self.tourist_taxes, stay, self.currency);
        pricing::total(nightly, &self.taxes, self.currency).saturating_add(added)
    }

    /// The charges payable at the hotel.
    pub fn taxes_at_hotel(&self, stay: Occupancy<'_>) -> Vec<TaxAmount> {
        tourist_tax::due(&self.tourist_taxes, TaxDue::AtHotel, stay, self.currency)
    }

    /// The lowest seasonal total of rooms for these guests for one night; none if no room type fits.
    pub fn from(&self, guests: u32, rooms: u32, children: &[u8]) -> Option<i64> {
        let fitting = self.rooms.iter().filter(|room| room.takes(guests, children, rooms));
        let lowest = |room: &Room| match &room.rules {
            Some(rules) => rules.lowest(guests, children, rooms),
            None => Some(room.from.saturating_mul(rooms.into())),
        };
        let stay = Occupancy { check_in: Occupancy::UNDATED, nights: 1, guests, children };
        let total = |from: i64| {
            if self.has_flat_taxes {
                return self.total(from, stay);
            }
            // Without a date, the taxes count that have no end.
            let price = pricing::price_stay([(stay.check_in, from)], 1, 0, &self.taxes, self.currency);
            price.total.saturating_add(tourist_tax::added(&self.tourist_taxes, stay, self.currency))
        };
        if !self.has_charges {
            return fitting.filter_map(lowest).min().map(total);
        }
        let parties: Vec<_> =
            distribute(guests, children, rooms).into_iter().map(|party| (party, 1)).collect();
        let with_charges = |room: &Room| {
            Some(total(lowest(room)?).saturating_add(room.charges(&parties, stay, self.currency)))
        };
        fitting.filter_map(with_charges).min()
    }

    /// Sets a night. Returns whether its prices have changed. Ignored for room types that are not sold.
    pub fn set_night(&mut self, room_type: RoomTypeId, date: Date, night: &Night) -> bool {
        let currency = self.currency;
        self.change_room(room_type, |room| room.set_night(date, night, currency))
    }

    /// Removes past nights. Returns whether prices have changed.
    pub fn forget(&mut self, room_type: RoomTypeId, before: Date) -> bool {
        self.change_room(room_type, |room| room.forget(before))
    }

    /// Computes [`IndexedHotel::floors`]. It reads the prices of only those room types that have changed.
    pub fn update_floors(&mut self) {
        // Without compulsory charges, tourist taxes and taxes that are not flat, which only make a stay dearer. Rounded down here, while taxes are rounded half up on the sum: see `ROUNDING` in `city`.
        let flat = self.taxes.iter().filter(|tax| !tax.included && tax.is_flat());
        let rate: i128 = flat.map(|tax| tax.rate.millionths()).sum();
        let taxed = |floor: i64| {
            i64::try_from(i128::from(floor) * (Percent::WHOLE + rate) / Percent::WHOLE).unwrap_or(i64::MAX)
        };
        for room in self.rooms.iter_mut().filter(|room| room.floors.is_none()) {
            let mut floors = [i64::MAX; 12];
            room.lower(&mut floors, self.currency);
            room.floors = Some(Box::new(floors));
        }
        for (floors, sleeps) in self.floors.iter_mut().zip(1..) {
            *floors = std::array::from_fn(|month| {
                let fitting = self.rooms.iter().filter(|room| room.sleeps + u32::from(room.cots) >= sleeps);
                taxed(fitting.filter_map(|room| Some(room.floors.as_ref()?[month])).min().unwrap_or(i64::MAX))
            });
        }
    }

    /// Applies `change` to a room type, if it is sold. Both return whether its prices have changed.
    fn change_room(&mut self, room_type: RoomTypeId, change: impl FnOnce(&mut Room) -> bool) -> bool {
        let Some(room) = self.rooms.iter_mut().find(|room| room.id == room_type) else { return false };
        let is_repriced = change(room);
        if is_repriced {
            room.floors = None;
        }
        is_repriced
    }
}

impl Room {
    fn new(profile: &RoomType, hotel: &Hotel) -> Option<Self> {
        let sold = profile.rate_plans.iter().enumerate().filter(|(_, plan)| plan.active);
        let mut plans: Vec<Plan> = sold
            .map(|(position, plan)| Plan {
                position,
                id: plan.id,
                name: plan.name.as_str().into(),
                amount: plan.amount,
                free_until_hours: plan.cancellation.free_until_hours,
                meals: plan.meal_plan,
                meal_amount: plan.meal_amount,
                text: json::offer(profile, plan),
                prices: Column::default(),
                restrictions: Column::default(),
            })
            .collect();
        plans.sort_by_key(|plan| plan.amount);
        let amount = plans.first()?.amount;
        let from = pricing::seasonal(amount, profile.season.lowest_factor(), hotel.currency);
        let rules = RuledRoom::new(profile, hotel.currency, &hotel.time_zone);
        profile.active.then(|| Self {
            id: profile.id,
            name: profile.name.as_str().into(),
            sleeps: u32::from(profile.sleeps),
            rooms: profile.inventory().limit(None),
            season: profile.season.clone(),
            amount,
            plans: plans.into(),
            from,
            is_plain: rules.is_none(),
            cots: profile.cots,
            rules,
            calendar: Calendar::new(profile.inventory()),
            charges: hotel.compulsory_charges(&profile.name).cloned().collect(),
            floors: None,
        })
    }

    /// Lowers the floor of each month to the lowest price of this room.
    fn lower(&self, floors: &mut [i64; 12], currency: Currency) {
        if let Some(rules) = &self.rules {
            return rules.lower(floors);
        }
        let weekday = self.season.weekdays.iter().min().copied().unwrap_or(0);
        for (floor, month) in floors.iter_mut().zip(self.season.months) {
            *floor = (*floor).min(stay_query::night_price(self.plans[0].amount, month, weekday, currency));
        }
        for (day, price) in self.plans.iter().flat_map(|plan| plan.prices.all()) {
            let floor = &mut floors[Date(*day).month0()];
            *floor = (*floor).min(*price);
        }
    }

    /// Sets a night. Returns whether its prices have changed.
    fn set_night(&mut self, date: Date, night: &Night, currency: Currency) -> bool {
        self.calendar.set(date, night);
        for plan in &mut self.plans {
            let own = Some(night.restrictions_of(plan.id)).filter(|own| *own != DayRestrictions::default());
            plan.restrictions.set(date.0, own);
        }
        if let Some(rules) = &mut self.rules {
            return rules.set_night(date, night);
        }
        let changed = self.plans.iter_mut().fold(false, |changed, plan| {
            let price = night.prices.iter().find(|(id, _)| *id == plan.id);
            let price = price.map(|(_, price)| pricing::round((*price).into(), 1, currency));
            plan.prices.set(date.0, price) || changed
        });
        self.update_is_plain();
        changed
    }

    /// Removes past nights. Returns whether prices have changed.
    fn forget(&mut self, before: Date) -> bool {
        self.calendar.forget(before);
        for plan in &mut self.plans {
            plan.restrictions.forget(before.0);
        }
        if let Some(rules) = &mut self.rules {
            return rules.forget(before);
        }
        let mut changed = false;
        for plan in &mut self.plans {
            changed |= plan.prices.forget(before.0);
        }
        self.update_is_plain();
        changed
    }

    fn update_is_plain(&mut self) {
        self.is_plain = self.calendar.is_empty()
            && self.plans.iter().all(|plan| plan.prices.is_empty() && plan.restrictions.is_empty());
    }

    /// The compulsory charges of rooms with these guests, each with the number of such rooms.
    fn charges(&self, parties: &[(RoomParty, i64)], stay: Occupancy<'_>, currency: Currency) -> i64 {
        let mut sum = 0i64;
        for extra in &self.charges {
            for (party, rooms) in parties {
                let of_room = extra.total_in_room(party.persons(), stay.check_in, stay.nights, currency);
                sum = sum.saturating_add(of_room.saturating_mul(*rooms));
            }
        }
        sum
    }

    fn takes(&self, guests: u32, children: &[u8], rooms: u32) -> bool {
        self.sleeps * rooms >= beds_needed(guests, children, self.cots, rooms)
    }

    /// The price for all nights and rooms, the index of the cheapest rate plan, and the number of rooms left; none if the room
    /// type is not available.
    fn cheapest(&self, query: &StayQuery, currency: Currency) -> Option<(i64, usize, u32)> {
        if !self.takes(query.guests, &query.children, query.rooms) {
            return None;
        }
        let rooms = i64::from(query.rooms);
        let by_season = || query.by_season(self.amount, &self.season, currency).saturating_mul(rooms);
        if self.is_plain {
            // The season applies to all plans alike, so that the first one is the cheapest.
            return (self.rooms >= query.rooms).then(|| (by_season(), 0, self.rooms));
        }
        let left = self.calendar.available(query.check_in, query.check_out);
        if left < query.rooms {
            return None;
        }
        if self.rules.is_some() || self.plans.iter().any(|plan| !plan.restrictions.is_empty()) {
            let sold = self.plans.iter().zip(0..).filter(|(plan, _)| self.sells(query, plan));
            let (sum, plan) =
                sold.filter_map(|(plan, place)| Some((self.sum(query, plan, currency)?, place))).min()?;
            return Some((sum, plan, left));
        }
        if self.plans.iter().all(|plan| plan.prices.is_empty()) {
            return Some((by_season(), 0, left));
        }
        let plans = self.plans.iter().zip(0..);
        let (sum, plan) = plans.map(|(plan, place)| (self.price(query, plan, currency), place)).min()?;
        Some((sum.saturating_mul(rooms), plan, left))
    }

    /// The price of one room for all nights under a rate plan without rules.
    fn price(&self, query: &StayQuery, plan: &Plan, currency: Currency) -> i64 {
        let own = plan.prices.between(query.check_in, query.check_out - 1);
        let set: i128 = own.iter().map(|(_, price)| i128::from(*price)).sum();
        let others = if own.len() == query.nights as usize {
            0
        } else {
            let season = own.iter().map(|(day, _)| {
                let month = Date(*day).month0();
                let weekday = Date(*day).weekday0();
                let month = self.season.months[month];
                let weekday = self.season.weekdays[weekday];
                i128::from(stay_query::night_price(plan.amount, month, weekday, currency))
            });
            i128::from(query.by_season(plan.amount, &self.season, currency)) - season.sum::<i128>()
        };
        i64::try_from(set + others).unwrap_or(i64::MAX)
    }
}
