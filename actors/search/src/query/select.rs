//! Selects the hotels of a page: those of a place that match a request, in its order.

use std::sync::Arc;

use contracts::reservations::{Settings, check_children, check_party};
use contracts::search::{FindHotels, Position, Refusal, Sort};
use domain::{Date, StayDates};
use gazetteer::Cities;
use jiff::tz::TimeZone;
use protocol::Timestamp;

use super::deadlines::Deadlines;
use super::place::Place;
use super::rounds::{Priced, Rounds};
use super::{LIMIT_MAX, area};
use crate::index::{AmenityFilter, CityHotels, Index, IndexedHotel, ListedHotel, StayQuery, local_date};

/// The hotels of a page.
pub(super) struct Selected {
    pub place: Place,
    pub hotels: Vec<ListedHotel>,
    /// The nearest hotels, if the place has none.
    pub nearby: Vec<ListedHotel>,
    /// The point from which distances are measured, unless it is the centre of each hotel's city.
    pub origin: Option<(f64, f64)>,
    /// The position of the last one, if more follow.
    pub next: Option<Position>,
    /// Whether the stay can be booked at all.
    is_bookable: bool,
}

impl Selected {
    /// The number of all hotels that match.
    pub fn count(&self, now: Timestamp, index: &Index, request: &FindHotels, rounds: &Rounds) -> u32 {
        let of_city: Vec<u32>;
        let numbers = match &self.place {
            _ if !self.is_bookable => return 0,
            Place::Area(_, numbers) => numbers,
            place @ (Place::City(_) | Place::Town(_)) => {
                let hotels = place.key().and_then(|key| index.city(key)).into_iter();
                of_city = hotels
                    .flat_map(|hotels| hotels.walk(Sort::Recommended, None))
                    .map(|(_, number)| number)
                    .collect();
                &of_city
            }
        };
        let filter = HotelFilter::new(now, index, request);
        let pass = |number| filter.pass(number, rounds);
        area::matching(index, numbers, &pass).count() as u32
    }
}

pub(super) fn select(
    now: Timestamp,
    index: &Index,
    cities: &Cities,
    request: &FindHotels,
    rounds: &Rounds,
) -> Result<Selected, Refusal> {
    check_party(u32::from(request.guests), u32::from(request.rooms))?;
    check_children(request.guests.into(), &request.children)?;
    let place = Place::find(index, cities, &request.city, &request.languages)?;
    let bookable = match request.stay {
        Some(stay) => is_bookable(stay, place.time_zone(), now)?,
        None => true,
    };
    let limit = usize::from(request.limit.clamp(1, LIMIT_MAX));
    let filter = HotelFilter::new(now, index, request);
    let pass = |number| filter.pass(number, rounds);
    let of_city = place.key().and_then(|key| index.city(key));
    let origin = place.centre().filter(|_| of_city.is_none());
    let (mut listed, nearby) = match (of_city, &place) {
        _ if !bookable => (Vec::new(), Vec::new()),
        (Some(hotels), _) => (filter.page(hotels, limit + 1, rounds), Vec::new()),
        (None, Place::Area(_, numbers)) if !numbers.is_empty() => {
            (area::page(index, numbers, origin, request, limit + 1, &pass), Vec::new())
        }
        (None, _) => {
            (Vec::new(), origin.map_or_else(Vec::new, |point| area::nearest(index, point, limit, &pass)))
        }
    };
    let more = listed.len() > limit;
    listed.truncate(limit);
    let next = listed.last().filter(|_| more).map(|last| last.position);
    Ok(Selected { place, hotels: listed, nearby, origin, next, is_bookable: bookable })
}

/// Prices one hotel for [`Rounds::advance`].
pub(super) fn price(now: Timestamp, index: &Index, request: &FindHotels, number: u32) -> (Arc<str>, Priced) {
    let hotel = index.numbered(number);
    (Arc::clone(&hotel.text), HotelFilter::new(now, index, request).price(hotel))
}

/// Whether the stay ends within the default booking horizon of reservations. If another one is configured, reservations may
/// refuse a stay that is found here.
fn is_bookable(stay: StayDates, zone: &str, now: Timestamp) -> Result<bool, Refusal> {
    let ahead = Settings::default().horizon_days;
    let last = |today: Date| today.0.saturating_add_unsigned(ahead);
    // The current date differs by a day at most from that in UTC. Few stays begin or end so near to the limits that the zone
    // matters.
    let utc = Date(now.seconds().div_euclid(86_400) as i32);
    if stay.check_in() > utc.plus_days(1) && stay.check_out().0 <= last(utc.plus_days(-1)) {
        return Ok(true);
    }
    let today = today(zone, now);
    if stay.check_in() < today {
        Err(Refusal::StayInThePast { today })
    } else {
        Ok(stay.check_out().0 <= last(today))
    }
}

