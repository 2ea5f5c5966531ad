//! The stays that an action of the desk is for: the one that the request names, or all for which it is possible.

use contracts::reservations::{Refusal, Reservation, State, Stay, TimelineEvent};
use contracts::scope;
use domain::{HotelTimes, ReservationId};
use group::Turn;
use jiff::tz::TimeZone;
use protocol::Timestamp;

use crate::access::require_version;
use crate::booking::{find_visible, record, record_for};
use crate::state::ROOM_TYPES;
use crate::{Reservations, access, clock, zone};

/// The time at a hotel, with the times of day that it states now.
pub(crate) struct Hours {
    pub now: Timestamp,
    pub zone: TimeZone,
    pub times: HotelTimes,
    pub vat_on_fees: bool,
}

/// The reservation and the time at its hotel, for the desk. For guests the reservation does not exist.
pub(super) fn find_for_desk(
    turn: &Turn<'_, Reservations>,
    id: ReservationId,
    expect: Option<u32>,
) -> Result<(Reservation, Hours), Refusal> {
    let reservation = find_visible(turn, id)?;
    access::require(turn.caller(), reservation.hotel, scope::DESK_WRITE)?;
    require_version(reservation.version, expect)?;
    let facts =
        turn.get(&ROOM_TYPES, &reservation.room_type()).expect("a reservation's room type is never removed");
    let hours = Hours {
        now: clock::now(turn, reservation.hotel),
        zone: zone::in_turn(turn, &facts.time_zone),
        times: facts.times,
        vat_on_fees: facts.vat_on_fees,
    };
    Ok((reservation, hours))
}

/// The numbers of the chosen stays. `check` returns `None` for a stay with the wrong status, and else whether its time has come.
///
/// # Errors
/// If there is none: why it is not the time for the first one, or else the status.
pub(super) fn choose(
    reservation: &Reservation,
    named: Option<u16>,
    check: impl Fn(&Stay) -> Option<Result<(), Refusal>>,
) -> Result<Vec<u16>, Refusal> {
    let wrong_status = Refusal::WrongStatus { status: reservation.status() };
    if reservation.state != State::Confirmed {
        return Err(wrong_status);
    }
    let (mut chosen, mut refusal) = (Vec::new(), None);
    for stay in reservation.stays.iter().filter(|stay| named.is_none_or(|named| named == stay.number)) {
        match check(stay) {
            Some(Ok(())) => chosen.push(stay.number),
            Some(Err(why)) => refusal = refusal.or(Some(why)),
            None => {}
        }
    }
    if !chosen.is_empty() {
        return Ok(chosen);
    }
    let of_named = |named| match reservation.all_stays().find(|(stay, _)| stay.number == named) {
        Some((_, status)) => Refusal::WrongStayStatus { status },
        None => Refusal::NoSuchStay,
    };
    Err(refusal.or_else(|| named.map(of_named)).unwrap_or(wrong_status))
}

/// The stays with these numbers.
pub(super) fn each<'a>(
    reservation: &'a mut Reservation,
    stays: &'a [u16],
) -> impl Iterator<Item = &'a mut Stay> {
    reservation.stays.iter_mut().filter(|stay| stays.contains(&stay.number))
}

/// Appends to the timeline: once if the event is that of all stays, and else for each.
pub(super) fn record_each(
    reservation: &mut Reservation,
    stays: &[u16],
    now: Timestamp,
    event: TimelineEvent,
) {
    if stays.len() == reservation.stays.len() {
        record(reservation, now, event);
    } else {
        stays.iter().for_each(|stay| record_for(reservation, Some(*stay), now, event));
    }
}
