//! Towns that the gazetteer lacks, formed from the hotels that name them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use contracts::search::{City, PlaceKind};
use gazetteer::{Cities, Region, metres_between, normalize, town_name};

use super::listing::{CELL_BITS, CityKey, Listing, Location};

/// Hotels that name the same town and are this near are in the same one.
const SAME_METRES_MAX: f64 = 25_000.0;

/// The same if neither their postcodes nor their regions differ: rural hotels often name a valley or a county.
const LIKELY_METRES_MAX: f64 = 100_000.0;

/// The cells in a row of the grid of ids. Each is a tenth of a degree wide and high: less than the distance between two towns of
/// one name.
const COLUMNS: u64 = 3_601;

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Town {
    pub city: City,
    /// The numbers of its hotels.
    pub hotels: Vec<u32>,
    /// The regions of the gazetteer that contain one of its hotels.
    pub regions: BTreeSet<Region>,
    /// Other normalized texts that may follow its name: postcodes, regions that hotels name, and the nearest city.
    pub qualifiers: BTreeSet<String>,
}

impl Town {
    /// The town that a hotel would form alone. `None` in a city of the gazetteer.
    pub fn of_one(cities: &Cities, listing: &Listing) -> Option<Self> {
        let mut town = Self::new(listing.namesakes()?, &[(0, listing)]);
        town.qualify(cities, &[]);
        town.hotels.clear();
        town.city.hotels = 0;
        Some(town)
    }

    pub fn location(&self) -> Location {
        let City { id, name, latitude, longitude, .. } = &self.city;
        Location { key: CityKey::Town(*id), id: *id, name: name.clone(), centre: (*latitude, *longitude) }
    }

    fn new(namesakes: u64, hotels: &[(u32, &Listing)]) -> Self {
        let listings = || hotels.iter().map(|(_, listing)| *listing);
        let first = hotels[0].1;
        let name = commonest(listings().map(|listing| town_name(&listing.town))).unwrap_or_default();
        let own_regions = || listings().filter_map(|listing| listing.own_region.as_deref());
        let regions = || listings().flat_map(|listing| listing.regions.iter().copied());
        let first_level = regions().filter(|region| region.is_first_level()).map(Region::name);
        let region = commonest(own_regions()).or_else(|| commonest(first_level));
        let country_name = gazetteer::country(&first.country).map_or(&*first.country, |country| country.name);
        // Relative to one hotel, since the town may lie on the date line.
        let east = median(listings().map(|listing| wrapped(listing.position.1 - first.position.1)));
        // Rounded, so that a further hotel rarely changes the distances of all others.
        let rounded = |degrees: f64| (degrees * 1_000.0).round() / 1_000.0;
        let city = City {
            id: namesakes << CELL_BITS | listings().map(|listing| cell(listing.position)).min().unwrap_or(0),
            kind: PlaceKind::Town,
            name: name.into(),
            country: (*first.country).into(),
            country_name: country_name.into(),
            population: 0,
            latitude: rounded(median(listings().map(|listing| listing.position.0))),
            longitude: rounded(wrapped(first.position.1 + east)),
            time_zone: commonest(listings().map(|listing| &*listing.time_zone)).unwrap_or("UTC").into(),
            hotels: hotels.len() as u32,
            region: region.unwrap_or_default().into(),
            full_name: format!("{name}, {country_name}").into(),
        };
        let postcodes = listings().filter_map(|listing| listing.postcode.as_deref().map(str::to_owned));
        Self {
            city,
            hotels: hotels.iter().map(|(number, _)| *number).collect(),
            regions: regions().collect(),
            qualifiers: own_regions().map(normalize).chain(postcodes).collect(),
        }
    }

    /// If the country has other places of this name, adds the region to the full name, or else the nearest city. `others` are
    /// the regions of the other towns.
    fn qualify(&mut self, cities: &Cities, others: &[&str]) {
        let city = &mut self.city;
        let known = cities.of_country(&city.name, &city.country);
        let known = known.iter().map(|known| cities.region(known).unwrap_or_default());
        let taken: Vec<&str> = known.chain(others.iter().copied()).collect();
        if taken.is_empty() {
            return;
        }
        let qualifier = if city.region.is_empty() || taken.contains(&&*city.region) {
            cities.nearest_in(&city.country, (city.latitude, city.longitude)).map(|(near, _)| near.name)
        } else {
            Some(&*city.region)
        };
        if let Some(qualifier) = qualifier {
            self.qualifiers.insert(normalize(qualifier));
            city.full_name = format!("{}, {qualifier}, {}", city.name, city.country_name).into();
        }
    }
}

