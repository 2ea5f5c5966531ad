//! The home page: the only hotel, a list of a few, or the search form with popular cities.

use contracts::search::{FEW_HOTELS_MAX, HotelDetails, ListFewHotels, ListTopCities};
use poem::{Response, handler};
use serde_json::json;

use super::search::{SearchForm, escape};
use super::{hotel, lookup, places};
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::picture;

/// Popular cities on the home page.
const CITIES: u8 = 8;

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
        Some([]) => lookup::cities(&context, ListTopCities { limit: CITIES }).await.unwrap_or_default(),
        Some(_) | None => Vec::new(),
    };
    let search = SearchForm::of(&fields, context.now, context.locale);
    let hotels: Vec<_> = few.into_iter().flatten().map(|hotel| card(&context, hotel, &search)).collect();
    let (query, locale) = (search.query(), context.locale);
    let cities: Vec<_> = cities
        .iter()
        .map(|city| {
            json!({
                "name": places::city(locale, city), "country": places::country(locale, city),
                "hotels": text!(locale, "hotels", hotels = city.hotels),
                "href": format!("/search?city={}&{query}", escape(&city.full_name)),
                "picture": picture::of_city(city.id, city.latitude, city.population),
            })
        })
        .collect();
    let title = text!(locale, "home-title");
    let description = text!(locale, "home-description");
    let view =
        json!({ "search": search, "hotels": hotels, "cities": cities, "meta_description": description });
    context.page("site/home.html", &title, view)
}

fn card(context: &PageContext, details: HotelDetails, search: &SearchForm) -> serde_json::Value {
    let hotel = lookup::view_of(context, details);
    json!({
        "name": hotel.profile.name, "stars": hotel.profile.stars, "picture": hotel.picture(context.now, false),
        "where": context.locale.language.join([hotel.city.as_str(), hotel.country.as_str()]),
        "href": format!("/hotels/{}?{}", hotel.profile.id, search.query()),
    })
}
