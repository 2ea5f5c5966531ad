//! The index in memory: hotels with the data that queries need, and the sort orders of each city.

mod amenities;
mod calendar;
mod city;
mod hotel;
mod json;
mod load;
mod location;
mod stay_query;
mod zones;

use std::collections::BTreeMap;
use std::sync::Arc;

use contracts::search::Night;
use domain::{Date, Hotel, HotelId, RoomTypeId};
use jiff::tz::TimeZone;
use protocol::Timestamp;

use crate::places::{CityKey, Listing, Places};
use gazetteer::{Cities, CityRecord, Rank};

pub(crate) use amenities::{AmenityBits, AmenityFilter};
pub(crate) use city::{CityHotels, ListedHotel, currency_group};
pub(crate) use hotel::{CheapestOffer, IndexedHotel, Plan};
pub(crate) use stay_query::StayQuery;
use zones::Zones;
pub(crate) use zones::local_date;

#[derive(Debug, Default)]
pub(crate) struct Index {
    /// The number of a hotel is its position here. It does not change.
    hotels: Vec<IndexedHotel>,
    numbers: BTreeMap<HotelId, u32>,
    cities: BTreeMap<CityKey, CityHotels>,
    pub places: Places,
    /// The cities that have or had hotels, by GeoNames id: only these are searched.
    records: BTreeMap<u32, CityRecord>,
    /// The JSON of each of them, up to the number of its hotels.
    city_texts: BTreeMap<Rank, Arc<str>>,
    amenities: AmenityBits,
    zones: Zones,
    /// Changes of reservations are reflected up to this time.
    pub as_of: Timestamp,
}

impl Index {
    /// The hotel with this id.
    pub fn hotel(&self, id: HotelId) -> Option<&IndexedHotel> {
        self.numbers.get(&id).map(|number| self.numbered(*number))
    }

    /// The hotel with this number.
    pub fn numbered(&self, number: u32) -> &IndexedHotel {
        &self.hotels[number as usize]
    }

    /// Reads the page data of these hotels. A search mostly waits for memory: here for all hotels at once, and otherwise for one
    /// after the other.
    pub fn read_ahead(&self, numbers: impl Iterator<Item = u32> + Clone) {
        /// The unit in which a processor reads memory, in bytes.
        const LINE_BYTES: usize = 64;
        let lines = |text: &str| {
            text.as_bytes().iter().step_by(LINE_BYTES).fold(0, |read, byte| read ^ usize::from(*byte))
        };
        let hotels = || numbers.clone().map(|number| self.numbered(number));
        let plans = || hotels().flat_map(|hotel| &hotel.rooms).filter_map(|room| room.plans.first());
        let read = [
            hotels().fold(0, |read, hotel| read ^ hotel.rooms.len() ^ hotel.text.len()),
            hotels().flat_map(|hotel| &hotel.rooms).fold(0, |read, room| read ^ room.plans.len()),
            plans().fold(0, |read, plan| read ^ plan.text.len()),
            hotels().filter_map(|hotel| hotel.taxes.first()).fold(0, |read, tax| read ^ tax.name.len()),
            hotels().fold(0, |read, hotel| read ^ lines(&hotel.text)),
            plans().fold(0, |read, plan| read ^ lines(&plan.text)),
        ];
        // Without this, nothing would be read.
        std::hint::black_box(read);
    }

    /// The hotels of a city; none if none is active.
    pub fn city(&self, key: CityKey) -> Option<&CityHotels> {
        self.cities.get(&key)
    }

    /// The number of active hotels of a city.
    pub fn hotels_of(&self, rank: Rank) -> u32 {
        self.city(CityKey::City(rank)).map_or(0, CityHotels::count)
    }

    /// Cities that have active hotels.
    pub fn cities(&self) -> impl Iterator<Item = (CityKey, &CityHotels)> {
        self.cities.iter().map(|(key, city)| (*key, city))
    }

