//! The fixed parts of hotels and cities in responses, as JSON. A list of hotels is copied from these texts; only prices and
//! availability are written for each request. The types of the REST API write them, so that they agree with its document.

use std::sync::Arc;

use contracts::search::{self, CityName};
use domain::{Currency, Hotel, RatePlan, RoomType};
use serde::Serialize;

use crate::places::Location;
use crate::rest::{CheapestOffer, City, HotelItem, kilometres, rating};

/// A hotel up to its first price.
pub(super) fn hotel(profile: &Hotel, place: &Location, distance_metres: u32) -> Arc<str> {
    let item = HotelItem {
        id: profile.id.to_string(),
        name: profile.name.clone(),
        stars: profile.stars,
        rating: rating(profile.rating_tenths),
        city: place.name.to_string(),
        city_id: format!("{}{}", CityName::PREFIX, place.id),
        country: profile.country.clone(),
        address: profile.address.clone(),
        distance_km: kilometres(distance_metres),
        latitude: profile.latitude,
        longitude: profile.longitude,
        approximate_position: profile.approximate_position,
        time_zone: profile.time_zone.clone(),
        amenities: profile.amenities.clone(),
        photos: profile.photos.clone(),
        demo: profile.demo,
        from_price: api_types::Money::new(0, profile.currency),
        total: None,
        cheapest_offer: None,
    };
    up_to(r#""from_price":"#, &item)
}

/// The text of a hotel in another town.
pub(super) fn with_location(hotel: &str, place: &Location) -> String {
    let hotel = with_value(hotel, ("city", "city_id"), &&*place.name);
    with_value(&hotel, ("city_id", "country"), &format!("{}{}", CityName::PREFIX, place.id))
}

/// The text of a hotel with another distance.
pub(super) fn with_distance(hotel: &str, metres: u32) -> String {
    with_value(hotel, ("distance_km", "latitude"), &kilometres(metres))
}

/// Replaces the value of `member`, which `next` follows.
fn with_value(json: &str, (member, next): (&str, &str), value: &impl Serialize) -> String {
    let find = |name: &str| json.find(&format!(",\"{name}\":")).expect("the member is always written");
    let value = serde_json::to_string(value).expect("values serialise");
    format!("{},\"{member}\":{value}{}", &json[..find(member)], &json[find(next)..])
}

/// An offer up to the number of nights.
pub(super) fn offer(room_type: &RoomType, rate_plan: &RatePlan) -> Arc<str> {
    let offer = CheapestOffer {
        room_type_id: room_type.id.to_string(),
        room_type_name: room_type.name.clone(),
        rate_plan_id: rate_plan.id.to_string(),
        rate_plan_name: rate_plan.name.clone(),
        meal_plan: rate_plan.meal_plan.map(Into::into),
        night_count: 0,
        nightly_total: api_types::Money::new(0, Currency::EUR),
        rooms_left: 0,
        free_cancellation_until: None,
        taxes_at_hotel: None,
        other_rooms: None,
    };
    up_to(r#""night_count":"#, &offer)
}

/// A city up to the number of its hotels.
pub(super) fn city(city: search::City) -> Arc<str> {
    up_to(r#""hotel_count":"#, &City::from(city))
}

/// The JSON of `value` up to the value of its last member of a name. Quotes in strings are escaped, so that no text contains
/// `member`.
fn up_to(member: &str, value: &impl Serialize) -> Arc<str> {
    let mut json = serde_json::to_string(value).expect("values serialise");
    let at = json.rfind(member).expect("the member is always written");
    json.truncate(at + member.len());
    json.into()
}
