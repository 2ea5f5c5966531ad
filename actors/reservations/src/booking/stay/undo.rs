//! Undoes a check-in, a check-out or a no-show on the same business day.

use contracts::reservations::{DeskAction, Refusal, Reservation, State, Status, TimelineEvent, Undo};
use contracts::scope;
use group::Turn;

use crate::booking::guest::erase::require_guest;
use crate::booking::{find_expected, find_visible, record, save};
use crate::folio::{LINES_MAX, Posting};
use crate::inventory::taken;
use crate::inventory::taken::Taken;
use crate::rooms::assignment;
use crate::state::ROOM_TYPES;
use crate::{Reservations, access, clock, zone};

/// The length of a timeline after which nothing is undone any more, so that undoing and repeating does not grow a row without
/// bound.
const TIMELINE_MAX: usize = 200;

pub(crate) fn undo(turn: &mut Turn<'_, Reservations>, request: &Undo) -> Result<Reservation, Refusal> {
    access::require(turn.caller(), find_visible(turn, request.reservation)?.hotel, scope::DESK_WRITE)?;
    let mut reservation = find_expected(turn, request.reservation, request.expect)?;
    require_guest(&reservation)?;
    let (done, undone, required, before) = match request.action {
        DeskAction::CheckIn => {
            (TimelineEvent::CheckedIn, TimelineEvent::CheckInUndone, Status::CheckedIn, State::Confirmed)
        }
        DeskAction::CheckOut => {
            (TimelineEvent::CheckedOut, TimelineEvent::CheckOutUndone, Status::CheckedOut, State::CheckedIn)
        }
        DeskAction::NoShow => {
            (TimelineEvent::NoShow, TimelineEvent::NoShowUndone, Status::NoShow, State::Confirmed)
        }
    };
    // A retry, because the first reply was lost.
    if reservation.events().next_back() == Some(undone) {
        return Ok(reservation);
    }
    if reservation.status() != required {
        return Err(Refusal::WrongStatus { status: reservation.status() });
    }
    let facts =
        turn.get(&ROOM_TYPES, &reservation.room_type()).expect("a reservation's room type is never removed");
    let time_zone = zone::in_turn(turn, &facts.time_zone);
    let now = clock::now(turn, reservation.hotel);
    let today = facts.times.business_date(&time_zone, now);
    let final_at = match reservation.state {
        // Its refund is sent then, also if the hotel has moved the end of its day since.
        State::NoShow { final_at, .. } => Some(final_at),
        _ => reservation.time_of(done).map(|at| facts.times.end_of_day(&time_zone, at)),
    };
    let is_full = reservation.timeline.len() >= TIMELINE_MAX || reservation.folio.lines.len() >= LINES_MAX;
    if final_at.is_none_or(|at| now >= at) || is_full {
        return Err(Refusal::WrongDay { today });
    }
    let dates = reservation.dates();
    let from = if request.action == DeskAction::NoShow { dates.check_in() } else { reservation.departure() };
    let released = taken::of_nights(reservation.nights().filter(|night| night.date >= from));
    // By the server's time, because a hotel can come back to it.
    taken::check(turn, &Taken::new(), &released, facts.times.business_date(&time_zone, turn.now()))?;
    // Guests who return to their room must find it free.
    let is_return = request.action == DeskAction::CheckOut;
    let successors = if is_return { assignment::successors(turn, &reservation, from)? } else { Vec::new() };
    // No writes above this line, no refusals below it.
    successors.into_iter().for_each(|row| assignment::move_to(turn, row, None));
    taken::exchange(turn, reservation.hotel, &Taken::new(), &released, now);
    if let Some(settlement) = reservation.state.settlement() {
        Posting { now, today }.restore(&mut reservation.folio, settlement.lines_before);
    }
    reservation.state = before;
    record(&mut reservation, now, undone);
    if request.action == DeskAction::NoShow {
        crate::booking::dues::collect::collect(turn, &mut reservation, now);
    }
    Ok(save(turn, reservation, now))
}
