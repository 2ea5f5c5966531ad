//! The hotels of a search with their positions.

use contracts::search::{FindHotels, HotelMap, MAP_HOTELS_MAX, MappedHotel, Refusal};
use gazetteer::Cities;
use protocol::Timestamp;

use super::rounds::Rounds;
use super::select::{all, from, select};
use crate::index::{Index, ListedHotel};

pub(super) fn map(
    now: Timestamp,
    index: &Index,
    cities: &Cities,
    request: &FindHotels,
    rounds: &Rounds,
) -> Result<HotelMap, Refusal> {
    let selected = select(now, index, cities, request, rounds)?;
    let found = all(now, index, request, &selected, rounds);
    let mapped = |listed: &ListedHotel| {
        let hotel = index.numbered(listed.number);
        MappedHotel {
            id: hotel.id,
            name: hotel.description.name.clone(),
            latitude: hotel.description.latitude,
            longitude: hotel.description.longitude,
            currency: hotel.currency,
            price: listed.offer.map_or_else(
                || from(hotel, request, &request.children).unwrap_or_default(),
                |offer| offer.total,
            ),
        }
    };
    let hotels = found.iter().take(MAP_HOTELS_MAX).map(mapped).collect();
    Ok(HotelMap { hotels, count: found.len() as u32 })
}
