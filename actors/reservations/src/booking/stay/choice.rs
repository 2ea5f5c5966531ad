//! Selects the stays for a front desk action: the one named in the request, or all that are eligible.

use contracts::reservations::{Refusal, Reservation, State, Stay, TimelineEvent};
use domain::HotelTimes;
use jiff::tz::TimeZone;
use protocol::Timestamp;

use crate::booking::{record, record_for};
use crate::frame::zone;
use crate::records::ROOM_TYPES;
use crate::{Turn, frame};

/// The current time at a hotel, with its check-in, check-out and end-of-day times.
pub(crate) struct Hours {
    pub now: Timestamp,
    pub zone: TimeZone,
    pub times: HotelTimes,
    pub vat_on_fees: bool,
}

/// [`frame::open`], with the hours of the hotel.
pub(super) fn open_with_hours(
    turn: &Turn<'_>,
    command: &impl protocol::OnRecord,
) -> Result<(Reservation, Hours), Refusal> {
    let (reservation, now) = frame::open(turn, command)?;
    let facts =
        turn.get(&ROOM_TYPES, &reservation.room_type()).expect("a reservation's room type is never removed");
    let hours = Hours {
        now,
        zone: zone::in_turn(turn, &facts.time_zone),
        times: facts.times,
        vat_on_fees: facts.vat_on_fees,
    };
    Ok((reservation, hours))
}

/// The numbers of the selected stays. `check` returns `None` for a stay with the wrong status, and otherwise
/// whether the action is allowed at this time.
///
/// # Errors
/// If no stay is eligible, the first refusal from `check`, or else a refusal that names the status.
pub(super) fn choose(
    reservation: &Reservation,
    named: Option<u16>,
    check: impl Fn(&Stay) -> Option<Result<(), Refusal>>,
) -> Result<Vec<u16>, Refusal> {
    let wrong_status = Refusal::WrongStatus { status: reservation.status() };
    if reservation.state != State::Confirmed {
        return Err(wrong_status);
    }
    let mut chosen = Vec::new();
    let mut refusal = None;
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

pub(super) fn each<'a>(
    reservation: &'a mut Reservation,
    stays: &'a [u16],
) -> impl Iterator<Item = &'a mut Stay> {
    reservation.stays.iter_mut().filter(|stay| stays.contains(&stay.number))
}

/// Records an event once if it applies to all stays, and otherwise once per stay.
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
