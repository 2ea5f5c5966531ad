//! Undoes a check-in, a check-out or a no-show on the same business day.

use contracts::HotelTask;
use contracts::reservations::{DeskAction, Refusal, Reservation, Status, TimelineEvent, Undo};
use domain::Stay;
use group::Turn;

use super::front_desk::set_status;
use super::{find_expected, find_visible};
use crate::calendar::{Calendar, last_night};
use crate::state::{ROOMS, RoomFacts};
use crate::{Reservations, access, clock, zone};

/// The length of a timeline after which nothing is undone any more, so that undoing and repeating does not grow a row without
/// bound.
const TIMELINE_MAX: usize = 200;

pub(super) fn undo(turn: &mut Turn<'_, Reservations>, request: &Undo) -> Result<Reservation, Refusal> {
    access::require(turn.caller(), find_visible(turn, request.reservation)?.hotel(), HotelTask::Bookings)?;
    let mut reservation = find_expected(turn, request.reservation, request.expect)?;
    let (done, undone, required, before) = match request.action {
        DeskAction::CheckIn => {
            (TimelineEvent::CheckedIn, TimelineEvent::CheckInUndone, Status::CheckedIn, Status::Confirmed)
        }
        DeskAction::CheckOut => {
            (TimelineEvent::CheckedOut, TimelineEvent::CheckOutUndone, Status::CheckedOut, Status::CheckedIn)
        }
        DeskAction::NoShow => {
            (TimelineEvent::NoShow, TimelineEvent::NoShowUndone, Status::NoShow, Status::Confirmed)
        }
    };
    // A retry, because the first reply was lost.
    if reservation.events().next_back() == Some(undone) {
        return Ok(reservation);
    }
    if reservation.status != required {
        return Err(Refusal::WrongStatus { status: reservation.status });
    }
    let facts =
        turn.get(&ROOMS, &reservation.room_type()).expect("a reservation's room type is never removed");
    let time_zone = zone::in_turn(turn, &facts.time_zone);
    let now = clock::now(turn, reservation.hotel());
    let today = facts.times.business_date(&time_zone, now);
    let done_at = reservation.time_of(done);
    if done_at.is_none_or(|at| now >= facts.times.end_of_day(&time_zone, at))
        || reservation.timeline.len() >= TIMELINE_MAX
    {
        return Err(Refusal::WrongDay { today });
    }
    let released = match request.action {
        DeskAction::CheckIn => None,
        DeskAction::CheckOut => Stay::new(reservation.departure(), reservation.stay().check_out()).ok(),
        DeskAction::NoShow => Some(reservation.stay()),
    };
    let calendar = released.map(|nights| take_again(turn, &reservation, nights, &facts)).transpose()?;
    // No writes above this line, no refusals below it.
    if let (Some(calendar), Some(nights)) = (calendar, released) {
        calendar.write(turn);
        calendar.notify(turn, reservation.hotel(), nights, facts.rooms, now);
    }
    reservation.departed_on = None;
    reservation.refund_due_at = None;
    reservation.penalty = 0;
    Ok(set_status(turn, reservation, before, undone, now))
}

/// The calendar with the rooms taken again. Only nights from the business date on can have been sold to others; the inventory of past
/// nights may have been reduced. Both by the server's time, because a hotel can come back to it.
fn take_again(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    nights: Stay,
    facts: &RoomFacts,
) -> Result<Calendar, Refusal> {
    let (room_type, rooms) = (reservation.room_type(), reservation.quote.rooms);
    let mut calendar = Calendar::of_turn(turn, room_type, nights.check_in(), last_night(nights));
    let today = facts.times.business_date(&zone::in_turn(turn, &facts.time_zone), turn.now());
    let sold = |night: &domain::Date| *night >= today && calendar.free(*night, facts.rooms) < rooms;
    if let Some(night) = nights.nights().find(sold) {
        return Err(Refusal::SoldOut { night });
    }
    calendar.take(nights, i64::from(rooms));
    Ok(calendar)
}
