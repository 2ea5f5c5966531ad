//! The rooms of a reservation in responses, one by one.

use contracts::reservations::{Night, Reservation, Status, Stay};
use poem_openapi::Object;

use super::ReservationStatus;

/// One room of a reservation.
#[derive(Debug, Clone, Object)]
pub struct ReservationStay {
    /// Unique within the reservation. A change keeps the ids of the rooms that it keeps.
    pub id: String,
    /// That of the reservation; `checked_out` for a room that was given up during the stay.
    pub status: ReservationStatus,
    /// The date of its first night.
    pub check_in: edge::Date,
    /// The day after its last night.
    pub check_out: edge::Date,
    /// The number of adults. The guests of an offer are spread evenly over its rooms.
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
    /// The rate plan.
    pub rate_plan_id: String,
    /// The price of the room, in minor units, without the taxes that are added.
    pub amount: i64,
}

pub(super) fn stays(reservation: &Reservation) -> Vec<ReservationStay> {
    let (departure, check_out) = (reservation.departure(), reservation.dates().check_out());
    let night = |night: &Night| StayNight {
        date: api_types::date(night.date),
        room_type_id: night.room_type.to_string(),
        rate_plan_id: night.rate_plan.to_string(),
        amount: night.price,
    };
    let stay = |stay: &Stay| ReservationStay {
        id: stay.number.to_string(),
        status: if stay.check_out() < check_out { Status::CheckedOut } else { reservation.status() }.into(),
        check_in: api_types::date(stay.check_in()),
        // A guest who leaves on the day of arrival has a room, and no night.
        check_out: api_types::date(departure.clamp(stay.check_in(), stay.check_out())),
        adults: stay.adults,
        children: stay.children.clone(),
        nights: stay.nights.iter().filter(|night| night.date < departure).map(night).collect(),
    };
    reservation.stays.iter().map(stay).collect()
}
