//! The location of a hotel in the desk's forms: town, postcode, region, country, coordinates and time zone.

use domain::Hotel;
use gazetteer::{Cities, CityRecord, Doubt, Lookup, Whereabouts};
use serde_json::{Value, json};

use crate::kit::{Fields, Locale, text};

/// The fields of the forms.
pub(super) const FIELDS: [&str; 6] = ["city", "postcode", "region", "country", "location", "time_zone"];

/// The location that a form describes. Empty fields are completed from the gazetteer.
#[derive(Debug, PartialEq)]
pub(crate) struct Location {
    pub city: String,
    pub country: &'static str,
    position: (f64, f64),
    time_zone: String,
}

impl Location {
    /// # Errors
    /// The field that is missing or cannot be read, and the key of the message that says why.
    pub fn of(fields: &Fields) -> Result<Self, (&'static str, &'static str)> {
        let (cities, town) = (Cities::new(), fields.get("city"));
        if town.is_empty() {
            return Err(("city", "desk-type-name-of-city"));
        }
        let country = match fields.get("country") {
            "" => None,
            typed => {
                let why = "desk-type-name-or-code";
                Some(cities.country_named(typed).ok_or(("country", why))?.code)
            }
        };
        let position = match fields.get("location") {
            "" => None,
            typed => Some(position(typed).ok_or(("location", "desk-type-two-numbers-such"))?),
        };
        let known = known_city(&cities, town, country, position);
        let why = "desk-type-coordinates-because-place";
        let position =
            position.or(known.map(|city| (city.latitude, city.longitude))).ok_or(("location", why))?;
        // Not taken from the nearest city, which may be across a border: the country decides the currency.
        let why = "desk-type-country-because-place";
        let country = country.or(known.map(|city| city.country)).ok_or(("country", why))?;
        let time_zone = match fields.get("time_zone") {
            "" => {
                let nearest = known.or_else(|| cities.nearest_in(country, position).map(|(city, _)| city));
                nearest.ok_or(("time_zone", "desk-type-time-zone-such"))?.time_zone
            }
            typed => typed,
        };
        // A text that selects a city may be its code, or be followed by its region.
        let city = known.filter(|city| !cities.is_usual_name(city, town)).map_or(town, |city| city.name);
        Ok(Self { city: city.to_owned(), country, position, time_zone: time_zone.to_owned() })
    }

    /// Adds the members of a property to the body of a request.
    pub fn add_to(&self, body: &mut Value, fields: &Fields) {
        (body["city"], body["country"]) = (json!(self.city), json!(self.country));
        (body["latitude"], body["longitude"]) = (json!(self.position.0), json!(self.position.1));
        body["time_zone"] = json!(self.time_zone);
        // An empty text is no value.
        (body["postcode"], body["region"]) = (json!(fields.get("postcode")), json!(fields.get("region")));
    }
}

fn known_city(
    cities: &Cities,
    town: &str,
    country: Option<&str>,
    position: Option<(f64, f64)>,
) -> Option<CityRecord> {
    let selected =
        |text: &str| cities.first(&Lookup { text, languages: &[], hotels: &|_| 0 }).map(|(city, _)| city);
    match (country, position) {
        (None, None) => selected(town),
        (Some(country), None) => {
            selected(&format!("{town}, {country}")).filter(|city| city.country == country)
        }
        // The position decides. A further name of a city nearby may be the hotel's own village.
        (_, Some((latitude, longitude))) => {
            let name = gazetteer::town_name(town);
            let mut named =
                cities.named(name).into_iter().filter(|city| country.is_none_or(|code| code == city.country));
            named.find(|city| {
                cities.is_usual_name(city, name)
                    && cities.of_hotel(name, city.country, latitude, longitude) == Some(*city)
            })
        }
    }
}

/// Latitude and longitude, as maps show them.
fn position(typed: &str) -> Option<(f64, f64)> {
    let (latitude, longitude) =
        typed.split_once(';').or_else(|| typed.split_once(", ")).or_else(|| typed.split_once([',', ' ']))?;
    let degrees = |text: &str, max: f64| {
        text.trim().replace(',', ".").parse().ok().filter(|degrees: &f64| degrees.abs() <= max)
    };
    Some((degrees(latitude, 90.0)?, degrees(longitude, 180.0)?))
}

/// The values of the form for a stored hotel: as typed, otherwise as stored.
pub(super) fn values(hotel: &Hotel, typed: Option<&Fields>) -> Value {
    let stored = [
        hotel.city.clone(),
        hotel.postcode.clone().unwrap_or_default(),
        hotel.region.clone().unwrap_or_default(),
        hotel.country.clone(),
        format!("{}, {}", hotel.latitude, hotel.longitude),
        hotel.time_zone.clone(),
    ];
    let value = |(name, stored): (&str, String)| {
        (name.to_owned(), json!(typed.map_or(&*stored, |typed| typed.get(name))))
    };
    Value::Object(FIELDS.into_iter().zip(stored).map(value).collect())
}

/// The stored values that do not fit the coordinates, as sentences.
pub(super) fn warnings(locale: Locale, hotel: &Hotel) -> Vec<String> {
    let doubts = Cities::new().doubts(&Whereabouts {
        city: &hotel.city,
        country: &hotel.country,
        position: (hotel.latitude, hotel.longitude),
        time_zone: &hotel.time_zone,
    });
    let sentence = |Doubt { field, why }| match field {
        "country" => text!(locale, "desk-country-country-why", country = &hotel.country, why = &why),
        "time_zone" => text!(locale, "desk-time-zone-time-zone", time_zone = &hotel.time_zone, why = &why),
        _ => format!("{}: {why}.", hotel.city),
    };
    doubts.into_iter().map(sentence).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_is_read_as_maps_show_it() {
        for typed in ["45.899, -6.128", "45.899,-6.128", "45.899 -6.128", "45,899; -6,128", "45,899, -6,128"]
        {
            assert_eq!(position(typed), Some((45.899, -6.128)), "{typed}");
        }
        for wrong in ["", "45.899", "north, east", "91, 0", "NaN, 0"] {
            assert_eq!(position(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn empty_fields_are_completed_and_a_town_is_never_replaced() {
        let table = [
            ("Annecy", "", "", Ok("Annecy FR Europe/Paris")),
            ("Springfield, Illinois", "", "", Ok("Springfield US America/Chicago")),
            ("Paris", "USA", "", Ok("Paris US America/Chicago")),
            ("Paris", "", "33.66, -95.55", Ok("Paris US America/Chicago")),
            ("Zermatt", "Schweiz", "46.02, 7.75", Ok("Zermatt CH Europe/Zurich")),
            ("Newcastle", "gb", "54.22, -5.89", Ok("Newcastle GB Europe/London")),
            ("Vail", "", "", Err("location")),
            ("Vail", "", "39.64, -106.37", Err("country")),
            ("Vail", "Colorado", "39.64, -106.37", Err("country")),
            ("", "", "", Err("city")),
        ];
        for (city, country, location, expected) in table {
            let pairs = [("city", city), ("country", country), ("location", location)];
            let found = Location::of(&Fields(
                pairs.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect(),
            ));
            let found = found.map(|found| format!("{} {} {}", found.city, found.country, found.time_zone));
            assert_eq!(found.map_err(|(field, _)| field), expected.map(str::to_owned), "{city}");
        }
    }
}
