//! Stays created from closures. A calendar feed has no booking numbers, so these stays have provisional ids
//! until the portal's booking arrives.

use contracts::channels::booking_key;
use contracts::reservations::{Reservation, Source, Status};
use domain::text::lower_case;
use domain::{Date, Hotel, HotelId, RoomTypeId, StayDates};

use crate::Turn;
use crate::booking::indexes::BY_EXTERNAL_ID;

/// A portal's single-room booking whose number is not stored yet.
pub(super) struct Arrived<'a> {
    pub channel: &'a str,
    pub name: &'a str,
    pub room_type: RoomTypeId,
    pub dates: StayDates,
}

fn ids(check_in: Date) -> impl Iterator<Item = String> {
    (1..u32::MAX).map(move |nth| format!("{}{check_in}-{nth}", Source::PROVISIONAL_PREFIX))
}

pub(crate) fn next_id(turn: &Turn<'_>, hotel: HotelId, channel: &str, check_in: Date) -> String {
    let is_free = |id: &String| !turn.has(&BY_EXTERNAL_ID, &(hotel, booking_key(channel, id)));
    ids(check_in).find(is_free).expect("a day has fewer arrivals")
}

impl Arrived<'_> {
    /// The provisional stay that definitely matches this booking. A guess could merge two bookings and lose
    /// one.
    pub(super) fn find(
        &self,
        hotel: &Hotel,
        stored: impl Fn((HotelId, u128)) -> Option<Reservation>,
    ) -> Option<Reservation> {
        let is_only_room = hotel.room_types.iter().any(|own| own.id == self.room_type && own.rooms == 1);
        let is_it = |(reservation, id): &(Reservation, String)| {
            reservation.origin.source.external_id().is_some_and(|(_, own)| own == id)
                && (reservation.status() != Status::Cancelled && reservation.booker.erased_at.is_none())
                && reservation.dates() == self.dates
                && reservation.stays.iter().all(|stay| stay.last_night().room_type == self.room_type)
                && (is_only_room || lower_case(&reservation.booker.guest.name) == lower_case(self.name))
        };
        ids(self.dates.check_in())
            .map_while(|id| Some((stored((hotel.id, booking_key(self.channel, &id)))?, id)))
            .find(is_it)
            .map(|(reservation, _)| reservation)
    }
}
