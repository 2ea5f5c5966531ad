//! The REST API of search. It is public and optimized for frequent requests.

mod city;
mod destination;
mod hotel;
mod list;
mod photos;
mod prices;
mod reviews;
mod suggestions;

use std::collections::BTreeSet;

use api_types::id;
use contracts::reservations::default_guests;
use contracts::search::{
    FindHotels, GetHotel, ListHotels, Position, Refusal, Search, Sort, SuggestCities, SuggestDestinations,
};
use domain::{HotelId, StayDates};
use edge::{ApiError, Caller, Cursor, Cursors, ETag, Json, Limit, Page, Problem, WithETag, WrittenJson};
use poem_openapi::param::{Header, Query};
use poem_openapi::{OpenApi, Tags};
use protocol::Variant;

use self::suggestions::Suggestions;

pub use city::{City, CityMatch, CityMatchKind};
pub use destination::{Destination, DestinationKind};
pub use hotel::HotelProfile;
pub(crate) use list::{CheapestOffer, OtherRoom, kilometres, rating};
pub use list::{HotelItem, HotelList};
pub use photos::{UPLOAD_BYTES_MAX, UPLOAD_PATH};

#[derive(Tags)]
enum Tag {
    /// Search for cities and hotels. Requests need no token.
    Search,
    /// Reviews of hotels by their guests
    Reviews,
    /// The photos of hotels.
    Photos,
}

/// The order of a list of hotels.
#[derive(Debug, Clone, Copy, PartialEq, Eq, poem_openapi::Enum)]
#[oai(rename = "HotelSort", rename_all = "snake_case", remote = "Sort")]
pub enum Order {
    /// Hotels with a good rating, many stars and a central location first
    Recommended,
    /// Lowest price first
    Price,
    /// Best rating first
    Rating,
    /// Shortest distance to the centre of the city first
    Distance,
}

/// The dependencies of all operations.
#[derive(Debug, Clone)]
struct Shared {
    client: group::Client,
    cursors: Cursors,
}

/// Cities and hotels.
struct Api(Shared);

/// The API of search, for `src/services/lib.rs`.
pub fn api(client: group::Client, cursors: Cursors) -> impl OpenApi + 'static {
    let shared = Shared { client, cursors };
    (Api(shared.clone()), prices::Api(shared.clone()), reviews::Api(shared.clone()), photos::Api(shared))
}

