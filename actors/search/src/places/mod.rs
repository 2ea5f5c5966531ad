//! Where the active hotels are: the towns and regions that they name, their positions, and their names.
//!
//! Nothing here is stored. All of it follows from the set of active hotels, in whatever order they were added. So a town exists
//! exactly as long as a hotel names it, and is the same on every replica and after a restart.

mod hotel_names;
mod listing;
mod names;
mod positions;
mod regions;
mod towns;

use std::collections::BTreeMap;

use domain::HotelId;
use gazetteer::Cities;

use hotel_names::HotelNames;
pub(crate) use hotel_names::NameMatch;
pub(crate) use listing::{CityKey, Listing, Location};
pub(crate) use names::Named;
use names::PlaceNames;
use positions::Positions;
use regions::Regions;
pub(crate) use regions::region_id;
pub(crate) use towns::Town;

/// The most hotels that one search of a region or around a point considers. They have no prepared orders, so this bounds its time.
pub(crate) const AREA_HOTELS_MAX: usize = 5_000;

/// Hotels are identified by their numbers in the index.
#[derive(Debug, Default)]
pub(crate) struct Places {
    listings: BTreeMap<u32, Listing>,
    /// The hotels outside the gazetteer's cities, by [`Listing::namesakes`].
    namesakes: BTreeMap<u64, BTreeMap<HotelId, u32>>,
    towns: BTreeMap<u64, Town>,
    regions: Regions,
    pub names: PlaceNames,
    pub hotel_names: HotelNames,
    pub positions: Positions,
}

impl Places {
    /// Sets the listing of a hotel; `None` if it is not active. Returns the namesakes to pass to [`Places::form_towns`].
    pub fn set(&mut self, number: u32, listing: Option<Listing>) -> Vec<u64> {
        let mut changed = Vec::new();
        if let Some(old) = self.listings.remove(&number) {
            if let Some(namesakes) = old.namesakes() {
                self.namesakes.entry(namesakes).or_default().remove(&old.id);
                changed.push(namesakes);
            }
            self.regions.remove(&old);
            self.names.remove(&old);
            self.hotel_names.remove(number);
            self.positions.remove(old.position, number);
        }
        if let Some(new) = listing {
            if let Some(namesakes) = new.namesakes() {
                self.namesakes.entry(namesakes).or_default().insert(new.id, number);
                changed.push(namesakes);
            }
            self.regions.insert(&new, number);
            self.names.insert(&new);
            self.hotel_names.insert(&new, number);
            self.positions.insert(new.position, new.id, number);
            self.listings.insert(number, new);
        }
        changed.dedup();
        changed
    }

    /// Forms the towns of one name and country anew. Returns the location of each of their hotels.
    pub fn form_towns(&mut self, cities: &Cities, namesakes: u64) -> Vec<(u32, Location)> {
        let old: Vec<u64> = self.towns_of(namesakes).map(|town| town.city.id).collect();
        for id in old {
            self.towns.remove(&id);
        }
        let towns = self.formed(cities, namesakes);
        if towns.is_empty() {
            self.namesakes.remove(&namesakes);
        }
        let located =
            towns.iter().flat_map(|town| town.hotels.iter().map(|number| (*number, town.location())));
        let located = located.collect();
        self.towns.extend(towns.into_iter().map(|town| (town.city.id, town)));
        located
    }

    fn formed(&self, cities: &Cities, namesakes: u64) -> Vec<Town> {
        let numbers = self.namesakes.get(&namesakes).into_iter().flat_map(BTreeMap::values);
        towns::form(cities, namesakes, numbers.map(|number| (*number, &self.listings[number])).collect())
    }

    /// The towns of one name and country.
    pub fn towns_of(&self, namesakes: u64) -> impl Iterator<Item = &Town> {
        self.towns.range(towns::ids(namesakes)).map(|(_, town)| town)
    }

    /// The town with this id. The id of a town can change with its hotels: earlier ones still select it.
    pub fn town(&self, id: u64) -> Option<&Town> {
        self.towns.get(&id).or_else(|| towns::nearest(self.towns_of(towns::namesakes_of(id)), id))
    }

    /// Whether a town of a country has this name.
    pub fn has_town(&self, country: &str, name: &str) -> bool {
        self.namesakes.contains_key(&listing::namesakes(country, name))
    }

    /// The listing of an active hotel.
    pub fn listing(&self, number: u32) -> Option<&Listing> {
        self.listings.get(&number)
    }

    /// Checks that an active hotel can be found in every way, and that its town is that of its hotels.
    pub fn violation(&self, cities: &Cities, number: u32) -> Option<String> {
        let listing = self.listing(number)?;
        let is_found = self.regions.contains(listing, number)
            && self.names.contains(listing)
            && self.hotel_names.contains(number)
            && self.positions.contains(listing.position, number);
        if !is_found {
            return Some(format!("{} is missing from the index of places", listing.id));
        }
        let namesakes = listing.namesakes()?;
        (!self.towns_of(namesakes).eq(&self.formed(cities, namesakes)))
            .then(|| format!("the town of {} is not that of its hotels", listing.id))
    }
}
