//! The fast path of `searchHotels`, for searches with dates.

use contracts::reservations::default_guests;
use contracts::search::{CityName, FindHotels, Sort};
use edge::{Caller, Cursor, Cursors, FastAnswer, Limit, PlainRequest};
use poem_openapi::types::ParseFromParameter;

use super::{Order, Shared};

/// The path of `searchHotels`.
pub const LIST_HOTELS: &str = "/v1/search/hotels";

/// The most characters of the name of a city.
const CITY_CHARS_MAX: usize = 120;

/// The fast path of [`LIST_HOTELS`], for `src/services/lib.rs`.
pub fn fast_path(client: group::Client, cursors: Cursors) -> impl edge::FastPath {
    Shared { client, cursors }
}

/// The parameters of `searchHotels`, except the rare ones.
#[derive(Default)]
struct Parameters {
    city: Option<CityName>,
    check_in: Option<edge::Date>,
    check_out: Option<edge::Date>,
    guests: Option<u16>,
    rooms: Option<u16>,
    sort: Option<Order>,
    limit: Option<Limit>,
    cursor: Option<Cursor>,
}

impl Parameters {
    /// `None` if a parameter is rare, repeated or invalid.
    fn parse(request: &PlainRequest<'_>) -> Option<Self> {
        let mut parameters = Self::default();
        for (name, value) in request.parameters() {
            match &*name {
                "city" => edge::set_once(&mut parameters.city, city(&value))?,
                "check_in" => edge::set_once(&mut parameters.check_in, value.parse().ok())?,
                "check_out" => edge::set_once(&mut parameters.check_out, value.parse().ok())?,
                "guests" => edge::set_once(&mut parameters.guests, number(&value, 1000))?,
                "rooms" => edge::set_once(&mut parameters.rooms, number(&value, 50))?,
                "sort" => edge::set_once(&mut parameters.sort, Order::parse_from_parameter(&value).ok())?,
                "limit" => edge::set_once(&mut parameters.limit, Limit::parse_from_parameter(&value).ok())?,
                "cursor" => edge::set_once(&mut parameters.cursor, value.parse().ok())?,
                _ => return None,
            }
        }
        Some(parameters)
    }
}

fn city(text: &str) -> Option<CityName> {
    let fits = !text.is_empty() && text.chars().count() <= CITY_CHARS_MAX;
    (fits && !text.contains(char::REPLACEMENT_CHARACTER)).then(|| CityName::parse(text.trim()))
}

fn number(text: &str, most: u16) -> Option<u16> {
    text.parse().ok().filter(|number| (1..=most).contains(number))
}

impl edge::FastPath for Shared {
    fn answer<'a>(&'a self, request: &PlainRequest<'_>, caller: Caller) -> Option<FastAnswer<'a>> {
        let Parameters { city, check_in, check_out, guests, rooms, sort, limit, cursor } =
            Parameters::parse(request)?;
        let rooms = rooms.unwrap_or(1);
        let search = FindHotels {
            city: city?,
            stay: Some(api_types::stay(check_in?, check_out?).ok()?),
            guests: guests.unwrap_or_else(|| default_guests(rooms.into()) as u16),
            rooms,
            price_min: None,
            price_max: None,
            stars: Vec::new(),
            amenities: Vec::new(),
            sort: sort.map_or(Sort::Recommended, Sort::from),
            limit: 0,
            after: None,
            languages: request.languages(),
            free_cancellation: false,
            children: Vec::new(),
        };
        Some(Box::pin(async move {
            let json = self.list_hotels(&caller, search, false, limit.unwrap_or_default(), cursor).await?;
            Ok(json.into_bytes())
        }))
    }
}
