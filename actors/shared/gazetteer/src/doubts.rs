//! Whether the country, the time zone and the town of a hotel fit its position. The gazetteer has cities and no borders, so a
//! mismatch is a reason for a warning, never for a refusal.

use jiff::Timestamp;
use jiff::tz::TimeZone;

use super::cities::Cities;
use super::location::{distance, nearest_where, town_name};
use super::records::CityRecord;

/// Beyond this distance, the country of the nearest city is no evidence: Easter Island is nearer to Pitcairn than to Chile.
const COUNTRY_METRES_MAX: f64 = 1_500_000.0;

/// Beyond this distance, the time zone of the nearest city is no evidence.
const ZONE_METRES_MAX: f64 = 500_000.0;

/// How far the time of a remote place can be from solar time, in hours.
const SOLAR_HOURS_MAX: f64 = 3.5;

/// A hotel that names a city of this size probably means it, and not a village of the same name.
const WELL_KNOWN_POPULATION_MIN: u32 = 100_000;

/// 15 January and 15 July 2027, in seconds: zones with the same offsets on both days count as equal.
const SEASONS: [i64; 2] = [1_799_971_200, 1_815_609_600];

/// The location that a hotel states.
#[derive(Debug, Clone, Copy)]
pub struct Whereabouts<'a> {
    pub city: &'a str,
    pub country: &'a str,
    /// Degrees north and east.
    pub position: (f64, f64),
    pub time_zone: &'a str,
}

/// A value that is probably wrong.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Doubt {
    /// `city`, `country` or `time_zone`.
    pub field: &'static str,
    /// The reason, in English.
    pub why: String,
}

impl Cities {
    /// The values of a location that do not fit the nearest known cities.
    pub fn doubts(&self, stated: &Whereabouts<'_>) -> Vec<Doubt> {
        let here = stated.position;
        let city = self.of_hotel(stated.city, stated.country, here.0, here.1);
        if city.is_some_and(|city| city.time_zone == stated.time_zone) {
            return Vec::new();
        }
        if city.is_none()
            && let Some(nearest) = self.foreign_neighbour(stated.country, here)
        {
            let exchanged =
                here.1.abs() <= 90.0 && self.foreign_neighbour(stated.country, (here.1, here.0)).is_none();
            let hint = if exchanged { "; latitude and longitude may be swapped" } else { "" };
            let why = format!(
                "does not fit the coordinates: the nearest known city is {}{hint}",
                told(&nearest, here)
            );
            // The other doubts would have the same cause.
            return vec![Doubt { field: "country", why }];
        }
        let town = if city.is_none() { self.doubt_of_town(stated) } else { None };
        town.into_iter().chain(self.doubt_of_zone(stated)).collect()
    }

    /// The nearest city, if all cities of the country are much farther away.
    fn foreign_neighbour(&self, country: &str, here: (f64, f64)) -> Option<CityRecord> {
        let (nearest, metres) =
            nearest_where(here, |_| true).filter(|(_, metres)| *metres <= COUNTRY_METRES_MAX)?;
        let fits = match self.nearest_in(country, here) {
            Some((_, own)) => own <= (3.0 * metres).min(metres + 500_000.0) + 30_000.0,
            // Antarctica and some islands have no city.
            None => metres > 200_000.0,
        };
        (!fits).then_some(nearest)
    }

    fn doubt_of_town(&self, stated: &Whereabouts<'_>) -> Option<Doubt> {
        let namesake = self.of_country(stated.city, stated.country).into_iter().find(|city| {
            city.population >= WELL_KNOWN_POPULATION_MIN && self.is_usual_name(city, town_name(stated.city))
        })?;
        let why = format!(
            "the known city of this name is {}, so the hotel is listed in a separate town",
            told(&namesake, stated.position)
        );
        Some(Doubt { field: "city", why })
    }

    fn doubt_of_zone(&self, stated: &Whereabouts<'_>) -> Option<Doubt> {
        let here = stated.position;
        let own = offsets(stated.time_zone)?;
        let nearest = self.nearest_in(stated.country, here).filter(|(_, metres)| *metres <= ZONE_METRES_MAX);
        let Some((nearest, metres)) = nearest else {
            // Modulo a day, because the date line does not follow a meridian.
            let hours = (f64::from(own[0]) / 3_600.0 - here.1 / 15.0 + 12.0).rem_euclid(24.0) - 12.0;
            let why = format!("is {:.0} hours from the solar time at the coordinates", hours.abs());
            return (hours.abs() > SOLAR_HOURS_MAX).then_some(Doubt { field: "time_zone", why });
        };
        // The border of a zone may lie between the hotel and the nearest city.
        let around = self.within(here.0, here.1, 2.0 * metres + 30_000.0);
        if around.iter().any(|city| city.country == stated.country && offsets(city.time_zone) == Some(own)) {
            return None;
        }
        let why =
            format!("does not fit the coordinates: {}, is in {}", told(&nearest, here), nearest.time_zone);
        Some(Doubt { field: "time_zone", why })
    }
}

/// `Sierre (CH), 35 km away`.
fn told(city: &CityRecord, here: (f64, f64)) -> String {
    format!("{} ({}), {:.0} km away", city.name, city.country, distance(here, city) / 1_000.0)
}

fn offsets(zone: &str) -> Option<[i32; 2]> {
    let zone = TimeZone::get(zone).ok()?;
    Some(SEASONS.map(|at| zone.to_offset(Timestamp::from_second(at).unwrap_or_default()).seconds()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_values_that_do_not_fit_the_position_are_doubted() {
        let table = [
            ("Zermatt", "CH", (46.02, 7.75), "Europe/Zurich", ""),
            // Another name for the same times.
            ("Zermatt", "CH", (46.02, 7.75), "Europe/Berlin", ""),
            ("Zermatt", "CH", (46.02, 7.75), "Europe/London", "time_zone"),
            ("Munich", "DE", (48.14, 11.58), "UTC", "time_zone"),
            ("Zermatt", "AT", (46.02, 7.75), "Europe/Vienna", "country"),
            ("Zermatt", "CH", (7.75, 46.02), "Europe/Zurich", "country"),
            ("Berlin", "DE", (48.14, 11.58), "Europe/Berlin", "city"),
            // The nearest city is across a border.
            ("Ferney-Voltaire", "FR", (46.26, 6.11), "Europe/Paris", ""),
            ("Valença", "PT", (42.03, -8.64), "Europe/Lisbon", ""),
            ("Valença", "PT", (42.03, -8.64), "Europe/Madrid", "time_zone"),
            // Arizona has no daylight saving time.
            ("Sedona", "US", (34.87, -111.76), "America/Phoenix", ""),
            ("Sedona", "US", (34.87, -111.76), "America/Denver", "time_zone"),
            // Remote islands, some beyond the date line.
            ("Hanga Roa", "CL", (-27.15, -109.43), "Pacific/Easter", ""),
            ("Hanga Roa", "CL", (-27.15, -109.43), "America/Santiago", "time_zone"),
            ("Waitangi", "NZ", (-43.95, -176.56), "Pacific/Chatham", ""),
            ("Matei", "FJ", (-16.69, -179.88), "Pacific/Fiji", ""),
        ];
        for (city, country, position, time_zone, expected) in table {
            let doubts = Cities::new().doubts(&Whereabouts { city, country, position, time_zone });
            let fields: Vec<&str> = doubts.iter().map(|doubt| doubt.field).collect();
            assert_eq!(fields.join(" "), expected, "{city} {country} {time_zone}: {doubts:?}");
        }
    }
}
