//! The hotels of countries, regions and islands.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::LazyLock;

use contracts::search::{City, PlaceKind};
use domain::HotelId;
use gazetteer::{Cities, Region, normalize};
use protocol::codec::hash128;

use super::listing::Listing;
use super::{AREA_HOTELS_MAX, Places};

static IDS: LazyLock<BTreeMap<Region, u64>> = LazyLock::new(|| {
    Region::all().map(|region| (region, id("region", region.country(), region.key()))).collect()
});
static BY_ID: LazyLock<BTreeMap<u64, Region>> =
    LazyLock::new(|| IDS.iter().map(|(region, id)| (*id, *region)).collect());

/// The id of a region of the gazetteer.
pub(crate) fn region_id(region: Region) -> u64 {
    IDS[&region]
}

/// The id of the region that a hotel names, if the gazetteer lacks it.
pub(super) fn own_id(listing: &Listing) -> Option<u64> {
    listing.own_region.as_deref().map(|name| id("own region", &listing.country, &normalize(name)))
}

fn id(kind: &str, country: &str, key: &str) -> u64 {
    hash128(&[kind.as_bytes(), country.as_bytes(), key.as_bytes()]) as u64
}

/// The numbers of a region's hotels, the best first.
type Hotels = BTreeMap<(Reverse<u16>, HotelId), u32>;

/// The regions that have hotels, by id.
#[derive(Debug, Default)]
pub(super) struct Regions(BTreeMap<u64, Hotels>);

impl Regions {
    pub fn insert(&mut self, listing: &Listing, number: u32) {
        for id in ids(listing) {
            self.0.entry(id).or_default().insert(key(listing), number);
        }
    }

    pub fn remove(&mut self, listing: &Listing) {
        for id in ids(listing) {
            let hotels = self.0.entry(id).or_default();
            hotels.remove(&key(listing));
            if hotels.is_empty() {
                self.0.remove(&id);
            }
        }
    }

    pub fn contains(&self, listing: &Listing, number: u32) -> bool {
        ids(listing).all(|id| self.0.get(&id).and_then(|hotels| hotels.get(&key(listing))) == Some(&number))
    }
}

fn ids(listing: &Listing) -> impl Iterator<Item = u64> {
    listing.regions.iter().copied().map(region_id).chain(own_id(listing))
}

fn key(listing: &Listing) -> (Reverse<u16>, HotelId) {
    (Reverse(listing.merit), listing.id)
}

impl Places {
    /// The numbers of the best hotels of a region.
    pub fn in_region(&self, id: u64) -> impl Iterator<Item = u32> {
        self.regions.0.get(&id).into_iter().flat_map(BTreeMap::values).copied().take(AREA_HOTELS_MAX)
    }

    /// The region with this id: one of the gazetteer, or one that an active hotel names.
    pub fn region(&self, cities: &Cities, id: u64) -> Option<City> {
        let known = BY_ID.get(&id).copied();
        let best = self.in_region(id).next().and_then(|number| self.listing(number));
        let (name, country) = match known {
            Some(region) => (region.name(), region.country()),
            None => (best?.own_region.as_deref()?, &*best?.country),
        };
        let city = || cities.main_city(known?).map(|city| ((city.latitude, city.longitude), city.time_zone));
        let ((latitude, longitude), time_zone) =
            best.map(|best| (best.position, &*best.time_zone)).or_else(city).unwrap_or(((0.0, 0.0), "UTC"));
        let country_name = gazetteer::country(country).map_or(country, |country| country.name);
        let is_country = known.is_some_and(Region::is_country);
        Some(City {
            id,
            kind: if is_country { PlaceKind::Country } else { PlaceKind::Region },
            name: name.into(),
            country: country.into(),
            country_name: country_name.into(),
            population: 0,
            latitude,
            longitude,
            time_zone: time_zone.into(),
            hotels: self.regions.0.get(&id).map_or(0, |hotels| hotels.len() as u32),
            region: "".into(),
            full_name: if is_country { name.into() } else { format!("{name}, {country_name}").into() },
        })
    }
}
