//! The amenities that have a label, the message `amenity-NAME`, and an icon.

use crate::kit::form::Choice;
use crate::kit::{Locale, text};

/// With their icons. The most popular come first.
pub(crate) const AMENITIES: [(&str, &str); 24] = [
    ("wifi", "wifi"),
    ("breakfast", "breakfast"),
    ("pool", "pool"),
    ("spa", "spa"),
    ("restaurant", "restaurant"),
    ("parking", "parking"),
    ("air-conditioning", "air"),
    ("family", "people"),
    ("accessible", "accessible"),
    ("pets", "pets"),
    ("garden", "garden"),
    ("bar", "bar"),
    ("gym", "gym"),
    ("airport-shuttle", "bus"),
    ("ev-charging", "bolt"),
    ("bicycles", "bike"),
    ("laundry", "laundry"),
    ("concierge", "bell"),
    ("lift", "lift"),
    ("balcony", "dot"),
    ("bath", "dot"),
    ("kitchenette", "dot"),
    ("desk", "dot"),
    ("tv", "dot"),
];

/// The part of [`AMENITIES`] that a hotel can have, and the amenities of rooms.
pub(crate) const OF_HOTELS: &[(&str, &str)] = AMENITIES.split_at(19).0;
pub(crate) const OF_ROOMS: &[(&str, &str)] = &[
    AMENITIES[0],
    AMENITIES[6],
    AMENITIES[8],
    AMENITIES[19],
    AMENITIES[20],
    AMENITIES[21],
    AMENITIES[22],
    AMENITIES[23],
];

pub(crate) fn choices(locale: Locale, amenities: &[(&str, &str)]) -> Vec<Choice> {
    amenities.iter().map(|(key, _)| Choice::new(key, text!(locale, &format!("amenity-{key}")))).collect()
}