    /// All hotels with their numbers.
    pub fn numbers_of_hotels(&self) -> impl Iterator<Item = (&IndexedHotel, u32)> {
        self.hotels.iter().zip(0..)
    }

    /// The active hotels with their numbers, of the cities that `includes` selects.
    pub fn active_by_city(
        &self,
        includes: impl Fn(CityKey) -> bool,
    ) -> BTreeMap<CityKey, Vec<(&IndexedHotel, u32)>> {
        let mut cities: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (hotel, number) in
            self.numbers_of_hotels().filter(|(hotel, _)| hotel.active && includes(hotel.city))
        {
            cities.entry(hotel.city).or_default().push((hotel, number));
        }
        cities
    }

    /// The bits of amenities.
    pub fn amenities(&self) -> &AmenityBits {
        &self.amenities
    }

    /// The time zone of a hotel.
    pub fn zone(&self, hotel: &IndexedHotel) -> &TimeZone {
        self.zones.numbered(hotel.zone)
    }

    /// Sets a hotel and its calendar.
    pub fn set_hotel(&mut self, cities: &Cities, profile: &Hotel, nights: Vec<(RoomTypeId, Date, Night)>) {
        let listing = Listing::new(cities, profile);
        let hotel = self.new_hotel(cities, profile, &listing, nights);
        let number = match self.numbers.get(&profile.id) {
            Some(&number) => {
                self.unlist(number);
                self.hotels[number as usize] = hotel;
                number
            }
            None => self.push(hotel),
        };
        self.list(number);
        for namesakes in self.places.set(number, profile.active.then_some(listing)) {
            self.form_towns(cities, namesakes);
        }
    }

    /// Makes a hotel, and records its city, amenities and time zone.
    fn new_hotel(
        &mut self,
        cities: &Cities,
        profile: &Hotel,
        listing: &Listing,
        nights: Vec<(RoomTypeId, Date, Night)>,
    ) -> IndexedHotel {
        let place = self.locate(cities, listing);
        let mut hotel = IndexedHotel::new(profile, &place, &mut self.amenities, &mut self.zones);
        for (room_type, date, night) in &nights {
            hotel.set_night(*room_type, *date, night);
        }
        hotel.update_floors();
        hotel
    }

    /// Gives a new hotel its number. It is in no order of its city yet.
    fn push(&mut self, hotel: IndexedHotel) -> u32 {
        let number = u32::try_from(self.hotels.len()).expect("fewer than 2³² hotels");
        self.numbers.insert(hotel.id, number);
        self.hotels.push(hotel);
        number
    }

    /// Sets some nights. Ignored for an unknown hotel or room type: `set_hotel` is called with its nights later.
    pub fn set_nights(&mut self, hotel: HotelId, room_type: RoomTypeId, nights: &[(Date, Night)]) {
        let Some(number) = self.numbers.get(&hotel).copied() else { return };
        let hotel = &mut self.hotels[number as usize];
        let mut priced = false;
        for (date, night) in nights {
            priced |= hotel.set_night(room_type, *date, night);
        }
        if priced {
            self.update_order(number);
        }
    }

    /// Removes past nights.
    pub fn forget(&mut self, hotel: HotelId, room_type: RoomTypeId, before: Date) {
        let Some(number) = self.numbers.get(&hotel).copied() else { return };
        if self.hotels[number as usize].forget(room_type, before) {
            self.update_order(number);
        }
    }

    fn update_order(&mut self, number: u32) {
        self.unlist(number);
        self.hotels[number as usize].update_floors();
        self.list(number);
    }

    fn list(&mut self, number: u32) {
        let hotel = &self.hotels[number as usize];
        if hotel.active {
            self.cities.entry(hotel.city).or_default().insert(hotel, number);
        }
    }

    fn unlist(&mut self, number: u32) {
        let hotel = &self.hotels[number as usize];
        if hotel.active
            && let Some(city) = self.cities.get_mut(&hotel.city)
        {
            city.remove(hotel, number);
            if city.count() == 0 {
                self.cities.remove(&hotel.city);
            }
        }
    }
}
