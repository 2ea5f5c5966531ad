//! The home page: the only hotel, a list of a few, or the search form with popular cities.

use contracts::search::{FEW_HOTELS_MAX, HotelDetails, ListFewHotels, ListTopCities};
use poem::{Response, handler};
use serde::Serialize;

use super::search::SearchForm;
use super::{destinations, hotel, lookup, places};
use crate::kit::{Fields, PageContext, PageError, escape, template, text};
use crate::parts::picture::{self, Picture};

/// Popular cities on the home page.
const CITIES: u8 = 8;

#[derive(Serialize)]
struct HomePage {
    search: SearchForm,
    hotels: Vec<Card>,
    cities: Vec<Card>,
    meta_description: String,
}

template!(HomePage, "site/home.html");

/// A hotel or a city.
#[derive(Serialize)]
struct Card {
    name: String,
    place: String,
    /// Of stars, or of hotels.
    number: u32,
    href: String,
    picture: Picture,
}

#[handler]
pub(super) async fn home(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let request = ListFewHotels { limit: FEW_HOTELS_MAX };
    // If `search` is unavailable, the page is shown without hotels and cities.
    let few = context.client().call(&context.anonymous(), request).await.ok();
    few.iter().for_each(|hotels| context.site.brand.set(hotels));
    let cities = match few.as_deref() {
        Some([only]) => {
            let only = lookup::view_of(&context, only.clone());
            return hotel::page(context, only, fields).await;
        }
        Some([]) => {
            context.find(&context.anonymous(), ListTopCities { limit: CITIES }).await.unwrap_or_default()
        }
        Some(_) | None => Vec::new(),
    };
    let zones = few.iter().flatten().map(|details| &*details.profile.time_zone);
    let search = SearchForm::from_fields(&fields, context.now, context.locale).for_zones(zones, context.now);
    let hotels: Vec<_> = few.into_iter().flatten().map(|hotel| card(&context, hotel, &search)).collect();
    let query = search.query();
    let locale = context.locale;
    let cities = cities.iter().map(|city| Card {
        name: places::city(locale, city),
        place: places::country(locale, city),
        number: city.hotels,
        href: format!("/search?city={}&{query}", escape(&city.full_name)),
        picture: picture::of_city(city.id, city.latitude, city.population),
    });
    let view = HomePage {
        search,
        hotels,
        cities: cities.collect(),
        meta_description: text!(locale, "home-description"),
    };
    context.show(&text!(locale, "home-title"), &view)
}

fn card(context: &PageContext, details: HotelDetails, search: &SearchForm) -> Card {
    let hotel = lookup::view_of(context, details);
    Card {
        place: context.locale.language.join([hotel.city.as_str(), hotel.country.as_str()]),
        number: hotel.profile.stars.into(),
        href: destinations::hotel_href(hotel.profile.id, search),
        picture: hotel.picture(context.now, false),
        name: hotel.profile.name.clone(),
    }
}
