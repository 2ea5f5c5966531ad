//! Finds hotels of a city, page by page: as values for other services, or as the body of a response.

use contracts::search::{FindHotels, FoundHotel, FoundHotels, FoundOffer, Refusal};
use domain::tourist_tax::Occupancy;
use gazetteer::Cities;
use protocol::Timestamp;

use super::deadlines::Deadlines;
use super::page::{Page, PageHotel, PageOffer};
use super::place::Place;
use super::rounds::Rounds;
use super::select::{lowest_price, select};
use crate::index::{Index, ListedHotel};
use crate::rest::{Destination, OtherRoom};

/// The hotels of a page.
pub(super) fn find(
    now: Timestamp,
    index: &Index,
    cities: &Cities,
    request: &FindHotels,
    rounds: &Rounds,
) -> Result<FoundHotels, Refusal> {
    let selected = select(now, index, cities, request, rounds)?;
    let deadlines = Deadlines::new(now, index, request);
    let to_hotel = |listed: &ListedHotel| {
        let hotel = index.numbered(listed.number);
        let offer = listed.offer.map(|offer| {
            let (room, plan) = hotel.offered(&offer);
            FoundOffer {
                room_type: room.id,
                room_type_name: room.name.clone(),
                rate_plan: plan.id,
                rate_plan_name: plan.name.clone(),
                nightly: offer.nightly,
                total: offer.total,
                rooms_left: offer.left,
                free_cancellation_until: deadlines.of_offer(hotel, &offer),
                meal_plan: plan
                    .meals
                    .filter(|_| hotel.others(&offer).all(|(_, other)| other.meals == plan.meals)),
                other_rooms: hotel.others(&offer).map(|(room, _)| room.name.clone()).collect(),
                taxes_at_hotel: hotel.taxes_at_hotel(occupancy(request)),
            }
        });
        let shown = &hotel.description;
        FoundHotel {
            id: hotel.id,
            name: shown.name.clone(),
            address: shown.address.clone(),
            stars: hotel.stars,
            rating_tenths: hotel.rating_tenths,
            city: (shown.location.id, shown.location.name.clone()),
            distance_metres: selected.origin.map_or(hotel.distance_metres, |point| hotel.metres_from(point)),
            latitude: shown.latitude,
            longitude: shown.longitude,
            approximate_position: shown.approximate_position,
            time_zone: shown.time_zone.clone(),
            amenities: shown.amenities.clone(),
            photos: shown.photos.clone(),
            translations: shown.translations.clone(),
            currency: hotel.currency,
            from: lowest_price(hotel, request).unwrap_or_default(),
            offer,
            demo: shown.demo,
        }
    };
    Ok(FoundHotels {
        city: selected.place.describe(index, cities),
        hotels: selected.hotels.iter().map(to_hotel).collect(),
        nearby: selected.nearby.iter().map(to_hotel).collect(),
        next: selected.next,
        is_incomplete: selected.place.is_incomplete(),
        as_of: rounds.as_of(index),
    })
}

/// The contents of a page. With `count`, they include the number of all hotels that match.
pub(super) fn page<'a>(
    now: Timestamp,
    index: &'a Index,
    cities: &Cities,
    request: &FindHotels,
    count: bool,
    rounds: &Rounds,
) -> Result<Page<'a>, Refusal> {
    let selected = select(now, index, cities, request, rounds)?;
    let deadlines = Deadlines::new(now, index, request);
    let listed = |listed: &ListedHotel| {
        let hotel = index.numbered(listed.number);
        let offer = listed.offer.map(|offer| {
            let (_, plan) = hotel.offered(&offer);
            PageOffer {
                text: &plan.text,
                other_rooms: hotel
                    .others(&offer)
                    .map(|(room, plan)| OtherRoom {
                        room_type_id: room.id.to_string(),
                        room_type_name: room.name.to_string(),
                        rate_plan_id: plan.id.to_string(),
                        rate_plan_name: plan.name.to_string(),
                    })
                    .collect(),
                nightly: offer.nightly,
                total: offer.total,
                rooms_left: offer.left,
                free_cancellation_until: deadlines.of_offer(hotel, &offer),
                taxes_at_hotel: hotel.taxes_at_hotel(occupancy(request)),
            }
        });
        PageHotel {
            text: hotel.text_from(selected.origin),
            currency: hotel.currency,
            from: lowest_price(hotel, request).unwrap_or_default(),
            offer,
        }
    };
    let (city, region) = match &selected.place {
        Place::City(city) => (Some(index.city_text(cities, city)), None),
        Place::Town(town) => (Some(Index::text_of(town.clone())), None),
        Place::Area(area, _) => (None, area.kind.is_region().then(|| Destination::from(area))),
    };
    Ok(Page {
        hotels: selected.hotels.iter().map(listed).collect(),
        nearby: selected.nearby.iter().map(listed).collect(),
        next: selected.next,
        as_of: rounds.as_of(index),
        city,
        region,
        is_incomplete: selected.place.is_incomplete(),
        count: count.then(|| selected.count(now, index, request, rounds)),
        nights: request.stay.map_or(0, |stay| stay.length()),
    })
}

fn occupancy(request: &FindHotels) -> Occupancy<'_> {
    let nights = request.stay.map_or(0, |stay| stay.length());
    let check_in = request.stay.map_or(Occupancy::UNDATED, |stay| stay.check_in());
    Occupancy { check_in, nights, guests: request.guests.into(), children: &request.children }
}
