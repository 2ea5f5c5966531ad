//! Queries. They read the index, except the full profile of a hotel, which is in the store.

mod area;
mod deadlines;
mod find;
mod night_prices;
mod page;
mod photos;
mod place;
mod reviews;
mod rounds;
mod select;
mod site_map;
mod suggest;

use std::cmp::Reverse;

use contracts::search::{
    Answer, CountHotels, FindHotels, HotelDetails, ListHotels, ListTopCities, Query, Refusal, SuggestCities,
    SuggestDestinations,
};
use domain::HotelId;
use gazetteer::Cities;
use group::View;
use protocol::{Principal, Timestamp};

use self::place::Place;
use self::rounds::{EFFORT_MAX, Rounds};
use self::suggest::Finder;
use crate::Search;
use crate::index::Index;
use crate::places::{Listing, Town};
use crate::reviews::{RATING_CHANGES, rated};
use crate::state::{HOTELS, PHOTOS, with_photos};

/// The maximum number of items of a list.
const LIMIT_MAX: u8 = 100;

pub(crate) fn query(
    view: &View<'_>,
    search: &Search,
    caller: &Principal,
    query: Query,
) -> Result<Answer, Refusal> {
    let cities = &search.cities;
    match query {
        Query::ListHotels(ListHotels { search: ref request, .. })
        | Query::FindHotels(ref request)
        | Query::CountHotels(CountHotels(ref request)) => {
            let mut rounds = Rounds::default();
            loop {
                if let Some(answer) = round(view.now(), search, &query, request, &rounds) {
                    return answer;
                }
                rounds.advance(|number| select::price(view.now(), &search.read(), request, number));
            }
        }
        Query::ListReviews(request) => Ok(reviews::of_hotel(view, &request).into()),
        Query::ListPendingReviews(request) => reviews::pending(view, caller, &request).map(Answer::from),
        Query::GetReviewOfStay(request) => Ok(reviews::of_stay(view, &request).into()),
        Query::GetNightPrices(request) => {
            night_prices::night_prices(view.now(), &search.read(), &request).map(Answer::from)
        }
        Query::GetHotel(request) => hotel(view, &search.read(), cities, request.hotel).map(Answer::from),
        Query::SuggestCities(SuggestCities { text, limit, languages }) => {
            let finder = Finder { index: &search.read(), cities, languages: &languages };
            Ok(Answer::CityMatches(finder.cities(&text, limit.min(LIMIT_MAX).into())))
        }
        Query::SuggestDestinations(SuggestDestinations { text, limit, languages }) => {
            let finder = Finder { index: &search.read(), cities, languages: &languages };
            Ok(Answer::Destinations(finder.destinations(&text, limit.min(LIMIT_MAX).into())))
        }
        Query::GetCity(request) => {
            let index = &search.read();
            Ok(Answer::Cities(vec![Place::find(index, cities, &request.city, &[])?.describe(index, cities)]))
        }
        Query::CheckUpload(request) => photos::check_upload(view, caller, &request).map(Answer::from),
        Query::ListPhotos(request) => Ok(photos::list(view, &request).into()),
        Query::GetPhotoFile(request) => photos::file(view, &request).map(Answer::from),
        Query::GetBrand(request) => Ok(photos::brand(view, request).into()),
        Query::ListFewHotels(request) => Ok(few_hotels(view, &search.read(), cities, request.limit).into()),
        Query::ListSiteMap(request) => Ok(site_map::part(&search.read(), request).into()),
        Query::ListTopCities(ListTopCities { limit }) => {
            let index = &search.read();
            let mut keys: Vec<_> =
                index.cities().map(|(key, hotels)| (Reverse(hotels.count()), key)).collect();
            keys.sort_unstable();
            keys.truncate(usize::from(limit.min(LIMIT_MAX)));
            Ok(Answer::Cities(keys.iter().filter_map(|(_, key)| index.describe_key(cities, *key)).collect()))
        }
    }
}

/// Answers a query, unless it has too many prices to calculate.
pub(crate) fn try_query(
    view: &View<'_>,
    search: &Search,
    caller: &Principal,
    asked: &Query,
) -> Option<Result<Answer, Refusal>> {
    let effort = |hotel, nights: u32| {
        search.read().hotel(hotel).map_or(0, |hotel| hotel.effort(None) * nights as usize)
    };
    match asked {
        Query::ListHotels(ListHotels { search: request, .. })
        | Query::FindHotels(request)
        | Query::CountHotels(CountHotels(request)) => {
            round(view.now(), search, asked, request, &Rounds::default())
        }
        Query::GetNightPrices(request) if effort(request.hotel, request.nights) > EFFORT_MAX => None,
        _ => Some(query(view, search, caller, asked.clone())),
    }
}

/// One round of the search for `request`, which is part of `query`. `None` if it needs another.
fn round(
    now: Timestamp,
    search: &Search,
    query: &Query,
    request: &FindHotels,
    rounds: &Rounds,
) -> Option<Result<Answer, Refusal>> {
    let index = &search.read();
    let cities = &search.cities;
    let answer = match query {
        Query::ListHotels(list) => {
            find::page(now, index, cities, request, list.count, rounds).map(|page| page.to_json().into())
        }
        Query::CountHotels(_) => select::select(now, index, cities, request, rounds)
            .map(|selected| Answer::HotelCount(selected.count(now, index, request, rounds))),
        _ => find::find(now, index, cities, request, rounds).map(Answer::from),
    };
    rounds.is_complete().then_some(answer)
}

fn few_hotels(view: &View<'_>, index: &Index, cities: &Cities, limit: u8) -> Vec<HotelDetails> {
    let limit = usize::from(limit.min(contracts::search::FEW_HOTELS_MAX));
    let active = || index.numbers_of_hotels().map(|(known, _)| known).filter(|known| known.active);
    if active().nth(limit).is_some() {
        return Vec::new();
    }
    let mut hotels: Vec<_> =
        active().filter_map(|known| Some(*hotel(view, index, cities, known.id).ok()?)).collect();
    hotels.sort_by_cached_key(|hotel| (gazetteer::normalize(&hotel.profile.name), hotel.profile.id));
    hotels
}

fn hotel(view: &View<'_>, index: &Index, cities: &Cities, id: HotelId) -> Result<Box<HotelDetails>, Refusal> {
    let stored = view.get(&HOTELS, &id).ok_or(Refusal::NoSuchHotel)?;
    // The store may be one turn ahead of the index.
    let known = index.hotel(id).ok_or(Refusal::NoSuchHotel)?;
    // A hotel that is not active may be the only one of its town.
    let alone = || Town::of_one(cities, &Listing::new(cities, &stored.profile)).map(|town| town.city);
    let city = index.describe_key(cities, known.city).or_else(alone).ok_or(Refusal::NoSuchHotel)?;
    let uploaded = view.get(&PHOTOS, &id).unwrap_or_default();
    let details = HotelDetails {
        profile: with_photos(rated(stored.profile, |counter| view.get(counter, &id)), &uploaded),
        logo: photos::logo(uploaded),
        city,
        distance_metres: known.distance_metres,
        changed_at: view.get(&RATING_CHANGES, &id).map_or(stored.at, |at| at.max(stored.at)),
    };
    Ok(Box::new(details))
}
