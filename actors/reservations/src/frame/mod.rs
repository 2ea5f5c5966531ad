//! The frame of a request: the steps before its rule, which follow from its declaration in the contract. A change ends with
//! [`save`](crate::booking::save).

pub(crate) mod access;
pub(crate) mod clock;
pub(crate) mod money_log;
pub(crate) mod settings_log;
pub mod zone;

use std::rc::Rc;

use contracts::reservations::{Refusal, Reservation, Settings};
use contracts::{scope, staff_may};
use domain::{Hotel, HotelId, ReservationId};
use protocol::{Access, OnRecord, Principal, Timestamp};

use crate::Turn;
use crate::records::{HOTELS, RESERVATIONS, SETTINGS};

/// Runs before every dispatch. A request that is declared `at` a hotel needs one of its scopes there.
pub(crate) fn admit(caller: &Principal, hotel: Option<u128>, rule: Access) -> Result<(), Refusal> {
    hotel.map_or(Ok(()), |hotel| require_scope(caller, HotelId(hotel), rule))
}

/// The reservation that a command is declared `on`, and the time at its hotel, if the caller may change this version of it.
pub(crate) fn open<M: OnRecord>(turn: &Turn<'_>, command: &M) -> Result<(Reservation, Timestamp), Refusal> {
    let (reservation, now) = open_any_version(turn, command)?;
    access::require_version(reservation.version, command.expected_version())?;
    Ok((reservation, now))
}

/// [`open`], for a command that recognises its own repetition before it compares the versions.
pub(crate) fn open_any_version<M: OnRecord>(
    turn: &Turn<'_>,
    command: &M,
) -> Result<(Reservation, Timestamp), Refusal> {
    let reservation = find_permitted(turn, ReservationId(command.record()), M::ACCESS)?;
    let now = clock::now(turn, reservation.hotel);
    Ok((reservation, now))
}

/// The reservation, if the caller is staff with a scope of `rule`, or has the guest's rights and `rule` admits guests. Callers who may
/// not read it do not learn that it exists.
pub(crate) fn find_permitted(
    turn: &Turn<'_>,
    id: ReservationId,
    rule: Access,
) -> Result<Reservation, Refusal> {
    let reservation = for_change(turn, id).ok_or(Refusal::NoSuchReservation)?;
    let reaches = |scope: &str| access::may_reach(turn.caller(), &reservation, scope);
    if rule.scopes.contains(&scope::RESERVATIONS_WRITE) {
        reaches(scope::DESK_WRITE).then_some(reservation).ok_or(Refusal::NoSuchReservation)
    } else if rule.scopes.iter().copied().chain([scope::RESERVATIONS_READ]).any(reaches) {
        require_scope(turn.caller(), reservation.hotel, rule).map(|()| reservation)
    } else {
        Err(Refusal::NoSuchReservation)
    }
}

/// The reservation of an event or a timer, and the time at its hotel. These have no caller whose rights need a check.
pub(crate) fn load(turn: &Turn<'_>, id: ReservationId) -> Option<(Reservation, Timestamp)> {
    let reservation = for_change(turn, id)?;
    let now = clock::now(turn, reservation.hotel);
    Some((reservation, now))
}

/// A copy to change. The turn keeps the original for the save, which is cheaper than decoding it again.
fn for_change(turn: &Turn<'_>, id: ReservationId) -> Option<Reservation> {
    turn.get_shared(&RESERVATIONS, &id).map(Rc::unwrap_or_clone)
}

pub(crate) fn hotel(turn: &Turn<'_>, id: HotelId) -> Result<Hotel, Refusal> {
    turn.get(&HOTELS, &id).map(|row| row.hotel).ok_or(Refusal::NoSuchHotel)
}

pub(crate) fn booked_hotel(turn: &Turn<'_>, reservation: &Reservation) -> Hotel {
    hotel(turn, reservation.hotel).expect("a reservation's hotel is never removed")
}

pub(crate) fn settings(turn: &Turn<'_>) -> Settings {
    turn.get(&SETTINGS, &0).unwrap_or_default()
}

/// The refusal names the rule's first scope, which is its narrowest.
fn require_scope(caller: &Principal, hotel: HotelId, rule: Access) -> Result<(), Refusal> {
    let held = rule.scopes.iter().find(|scope| staff_may(caller, hotel, scope));
    access::require(caller, hotel, held.or(rule.scopes.first()).unwrap_or(&scope::HOTEL_MANAGE))
}
