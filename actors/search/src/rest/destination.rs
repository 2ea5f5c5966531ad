//! Destinations in requests and responses.

use contracts::search::{self, Circle, CityName};
use edge::ApiError;
use poem_openapi::{Enum, Object};
use serde::Serialize;

/// The kind of a destination.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, Serialize)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum DestinationKind {
    /// A city, a town or a village.
    City,
    /// A region, an island or a country.
    Region,
    /// A hotel.
    Hotel,
}

/// A city, a region or a hotel.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson, Serialize)]
#[oai(skip_serializing_if_is_none)]
pub struct Destination {
    /// The kind.
    pub kind: DestinationKind,
    /// The id. Pass that of a city or a region as `city` to `GET /v1/search/hotels`.
    pub id: String,
    /// The name.
    pub name: String,
    /// The name with the place that contains it, such as `Zermatt, Switzerland`.
    pub full_name: String,
    /// The country code (ISO 3166-1 alpha-2).
    pub country: String,
    /// The latitude, in degrees north. Omitted for a region, and for a hotel whose position is approximate.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub latitude: Option<f64>,
    /// The longitude, in degrees east. Omitted for a region, and for a hotel whose position is approximate.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub longitude: Option<f64>,
    /// The number of hotels that can be booked there. Omitted for a hotel.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hotel_count: Option<u32>,
}

impl From<&search::City> for Destination {
    fn from(place: &search::City) -> Self {
        let is_region = place.kind.is_region();
        Self {
            kind: if is_region { DestinationKind::Region } else { DestinationKind::City },
            id: place.api_id(),
            name: place.name.to_string(),
            full_name: place.full_name.to_string(),
            country: place.country.to_string(),
            latitude: (!is_region).then_some(place.latitude),
            longitude: (!is_region).then_some(place.longitude),
            hotel_count: Some(place.hotels),
        }
    }
}

impl From<search::Destination> for Destination {
    fn from(matched: search::Destination) -> Self {
        match matched {
            search::Destination::Place(place) => Self::from(&place.city),
            search::Destination::Hotel(hotel) => Self {
                kind: DestinationKind::Hotel,
                id: hotel.id.to_string(),
                name: hotel.name.to_string(),
                full_name: format!("{}, {}", hotel.name, hotel.city.full_name),
                country: hotel.city.country.to_string(),
                latitude: hotel.position.map(|(north, _)| north),
                longitude: hotel.position.map(|(_, east)| east),
                hotel_count: None,
            },
        }
    }
}

/// The place of a search, from its parameters.
pub(super) fn place(
    city: Option<String>,
    near: Option<String>,
    radius_km: Option<f64>,
) -> Result<CityName, ApiError> {
    match (city, near) {
        (None, None) => Err(ApiError::invalid("/city", "one-of", "required, unless `near` is given")),
        (Some(_), Some(_)) => Err(ApiError::invalid("/near", "not-with", "not together with `city`")),
        (Some(_), None) if radius_km.is_some() => {
            Err(ApiError::invalid("/radius_km", "only-with", "only with `near`"))
        }
        (Some(city), None) => Ok(CityName::parse(city.trim())),
        (None, Some(near)) => Circle::parse(&near, radius_km).map(CityName::Near).ok_or_else(|| {
            ApiError::invalid(
                "/near",
                "wrong-format",
                "a latitude from -90 to 90 and a longitude from -180 to 180, such as 46.02,7.75",
            )
        }),
    }
}
