//! The destination of a search: suggestions for the field "Where", and what results show about the place that was found.

use contracts::search::{
    Circle, City, CityMatch, CityMatchKind, CityName, Destination, FoundHotel, GetCity, HotelMatch,
    PlaceKind, SuggestDestinations,
};
use domain::HotelId;
use input::Decimal;
use poem::http::header;
use poem::{Response, handler};
use serde::Serialize;

use super::facts::distance;
use super::places;
use super::search::{Place, SearchForm};
use crate::kit::{Fields, Locale, PageContext, PageError, View, template, text};

/// The number of destinations that are suggested for a text, and that are proposed besides the chosen one.
const SUGGESTIONS: u8 = 7;
const RUNNERS_UP: usize = 4;

#[derive(Serialize)]
struct Suggestions {
    options: Vec<Suggestion>,
}

template!(Suggestions, "parts/options.html");

#[derive(Serialize)]
struct Suggestion {
    id: String,
    name: String,
    matched: Option<String>,
    note: String,
}

#[derive(Serialize)]
pub(super) struct Link {
    pub name: String,
    pub href: String,
}

/// Suggestions for a text, as list items.
#[handler]
pub(super) async fn complete(context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let text = fields.one::<Place, String>("q").unwrap_or_default();
    let locale = context.locale;
    let listed = suggest(&context, &text).await?;
    let view = Suggestions { options: listed.iter().map(|one| suggestion(locale, one)).collect() };
    let html = context.site.renderer(locale).render(Suggestions::TEMPLATE, &view)?;
    let response = Response::builder().content_type("text/html; charset=utf-8");
    let response = response.header(header::VARY, "accept-language, cookie");
    Ok(response.header(header::CACHE_CONTROL, "public, max-age=60").body(html))
}

fn suggestion(locale: Locale, destination: &Destination) -> Suggestion {
    let name = label(locale, destination);
    let (id, matched, note) = match destination {
        Destination::Place(place) => {
            let hotels = match place.city.hotels {
                0 => text!(locale, "search-no-hotels"),
                hotels => text!(locale, "hotels", hotels = hotels),
            };
            let is_region = place.city.kind == PlaceKind::Region;
            let note = if is_region { text!(locale, "place-region", hotels = hotels) } else { hotels };
            (place.city.api_id(), matched_name(place, &name).map(Into::into), note)
        }
        Destination::Hotel(hotel) => (hotel.id.to_string(), None, text!(locale, "place-hotel")),
    };
    Suggestion { id, name, matched, note }
}

/// The destinations that a text can mean, the most likely one first.
pub(super) async fn suggest(context: &PageContext, text: &str) -> Result<Vec<Destination>, PageError> {
    if text.is_empty() {
        return Ok(Vec::new());
    }
    let request = SuggestDestinations {
        text: text.to_owned(),
        limit: SUGGESTIONS,
        languages: context.languages.clone(),
    };
    Ok(context.attempt(&context.anonymous(), request).await?.unwrap_or_default())
}

/// A place from a URL or an input field: coordinates, an id, or else a name.
pub(super) fn place(text: &str, fields: &Fields) -> CityName {
    Circle::parse(text, fields.one::<Decimal<0, 40_000>, f64>("radius_km"))
        .map_or_else(|| CityName::parse(text), CityName::Near)
}

/// The place as the value of the parameter `city`. A point has no id.
pub(super) fn parameter(place: &City) -> String {
    if place.kind == PlaceKind::Point { place.name.to_string() } else { place.api_id() }
}

/// The radius of a search around a point in kilometres, as the value of the parameter `radius_km`; otherwise empty.
pub(super) fn radius(place: &CityName) -> String {
    match place {
        CityName::Near(circle) => (f64::from(circle.metres) / 1_000.0).to_string(),
        CityName::Id(_) | CityName::Name(_) | CityName::Region(_) => String::new(),
    }
}

/// The place of an id, for a search that was not run.
pub(super) async fn of_id(context: &PageContext, place: &CityName) -> Option<City> {
    if !matches!(place, CityName::Id(_) | CityName::Region(_)) {
        return None;
    }
    context.find(&context.anonymous(), GetCity { city: place.clone() }).await.ok()?.pop()
}

/// The hotel of which the text is the whole name, if there is exactly one.
pub(super) fn only_hotel(listed: &[Destination]) -> Option<HotelId> {
    let mut exact = listed.iter().filter_map(|destination| match destination {
        Destination::Hotel(HotelMatch { id, is_exact: true, .. }) => Some(*id),
        Destination::Hotel(_) | Destination::Place(_) => None,
    });
    exact.next().filter(|_| exact.next().is_none())
}

pub(super) fn hotel_href(hotel: HotelId, search: &SearchForm) -> String {
    format!("/hotels/{hotel}?{}", search.query())
}