/// The towns of hotels that name the same town and country, by id. The hotels must be in the order of their ids.
pub(super) fn form(cities: &Cities, namesakes: u64, mut hotels: Vec<(u32, &Listing)>) -> Vec<Town> {
    let mut towns = Vec::new();
    while let Some(first) = hotels.pop() {
        let mut members = vec![first];
        let mut next = 0;
        while let Some(&(_, member)) = members.get(next) {
            members.extend(hotels.extract_if(.., |(_, other)| share_a_town(member, other)));
            next += 1;
        }
        towns.push(Town::new(namesakes, &members));
    }
    let regions: Vec<_> = towns.iter().map(|town| town.city.region.clone()).collect();
    for (own, town) in towns.iter_mut().enumerate() {
        let others = regions.iter().enumerate().filter(|(at, _)| *at != own);
        town.qualify(cities, &others.map(|(_, region)| &**region).collect::<Vec<_>>());
    }
    towns.sort_by_key(|town| town.city.id);
    towns
}

fn share_a_town(one: &Listing, other: &Listing) -> bool {
    fn differ<T: PartialEq>(one: Option<T>, other: Option<T>) -> bool {
        one.zip(other).is_some_and(|(one, other)| one != other)
    }
    let first_level =
        |listing: &Listing| listing.regions.iter().copied().find(|region| region.is_first_level());
    let own_region = |listing: &Listing| listing.own_region.as_deref().map(normalize);
    let metres = metres_between(one.position, other.position);
    metres <= SAME_METRES_MAX
        || (metres <= LIKELY_METRES_MAX
            && !differ(one.postcode.as_ref(), other.postcode.as_ref())
            && !differ(first_level(one), first_level(other))
            && !differ(own_region(one), own_region(other)))
}

/// The ids that towns of one name and country can have.
pub(super) fn ids(namesakes: u64) -> RangeInclusive<u64> {
    let first = namesakes << CELL_BITS;
    first..=first | ((1 << CELL_BITS) - 1)
}

pub(super) const fn namesakes_of(id: u64) -> u64 {
    id >> CELL_BITS
}

/// The town that is at the position in an id.
pub(super) fn nearest<'a>(towns: impl Iterator<Item = &'a Town>, id: u64) -> Option<&'a Town> {
    let cell = id & ((1 << CELL_BITS) - 1);
    let position = ((cell / COLUMNS) as f64 / 10.0 - 90.0, (cell % COLUMNS) as f64 / 10.0 - 180.0);
    let measured =
        towns.map(|town| (metres_between(position, (town.city.latitude, town.city.longitude)), town));
    let near = measured.filter(|(metres, _)| *metres <= SAME_METRES_MAX);
    near.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, town)| town)
}

fn cell((latitude, longitude): (f64, f64)) -> u64 {
    let tenths = |degrees: f64, max: f64| ((degrees.clamp(-max, max) + max) * 10.0).round() as u64;
    tenths(latitude, 90.0) * COLUMNS + tenths(longitude, 180.0)
}

/// The most frequent text. Among equally frequent ones, the most careful spelling: `Mürren` before `Murren` and `MÜRREN`.
fn commonest<'a>(texts: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    texts.for_each(|text| *counts.entry(text).or_default() += 1);
    let is_mixed = |text: &str| text.contains(char::is_lowercase) && text.contains(char::is_uppercase);
    let best = counts
        .into_iter()
        .max_by_key(|&(text, count)| (count, is_mixed(text), !text.is_ascii(), Reverse(text)));
    best.map(|(text, _)| text)
}

fn median(values: impl Iterator<Item = f64>) -> f64 {
    let mut values: Vec<f64> = values.collect();
    values.sort_by(f64::total_cmp);
    f64::midpoint(values[(values.len() - 1) / 2], values[values.len() / 2])
}

/// A longitude from -180 to 180.
fn wrapped(degrees: f64) -> f64 {
    (degrees + 180.0).rem_euclid(360.0) - 180.0
}
