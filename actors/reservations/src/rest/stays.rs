//! The rooms of a reservation in responses, one by one.

use contracts::reservations::{Quote, Status};
use domain::pricing::allocate;
use poem_openapi::Object;

use super::ReservationStatus;

/// One room of a reservation.
#[derive(Debug, Clone, Object)]
pub struct ReservationStay {
    /// Unique within the reservation.
    pub id: String,
    /// That of the reservation; `checked_out` for a room that was given up during the stay.
    pub status: ReservationStatus,
    /// The date of its first night.
    pub check_in: edge::Date,
    /// The day after its last night.
    pub check_out: edge::Date,
    /// The number of adults. The reservation's guests are spread evenly over its rooms.
    pub adults: u32,
    /// The age of each child.
    pub children: Vec<u8>,
    /// Its nights; after an early departure, the nights stayed.
    pub nights: Vec<StayNight>,
}

/// A night in one room.
#[derive(Debug, Clone, Object)]
pub struct StayNight {
    /// The date on which it begins.
    pub date: edge::Date,
    /// The room type.
    pub room_type_id: String,
    /// An equal share of the night's price for all rooms, in minor units, without the taxes that are added.
    pub amount: i64,
}

pub(super) fn stays(quote: &Quote, status: Status) -> Vec<ReservationStay> {
    let mut stays: Vec<ReservationStay> = Vec::new();
    let empty = |room: usize, date| ReservationStay {
        id: (room + 1).to_string(),
        status: status.into(),
        check_in: api_types::date(date),
        check_out: api_types::date(date),
        adults: 0,
        children: Vec::new(),
        nights: Vec::new(),
    };
    // A guest who leaves on the day of arrival has a room, and no night.
    let slept = quote.nightly.len();
    for (index, night) in quote.stay.nights().take(slept.max(1)).enumerate() {
        let (room_type, rooms) = quote.rooms_on(night);
        let (guests, children) = quote
            .earlier_on(night)
            .map_or((quote.guests, &quote.children), |segment| (segment.guests, &segment.children));
        let equal = vec![1; rooms as usize];
        let adults = allocate(i64::from(guests) - children.len() as i64, &equal, 1);
        let prices = quote
            .nightly
            .get(index)
            .map(|price| allocate(*price, &equal, quote.currency.rounding_increment()));
        for given_up in stays.iter_mut().skip(equal.len()) {
            given_up.status = Status::CheckedOut.into();
        }
        for (room, adults) in adults.into_iter().enumerate() {
            if room == stays.len() {
                stays.push(empty(room, night));
            }
            let stay = &mut stays[room];
            (stay.status, stay.adults) = (status.into(), adults as u32);
            // The last rooms have the fewest adults.
            stay.children =
                children.iter().copied().skip(equal.len() - 1 - room).step_by(equal.len()).collect();
            if let Some(prices) = &prices {
                stay.check_out = api_types::date(night.plus_days(1));
                let (date, room_type_id) = (api_types::date(night), room_type.to_string());
                stay.nights.push(StayNight { date, room_type_id, amount: prices[room] });
            }
        }
    }
    stays
}