/// `Monaco di Baviera → Munich`, if another name of the chosen place was typed.
pub(super) fn matched(locale: Locale, listed: &[Destination], chosen: &City) -> Option<String> {
    let name = matched_name(of_chosen(listed, chosen)?, &places::full_name(locale, chosen))?;
    Some(text!(locale, "results-matched", name = name, city = places::city(locale, chosen)))
}

/// Links to the other destinations that the text can mean. If a place was chosen, names that only begin with the text are left out.
pub(super) fn runners_up(
    locale: Locale,
    listed: &[Destination],
    chosen: Option<&City>,
    search: &SearchForm,
) -> Vec<Link> {
    let is_other = |destination: &&Destination| match (destination, chosen) {
        (_, None) => true,
        (Destination::Place(place), Some(chosen)) => {
            is_alternative(&place.city, chosen)
                && matches!(place.kind, CityMatchKind::Name | CityMatchKind::Code)
        }
        (Destination::Hotel(hotel), Some(_)) => hotel.is_exact,
    };
    let link = |destination: &Destination| {
        let href = match destination {
            Destination::Place(place) => format!("/search?city={}&{}", place.city.api_id(), search.query()),
            Destination::Hotel(hotel) => hotel_href(hotel.id, search),
        };
        Link { name: label(locale, destination), href }
    };
    let most = if chosen.is_some() { RUNNERS_UP } else { SUGGESTIONS.into() };
    listed.iter().filter(is_other).take(most).map(link).collect()
}

/// Whether a place with the name of the chosen one is worth a link: not the region around it, nor a place with nothing to book.
fn is_alternative(other: &City, chosen: &City) -> bool {
    let is_around =
        other.kind == PlaceKind::Region && other.country == chosen.country && other.name == chosen.region;
    other.id != chosen.id && !is_around && (other.hotels > 0 || chosen.hotels == 0)
}

/// The heading of a list of hotels.
pub(super) fn heading(locale: Locale, place: &City, has_hotels: bool) -> String {
    let city = places::city(locale, place);
    if place.kind == PlaceKind::Point || (place.hotels == 0 && has_hotels) {
        text!(locale, "place-near", city = city)
    } else {
        text!(locale, "results-heading", city = city)
    }
}

/// Where a hotel is in relation to the place that was searched.
pub(super) fn whereabouts(locale: Locale, place: &City, hotel: &FoundHotel) -> String {
    let (id, name) = &hotel.city;
    let town = gazetteer::local_name(locale.language.base_code(), *id).unwrap_or(name);
    let from_centre = || distance(locale, hotel.distance_metres, &places::city(locale, place));
    match place.kind {
        PlaceKind::City | PlaceKind::Point if hotel.approximate_position => town.to_owned(),
        PlaceKind::City if place.hotels > 0 => from_centre(),
        PlaceKind::City => format!("{town} · {}", from_centre()),
        PlaceKind::Point => {
            let kilometres = language::number(locale, ((hotel.distance_metres + 50) / 100).into(), 1);
            format!("{town} · {}", text!(locale, "place-away", distance = kilometres))
        }
        // The centre of a town is not known, and a region has none.
        PlaceKind::Town if !hotel.address.is_empty() => hotel.address.to_string(),
        PlaceKind::Town | PlaceKind::Region | PlaceKind::Country => town.to_owned(),
    }
}

fn of_chosen<'a>(listed: &'a [Destination], chosen: &City) -> Option<&'a CityMatch> {
    listed.iter().find_map(|destination| match destination {
        Destination::Place(place) if place.city.id == chosen.id => Some(place),
        Destination::Place(_) | Destination::Hotel(_) => None,
    })
}

fn label(locale: Locale, destination: &Destination) -> String {
    match destination {
        Destination::Place(place) => places::full_name(locale, &place.city),
        Destination::Hotel(hotel) => {
            format!("{}{}{}", hotel.name, locale.language.separator(), places::city(locale, &hotel.city))
        }
    }
}

/// The name that matched, if it is not the one that is shown: `Monaco di Baviera` for Munich.
fn matched_name<'a>(place: &'a CityMatch, shown: &str) -> Option<&'a str> {
    let is_shown = place.city.name.starts_with(&*place.name) || shown.contains(&*place.name);
    (place.kind != CityMatchKind::Spelling && !is_shown).then_some(&*place.name)
}

/// The inhabitants of a hotel's own city; 0 if their number is not known.
pub(super) fn population(place: &City, hotel: &FoundHotel) -> u32 {
    if place.id == hotel.city.0 {
        return place.population;
    }
    let city = u32::try_from(hotel.city.0).ok().and_then(|id| gazetteer::Cities::new().by_id(id));
    city.map_or(0, |city| city.population)
}