impl Shared {
    async fn call<M: Variant<Contract = Search>>(
        &self,
        caller: &Caller,
        request: M,
    ) -> Result<M::Reply, ApiError> {
        let reply = self.client.call(&caller.call(), request).await;
        reply.map_err(|failure| edge::api_error(failure, problem))
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Search")]
impl Api {
    /// List cities
    ///
    /// Returns the cities that a text can mean: whole names and beginnings of names in any language or script, regions, and
    /// codes of airports. Names in English, in the local language, and in the languages of `Accept-Language` come before
    /// names in other languages, and cities with hotels before others. Names with typing errors are found if nothing else
    /// matches. Smaller towns are listed while a hotel names them. The list ends after the best 100 matches.
    #[oai(path = "/cities", method = "get", operation_id = "listCities")]
    async fn cities(
        &self,
        caller: Caller,
        /// A name or the beginning of one, optionally followed by a region or a country, such as `Paris, Texas`. If omitted,
        /// the most populous cities are returned.
        #[oai(validator(max_length = 120))]
        q: Query<Option<String>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
        /// The languages of the caller
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Json<Page<CityMatch>>, ApiError> {
        let text = q.0.unwrap_or_default();
        let languages = languages(&accept_language);
        let page = Suggestions::new(&self.0.cursors, &("listCities", &text, &languages), limit.0, cursor.0)?;
        let cities = self.0.call(&caller, SuggestCities { text, limit: page.wanted(), languages }).await?;
        Ok(Json(page.into_page(cities.into_iter().map(CityMatch::from), |listed| &listed.city.id)))
    }

    /// List destinations
    ///
    /// Returns the cities, regions and hotels that a text can mean, the most likely one first: the suggestions of a search box.
    /// Case and accents are ignored. The words of a hotel's name may be in any order, and may be followed by its town. The list
    /// ends after the best 100 matches.
    #[oai(path = "/destinations", method = "get", operation_id = "listDestinations")]
    async fn destinations(
        &self,
        caller: Caller,
        /// A name or the beginning of one. If omitted, large cities are returned.
        #[oai(validator(max_length = 250))]
        q: Query<Option<String>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
        /// The languages of the caller
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<Json<Page<Destination>>, ApiError> {
        let text = q.0.unwrap_or_default();
        let languages = languages(&accept_language);
        let page =
            Suggestions::new(&self.0.cursors, &("listDestinations", &text, &languages), limit.0, cursor.0)?;
        let matches =
            self.0.call(&caller, SuggestDestinations { text, limit: page.wanted(), languages }).await?;
        Ok(Json(page.into_page(matches.into_iter().map(Destination::from), |listed| &listed.id)))
    }

    /// List hotels of a place
    ///
    /// With dates, returns the hotels that have available rooms, each with its cheapest offer. The total includes all
    /// mandatory taxes except `taxes_at_hotel`, and equals the total of the offer. Without dates, returns all hotels with their lowest price of a
    /// night. In a region or around a point, at most 5,000 hotels are considered: the best rated or the nearest ones.
    #[oai(path = "/search/hotels", method = "get", operation_id = "searchHotels")]
    #[allow(clippy::too_many_arguments)] // One argument for each query parameter.
    async fn hotels(
        &self,
        caller: Caller,
        /// The id of a city (`cty_…`) or a region (`rgn_…`), or a whole name: the most likely place of that name. Any other text
        /// selects none; the problem has the likely places as `candidates`. Either `city` or `near` is required.
        #[oai(validator(min_length = 1, max_length = 120))]
        city: Query<Option<String>>,
        /// A point to search around, as latitude and longitude: `46.02,7.75`. The nearest hotels are recommended.
        #[oai(validator(max_length = 60))]
        near: Query<Option<String>>,
        /// The radius around `near`, in kilometres. The default is 25.
        #[oai(validator(minimum(value = "0.1"), maximum(value = "500")))]
        radius_km: Query<Option<f64>>,
        /// The check-in date. Requires `check_out`.
        check_in: Query<Option<edge::Date>>,
        /// The check-out date, at most 60 nights after `check_in`.
        check_out: Query<Option<edge::Date>>,
        /// The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for each room if
        /// there are more rooms.
        #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
        guests: Query<Option<u16>>,
        /// In place of `guests`: the number of adults, to which the `children` are added.
        #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
        adults: Query<Option<u16>>,
        /// The age of each child among the guests, separated by commas: `4,9`. Tourist taxes can depend on it.
        #[oai(validator(max_length = 200))]
        children: Query<Option<String>>,
        /// The number of rooms, all of one room type.
        #[oai(default = "one", validator(minimum(value = "1"), maximum(value = "50")))]
        rooms: Query<u16>,
        /// The lowest total, in minor units of the hotel's currency: `20050` for 200.50 EUR. Without dates, the lowest price of
        /// a night.
        #[oai(validator(minimum(value = "0"), maximum(value = "9007199254740991")))]
        min_price: Query<Option<i64>>,
        /// The highest total, in minor units of the hotel's currency: `20050` for 200.50 EUR. Without dates, the highest price
        /// of a night.
        #[oai(validator(minimum(value = "0"), maximum(value = "9007199254740991")))]
        max_price: Query<Option<i64>>,
        /// The accepted numbers of stars, separated by commas, such as `4,5`.
        #[oai(validator(max_length = 20))]
        stars: Query<Option<String>>,
        /// The required amenities, separated by commas, such as `wifi,pool`.
        #[oai(validator(max_length = 400))]
        amenities: Query<Option<String>>,
        /// Whether only offers are considered whose cancellation is free until a later time than now. Without dates, hotels with such
        /// a rate plan are returned.
        free_cancellation: Query<Option<bool>>,
        /// Whether the response has `count`, the number of hotels on all pages.
        count: Query<Option<bool>>,
        /// The sort order. The default is `recommended`.
        sort: Query<Option<Order>>,
        limit: Query<Limit>,
        cursor: Query<Option<Cursor>>,
        /// The languages of the caller, for the name of the city
        #[oai(name = "Accept-Language", validator(max_length = 8192))]
        accept_language: Header<Option<String>>,
    ) -> Result<WrittenJson<HotelList>, ApiError> {
        let children = api_types::party::children(children.0.as_deref())?.unwrap_or_default();
        let guests = api_types::party::guests(guests.0, adults.0, &children)?;
        let mut search = FindHotels {
            city: destination::place(city.0, near.0, radius_km.0)?,
            stay: stay(check_in.0, check_out.0)?,
            guests: guests.unwrap_or_else(|| default_guests(rooms.0.into()) as u16 + children.len() as u16),
            rooms: rooms.0,
            price_min: min_price.0,
            price_max: max_price.0,
            stars: parse_stars(stars.0.as_deref())?,
            amenities: parse_amenities(amenities.0.as_deref())?,
            sort: sort.0.map_or(Sort::Recommended, Sort::from),
            limit: 0,
            after: None,
            languages: languages(&accept_language),
            free_cancellation: free_cancellation.0 == Some(true),
            children,
        };
        // The search has neither a limit nor a position yet: a cursor is valid for the same query with any limit.
        let list = self.0.cursors.list(&("searchHotels", &search));
        search.limit = limit.get() as u8;
        search.after = list.decode::<Position>(cursor.0)?;
        let mut page = self.0.call(&caller, ListHotels { search, count: count.0 == Some(true) }).await?;
        if let Some(next) = page.next {
            let at = page.cursor_at as usize;
            let cursor = format!("\"{}\"", list.encode(&next));
            page.json.replace_range(at..at + "null".len(), &cursor);
        }
        Ok(WrittenJson::new(page.json))
    }

    /// Get a hotel
    ///
    /// Returns a hotel with its room types and rate plans. Prices for dates are part of offers.
    #[oai(path = "/search/hotels/:hotel_id", method = "get", operation_id = "getHotelProfile")]
    async fn hotel(
        &self,
        caller: Caller,
        /// The id of the hotel
        #[oai(name = "hotel_id")]
        id::Path(id): id::Path<HotelId>,
    ) -> Result<WithETag<HotelProfile>, ApiError> {
        let hotel = HotelProfile::from(*self.0.call(&caller, GetHotel { hotel: id }).await?);
        Ok(WithETag { etag: ETag::of_bytes(&edge::json_bytes(&hotel)), value: hotel })
    }
}

fn languages(header: &Header<Option<String>>) -> Vec<String> {
    header.0.as_deref().map(edge::accepted_languages).unwrap_or_default()
}

const fn one() -> u16 {
    1
}

/// The stay between two dates. Both dates are required, or neither.
fn stay(check_in: Option<edge::Date>, check_out: Option<edge::Date>) -> Result<Option<StayDates>, ApiError> {
    match (check_in, check_out) {
        (None, None) => Ok(None),
        (Some(check_in), Some(check_out)) => api_types::stay(check_in, check_out).map(Some),
        (Some(_), None) => Err(ApiError::unprocessable("/check_out", "missing", "required with check_in")),
        (None, Some(_)) => Err(ApiError::unprocessable("/check_in", "missing", "required with check_out")),
    }
}

/// Parses numbers of stars. Duplicates are removed.
fn parse_stars(text: Option<&str>) -> Result<Vec<u8>, ApiError> {
    let wrong =
        || ApiError::invalid("/stars", "wrong-format", "not numbers from 0 to 5, separated by commas");
    let parse = |part: &str| part.trim().parse().ok().filter(|stars| *stars <= 5).ok_or_else(wrong);
    let stars: BTreeSet<u8> = parts(text).map(parse).collect::<Result<_, _>>()?;
    Ok(stars.into_iter().collect())
}

/// Parses amenities. They are converted to lower case, and duplicates are removed.
fn parse_amenities(text: Option<&str>) -> Result<Vec<String>, ApiError> {
    const AMENITIES_MAX: usize = 20;
    let amenities: BTreeSet<String> = parts(text).map(|part| part.trim().to_lowercase()).collect();
    if amenities.len() > AMENITIES_MAX {
        return Err(ApiError::invalid(
            "/amenities",
            "too-many",
            format!("at most {AMENITIES_MAX} amenities"),
        ));
    }
    Ok(amenities.into_iter().collect())
}

fn parts(text: Option<&str>) -> impl Iterator<Item = &str> {
    text.unwrap_or_default().split(',').filter(|part| !part.trim().is_empty())
}

fn problem(refusal: Refusal) -> Problem {
    let Refusal::UncertainCity { candidates } = &refusal else { return api_types::problem(refusal) };
    let listed: Vec<_> = candidates
        .iter()
        .map(|city| serde_json::json!({ "id": city.kind.api_id(city.id), "full_name": city.full_name }))
        .collect();
    api_types::problem(refusal).with("candidates", &listed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_in_parameters_are_parsed_or_refused() {
        let table = [
            (None, Some(vec![])),
            (Some(""), Some(vec![])),
            (Some("4"), Some(vec![4])),
            (Some("5, 4,5"), Some(vec![4, 5])),
            (Some("6"), None),
            (Some("-1"), None),
            (Some("four"), None),
        ];
        for (text, expected) in table {
            assert_eq!(parse_stars(text).ok(), expected, "{text:?}");
        }
        assert_eq!(parse_amenities(Some("Wifi, pool,wifi")).unwrap(), ["pool", "wifi"]);
        let many: Vec<String> = (0..21).map(|number| number.to_string()).collect();
        assert!(parse_amenities(Some(&many.join(","))).is_err());
    }

    #[test]
    fn problem_types_do_not_change() {
        assert_eq!(
            edge::problem_table(contracts::search::problems::ALL),
            "404 no-such-city: There is no such city\n422 stay-in-the-past: The stay begins in the past\n"
        );
    }

    #[test]
    fn the_openapi_document_passes_the_lint() {
        let documents =
            edge::OpenApiDocuments::new(None, contracts::scope::TABLE).with::<(
                Api,
                prices::Api,
                reviews::Api,
                photos::Api,
            )>("search", "Search");
        let document = documents.of("search").expect("added above");
        assert_eq!(edge::lint_document(&document), Vec::<String>::new());
        for path in [
            "/v1/cities",
            "/v1/destinations",
            "/v1/search/hotels",
            "/v1/search/hotels/{hotel_id}",
            "/v1/hotels/{hotel_id}/prices",
        ] {
            assert!(document["paths"][path]["get"]["operationId"].is_string(), "{path}");
        }
    }
}
