//! Queries. They read the index, except the full profile of a hotel, which is in the store.

mod deadlines;
mod find;
mod map;
mod night_prices;
mod page;
mod photos;
mod reviews;
mod select;
mod site_map;

use std::cmp::Reverse;

use contracts::search::{
    Answer, CityCandidate, CityMatch, CityMatchKind, CityName, HotelDetails, ListHotels, ListTopCities,
    MapHotels, Query, Refusal, SuggestCities,
};
use domain::HotelId;
use gazetteer::{Cities, CityRecord, Found, Lookup, MatchKind, Rank};
use group::View;
use protocol::Principal;

use crate::Search;
use crate::index::Index;
use crate::reviews::{RATINGS, rated};
use crate::state::{HOTELS, PHOTOS, with_photos};

/// The maximum number of items of a list.
const LIMIT_MAX: u8 = 100;

/// The number of cities that are proposed for a misspelled name.
const CANDIDATES: usize = 5;

pub(crate) fn query(
    view: &View<'_>,
    search: &Search,
    caller: &Principal,
    query: Query,
) -> Result<Answer, Refusal> {
    let cities = &search.cities;
    match query {
        Query::ListHotels(ListHotels { search: request, count }) => {
            let index = &search.read();
            Ok(find::page(view.now(), index, cities, &request, count)?.to_json().into())
        }
        Query::FindHotels(request) => {
            find::find(view.now(), &search.read(), cities, &request).map(Answer::from)
        }
        Query::MapHotels(MapHotels(request)) => {
            map::map(view.now(), &search.read(), cities, &request).map(Answer::from)
        }
        Query::ListReviews(request) => Ok(reviews::of_hotel(view, &request).into()),
        Query::ListPendingReviews(request) => reviews::pending(view, caller, &request).map(Answer::from),
        Query::GetReviewOfStay(request) => Ok(reviews::of_stay(view, &request).into()),
        Query::GetNightPrices(request) => {
            night_prices::night_prices(view.now(), &search.read(), &request).map(Answer::from)
        }
        Query::GetHotel(request) => hotel(view, &search.read(), cities, request.hotel).map(Answer::from),
        Query::SuggestCities(SuggestCities { text, limit, languages }) => {
            let index = &search.read();
            let limit = usize::from(limit.min(LIMIT_MAX));
            let found = lookup(index, &text, &languages, |lookup| cities.find(lookup, limit));
            Ok(Answer::CityMatches(found.into_iter().map(|found| matched(index, cities, found)).collect()))
        }
        Query::GetCity(request) => {
            let index = &search.read();
            let place = place(index, cities, &request.city, &[])?;
            Ok(Answer::Cities(vec![index.describe(cities, &place)]))
        }
        Query::CheckUpload(request) => photos::check_upload(view, caller, &request).map(Answer::from),
        Query::ListPhotos(request) => Ok(photos::list(view, &request).into()),
        Query::GetPhotoFile(request) => photos::file(view, &request).map(Answer::from),
        Query::ListSiteMap(request) => Ok(site_map::part(&search.read(), request).into()),
        Query::ListTopCities(ListTopCities { limit }) => {
            let index = &search.read();
            let mut ranks: Vec<_> =
                index.cities().map(|(rank, hotels)| (Reverse(hotels.count()), rank)).collect();
            ranks.sort_unstable();
            ranks.truncate(usize::from(limit.min(LIMIT_MAX)));
            Ok(Answer::Cities(
                ranks.iter().map(|(_, rank)| index.describe(cities, &cities.city(*rank))).collect(),
            ))
        }
    }
}

fn hotel(view: &View<'_>, index: &Index, cities: &Cities, id: HotelId) -> Result<Box<HotelDetails>, Refusal> {
    let stored = view.get(&HOTELS, &id).ok_or(Refusal::NoSuchHotel)?;
    // The store may be one turn ahead of the index.
    let (place, distance_metres) = match index.hotel(id) {
        Some(known) => (cities.city(known.city), known.distance_metres),
        None => return Err(Refusal::NoSuchHotel),
    };
    let ratings = view.get(&RATINGS, &id);
    let details = HotelDetails {
        profile: with_photos(rated(stored.profile, ratings), &view.get(&PHOTOS, &id).unwrap_or_default()),
        city: index.describe(cities, &place),
        distance_metres,
        changed_at: ratings.map_or(stored.at, |ratings| ratings.changed_at.max(stored.at)),
    };
    Ok(Box::new(details))
}

/// The city that a name selects: the one that [`SuggestCities`] would list first. A name that only resembles names of cities
/// selects none.
fn place(
    index: &Index,
    cities: &Cities,
    name: &CityName,
    languages: &[String],
) -> Result<CityRecord, Refusal> {
    let name = match name {
        CityName::Id(id) => return index.place(cities, *id).ok_or(Refusal::NoSuchCity),
        CityName::Name(name) => name,
    };
    let first = lookup(index, name, languages, |lookup| cities.first(lookup));
    let (city, kind) = first.ok_or(Refusal::NoSuchCity)?;
    if kind != MatchKind::Spelling {
        return Ok(city);
    }
    let similar = lookup(index, name, languages, |lookup| cities.find(lookup, CANDIDATES));
    let candidate =
        |found: &Found| CityCandidate { id: found.city.id, full_name: cities.full_name(&found.city) };
    Err(Refusal::UncertainCity { candidates: similar.iter().map(candidate).collect() })
}

fn lookup<T>(index: &Index, text: &str, languages: &[String], run: impl FnOnce(&Lookup<'_>) -> T) -> T {
    let hotels = |rank: Rank| index.hotels_of(rank);
    run(&Lookup { text, languages, hotels: &hotels })
}

fn matched(index: &Index, cities: &Cities, found: Found) -> CityMatch {
    let kind = match found.kind {
        MatchKind::Name | MatchKind::OtherName => CityMatchKind::Name,
        MatchKind::Prefix | MatchKind::OtherPrefix => CityMatchKind::Prefix,
        MatchKind::Word => CityMatchKind::Word,
        MatchKind::Code => CityMatchKind::Code,
        MatchKind::Area => CityMatchKind::Area,
        MatchKind::Spelling => CityMatchKind::Spelling,
    };
    CityMatch { city: index.describe(cities, &found.city), name: found.name.into(), kind }
}
