//! Suggestions for a text: the gazetteer's cities and regions, merged with the towns, regions and names of hotels.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use contracts::search::{City, CityMatch, CityMatchKind, Destination, HotelMatch};
use gazetteer::{Cities, Found, Lookup, MatchKind, Rank, Region, normalize};

use crate::index::Index;
use crate::places::{NameMatch, Named, region_id};

/// The shortest text that is completed to the gazetteer's regions, in letters, and the most regions that are considered.
const REGION_LETTERS_MIN: usize = 3;
const REGIONS_MAX: usize = 40;

/// The most words after a name that are read as its region and country.
const QUALIFIER_WORDS_MAX: usize = 10;

#[derive(Clone, Copy)]
pub(super) struct Finder<'a> {
    pub index: &'a Index,
    pub cities: &'a Cities,
    /// The languages of the caller.
    pub languages: &'a [String],
}

/// The order of suggestions. Within a class, each source keeps its own order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Class {
    NamedCity,
    NamedRegion,
    NamedHotel,
    /// A part of the name of a place with hotels, or the whole name of one without.
    Likely,
    Hotel,
    WithoutHotels,
    Misspelled,
}

impl Finder<'_> {
    /// Cities and towns. The gazetteer's cities keep their order.
    pub fn cities(&self, text: &str, limit: usize) -> Vec<CityMatch> {
        let own = self.own(&normalize(text)).into_iter().filter(|place| !place.city.kind.is_region());
        let mut all = self.known(text, limit);
        for town in own.take(limit) {
            let at = all.iter().position(|other| class(other) > class(&town));
            all.insert(at.unwrap_or(all.len()), town);
        }
        distinct(all).take(limit).collect()
    }

    /// Cities, towns and regions.
    pub fn places(&self, text: &str, limit: usize) -> Vec<CityMatch> {
        // The cities of a region only stand for it: they come after it.
        let (of_regions, mut all): (Vec<_>, Vec<_>) =
            self.known(text, limit).into_iter().partition(|place| place.kind == CityMatchKind::Area);
        all.extend(self.own(&normalize(text)));
        all.extend(of_regions);
        all.sort_by_key(class);
        distinct(all).take(limit).collect()
    }

    /// Places and hotels.
    pub fn destinations(&self, text: &str, limit: usize) -> Vec<Destination> {
        let places =
            self.places(text, limit).into_iter().map(|place| (class(&place), Destination::Place(place)));
        let hotels = self.index.places.hotel_names.find(&normalize(text), limit).into_iter();
        let hotels = hotels.filter_map(|(number, how)| {
            let hotel = self.index.numbered(number);
            let hotel = HotelMatch {
                id: hotel.id,
                name: hotel.description.name.clone(),
                city: self.index.describe_key(self.cities, hotel.city)?,
                position: (!hotel.description.approximate_position)
                    .then_some((hotel.description.latitude, hotel.description.longitude)),
                is_exact: how == NameMatch::Exact,
            };
            Some((if hotel.is_exact { Class::NamedHotel } else { Class::Hotel }, Destination::Hotel(hotel)))
        });
        let mut all: Vec<_> = places.chain(hotels).collect();
        all.sort_by_key(|(class, _)| *class);
        // Resemblance to a city is chance if the text is in the name of a hotel.
        let has_hotel = all.iter().any(|(_, item)| matches!(item, Destination::Hotel(_)));
        all.retain(|(class, item)| {
            !has_hotel
                || *class != Class::Misspelled
                || matches!(item, Destination::Place(place) if place.city.hotels > 0)
        });
        all.into_iter().take(limit).map(|(_, item)| item).collect()
    }

    /// The towns and regions of which a normalized text is the whole name, optionally followed by where they are. Those with
    /// the most hotels come first.
    pub fn exact(&self, text: &str) -> Vec<CityMatch> {
        let spaces = text.rmatch_indices(' ').take(QUALIFIER_WORDS_MAX);
        let splits = std::iter::once((text, "")).chain(spaces.map(|(at, _)| (&text[..at], &text[at + 1..])));
        let mut places = Vec::new();
        for (name, rest) in splits {
            for named in self.index.places.names.exact(name) {
                places.extend(
                    self.places_of(named, rest).into_iter().map(|city| matched(city, CityMatchKind::Name)),
                );
            }
            let regions = self.cities.regions_named(name).into_iter();
            let regions = regions.filter(|(region, _)| self.is_in_country(rest, region.country()));
            places.extend(regions.filter_map(|region| self.region(region, CityMatchKind::Name)));
        }
        places.sort_by_key(|place| Reverse(place.city.hotels));
        places
    }

    pub fn lookup<T>(&self, text: &str, run: impl FnOnce(&Lookup<'_>) -> T) -> T {
        let hotels = |rank: Rank| self.index.hotels_of(rank);
        run(&Lookup { text, languages: self.languages, hotels: &hotels })
    }

    /// The gazetteer's cities.
    fn known(&self, text: &str, limit: usize) -> Vec<CityMatch> {
        let matched = |known: Found| {
            let kind = match known.kind {
                MatchKind::Name | MatchKind::OtherName => CityMatchKind::Name,
                MatchKind::Prefix | MatchKind::OtherPrefix => CityMatchKind::Prefix,
                MatchKind::Word => CityMatchKind::Word,
                MatchKind::Code => CityMatchKind::Code,
                MatchKind::Area => CityMatchKind::Area,
                MatchKind::Spelling => CityMatchKind::Spelling,
            };
            CityMatch { city: self.index.describe(self.cities, &known.city), name: known.name.into(), kind }
        };
        self.lookup(text, |lookup| self.cities.find(lookup, limit)).into_iter().map(matched).collect()
    }

    /// The towns and regions that match a normalized text, the best first. A place may be listed twice.
    fn own(&self, text: &str) -> Vec<CityMatch> {
        if text.is_empty() {
            return Vec::new();
        }
        let mut partial = Vec::new();
        for (named, kind) in self.index.places.names.inexact(text) {
            partial.extend(self.places_of(named, "").into_iter().map(|city| matched(city, kind)));
        }
        if text.chars().count() >= REGION_LETTERS_MIN {
            let regions = self.cities.regions_beginning(text, REGIONS_MAX).into_iter();
            partial.extend(regions.filter_map(|region| self.region(region, CityMatchKind::Prefix)));
        }
        partial.sort_by_key(|place| (place.kind != CityMatchKind::Prefix, Reverse(place.city.hotels)));
        self.exact(text).into_iter().chain(partial).collect()
    }

    /// The places of a name that hotels use, if they are where `rest` says.
    fn places_of(&self, named: Named, rest: &str) -> Vec<City> {
        let places = &self.index.places;
        let place = match named {
            Named::City(rank) => Some(self.index.describe(self.cities, &self.cities.city(rank))),
            Named::Region(id) => places.region(self.cities, id),
            Named::Towns(namesakes) => {
                let towns = places.towns_of(namesakes).filter(|town| {
                    consists_of(rest, &|part| {
                        town.qualifiers.contains(part)
                            || self.in_address(part, |region| town.regions.contains(&region))
                    })
                });
                return towns.map(|town| town.city.clone()).collect();
            }
        };
        place.into_iter().filter(|place| self.is_in_country(rest, &place.country)).collect()
    }

    fn region(&self, (region, name): (Region, &str), kind: CityMatchKind) -> Option<CityMatch> {
        Some(CityMatch {
            city: self.index.places.region(self.cities, region_id(region))?,
            name: name.into(),
            kind,
        })
    }

    /// Whether a text is empty or names the country.
    fn is_in_country(&self, text: &str, country: &str) -> bool {
        text.is_empty() || self.in_address(text, |region| region.is_country() && region.country() == country)
    }

    fn in_address(&self, text: &str, is_meant: impl Fn(Region) -> bool) -> bool {
        self.cities.regions_in_address(text).into_iter().any(is_meant)
    }
}

