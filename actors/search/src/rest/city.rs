//! The response for a city.

use contracts::search;
use poem_openapi::{Enum, Object};
use serde::Serialize;

/// A city of 15,000 inhabitants or more, or a smaller town that a hotel names. City data: GeoNames (CC BY 4.0).
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson, Serialize)]
pub struct City {
    /// The id: `cty_` and a number. For a city it is the GeoNames id.
    pub id: String,
    /// The name.
    pub name: String,
    /// The country code (ISO 3166-1 alpha-2).
    pub country: String,
    /// The English name of the country.
    pub country_name: String,
    /// The English name of the region, such as `Texas`. Omitted if it is not known.
    #[oai(skip_serializing_if_is_none)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// A name that selects this city and no other, such as `Paris, Texas, United States`.
    pub full_name: String,
    /// The number of inhabitants; 0 for a town that only hotels name.
    pub population: u32,
    /// The latitude of the centre, in degrees north. The centre of a town that only hotels name is the middle of its hotels.
    pub latitude: f64,
    /// The longitude of the centre, in degrees east.
    pub longitude: f64,
    /// The time zone (IANA name).
    pub time_zone: String,
    /// The number of hotels that can be booked in this city.
    pub hotel_count: u32,
}

impl From<search::City> for City {
    fn from(city: search::City) -> Self {
        Self {
            id: city.api_id(),
            name: (*city.name).to_owned(),
            country: (*city.country).to_owned(),
            country_name: (*city.country_name).to_owned(),
            region: Some((*city.region).to_owned()).filter(|region| !region.is_empty()),
            full_name: (*city.full_name).to_owned(),
            population: city.population,
            latitude: city.latitude,
            longitude: city.longitude,
            time_zone: (*city.time_zone).to_owned(),
            hotel_count: city.hotels,
        }
    }
}

/// How a city matches a text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "search::CityMatchKind")]
pub enum CityMatchKind {
    /// The text is a name of the city.
    Name,
    /// A name of the city begins with the text.
    Prefix,
    /// A later word of a name begins with the text.
    Word,
    /// The text is the code of an airport, or an abbreviation.
    Code,
    /// The text is the name of a region or a country that contains the city, or its beginning.
    Area,
    /// The text resembles a name of the city.
    Spelling,
}

/// A city that matches a text.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson)]
pub struct CityMatch {
    /// The city.
    #[oai(flatten)]
    pub city: City,
    /// The name that matched, as it is written in its language, such as `Monaco di Baviera`.
    pub matched_name: String,
    /// How the city matches.
    pub matched_by: CityMatchKind,
}

impl From<search::CityMatch> for CityMatch {
    fn from(matched: search::CityMatch) -> Self {
        let matched_by = matched.kind.into();
        Self { city: City::from(matched.city), matched_name: (*matched.name).to_owned(), matched_by }
    }
}
