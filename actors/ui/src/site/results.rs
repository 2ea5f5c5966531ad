//! Search results: filters and hotel cards. The URL contains the whole search.

use contracts::search::{
    self, City, CityName, FindHotels, FoundHotel, FoundHotels, HotelMap, Position, Sort,
};
use domain::{Currency, Money};
use group::Failure;
use poem::{Response, handler};
use serde::Serialize;

use super::destinations::{self, Link};
use super::search::SearchForm;
use super::{hotel_map, places};
use crate::kit::format::{self, Bounds, money, parse_amount};
use crate::kit::{Fields, Locale, PageContext, PageError, escape, parameter, template, text};
use crate::map::Drawing;
use crate::parts::amenities::AMENITIES;
use crate::parts::party::taxes_at_hotel;
use crate::parts::picture::{self, Picture, PictureSource};

/// Hotels on a page.
const PAGE: u8 = 20;

/// Sort orders, with their names in URLs. The label is the message `sort-NAME`.
const SORTS: [(Sort, &str); 4] = [
    (Sort::Recommended, "recommended"),
    (Sort::Price, "price"),
    (Sort::Rating, "rating"),
    (Sort::Distance, "distance"),
];

/// The number of amenities that are offered as filters.
const AMENITY_FILTERS: usize = 10;

#[derive(Serialize)]
struct ResultsPage<'a> {
    search: &'a SearchForm,
    filters: &'a Filters,
    links: &'a Links,
    heading: &'a str,
    summary: String,
    cards: Vec<Card>,
    map: Option<Drawing<'a>>,
    count: Option<u32>,
    also: Vec<Link>,
    /// Their names are those in URLs.
    sorts: Vec<Link>,
    sort: &'static str,
    active_filters: usize,
    amenities: Vec<&'static str>,
    currency: Option<String>,
    /// The name of the place that was found, and whether it has any hotels.
    city: Option<String>,
    has_hotels: bool,
    picture: Picture,
    next_href: Option<String>,
    as_of: Option<String>,
}

template!(ResultsPage<'_>, "site/results.html");

#[derive(Serialize)]
struct Card {
    key: String,
    href: String,
    name: String,
    stars: u8,
    rating: Option<Rating>,
    distance: String,
    facts: Vec<Fact>,
    total: String,
    nights: u32,
    per_night: String,
    at_hotel: Vec<String>,
    free_until: Option<String>,
    picture: Picture,
}

#[derive(Serialize)]
pub(super) struct Fact {
    icon: &'static str,
    pub label: String,
}

#[derive(Serialize)]
pub(super) struct Rating {
    value: String,
    word: String,
}

/// Filters and sort order.
#[derive(Serialize)]
struct Filters {
    stars: Vec<u8>,
    amenities: Vec<String>,
    /// Prices as typed, in the form of the browser's language.
    min_price: String,
    max_price: String,
    /// The currency of the prices.
    currency: Option<Currency>,
    free_cancellation: bool,
    sort: Sort,
}

impl Filters {
    fn of(fields: &Fields) -> Self {
        let mut stars: Vec<u8> =
            fields.all("stars").filter_map(|text| text.parse().ok()).filter(|stars| *stars <= 5).collect();
        stars.sort_unstable();
        stars.dedup();
        let price = |name: &str| fields.get(name).chars().take(20).collect::<String>();
        let sort = SORTS.into_iter().find(|(_, word)| *word == fields.get("sort"));
        let mut amenities: Vec<_> =
            fields.all("amenities").take(20).map(|word| word.chars().take(40).collect()).collect();
        amenities.sort_unstable();
        amenities.dedup();
        Self {
            stars,
            amenities,
            min_price: price("min_price"),
            max_price: price("max_price"),
            currency: fields.get("currency").parse().ok(),
            free_cancellation: fields.get("free_cancellation") == "true",
            sort: sort.map_or(Sort::default(), |(sort, _)| sort),
        }
    }

    fn has_prices(&self) -> bool {
        !self.min_price.is_empty() || !self.max_price.is_empty()
    }

    /// The lowest and the highest price in minor units.
    ///
    /// # Errors
    /// The text for the guest, if a price is not a number.
    fn prices(&self, locale: Locale) -> Result<(Option<i64>, Option<i64>), String> {
        let digits = self.currency.map_or(2, format::minor_digits);
        let parse = |text: &str| match text {
            "" => Ok(None),
            text => parse_amount(locale, text, digits).map(Some).ok_or_else(|| {
                let example = format::amount_example(locale, digits);
                text!(locale, "results-price-wrong", example = example)
            }),
        };
        let (min, max) = (parse(&self.min_price)?, parse(&self.max_price)?);
        Ok((min.map(|Bounds { at_least, .. }| at_least), max.map(|Bounds { at_most, .. }| at_most)))
    }

    /// The number of active filters.
    fn active(&self) -> usize {
        let prices = [&self.min_price, &self.max_price];
        let prices = prices.into_iter().filter(|price| !price.is_empty()).count();
        self.stars.len() + self.amenities.len() + prices + usize::from(self.free_cancellation)
    }

    /// The filters as URL parameters, with the given sort order.
    fn query(&self, sort: Sort) -> String {
        let stars = self.stars.iter().map(|stars| ("stars", stars.to_string()));
        let amenities = self.amenities.iter().map(|word| ("amenities", word.clone()));
        let currency = self.currency.filter(|_| self.has_prices()).map(|currency| currency.to_string());
        let others = [
            ("min_price", self.min_price.clone()),
            ("max_price", self.max_price.clone()),
            ("free_cancellation", if self.free_cancellation { "true" } else { "" }.to_owned()),
            ("currency", currency.unwrap_or_default()),
            ("sort", if sort == Sort::default() { "" } else { sort_name(sort) }.to_owned()),
        ];
        stars.chain(amenities).chain(others).map(|(name, value)| parameter(name, &value)).collect()
    }
}

fn sort_name(sort: Sort) -> &'static str {
    SORTS.iter().find(|(one, _)| *one == sort).map_or("", |(_, name)| name)
}

