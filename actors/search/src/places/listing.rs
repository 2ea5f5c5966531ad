//! The place of one hotel, as far as it follows from the hotel alone.

use std::sync::Arc;

use domain::{Hotel, HotelId};
use gazetteer::{Cities, CityRecord, Rank, Region, normalize, town_name};
use protocol::codec::hash128;

/// The bits of a town's id that hold its position. The others are its [`Listing::namesakes`].
pub(super) const CELL_BITS: u32 = 23;

/// A city or a town.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CityKey {
    /// A city of the gazetteer.
    City(Rank),
    /// The id of a town that only hotels name.
    Town(u64),
}

/// The city or town of a hotel, as lists show it.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Location {
    pub key: CityKey,
    pub id: u64,
    pub name: Arc<str>,
    /// Degrees north and east.
    pub centre: (f64, f64),
}

impl From<&CityRecord> for Location {
    fn from(city: &CityRecord) -> Self {
        let centre = (city.latitude, city.longitude);
        Self { key: CityKey::City(city.rank), id: city.id.into(), name: city.name.into(), centre }
    }
}

/// The name and the address of a hotel, resolved with the gazetteer.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Listing {
    pub id: HotelId,
    pub name: Box<str>,
    /// The name of the town, as the hotel writes it.
    pub town: Box<str>,
    /// The city of the gazetteer, if the town is one.
    pub city: Option<Rank>,
    /// The English name of that city; otherwise empty.
    pub city_name: &'static str,
    /// Whether the gazetteer finds the city by `town`.
    pub is_usual_name: bool,
    pub country: Box<str>,
    /// Normalized.
    pub postcode: Option<Box<str>>,
    /// The regions of the gazetteer that contain the hotel.
    pub regions: Box<[Region]>,
    /// The region that the hotel names, if the gazetteer lacks it.
    pub own_region: Option<Box<str>>,
    /// Degrees north and east.
    pub position: (f64, f64),
    pub time_zone: Box<str>,
    /// Rating and stars as one number: higher is better.
    pub merit: u16,
}

impl Listing {
    pub fn new(cities: &Cities, hotel: &Hotel) -> Self {
        let position = (hotel.latitude, hotel.longitude);
        let city = cities.of_hotel(&hotel.city, &hotel.country, position.0, position.1);
        let is_domestic = |region: &Region| region.country() == hotel.country;
        let region = hotel.region.as_deref().filter(|region| !normalize(region).is_empty());
        let mut named = region.map_or_else(Vec::new, |region| cities.regions_in_address(&normalize(region)));
        named.retain(is_domestic);
        let own_region = region.filter(|_| named.is_empty());
        if city.is_none() {
            // Hotels in the countryside often give their island or region as their town.
            let as_town = cities.regions_named(&normalize(&hotel.city)).into_iter();
            named.extend(
                as_town
                    .map(|(region, _)| region)
                    .filter(|region| is_domestic(region) && is_near(cities, *region, position)),
            );
        }
        Self {
            id: hotel.id,
            name: hotel.name.as_str().into(),
            town: hotel.city.as_str().into(),
            city: city.map(|city| city.rank),
            city_name: city.map_or("", |city| city.name),
            is_usual_name: city.is_some_and(|city| cities.is_usual_name(&city, &hotel.city)),
            country: hotel.country.as_str().into(),
            postcode: hotel.postcode.as_deref().map(|postcode| normalize(postcode).into()),
            regions: cities.regions_of(city.as_ref(), &hotel.country, position, named).into(),
            own_region: own_region.map(Into::into),
            position,
            time_zone: hotel.time_zone.as_str().into(),
            merit: u16::from(hotel.rating_tenths) + 3 * u16::from(hotel.stars),
        }
    }

    /// A number that all towns of this name and country share. `None` in a city of the gazetteer.
    pub fn namesakes(&self) -> Option<u64> {
        self.city.is_none().then(|| namesakes(&self.country, town_name(&self.town)))
    }
}

/// Whether a position can be in a region. Villages also have the names of distant states.
fn is_near(cities: &Cities, region: Region, position: (f64, f64)) -> bool {
    const METRES_MAX: f64 = 200_000.0;
    let city = cities.main_city(region);
    city.is_some_and(|city| {
        gazetteer::metres_between(position, (city.latitude, city.longitude)) <= METRES_MAX
    })
}

/// The highest bit is set, so that the id of a town is never a GeoNames id.
pub(super) fn namesakes(country: &str, name: &str) -> u64 {
    let hash = hash128(&[b"town", country.as_bytes(), normalize(name).as_bytes()]) as u64;
    (hash | 1 << 63) >> CELL_BITS
}
