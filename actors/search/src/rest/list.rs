//! The response for a list of hotels. `query::page` writes it, from texts that the index has written with these types.

use std::borrow::Cow;

use edge::Cursor;
use poem_openapi::Object;
use poem_openapi::registry::{MetaSchema, MetaSchemaRef};
use poem_openapi::types::{ParseError, ParseFromJSON, ParseResult, ToJSON, Type};
use serde::Serialize;

use super::{City, Destination};

/// A page of hotels.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct HotelList {
    /// The hotels of this page.
    pub items: Vec<HotelItem>,
    /// The cursor of the next page. Null on the last page.
    pub next_cursor: Next,
    /// The time of the newest change of availability, prices or hotels that this list includes.
    pub as_of: edge::Instant,
    /// The city that was searched. Omitted for a region and for `near`.
    pub searched_city: Option<City>,
    /// The region that was searched, if `city` named one.
    pub searched_region: Option<Destination>,
    /// If the city or the radius has no hotels at all: the nearest ones that match, up to 500 km away. Otherwise omitted.
    pub nearby: Option<Vec<HotelItem>>,
    /// The number of hotels on all pages. Omitted if the request has no `count=true`.
    pub count: Option<u32>,
    /// `true` if the region or the radius has more hotels than one search considers: search a smaller area. Otherwise omitted.
    pub incomplete: Option<bool>,
}

/// A hotel in a list. If the request has dates, it includes the cheapest offer.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson, Serialize)]
#[oai(skip_serializing_if_is_none)]
pub struct HotelItem {
    /// The id.
    pub id: String,
    /// The name.
    pub name: String,
    /// The number of stars, from 0 (unrated) to 5.
    pub stars: u8,
    /// The guests' rating, from 0.1 to 10. Omitted if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rating: Option<f64>,
    /// The name of the city.
    pub city: String,
    /// The id of the city.
    pub city_id: String,
    /// The country code (ISO 3166-1 alpha-2).
    pub country: String,
    /// The street and number.
    pub address: String,
    /// The distance from the centre of its city, in kilometres. With `near` and in `nearby`, from the place that was searched.
    pub distance_km: f64,
    /// The latitude, in degrees north.
    pub latitude: f64,
    /// The longitude, in degrees east.
    pub longitude: f64,
    /// Whether the coordinates and the distance are only those of a town nearby. If so, show neither a pin nor a distance.
    pub approximate_position: bool,
    /// The time zone (IANA name).
    pub time_zone: String,
    /// The amenities, such as `wifi`, in alphabetical order.
    pub amenities: Vec<String>,
    /// The photos: paths on this server, and URLs of other servers. In place of its width, a path can have another one.
    pub photos: Vec<String>,
    /// Whether this is a fictional hotel for demonstrations.
    pub demo: bool,
    /// The lowest price of a night for the requested rooms in the cheapest season, including mandatory taxes.
    pub from_price: api_types::Money,
    /// The total of the cheapest offer, including mandatory taxes. Omitted if the request has no dates.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<api_types::Money>,
    /// The cheapest offer. Omitted if the request has no dates.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cheapest_offer: Option<CheapestOffer>,
}

/// The cheapest offer of a hotel.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson, Serialize)]
#[oai(skip_serializing_if_is_none)]
pub struct CheapestOffer {
    /// The id of the room type.
    pub room_type_id: String,
    /// The name of the room type.
    pub room_type_name: String,
    /// The id of the rate plan.
    pub rate_plan_id: String,
    /// The name of the rate plan.
    pub rate_plan_name: String,
    /// The meals in the price. Omitted if the hotel does not state them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub meal_plan: Option<api_types::MealPlan>,
    /// The number of nights.
    pub night_count: u32,
    /// The price of all nights and rooms, without the taxes that are not included in the prices of nights.
    pub nightly_total: api_types::Money,
    /// The number of rooms of this type that are available on every night.
    pub rooms_left: u32,
    /// The end of free cancellation. Omitted if cancellation is not free.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub free_cancellation_until: Option<edge::Instant>,
    /// The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub taxes_at_hotel: Option<Vec<api_types::TaxAtHotel>>,
    /// If a combination of different rooms is cheapest: the rooms after the first, which the room type, the rate plan and the meals
    /// above describe. Combinations are searched for up to 4 rooms and 10 guests. Omitted for equal rooms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_rooms: Option<Vec<OtherRoom>>,
}

/// A room of a combination.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson, Serialize)]
pub struct OtherRoom {
    /// The id of the room type.
    pub room_type_id: String,
    /// The name of the room type.
    pub room_type_name: String,
    /// The id of the rate plan.
    pub rate_plan_id: String,
    /// The name of the rate plan.
    pub rate_plan_name: String,
}

/// The rating in points. `None` if there is none.
pub(crate) fn rating(tenths: u8) -> Option<f64> {
    (tenths > 0).then(|| f64::from(tenths) / 10.0)
}

/// Kilometres, rounded to ten metres.
pub(crate) fn kilometres(metres: u32) -> f64 {
    f64::from(metres.saturating_add(5) / 10) / 100.0
}

/// The `next_cursor` of a page: a string or null, as in the other lists.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Next(Option<Cursor>);

impl Type for Next {
    const IS_REQUIRED: bool = true;
    edge::own_raw_value!();

    fn name() -> Cow<'static, str> {
        "next_cursor".into()
    }

    fn schema_ref() -> MetaSchemaRef {
        MetaSchemaRef::Inline(Box::new(MetaSchema { nullable: true, ..MetaSchema::new("string") }))
    }
}

impl ParseFromJSON for Next {
    fn parse_from_json(value: Option<serde_json::Value>) -> ParseResult<Self> {
        Option::<Cursor>::parse_from_json(value).map(Self).map_err(|_| ParseError::custom("not a cursor"))
    }
}

impl ToJSON for Next {
    fn to_json(&self) -> Option<serde_json::Value> {
        Some(self.0.as_ref().map_or(serde_json::Value::Null, |cursor| cursor.to_string().into()))
    }
}
