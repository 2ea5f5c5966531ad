//! The maps of search results and of a hotel.

use std::collections::BTreeSet;

use contracts::search::{City, CityName, FindHotels, FoundHotels, HotelMap, MapHotels, MappedHotel, Sort};
use domain::{Hotel, HotelId, Money};

use super::places;
use super::search::SearchForm;
use crate::kit::PageContext;
use crate::kit::dependencies::Site;
use crate::kit::format::money_rounded;
use crate::map::{Drawing, MapCity, MapHotel, draw};

/// All hotels that match a search. `None` if they cannot be read: the list is shown without them.
pub(super) async fn all(context: &PageContext, search: FindHotels) -> Option<HotelMap> {
    context.client().call(&context.anonymous(), MapHotels(search)).await.ok()
}

/// The map of a page of results: prices of the hotels on the page, and dots for the others.
pub(super) fn of_results<'a>(
    context: &PageContext,
    site: &'a Site,
    search: &SearchForm,
    found: &FoundHotels,
    all: &HotelMap,
) -> Drawing<'a> {
    let price = |hotel: &MappedHotel| {
        money_rounded(context.locale, Money { amount: hotel.price, currency: hotel.currency })
    };
    let listed: BTreeSet<HotelId> = found.hotels.iter().map(|hotel| hotel.id).collect();
    let mut hotels: Vec<MapHotel> = all
        .hotels
        .iter()
        .map(|hotel| {
            let label = listed.contains(&hotel.id).then(|| price(hotel));
            on_map(hotel, label, search)
        })
        .collect();
    // Prices find their places before the dots.
    hotels.sort_by_key(|hotel| hotel.label.is_none());
    drawn(context, site, &found.city, &hotels)
}

/// The map of a hotel with its city's centre and the other hotels. `None` if the others cannot be read.
pub(super) async fn of_hotel<'a>(
    context: &PageContext,
    site: &'a Site,
    search: &SearchForm,
    hotel: &Hotel,
    place: &City,
) -> Option<Drawing<'a>> {
    let all = all(context, search.any_hotel(CityName::Id(place.id), Sort::Distance)).await?;
    let own = MapHotel {
        key: hotel.id.to_string(),
        href: "#main".to_owned(),
        name: hotel.name.clone(),
        latitude: hotel.latitude,
        longitude: hotel.longitude,
        label: Some(shortened(&hotel.name)),
    };
    let others = all.hotels.iter().filter(|other| other.id != hotel.id);
    let hotels: Vec<_> =
        std::iter::once(own).chain(others.map(|other| on_map(other, None, search))).collect();
    Some(drawn(context, site, place, &hotels))
}

fn on_map(hotel: &MappedHotel, label: Option<String>, search: &SearchForm) -> MapHotel {
    MapHotel {
        key: hotel.id.to_string(),
        href: format!("/hotels/{}?{}", hotel.id, search.query()),
        name: hotel.name.to_string(),
        latitude: hotel.latitude,
        longitude: hotel.longitude,
        label,
    }
}

fn drawn<'a>(context: &PageContext, site: &'a Site, city: &City, hotels: &[MapHotel]) -> Drawing<'a> {
    let latitude = city.latitude;
    let longitude = city.longitude;
    let city = MapCity { id: city.id, name: places::city(context.locale, city), latitude, longitude };
    draw(context.locale, &city, hotels, site.dependencies.map_tiles.as_ref())
}

/// A name that fits on a narrow map.
fn shortened(name: &str) -> String {
    const CHARS_MAX: usize = 30;
    match name.char_indices().nth(CHARS_MAX) {
        Some((end, _)) => format!("{}…", name[..end].trim_end()),
        None => name.to_owned(),
    }
}