#[handler]
pub(super) async fn results(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let locale = context.locale;
    let mut search = SearchForm::of(&fields, context.now, locale);
    let (mut filters, city_text) = (Filters::of(&fields), search.place.clone());
    if let Ok(hotel) = city_text.parse() {
        return Ok(context.redirect(&destinations::hotel_href(hotel, &search)));
    }
    let place = destinations::place(&city_text, &fields);
    if city_text.is_empty() {
        search.errors.insert("city", text!(locale, "results-where"));
    }
    if filters.has_prices() && filters.currency.is_none() && search.is_valid() {
        filters.currency = usual_currency(&context, &search, &place).await;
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
    let after = read_cursor(&context, fields.get("cursor"), &filtered);
    let (mut found, mut all) = (None, None);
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
        let (hotels, mapped) = futures::join!(find, hotel_map::all(&context, query));
        all = mapped;
        match hotels {
            Ok(mut hotels) => {
                hotels.hotels.append(&mut hotels.nearby);
                found = Some(hotels);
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
    let chosen = match &found {
        Some(found) => Some(found.city.clone()),
        None => destinations::of_id(&context, &place).await,
    };
    if let Some(chosen) = &chosen {
        (search.place, search.place_id) =
            (places::full_name(locale, chosen), destinations::parameter(chosen));
    }
    // If `search` is unavailable, the page is shown without other destinations.
    let listed = match place {
        CityName::Name(_) if found.is_some() || is_unknown => {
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
    let matched = match &found {
        Some(found) if found.city.hotels == 0 && !found.hotels.is_empty() => {
            Some(text!(locale, "place-nearest"))
        }
        Some(found) if found.is_incomplete => Some(text!(locale, "place-too-large")),
        Some(found) => destinations::matched(locale, &listed, &found.city),
        None => None,
    };
    let also = destinations::runners_up(locale, &listed, chosen.as_ref(), &search);
    let is_first = after.is_none();
    let links = Links { base, filtered, radius, is_first, price_error, matched, is_uncertain };
    show(&mut context, &search, &filters, (found, all), also, links)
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
    price_error: Option<String>,
    /// `Monaco di Baviera → Munich`, if another name of the city was typed; or that the hotels are only the nearest ones.
    matched: Option<String>,
    /// Whether the text only resembles names of cities.
    is_uncertain: bool,
}

fn show(
    context: &mut PageContext,
    search: &SearchForm,
    filters: &Filters,
    (found, all): (Option<FoundHotels>, Option<HotelMap>),
    also: Vec<Link>,
    links: Links,
) -> Result<Response, PageError> {
    let (locale, now) = (context.locale, context.now);
    let shown = found.as_ref().and_then(|found| found.hotels.first()).map(|hotel| hotel.currency);
    // Without results, the prices stay in the currency in which they were entered.
    let currency = filters.currency.filter(|_| filters.has_prices()).or(shown);
    let cards: Vec<_> = found
        .iter()
        .flat_map(|found| found.hotels.iter().map(|hotel| card(context, search, &found.city, hotel)))
        .collect();
    let next = found.as_ref().and_then(|found| found.next);
    let next_href = next
        .map(|place| format!("{}&cursor={}", links.filtered, write_cursor(context, place, &links.filtered)));
    let heading = found
        .as_ref()
        .map(|found| destinations::heading(locale, &found.city, !found.hotels.is_empty()))
        .unwrap_or_else(|| text!(locale, "find-hotel"));
    let summary = match search.stay {
        Some(stay) => text!(
            locale,
            "results-summary",
            from = format::near_day(locale, stay.check_in(), now),
            to = format::near_day(locale, stay.check_out(), now),
            guests = search.guests,
            rooms = search.rooms
        ),
        None => String::new(),
    };
    let (all, site) = (all.filter(|all| all.count > 0), context.site.clone());
    let city = found.as_ref().map(|found| &found.city);
    // A map shows distances from a centre, and a region has none.
    let mapped = found.as_ref().filter(|found| !found.city.kind.is_region()).zip(all.as_ref());
    let sort = |(sort, name): (Sort, &str)| Link {
        name: name.to_owned(),
        href: format!("{}{}", links.base, filters.query(sort)),
    };
    let view = ResultsPage {
        search,
        filters,
        links: &links,
        heading: &heading,
        summary,
        cards,
        map: mapped.map(|(found, all)| hotel_map::of_results(context, &site, search, found, all)),
        count: all.map(|all| all.count),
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
        next_href,
        as_of: found
            .as_ref()
            .filter(|found| !found.hotels.is_empty())
            .map(|found| format::instant(locale, found.as_of, &found.city.time_zone)),
    };
    context.show(&heading, &view)
}

fn card(context: &PageContext, search: &SearchForm, city: &City, hotel: &FoundHotel) -> Card {
    let at_hotel = hotel.offer.as_ref().map(|offer| offer.taxes_at_hotel.as_slice());
    let source = PictureSource {
        hotel: hotel.id,
        name: &hotel.name,
        stars: hotel.stars,
        latitude: hotel.latitude,
        // As on the hotel's own page, wherever it is listed.
        population: destinations::population(city, hotel),
        time_zone: &hotel.time_zone,
        photos: &hotel.photos,
    };
    let (locale, now) = (context.locale, context.now);
    let nights = search.stay.map_or(1, |stay| stay.length());
    let total = hotel.offer.as_ref().map_or(hotel.from, |offer| offer.total);
    let price = |amount: i64| money(locale, Money::new(amount, hotel.currency));
    let name =
        |original: &str| domain::translate(&hotel.translations, locale.language.code(), original).to_owned();
    let mut facts = Vec::new();
    if let Some(offer) = &hotel.offer {
        let rooms: Vec<_> =
            [&offer.room_type_name].into_iter().chain(&offer.other_rooms).map(|room| name(room)).collect();
        let label = match &rooms[..] {
            [room] => format!("{room}, {}", name(&offer.rate_plan_name)),
            _ => rooms.join(" + "),
        };
        facts.push(Fact { icon: "key", label });
        facts.extend(
            offer.meal_plan.map(|meals| Fact { icon: "breakfast", label: guest_texts::meals(locale, meals) }),
        );
    }
    facts.extend(by_popularity(&hotel.amenities).into_iter().take(4).map(|key| amenity(locale, key)));
    let free_until = hotel.offer.as_ref().and_then(|offer| offer.free_cancellation_until);
    Card {
        key: hotel.id.to_string(),
        href: destinations::hotel_href(hotel.id, search),
        name: hotel.name.to_string(),
        stars: hotel.stars,
        rating: rating(locale, hotel.rating_tenths),
        distance: destinations::whereabouts(locale, city, hotel),
        facts,
        total: price(total),
        nights,
        per_night: price(per_night(total, nights)),
        at_hotel: taxes_at_hotel(locale, at_hotel.unwrap_or_default(), hotel.currency),
        free_until: free_until.map(|until| format::deadline(locale, until, &hotel.time_zone, now)),
        picture: picture::of_hotel(&source, now, false),
    }
}

/// The price per night, rounded half up.
pub(super) fn per_night(total: i64, nights: u32) -> i64 {
    let nights = i64::from(nights.max(1));
    (total + nights / 2).div_euclid(nights)
}

/// A rating as `8.4` and a label.
pub(super) fn rating(locale: Locale, tenths: u8) -> Option<Rating> {
    let word = match tenths {
        0 => return None,
        90.. => "rating-outstanding",
        80.. => "rating-very-good",
        70.. => "rating-good",
        60.. => "rating-pleasant",
        _ => "rating-simple",
    };
    Some(Rating { value: language::number(locale, tenths.into(), 1), word: text!(locale, word) })
}

/// `850 m from the centre of Paris`.
pub(super) fn distance(locale: Locale, metres: u32, city: &str) -> String {
    let number = |value: u32, decimals| language::number(locale, value.into(), decimals);
    let kilometres = match metres {
        0..100 => return text!(locale, "distance-centre", city = city),
        100..1_000 => {
            let distance = number(metres / 50 * 50, 0);
            return text!(locale, "distance-metres", distance = distance, city = city);
        }
        1_000..20_000 => number(metres / 100, 1),
        20_000.. => number(metres / 1_000, 0),
    };
    text!(locale, "distance-kilometres", distance = kilometres, city = city)
}

/// Amenities by popularity. Unknown amenities come last.
pub(super) fn by_popularity(amenities: &[String]) -> Vec<&str> {
    let rank = |key: &str| AMENITIES.iter().position(|(known, ..)| *known == key).unwrap_or(AMENITIES.len());
    let mut sorted: Vec<_> = amenities.iter().map(String::as_str).collect();
    sorted.sort_by_key(|key| rank(key));
    sorted
}

/// An amenity with its label and icon. The label of an unknown amenity is derived from its key.
pub(super) fn amenity(locale: Locale, key: &str) -> Fact {
    let normalized = key.to_lowercase().replace([' ', '_'], "-");
    let known = AMENITIES.iter().find(|(known, _)| *known == normalized);
    match known {
        Some((key, icon)) => Fact { icon, label: text!(locale, &format!("amenity-{key}")) },
        None => {
            let mut label = key.replace(['-', '_'], " ");
            if let Some(first) = label.get_mut(..1) {
                first.make_ascii_uppercase();
            }
            Fact { icon: "dot", label }
        }
    }
}

/// The currency of most hotels in a city, in which prices are entered.
async fn usual_currency(context: &PageContext, search: &SearchForm, place: &CityName) -> Option<Currency> {
    // In this order, hotels in the usual currency come first.
    let (any, languages) = (search.any_hotel(place.clone(), Sort::Price), context.languages.clone());
    let cheapest = FindHotels { guests: 1, rooms: 1, children: Vec::new(), languages, ..any };
    let found = context.client().call(&context.anonymous(), cheapest).await.ok()?;
    found.hotels.first().or(found.nearby.first()).map(|hotel| hotel.currency)
}

fn write_cursor(context: &PageContext, position: Position, search_url: &str) -> String {
    let hash = protocol::codec::hash128(&[b"results", search_url.as_bytes()]);
    context.site.dependencies.sessions.seal(&(hash.to_string(), position), None)
}

/// Opens a cursor. A cursor of another search or an invalid one is ignored: the first page is shown.
fn read_cursor(context: &PageContext, cursor: &str, search_url: &str) -> Option<Position> {
    let (hash, position): (String, Position) =
        context.site.dependencies.sessions.open(cursor, context.now).ok()?;
    (hash == protocol::codec::hash128(&[b"results", search_url.as_bytes()]).to_string()).then_some(position)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filters_are_kept_in_the_url() {
        let pairs = [
            ("stars", "4"),
            ("stars", "3"),
            ("stars", "9"),
            ("stars", "x"),
            ("amenities", "pool & spa"),
            ("min_price", "100 €"),
            ("currency", "EUR"),
            ("free_cancellation", "true"),
            ("sort", "price"),
        ];
        let fields = Fields(pairs.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect());
        let filters = Filters::of(&fields);
        assert_eq!(
            filters.query(filters.sort),
            "&stars=3&stars=4&amenities=pool+%26+spa&min_price=100+%E2%82%AC&free_cancellation=true&currency=EUR&sort=price"
        );
        assert_eq!(
            filters.query(Sort::Recommended),
            "&stars=3&stars=4&amenities=pool+%26+spa&min_price=100+%E2%82%AC&free_cancellation=true&currency=EUR"
        );
        assert_eq!(filters.prices(Locale::DEFAULT), Ok((Some(10_000), None)));
        assert_eq!(filters.active(), 5);
    }

    #[test]
    fn distances_ratings_and_amenities_have_labels() {
        let english = Locale::DEFAULT;
        assert_eq!(distance(english, 40, "Bern"), "In the centre of Bern");
        assert_eq!(distance(english, 849, "Bern"), "800 m from the centre of Bern");
        assert_eq!(distance(english, 1_250, "Bern"), "1.2 km from the centre of Bern");
        assert_eq!(distance(english, 31_900, "Bern"), "31 km from the centre of Bern");
        assert!(rating(english, 0).is_none());
        assert_eq!(rating(english, 84).unwrap().value, "8.4");
        assert_eq!(rating(Locale::accepted("de"), 84).unwrap().value, "8,4");
        assert_eq!(amenity(english, "pool").label, "Pool");
        assert_eq!(amenity(english, "roof_terrace").label, "Roof terrace");
        assert_eq!(amenity(english, "été").label, "été");
        assert_eq!(per_night(1_000, 3), 333);
        assert_eq!(per_night(500, 3), 167);
    }
}