/// Whether a text can be split at spaces into parts that all fit.
fn consists_of(text: &str, fits: &dyn Fn(&str) -> bool) -> bool {
    text.is_empty()
        || fits(text)
        || text.match_indices(' ').any(|(at, _)| fits(&text[..at]) && consists_of(&text[at + 1..], fits))
}

fn matched(city: City, kind: CityMatchKind) -> CityMatch {
    CityMatch { name: city.name.clone(), city, kind }
}

fn class(place: &CityMatch) -> Class {
    let has_hotels = place.city.hotels > 0;
    match place.kind {
        CityMatchKind::Spelling => Class::Misspelled,
        CityMatchKind::Name if has_hotels && place.city.kind.is_region() => Class::NamedRegion,
        CityMatchKind::Name if has_hotels => Class::NamedCity,
        CityMatchKind::Name => Class::Likely,
        CityMatchKind::Prefix | CityMatchKind::Word | CityMatchKind::Code | CityMatchKind::Area => {
            if has_hotels {
                Class::Likely
            } else {
                Class::WithoutHotels
            }
        }
    }
}

fn distinct(all: Vec<CityMatch>) -> impl Iterator<Item = CityMatch> {
    let mut seen = BTreeSet::new();
    all.into_iter().filter(move |place| seen.insert((place.city.kind.is_region(), place.city.id)))
}
