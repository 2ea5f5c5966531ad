//! The invariants of search.

use domain::HotelId;
use group::View;

use crate::index::{Index, IndexedHotel};
use crate::places::{CityKey, Listing};
use crate::state::{AS_OF, HOTELS, NIGHTS, PHOTO_FILES, PHOTOS};
use gazetteer::Cities;

/// Hotels that are compared with the store in one part of [`index_violations`].
const HOTELS_PER_PART: usize = 8;
/// Cities whose orders are checked in one part of [`index_violations`].
const CITIES_PER_PART: usize = 32;

/// Checks the store.
pub(crate) fn violations(view: &View<'_>, is_known: impl Fn(HotelId) -> bool) -> Vec<String> {
    // The index may be newer than `view`. Hotels are never removed from it.
    let missing = view.all(&HOTELS).map(|(id, _)| id).filter(|id| !is_known(*id));
    let mut violations: Vec<String> =
        missing.map(|id| format!("{id} is in the store and not in the index")).collect();
    violations.extend(nights_are_stored_once_and_in_order(view));
    violations.extend(each_photo_has_its_files(view));
    violations
}

/// Checks a part of the index against the latest state of the store. `None` if there is no such part.
pub(crate) fn index_violations(
    view: &View<'_>,
    index: &Index,
    cities: &Cities,
    part: usize,
) -> Option<Vec<String>> {
    let hotels: Vec<_> =
        index.numbers_of_hotels().skip(part * HOTELS_PER_PART).take(HOTELS_PER_PART).collect();
    let keys: Vec<CityKey> =
        index.cities().map(|(key, _)| key).skip(part * CITIES_PER_PART).take(CITIES_PER_PART).collect();
    if part > 0 && hotels.is_empty() && keys.is_empty() {
        return None;
    }
    let mut violations: Vec<String> = hotels
        .iter()
        .flat_map(|(hotel, number)| the_index_matches_the_store(view, index, cities, hotel, *number))
        .collect();
    if part == 0 {
        let stored = view.get(&AS_OF, &0).unwrap_or_default();
        if stored != index.as_of {
            violations.push(format!("the index reflects {:?}, the store {stored:?}", index.as_of));
        }
    }
    violations.extend(every_active_hotel_is_in_each_order_of_its_city_once(index, &keys));
    Some(violations)
}

/// A new index from the store contains the hotel with the same data.
fn the_index_matches_the_store(
    view: &View<'_>,
    index: &Index,
    cities: &Cities,
    hotel: &IndexedHotel,
    number: u32,
) -> Option<String> {
    if hotel.active && index.city(hotel.city).is_none() {
        return Some(format!("the city of {} has no hotels", hotel.id));
    }
    let Some(stored) = view.get(&HOTELS, &hotel.id) else {
        return Some(format!("{} is in the index and not in the store", hotel.id));
    };
    let mut fresh = Index::default();
    fresh.add_stored(view, cities, hotel.id, &stored);
    // The bits of amenities and the numbers of zones depend on the order in which they were added; the names are compared.
    let comparable = |hotel: &IndexedHotel| IndexedHotel { amenity_bits: 0, zone: 0, ..hotel.clone() };
    let mut expected = comparable(fresh.numbered(0));
    // A town depends on its other hotels too.
    let namesakes = fresh.places.listing(0).and_then(Listing::namesakes);
    let mut towns = namesakes.into_iter().flat_map(|namesakes| index.places.towns_of(namesakes));
    if let Some(town) = towns.find(|town| town.hotels.contains(&number)) {
        expected.move_to(town.location());
    }
    if expected != comparable(hotel) || fresh.places.listing(0) != index.places.listing(number) {
        return Some(format!("the index and the store differ in {}", hotel.id));
    }
    index.places.violation(cities, number)
}

/// Every active hotel of these cities is in its city's orders, once in each, and no other hotel is.
fn every_active_hotel_is_in_each_order_of_its_city_once(index: &Index, keys: &[CityKey]) -> Vec<String> {
    if keys.is_empty() {
        return Vec::new();
    }
    let cities = index.active_by_city(|city| keys.binary_search(&city).is_ok());
    let mut violations = Vec::new();
    for key in keys {
        match (cities.get(key), index.city(*key)) {
            (Some(hotels), Some(city)) => violations.extend(city.violations(hotels)),
            (None, _) | (_, None) => violations.push(format!("city {key:?} has orders and no hotels")),
        }
    }
    violations
}

/// The days of each row are in ascending order.
fn nights_are_stored_once_and_in_order(view: &View<'_>) -> Vec<String> {
    let rows = view.all(&NIGHTS);
    rows.filter(|(_, nights)| !nights.is_sorted_by(|one, next| one.day < next.day))
        .map(|((hotel, room_type, row), _)| format!("row {row} of {room_type} of {hotel} is not in order"))
        .collect()
}

/// Every listed width of a photo has a file.
fn each_photo_has_its_files(view: &View<'_>) -> Vec<String> {
    let photos =
        view.all(&PHOTOS).flat_map(|(hotel, photos)| photos.into_iter().map(move |photo| (hotel, photo)));
    let files = photos
        .flat_map(|(hotel, photo)| photo.widths.into_iter().map(move |width| (hotel, (photo.id, width))));
    files
        .filter(|(_, file)| !view.has(&PHOTO_FILES, file))
        .map(|(hotel, (photo, width))| format!("{photo} of {hotel} has no file of {width} pixels"))
        .collect()
}
