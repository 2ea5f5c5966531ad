//! Countries, regions and islands as destinations: their names, and the places that they contain.

use std::sync::LazyLock;

use super::areas::{Area, REGIONS, members};
use super::cities::Cities;
use super::countries::{countries, country};
use super::records::{self, CityRecord, metres_between};

/// How far the cities can be whose region counts for a smaller town.
const NEIGHBOUR_METRES_MAX: f64 = 100_000.0;

/// A country, a region of the first level, or an area of `areas.tsv`. It depends on the embedded data: store [`Region::key`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Region(Area);

/// A line of `areas.tsv`.
struct Line {
    name: &'static str,
    cities: Vec<CityRecord>,
    /// The region of the first level, if the line only has further names of it.
    same_as: Option<u16>,
    /// Places within this distance of the cities are in the area.
    metres: f64,
}

static LINES: LazyLock<Vec<Line>> = LazyLock::new(|| {
    let lines = include_str!("../data/areas.tsv").lines();
    let read = |(number, line): (usize, &'static str)| {
        let cities: Vec<CityRecord> = members(number).map(records::city).collect();
        let extent = line.split('\t').nth(2).unwrap_or_default();
        Line {
            name: line.split(['\t', '|']).next().unwrap_or_default(),
            same_as: cities[0].region.filter(|_| extent == "region"),
            metres: extent.parse::<f64>().unwrap_or_default() * 1_000.0,
            cities,
        }
    };
    lines.filter(|line| !line.is_empty() && !line.starts_with('#')).enumerate().map(read).collect()
});

impl Region {
    fn new(area: Area) -> Self {
        match area {
            Area::Other(line) => Self(LINES[line].same_as.map_or(area, Area::Region)),
            Area::Country(_) | Area::Region(_) => Self(area),
        }
    }

    /// All regions.
    pub fn all() -> impl Iterator<Item = Self> {
        let countries = countries().iter().map(|country| Area::Country(country.code));
        let first_level = (0..REGIONS.len() as u16).map(Area::Region);
        let others = (0..LINES.len()).filter(|line| LINES[*line].same_as.is_none()).map(Area::Other);
        countries.chain(first_level).chain(others).map(Self)
    }

    /// The English name.
    pub fn name(self) -> &'static str {
        match self.0 {
            Area::Country(code) => country(code).map_or(code, |country| country.name),
            Area::Region(number) => REGIONS[usize::from(number)].name,
            Area::Other(line) => LINES[line].name,
        }
    }

    /// The code of its country.
    pub fn country(self) -> &'static str {
        match self.0 {
            Area::Country(code) => code,
            Area::Region(number) => REGIONS[usize::from(number)].country,
            Area::Other(line) => LINES[line].cities[0].country,
        }
    }

    /// A text that identifies it within its country, with other embedded data too.
    pub fn key(self) -> &'static str {
        match self.0 {
            Area::Country(_) => "",
            Area::Region(number) => REGIONS[usize::from(number)].code,
            Area::Other(line) => LINES[line].name,
        }
    }

    pub fn is_country(self) -> bool {
        matches!(self.0, Area::Country(_))
    }

    /// Whether it is a region of the first level, such as a state or a canton.
    pub fn is_first_level(self) -> bool {
        matches!(self.0, Area::Region(_))
    }
}

impl Cities {
    /// The regions with exactly this normalized name, each with that name as it is written.
    pub fn regions_named(&self, name: &str) -> Vec<(Region, &'static str)> {
        let mut areas: Vec<Area> =
            self.areas.names.named(name).into_iter().map(|number| self.areas.area(number)).collect();
        // `USA` and `UK`. Other codes of two letters are too ambiguous.
        if areas.is_empty() && (name.len() > 2 || name == "uk") {
            areas.extend(self.areas.qualifying(name).into_iter().filter(|area| Region(*area).is_country()));
        }
        self.with_names(areas, name)
    }

    /// At most `limit` regions of which a name begins with a normalized text, each with that name.
    pub fn regions_beginning(&self, text: &str, limit: usize) -> Vec<(Region, &'static str)> {
        let numbers = self.areas.names.sorted_beginning_with(text);
        self.with_names(numbers.into_iter().take(limit).map(|number| self.areas.area(number)).collect(), text)
    }

    fn with_names(&self, areas: Vec<Area>, text: &str) -> Vec<(Region, &'static str)> {
        let mut regions: Vec<_> =
            areas.into_iter().map(|area| (Region::new(area), self.areas.name(area, text))).collect();
        regions.sort_by_key(|(region, _)| *region);
        regions.dedup_by_key(|(region, _)| *region);
        regions
    }

    /// The regions that a normalized text can mean in an address: `colorado`, `co`, `usa`.
    pub fn regions_in_address(&self, text: &str) -> Vec<Region> {
        self.areas.qualifying(text).into_iter().map(Region::new).collect()
    }

    /// The most important city of a region.
    pub fn main_city(&self, region: Region) -> Option<CityRecord> {
        self.areas.cities(region.0).first().copied().map(records::city)
    }

    /// The regions that contain a place, sorted. They include those in `named`. The gazetteer has no borders: a town that is
    /// not a known `city`, and names no region of the first level, is in that of its two nearest cities if they agree.
    pub fn regions_of(
        &self,
        city: Option<&CityRecord>,
        code: &str,
        position: (f64, f64),
        mut named: Vec<Region>,
    ) -> Vec<Region> {
        let first_level = match city {
            Some(city) => city.region,
            None if named.iter().any(|region| region.is_first_level()) => None,
            None => region_of_neighbours(code, position),
        };
        named.extend(first_level.map(|number| Region(Area::Region(number))));
        named.extend(country(code).map(|country| Region(Area::Country(country.code))));
        let includes = |member: &CityRecord, metres: f64| {
            city.is_some_and(|city| city.rank == member.rank)
                || (metres > 0.0 && metres_between(position, (member.latitude, member.longitude)) <= metres)
        };
        for (number, line) in LINES.iter().enumerate().filter(|(_, line)| line.same_as.is_none()) {
            if line.cities.iter().any(|member| member.country == code && includes(member, line.metres)) {
                named.push(Region(Area::Other(number)));
            }
        }
        named.sort_unstable();
        named.dedup();
        named
    }
}

fn region_of_neighbours(code: &str, (latitude, longitude): (f64, f64)) -> Option<u16> {
    let near = records::within(latitude, longitude, NEIGHBOUR_METRES_MAX);
    let mut near: Vec<_> = near.filter(|(rank, _)| records::country(*rank) == code.as_bytes()).collect();
    near.sort_by(|a, b| a.1.total_cmp(&b.1));
    let mut regions = near.into_iter().take(2).map(|(rank, _)| records::city(rank).region);
    let nearest = regions.next()??;
    regions.all(|next| next == Some(nearest)).then_some(nearest)
}
