//! Where a hotel is: the city that it names, and its position.

use super::cities::Cities;
use super::normalize::normalize;
use super::records::{self, CityRecord, Rank, metres_between};

/// How far from the centre of its city a hotel can be: airports and suburbs of large cities are this far out.
const CITY_METRES_MAX: f64 = 50_000.0;

/// The same for a hotel to which no other city is nearer.
const REMOTE_METRES_MAX: f64 = 500_000.0;

/// The name of a town without the region that may follow it: `Vail, Colorado`, `Tobermory (Scotland)`.
pub fn town_name(written: &str) -> &str {
    let name = written.split([',', '(', '،', '、', '，', '（']).next().unwrap_or_default().trim();
    if name.contains(char::is_alphanumeric) { name } else { written }
}

impl Cities {
    /// The city of a hotel: the most populous city with that name in the country within 50 km (a borough may share the name of
    /// its city), or a farther one if no other city is nearer. `None` if the hotel is in a town that the gazetteer lacks.
    pub fn of_hotel(&self, city: &str, country: &str, latitude: f64, longitude: f64) -> Option<CityRecord> {
        let here = (latitude, longitude);
        let named = self.of_country(city, country);
        if let Some(near) = named.iter().find(|record| distance(here, record) <= CITY_METRES_MAX) {
            return Some(*near);
        }
        named.iter().find(|record| distance(here, record) <= REMOTE_METRES_MAX)?;
        let (nearest, _) = nearest_where(here, |_| true)?;
        named.into_iter().find(|record| record.rank == nearest.rank)
    }

    /// The nearest city of a country, and its distance in metres.
    pub fn nearest_in(&self, country: &str, position: (f64, f64)) -> Option<(CityRecord, f64)> {
        nearest_where(position, |rank| records::country(rank) == country.as_bytes())
    }

    /// Whether a text is a usual name of a city: the English or a local one.
    pub fn is_usual_name(&self, city: &CityRecord, name: &str) -> bool {
        self.main.named(&normalize(name)).contains(&city.rank.0)
    }

    /// The cities with a name in a country, most populous first. The name may be followed by the region or the country.
    pub fn of_country(&self, name: &str, country: &str) -> Vec<CityRecord> {
        let own = |name: &str| -> Vec<CityRecord> {
            self.named(name).into_iter().filter(|record| record.country == country).collect()
        };
        let named = own(name);
        if named.is_empty() && town_name(name) != name { own(town_name(name)) } else { named }
    }
}

/// The nearest of some cities, and its distance in metres.
pub(crate) fn nearest_where(here: (f64, f64), admits: impl Fn(Rank) -> bool) -> Option<(CityRecord, f64)> {
    // The cost grows with the radius, and most places have a city nearby.
    let (rank, metres) = [50_000.0, 500_000.0, 21_000_000.0].into_iter().find_map(|metres| {
        let near = records::within(here.0, here.1, metres).filter(|(rank, _)| admits(*rank));
        near.min_by(|a, b| a.1.total_cmp(&b.1))
    })?;
    Some((records::city(rank), metres))
}

pub(crate) fn distance(here: (f64, f64), city: &CityRecord) -> f64 {
    metres_between(here, (city.latitude, city.longitude))
}
