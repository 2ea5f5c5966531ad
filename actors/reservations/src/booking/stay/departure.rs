//! Check-out. Before the last night it is an early departure: the nights that are left are released, and a fee takes their place on
//! the folio. The rest is refunded when the hotel's day ends, because until then the check-out can be undone.
//! After the booked departure, staff first extends the stay, or states that the nights since cost nothing.

use contracts::reservations::{
    CheckOut, InvalidField, Refusal, Reservation, Settlement, State, Status, TimelineEvent,
};
use contracts::scope;
use domain::HotelTimes;
use group::{Turn, View};
use jiff::tz::TimeZone;
use protocol::{Principal, Timestamp};

use super::arrival::refund_at;
use super::invite_to_review;
use crate::access::require_version;
use crate::booking::cancel::checked_fee;
use crate::booking::{find_visible, record, release_from, save};
use crate::folio::Posting;
use crate::state::ROOM_TYPES;
use crate::{Reservations, access, clock, zone};

pub(crate) fn check_out(
    turn: &mut Turn<'_, Reservations>,
    request: &CheckOut,
) -> Result<Reservation, Refusal> {
    let found = find_visible(turn, request.reservation)?;
    let facts =
        turn.get(&ROOM_TYPES, &found.room_type()).expect("a reservation's room type is never removed");
    let (zone, now) = (zone::in_turn(turn, &facts.time_zone), clock::now(turn, found.hotel));
    let mut reservation = checked_out(turn.caller(), found, request, facts.times, &zone, now)?;
    // No writes above this line, no refusals below it.
    if reservation.departure() < reservation.dates().check_out() {
        release_from(turn, &reservation, reservation.departure(), now);
        invite_to_review::schedule(turn, &reservation);
        refund_at(turn, &mut reservation, facts.times.end_of_day(&zone, now));
    }
    Ok(save(turn, reservation, now))
}

/// The reservation as it would be after the check-out.
pub(crate) fn preview(
    view: &View<'_>,
    caller: &Principal,
    found: Reservation,
    request: &CheckOut,
) -> Result<Reservation, Refusal> {
    let facts = view.get(&ROOM_TYPES, &found.room_type()).ok_or(Refusal::NoSuchRoomType)?;
    let (zone, now) = (zone::named(&facts.time_zone), clock::now_in(view, found.hotel));
    let mut reservation = checked_out(caller, found, request, facts.times, &zone, now)?;
    if let Some(settlement) = reservation.state.settlement_mut() {
        settlement.refund_due_at = Some(facts.times.end_of_day(&zone, now));
    }
    Ok(reservation)
}

/// After the stay, it is also allowed for a confirmed reservation, whose check-in was not recorded.
fn checked_out(
    caller: &Principal,
    mut reservation: Reservation,
    request: &CheckOut,
    times: HotelTimes,
    zone: &TimeZone,
    now: Timestamp,
) -> Result<Reservation, Refusal> {
    access::require(caller, reservation.hotel, scope::DESK_WRITE)?;
    require_version(reservation.version, request.expect)?;
    let (stay, today) = (reservation.dates(), times.business_date(zone, now));
    if reservation.nights_overstayed(today) > 0 && !request.keep_price {
        return Err(Refusal::Overstayed { departure: reservation.last_day(), today });
    }
    let departure = match reservation.status() {
        // The time zone of the hotel may have been corrected since check-in.
        Status::CheckedIn => zone::today(zone, now).max(stay.check_in()),
        Status::Confirmed if now >= times.check_out.on(stay.check_out(), zone) => stay.check_out(),
        status => return Err(Refusal::WrongStatus { status }),
    };
    let difference = reservation.folio.nights_from(departure);
    let fee = match (request.penalty, request.keep_price) {
        (None, false) => reservation.departure_fee(departure, now),
        (None, true) => difference,
        (Some(_), false) => checked_fee(
            &reservation,
            request.penalty,
            difference,
            InvalidField::FeeAboveDifference { difference },
        )?,
        (Some(_), true) => return Err(Refusal::Invalid(InvalidField::KeepPrice)),
    };
    let settlement = (departure < stay.check_out()).then(|| Settlement::before(&reservation.folio));
    reservation.state = State::CheckedOut { departed_on: departure, settlement };
    record(&mut reservation, now, TimelineEvent::CheckedOut);
    if settlement.is_some() {
        Posting { now, today }.early_departure(&mut reservation, departure, fee);
        if !reservation.is_day_use {
            record(&mut reservation, now, TimelineEvent::DepartedEarly);
        }
    }
    Ok(reservation)
}
