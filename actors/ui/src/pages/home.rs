//! The home page with the search form and popular cities.

use contracts::search::ListTopCities;
use poem::{Response, handler};
use serde_json::json;

use super::search::{SearchForm, escape};
use super::{lookup, places};
use crate::context::{Fields, PageContext};
use crate::error::PageError;
use crate::picture;
use crate::text::text;

/// Popular cities on the home page.
const CITIES: u8 = 8;

#[handler]
pub(super) async fn home(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let search = SearchForm::of(&fields, context.now, context.locale);
    // If `search` is unavailable, the page is shown without cities.
    let cities = lookup::cities(&context, ListTopCities { limit: CITIES }).await.unwrap_or_default();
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
    let view = json!({ "search": search, "cities": cities, "meta_description": description });
    context.page("home.html", &title, view)
}
