//! The page of search results. Its URL contains the whole search.

mod cards;
mod filters;

use contracts::search::{self, CityName, CountHotels, FindHotels, FoundHotels, Position, Sort};
use group::Failure;
use poem::{Response, handler};
use serde::Serialize;

use self::cards::{Card, card};
use self::filters::{Filters, sort_name};
use super::destinations::{self, Link};
use super::places;
use super::search::SearchForm;
use crate::kit::{Fields, PageContext, PageError, escape, format, parameter, template, text};
use crate::parts::amenities::AMENITIES;
use crate::parts::picture::{self, Picture};

/// Hotels on a page.
const PAGE: u8 = 20;

/// Hotels whose reason is read for a search without results.
const REASONS_MAX: u8 = 5;

const SORTS: [Sort; 4] = [Sort::Recommended, Sort::Price, Sort::Rating, Sort::Distance];

/// The number of amenities that are offered as filters.
const AMENITY_FILTERS: usize = 10;

#[derive(Serialize)]
struct ResultsPage<'a> {
    search: &'a SearchForm,
    filters: &'a Filters,
    links: &'a Links,
    cards: Vec<Card>,
    /// In place of cards: hotels of the place, each with the reason why it has no offer.
    reasons: Vec<(Link, Option<String>)>,
    count: Option<u32>,
    also: Vec<Link>,
    /// Their names are those in URLs.
    sorts: Vec<Link>,
    sort: String,
    active_filters: usize,
    amenities: Vec<&'static str>,
    currency: Option<String>,
    /// The name of the place that was found, and whether it has any hotels.
    city: Option<String>,
    has_hotels: bool,
    picture: Picture,
    as_of: Option<String>,
}

template!(ResultsPage<'_>, "site/results.html");

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let locale = context.locale;
    let mut search = SearchForm::from_fields(&fields, context.now, locale);
    let mut filters = fields.read::<Filters>().0;
    let city_text = search.place.clone();
    if let Ok(hotel) = city_text.parse() {
        return Ok(context.redirect(&destinations::hotel_href(hotel, &search)));
    }
    let place = destinations::place(&city_text, &fields);
    if city_text.is_empty() {
        search.errors.insert("city", text!(locale, "results-where"));
    }
    if filters.has_prices() && filters.currency.is_none() && search.is_valid() {
        let any = any_hotels(&context, &search, &place, 1).await;
        filters.currency = any.and_then(|any| Some(any.hotels.first().or(any.nearby.first())?.currency));
    }
    // Without its prices the filter shows more hotels rather than none, and the error.
    let (prices, price_error) = match filters.prices(context.locale) {
        Ok(prices) => (prices, None),
        Err(why) => ((None, None), Some(why)),
    };
    let radius = destinations::radius(&place);
    let base =
        format!("/search?city={}&{}{}", escape(&city_text), search.query(), parameter("radius_km", &radius));
    let filtered = format!("{base}{}", filters.query(filters.sort));
    // A cursor of another search is ignored: the first page is shown.
    let hash = protocol::codec::hash128(&[b"results", filtered.as_bytes()]).to_string();
    let cursor: Option<(String, Position)> = context.unseal(&fields, "cursor");
    let after = cursor.filter(|(of, _)| *of == hash).map(|(_, position)| position);
    let mut results = None;
    let mut count = None;
    let mut is_unknown = false;
    if search.is_valid() {
        let query = FindHotels {
            stay: search.stay,
            price_min: prices.0,
            price_max: prices.1,
            stars: filters.stars.clone(),
            amenities: filters.amenities.clone(),
            limit: PAGE,
            after,
            languages: context.languages.clone(),
            free_cancellation: filters.free_cancellation,
            ..search.any_hotel(place.clone(), filters.sort)
        };
        let call = context.anonymous();
        let find = context.client().call(&call, query.clone());
        let (hotels, counted) = futures::join!(find, context.client().call(&call, CountHotels(query)));
        count = counted.ok();
        match hotels {
            Ok(mut hotels) => {
                hotels.hotels.append(&mut hotels.nearby);
                results = Some(hotels);
            }
            Err(Failure::Refused(search::Refusal::StayInThePast { today })) => {
                let today = format::day(locale, today);
                search.errors.insert("dates", text!(locale, "results-past", today = today));
            }
            Err(Failure::Refused(search::Refusal::UncertainCity { .. } | search::Refusal::NoSuchCity)) => {
                is_unknown = true;
            }
            Err(Failure::Refused(search::Refusal::Party(_))) => {
                search.errors.insert("guests", text!(locale, "search-guests-below-rooms"));
            }
            Err(failure) => return Err(failure.into()),
        }
    }
    let chosen = match &results {
        Some(results) => Some(results.city.clone()),
        None => destinations::of_id(&context, &place).await,
    };
    if let Some(chosen) = &chosen {
        (search.place, search.place_id) =
            (places::full_name(locale, chosen), destinations::parameter(chosen));
    }
    // If `search` is unavailable, the page is shown without other destinations.
    let listed = match place {
        CityName::Name(_) if results.is_some() || is_unknown => {
            destinations::suggest(&context, &city_text).await.unwrap_or_default()
        }
        _ => Vec::new(),
    };
    let is_uncertain = is_unknown && !listed.is_empty();
    if let Some(hotel) = destinations::only_hotel(&listed).filter(|_| is_unknown) {
        return Ok(context.redirect(&destinations::hotel_href(hotel, &search)));
    } else if is_uncertain {
        search.errors.insert("city", text!(locale, "results-uncertain", place = &city_text));
    } else if is_unknown {
        search.errors.insert("city", text!(locale, "results-unknown", place = &city_text));
    }
    let matched = match &results {
        Some(results) if results.city.hotels == 0 && !results.hotels.is_empty() => {
            Some(text!(locale, "place-nearest"))
        }
        Some(results) if results.is_incomplete => Some(text!(locale, "place-too-large")),
        Some(results) => destinations::matched(locale, &listed, &results.city),
        None => None,
    };
    let also = destinations::runners_up(locale, &listed, chosen.as_ref(), &search);
    let is_first = after.is_none();
    let seal = &context.site.dependencies.sessions;
    let next = results.as_ref().and_then(|results| results.next);
    let next = next.map(|position| format!("{filtered}&cursor={}", seal.seal(&(hash, position), None)));
    let links = Links { base, filtered, radius, is_first, next, price_error, matched, is_uncertain };
    show(&mut context, &search, &filters, &place, (results, count), also, links).await
}

