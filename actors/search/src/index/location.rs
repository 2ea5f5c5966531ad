//! The cities and towns of the index's hotels.

use std::borrow::Cow;
use std::sync::Arc;

use contracts::search::{City, PlaceKind};
use gazetteer::{Cities, CityRecord, country, metres_between};

use super::{Index, IndexedHotel, json};
use crate::places::{CityKey, Listing, Location, Town};

impl Index {
    /// A city with the number of its hotels.
    pub fn describe(&self, cities: &Cities, place: &CityRecord) -> City {
        let country_name = country(place.country).map_or(place.country, |country| country.name);
        let hotels = self.hotels_of(place.rank);
        let region = cities.region(place);
        // Without the region, the name would select the town, which has hotels.
        let full_name =
            match region.filter(|_| hotels == 0 && self.places.has_town(place.country, place.name)) {
                Some(region) => format!("{}, {region}, {country_name}", place.name),
                None => cities.full_name(place),
            };
        City {
            id: place.id.into(),
            kind: PlaceKind::City,
            name: Arc::from(place.name),
            country: Arc::from(place.country),
            country_name: Arc::from(country_name),
            population: place.population,
            latitude: place.latitude,
            longitude: place.longitude,
            time_zone: Arc::from(place.time_zone),
            hotels,
            region: Arc::from(region.unwrap_or_default()),
            full_name: Arc::from(full_name),
        }
    }

    /// A city or a town. `None` for a town without active hotels.
    pub fn describe_key(&self, cities: &Cities, key: CityKey) -> Option<City> {
        match key {
            CityKey::City(rank) => Some(self.describe(cities, &cities.city(rank))),
            CityKey::Town(id) => self.places.town(id).map(|town| town.city.clone()),
        }
    }

    /// The city with this GeoNames id.
    pub fn record(&self, cities: &Cities, id: u64) -> Option<CityRecord> {
        let id = u32::try_from(id).ok()?;
        self.records.get(&id).copied().or_else(|| cities.by_id(id))
    }

    /// The JSON of a city up to the number of its hotels, and that number.
    pub fn city_text(&self, cities: &Cities, place: &CityRecord) -> (Cow<'_, str>, u32) {
        let hotels = self.hotels_of(place.rank);
        match self.city_texts.get(&place.rank).filter(|_| hotels > 0) {
            Some(known) => (Cow::Borrowed(&**known), hotels),
            None => Self::text_of(self.describe(cities, place)),
        }
    }

    /// The same for a place whose text is not kept.
    pub fn text_of(city: City) -> (Cow<'static, str>, u32) {
        let hotels = city.hotels;
        (Cow::Owned(json::city(city).to_string()), hotels)
    }

    /// The location of a hotel, until its town is formed.
    pub(super) fn locate(&mut self, cities: &Cities, listing: &Listing) -> Location {
        let Some(rank) = listing.city else {
            return Town::of_one(cities, listing).expect("a hotel is in a city or in a town").location();
        };
        let place = cities.city(rank);
        if !self.city_texts.contains_key(&rank) {
            let city = City { full_name: cities.full_name(&place).into(), ..self.describe(cities, &place) };
            self.city_texts.insert(rank, json::city(city));
            self.records.insert(place.id, place);
        }
        Location::from(&place)
    }

    /// Forms the towns of one name anew, and moves their hotels.
    pub(super) fn form_towns(&mut self, cities: &Cities, namesakes: u64) {
        for (number, location) in self.places.form_towns(cities, namesakes) {
            if self.numbered(number).description.location != location {
                self.unlist(number);
                self.hotels[number as usize].move_to(location);
                self.list(number);
            }
        }
    }
}

impl IndexedHotel {
    /// Sets the town. The hotel must be in no order of a city.
    pub fn move_to(&mut self, location: Location) {
        self.city = location.key;
        self.distance_metres = self.metres_from(location.centre);
        self.text =
            json::with_distance(&json::with_location(&self.text, &location), self.distance_metres).into();
        self.description.location = location;
    }

    /// The distance from a point.
    pub fn metres_from(&self, point: (f64, f64)) -> u32 {
        metres_between(point, (self.description.latitude, self.description.longitude)).round() as u32
    }

    /// [`IndexedHotel::text`], with the distance from a point if there is one.
    pub fn text_from(&self, point: Option<(f64, f64)>) -> Cow<'_, str> {
        match point {
            Some(point) => Cow::Owned(json::with_distance(&self.text, self.metres_from(point))),
            None => Cow::Borrowed(&self.text),
        }
    }
}
