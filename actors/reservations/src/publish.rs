//! Reports changes to the feed of events.

use contracts::events::{
    Change, EventObject, EventType, Publish, RatesChange, RatesNight, ReservationChange,
};
use contracts::reservations::{Nights, Reservation, Status};
use domain::{Currency, HotelId, RoomType};
use group::Turn;
use protocol::Timestamp;

use crate::Reservations;
use crate::inventory::calendar::Calendar;
use crate::state::HotelRow;

/// Sends events of a hotel, in order. `at` is the time there.
pub(crate) fn publish(
    turn: &mut Turn<'_, Reservations>,
    hotel: HotelId,
    at: Timestamp,
    changes: Vec<Change>,
) {
    turn.emit(hotel.0, Publish { changes, at });
}

/// The event of a reservation that is written. `before` is its stored status.
pub(crate) fn of_reservation(before: Option<Status>, reservation: &Reservation) -> Change {
    let kind = match (before, reservation.status()) {
        (None, _) => EventType::ReservationCreated,
        (Some(before), now) if before == now => EventType::ReservationUpdated,
        // Undone at the front desk.
        (
            Some(Status::CheckedIn | Status::CheckedOut | Status::NoShow),
            Status::Confirmed | Status::CheckedIn,
        ) => EventType::ReservationUpdated,
        (Some(_), Status::Held) => EventType::ReservationUpdated,
        (Some(_), Status::Confirmed) => EventType::ReservationConfirmed,
        (Some(_), Status::CheckedIn) => EventType::ReservationCheckedIn,
        (Some(_), Status::CheckedOut) => EventType::ReservationCheckedOut,
        (Some(_), Status::Expired) => EventType::ReservationExpired,
        (Some(_), Status::Cancelled) => EventType::ReservationCancelled,
        (Some(_), Status::NoShow) => EventType::ReservationNoShow,
    };
    Change { kind, object: EventObject::Reservation(Box::new(ReservationChange::from(reservation))) }
}

/// The event of a hotel that is written.
pub(crate) fn of_hotel(row: &HotelRow) -> Change {
    let kind = if row.version == 1 { EventType::HotelCreated } else { EventType::HotelUpdated };
    let HotelRow { version, hotel, .. } = row;
    let (reference, active) = (hotel.reference.clone(), hotel.active);
    Change { kind, object: EventObject::Hotel { hotel: hotel.id, version: *version, reference, active } }
}

/// The event with the prices and restrictions of some nights.
pub(crate) fn of_rates(
    hotel: HotelId,
    room: &RoomType,
    currency: Currency,
    calendar: &Calendar,
    nights: Nights,
) -> Change {
    let plans = room.rate_plans.iter().filter(|plan| plan.active);
    let rates = calendar.rates(room, currency);
    let prices =
        plans.map(|plan| (plan.id, nights.each().map(|night| rates.standard(plan, night)).collect()));
    let restrictions = |night| {
        let (chunk, index) = calendar.at(night);
        RatesNight {
            min_stay: chunk.min_stay(index),
            closed_to_arrival: chunk.closed_to_arrival(index),
            closed_to_departure: chunk.closed_to_departure(index),
        }
    };
    let rates = RatesChange {
        hotel,
        room_type: room.id,
        currency,
        from: nights.from,
        prices: prices.collect(),
        nights: nights.each().map(restrictions).collect(),
    };
    Change { kind: EventType::RatesUpdated, object: EventObject::Rates(Box::new(rates)) }
}
