//! The place that a request names.

use std::cmp::Reverse;

use contracts::search::{Circle, City, CityCandidate, CityName, PlaceKind, Refusal};
use gazetteer::{Cities, CityRecord, MatchKind, normalize};

use super::suggest::Finder;
use crate::index::Index;
use crate::places::{CityKey, region_id};

/// The number of places that are proposed for an unknown name.
const CANDIDATES: usize = 5;

pub(super) enum Place {
    /// A city of the gazetteer.
    City(CityRecord),
    /// A town that only hotels name.
    Town(City),
    /// A region or the surroundings of a point, with the numbers of its hotels.
    Area(City, Vec<u32>),
}

impl Place {
    /// The place with an id or a whole name. Any other text selects none: it may be the name of a place that is not known.
    pub fn find(
        index: &Index,
        cities: &Cities,
        name: &CityName,
        languages: &[String],
    ) -> Result<Self, Refusal> {
        let finder = Finder { index, cities, languages };
        let place = match name {
            CityName::Id(id) => {
                let town = || index.places.town(*id).map(|town| Self::Town(town.city.clone()));
                index.record(cities, *id).map(Self::City).or_else(town)
            }
            CityName::Region(id) => {
                index.places.region(cities, *id).map(|region| Self::region(index, region))
            }
            CityName::Near(circle) => Some(Self::around(index, *circle)),
            CityName::Name(text) => return Self::named(&finder, text).ok_or_else(|| unknown(&finder, text)),
        };
        place.ok_or(Refusal::NoSuchCity)
    }

    /// Of the places with a name, one with hotels comes first; then cities, towns and regions in this order.
    fn named(finder: &Finder<'_>, text: &str) -> Option<Self> {
        let Finder { index, cities, .. } = *finder;
        let city = finder.lookup(text, |lookup| cities.first(lookup));
        let usual = city.filter(|(_, kind)| *kind != MatchKind::OtherName).map(|(city, _)| city);
        if let Some(city) = usual.filter(|city| index.hotels_of(city.rank) > 0) {
            return Some(Self::City(city));
        }
        let text = normalize(text);
        let (regions, towns): (Vec<_>, Vec<_>) =
            finder.exact(&text).into_iter().map(|place| place.city).partition(|city| city.kind.is_region());
        let region = regions.into_iter().next();
        if let Some(town) = towns.into_iter().min_by_key(|town| Reverse(town.hotels)) {
            // `California` is the state rather than the village in Norfolk.
            return Some(
                match region.filter(|region| region.country != town.country && region.hotels > town.hotels) {
                    Some(region) => Self::region(index, region),
                    None => index.record(cities, town.id).map_or(Self::Town(town), Self::City),
                },
            );
        }
        // `Salzburg` is the city rather than the state around it, and `Florida` the state rather than the town in Cuba.
        let surrounds = |region: &City, city: &CityRecord| {
            let regions =
                cities.regions_of(Some(city), city.country, (city.latitude, city.longitude), Vec::new());
            regions.into_iter().any(|known| region_id(known) == region.id)
        };
        let is_likely = |region: &City| region.hotels > 0 || region.kind == PlaceKind::Country;
        match region {
            Some(region) if usual.is_none_or(|city| is_likely(&region) && !surrounds(&region, &city)) => {
                Some(Self::region(index, region))
            }
            Some(_) | None => city.map(|(city, _)| Self::City(city)),
        }
    }

    fn region(index: &Index, region: City) -> Self {
        let hotels = index.places.in_region(region.id).collect();
        Self::Area(region, hotels)
    }

    fn around(index: &Index, circle: Circle) -> Self {
        let (latitude, longitude) = circle.centre();
        let (hotels, count) = index.places.positions.within((latitude, longitude), circle.metres.into());
        let nearest = hotels.first().map(|number| index.numbered(*number));
        let name = format!("{latitude}, {longitude}");
        let point = City {
            id: 0,
            kind: PlaceKind::Point,
            name: name.as_str().into(),
            country: "".into(),
            country_name: "".into(),
            population: 0,
            latitude,
            longitude,
            // Without a hotel, the zone in which every date ends last: no stay is refused that can still begin.
            time_zone: nearest
                .map_or_else(|| "Etc/GMT+12".into(), |hotel| hotel.description.time_zone.clone()),
            hotels: count as u32,
            region: "".into(),
            full_name: name.into(),
        };
        Self::Area(point, hotels)
    }

    /// The key of its prepared orders. An area has none.
    pub fn key(&self) -> Option<CityKey> {
        match self {
            Self::City(city) => Some(CityKey::City(city.rank)),
            Self::Town(town) => Some(CityKey::Town(town.id)),
            Self::Area(..) => None,
        }
    }

    /// Whether it is an area with more hotels than a search considers.
    pub fn is_incomplete(&self) -> bool {
        matches!(self, Self::Area(area, numbers) if numbers.len() < area.hotels as usize)
    }

    pub fn time_zone(&self) -> &str {
        match self {
            Self::City(city) => city.time_zone,
            Self::Town(place) | Self::Area(place, _) => &place.time_zone,
        }
    }

    /// Degrees north and east. A region has no centre.
    pub fn centre(&self) -> Option<(f64, f64)> {
        match self {
            Self::City(city) => Some((city.latitude, city.longitude)),
            Self::Town(place) | Self::Area(place, _) => {
                (!place.kind.is_region()).then_some((place.latitude, place.longitude))
            }
        }
    }

    pub fn describe(&self, index: &Index, cities: &Cities) -> City {
        match self {
            Self::City(city) => index.describe(cities, city),
            Self::Town(place) | Self::Area(place, _) => place.clone(),
        }
    }
}

fn unknown(finder: &Finder<'_>, text: &str) -> Refusal {
    let similar = if text.trim().is_empty() { Vec::new() } else { finder.places(text, CANDIDATES) };
    let candidates: Vec<_> = similar
        .iter()
        .map(|similar| CityCandidate {
            id: similar.city.id,
            kind: similar.city.kind,
            full_name: similar.city.full_name.to_string(),
        })
        .collect();
    if candidates.is_empty() { Refusal::NoSuchCity } else { Refusal::UncertainCity { candidates } }
}