#[derive(Serialize)]
struct Links {
    /// With city, dates, guests and rooms.
    base: String,
    /// With the filters and sort order, too.
    filtered: String,
    /// Of a search around a point; otherwise empty.
    radius: String,
    is_first: bool,
    next: Option<String>,
    price_error: Option<String>,
    /// `Monaco di Baviera → Munich`, if another name of the city was typed; or that the hotels are only the nearest ones.
    matched: Option<String>,
    /// Whether the text only resembles names of cities.
    is_uncertain: bool,
}

async fn show(
    context: &mut PageContext,
    search: &SearchForm,
    filters: &Filters,
    place: &CityName,
    (results, count): (Option<FoundHotels>, Option<u32>),
    also: Vec<Link>,
    links: Links,
) -> Result<Response, PageError> {
    let locale = context.locale;
    let city = results.as_ref().map(|results| &results.city);
    let hotels = results.as_ref().map_or(&[][..], |results| &results.hotels);
    // Without results, the prices stay in the currency in which they were entered.
    let currency =
        filters.currency.filter(|_| filters.has_prices()).or(hotels.first().map(|hotel| hotel.currency));
    let heading = match city {
        Some(city) => destinations::heading(locale, city, !hotels.is_empty()),
        None => text!(locale, "find-hotel"),
    };
    let cards = hotels.iter().filter_map(|hotel| Some(card(context, search, city?, hotel))).collect();
    let sort = |sort| Link { name: sort_name(sort), href: format!("{}{}", links.base, filters.query(sort)) };
    let mut reasons = Vec::new();
    if let Some(stay) = search.stay.filter(|_| city.is_some() && hotels.is_empty() && filters.active() == 0) {
        for hotel in any_hotels(context, search, place, REASONS_MAX).await.map_or_default(|any| any.hotels) {
            let offers = context.client().call(&context.anonymous(), search.offers(hotel.id, stay)).await;
            let reason = offers.unwrap_or_default().unavailable.map(|why| wording::for_guests(locale, &why));
            let href = destinations::hotel_href(hotel.id, search);
            reasons.push((Link { name: hotel.name.to_string(), href }, reason));
        }
    }
    let view = ResultsPage {
        search,
        filters,
        links: &links,
        cards,
        reasons,
        count,
        also,
        sorts: SORTS.map(sort).into(),
        sort: sort_name(filters.sort),
        active_filters: filters.active(),
        amenities: AMENITIES[..AMENITY_FILTERS].iter().map(|(key, _)| *key).collect(),
        currency: currency.map(|currency| currency.to_string()),
        city: city.map(|city| places::city(locale, city)),
        has_hotels: city.is_some_and(|city| city.hotels > 0),
        picture: city.map_or_else(
            || picture::of_city(1, 47.0, 8_000),
            |city| picture::of_city(city.id, city.latitude, city.population),
        ),
        as_of: results
            .as_ref()
            .filter(|_| !hotels.is_empty())
            .map(|results| format::instant(locale, results.as_of, &results.city.time_zone)),
    };
    context.show(&heading, &view)
}

/// The first hotels of a place, whatever the dates and the party. Those in its usual currency come first.
async fn any_hotels(
    context: &PageContext,
    search: &SearchForm,
    place: &CityName,
    limit: u8,
) -> Option<FoundHotels> {
    let any = search.any_hotel(place.clone(), Sort::Price);
    let languages = context.languages.clone();
    let cheapest = FindHotels { guests: 1, rooms: 1, children: Vec::new(), languages, limit, ..any };
    context.client().call(&context.anonymous(), cheapest).await.ok()
}