/// The current local date.
pub(super) fn today(zone: &str, now: Timestamp) -> Date {
    local_date(&TimeZone::get(zone).unwrap_or(TimeZone::UTC), now)
}

/// The conditions for a hotel to be listed.
struct HotelFilter<'a> {
    index: &'a Index,
    request: &'a FindHotels,
    query: Option<StayQuery>,
    /// Bit n: hotels with n stars are listed.
    stars: u8,
    amenities: AmenityFilter,
    /// Set if only offers with free cancellation are listed.
    deadlines: Option<Deadlines<'a>>,
}

impl<'a> HotelFilter<'a> {
    fn new(now: Timestamp, index: &'a Index, request: &'a FindHotels) -> Self {
        let stars = request.stars.iter().filter(|stars| **stars < 8).fold(0, |bits, stars| bits | 1 << stars);
        let (guests, rooms) = party(request);
        Self {
            index,
            request,
            query: request.stay.map(|stay| StayQuery::new(stay, guests, &request.children, rooms, now)),
            stars: if request.stars.is_empty() { u8::MAX } else { stars },
            amenities: index.amenities().filter(&request.amenities),
            deadlines: request.free_cancellation.then(|| Deadlines::new(now, index, request)),
        }
    }

    /// The first `count` hotels after the requested position.
    fn page(&self, hotels: &CityHotels, count: usize, rounds: &Rounds) -> Vec<ListedHotel> {
        let after = self.request.after;
        match self.request.sort {
            Sort::Price => {
                let by_price = |number| {
                    let (price, offer) = self.pass(number, rounds)?;
                    let hotel = self.index.numbered(number);
                    let group = hotels.group_of(hotel.currency);
                    Some(ListedHotel {
                        position: Position { group, key: price, hotel: hotel.id },
                        number,
                        offer,
                    })
                };
                hotels.cheapest(self.query.as_ref(), count, after, self.request.price_max, by_price)
            }
            Sort::Recommended | Sort::Rating | Sort::Distance => {
                let hotels = hotels.walk(self.request.sort, after);
                self.index.read_ahead(hotels.clone().map(|(_, number)| number).take(count));
                let passing = hotels.filter_map(|(position, number)| {
                    let (_, offer) = self.pass(number, rounds)?;
                    Some(ListedHotel { position, number, offer })
                });
                passing.take(count).collect()
            }
        }
    }

    /// The price of a hotel and its cheapest offer; none if it does not match.
    fn pass(&self, number: u32, rounds: &Rounds) -> Priced {
        let hotel = self.index.numbered(number);
        let suits = 1u8.checked_shl(u32::from(hotel.stars)).is_some_and(|bit| self.stars & bit != 0)
            && hotel.amenity_bits & self.amenities.bits == self.amenities.bits
            && self.amenities.others.iter().all(|amenity| hotel.description.amenities.contains(amenity));
        if !suits {
            return None;
        }
        rounds.price(number, hotel, hotel.effort(self.query.as_ref()), || self.price(hotel))
    }

    /// The part of [`Self::pass`] that calculates prices.
    fn price(&self, hotel: &IndexedHotel) -> Priced {
        let (price, offer) = match (&self.query, &self.deadlines) {
            (Some(query), None) => hotel.cheapest(query).map(|offer| (offer.total, Some(offer)))?,
            (Some(query), Some(deadlines)) => {
                let offer = hotel.cheapest_with(query, |plan| deadlines.of_plan(hotel, plan).is_some())?;
                (offer.total, Some(offer))
            }
            (None, Some(_)) if !self.is_ever_free(hotel) => return None,
            (None, _) => (lowest_price(hotel, self.request)?, None),
        };
        let dear = self.request.price_max.is_some_and(|most| price > most);
        let cheap = self.request.price_min.is_some_and(|least| price < least);
        (!dear && !cheap).then_some((price, offer))
    }

    /// Whether a rate plan allows free cancellation, for searches without a stay.
    fn is_ever_free(&self, hotel: &IndexedHotel) -> bool {
        let (guests, rooms) = party(self.request);
        hotel.has_plan(guests, rooms, &self.request.children, |plan| plan.free_until_hours.is_some())
    }
}

/// The lowest price of one night.
pub(super) fn lowest_price(hotel: &IndexedHotel, request: &FindHotels) -> Option<i64> {
    let (guests, rooms) = party(request);
    hotel.from(guests, rooms, &request.children)
}

/// The numbers of guests and rooms.
fn party(request: &FindHotels) -> (u32, u32) {
    (u32::from(request.guests.max(1)), u32::from(request.rooms.max(1)))
}
