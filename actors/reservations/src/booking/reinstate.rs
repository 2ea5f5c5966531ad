//! Takes a cancellation back, until the check-out time of its stay.
//!
//! For example, a guest has paid a deposit of 63 on 210, and got it back when the hotel cancelled by mistake. After the reinstatement 210
//! is due. The saved card is charged 147 as agreed, and staff collects the 63.

use contracts::reservations::{
    CancelledBy, CancelledCharges, NotReinstatable, Note, PortalRecord, REINSTATEMENTS_MAX, Refusal,
    Reinstate, ReinstateRoom, Reservation, State, Status, StayState, TimelineEvent,
};
use protocol::Timestamp;

use super::cancel::cancellable_until;
use super::dues::{collect, postings};
use super::stay::{arrival, invite_to_review};
use super::{is_active, mail_guest, record, register, require_status, save};
use crate::blocks::pick_up;
use crate::frame::zone;
use crate::guests::edit::check_note_count;
use crate::inventory::room_nights;
use crate::inventory::room_nights::Rooms;
use crate::records::{BLOCKS, HOTELS};
use crate::{Occasion, Turn, frame};

#[group::handler]
fn reinstate(turn: &mut Turn<'_>, request: &Reinstate) -> Result<Reservation, Refusal> {
    let (mut reservation, now) = frame::open(turn, request)?;
    let by = match reservation.status() {
        Status::Cancelled => reservation.cancelled_by(),
        // A retry, because the first reply was lost.
        Status::Confirmed if reservation.reinstatements() > 0 => return Ok(reservation),
        status => return Err(Refusal::WrongStatus { status }),
    };
    let charges = cancelled_charges(turn, &reservation, now).map_err(Refusal::NotReinstatable)?;
    let posting = postings::open(turn, &reservation, now)?;
    let reason = postings::checked_reason(request.reason.as_deref())?;
    check_note_count(reservation.correspondence.notes.len() + usize::from(reason.is_some()))?;
    // A payment in progress is for the fee.
    collect::require_idle(&reservation)?;
    let block = reservation.origin.block;
    if let Some(block) = block.and_then(|block| turn.get(&BLOCKS, &block)) {
        pick_up::require_open(&block, true)?;
    }
    let (none, wanted) = (Rooms::default(), room_nights::booked(&reservation));
    // Nights that were over when it was entered need no free room. A hotel with a test clock can return to the server's date.
    let time_zone = zone::in_turn(turn, &reservation.time_zone);
    let booked_at = reservation.created_at().min(turn.now());
    let booked_on = arrival::times(turn, &reservation).business_date(&time_zone, booked_at);
    room_nights::check_exchange(turn, block, &none, &wanted, booked_on)?;
    // No writes above this line, no refusals below it.
    room_nights::exchange(turn, &reservation, &none, &wanted, now);
    reservation.state = State::Confirmed;
    let stays: Vec<_> = reservation.stays.iter().map(|stay| stay.number).collect();
    posting.reinstate(&mut reservation, &stays, charges);
    // Otherwise staff could charge the card of a guest who has cancelled.
    if let Some(mandate) = reservation.dues.mandate.as_mut().filter(|_| by != Some(CancelledBy::Hotel)) {
        mandate.unpaid = 0;
    }
    record(&mut reservation, now, TimelineEvent::Reinstated);
    if let Some(text) = reason {
        let by = turn.caller().effective_subject().to_owned();
        reservation.correspondence.notes.push(Note { at: now, by, text, is_override: false });
    }
    mail_guest(turn, Occasion::Reinstated { number: reservation.reinstatements() }, &mut reservation);
    // The timers may have fired while it was cancelled.
    invite_to_review::schedule(turn, &reservation);
    register::schedule(turn, &reservation);
    collect::restart(turn, &mut reservation);
    collect::schedule(turn, &reservation, now);
    collect::collect(turn, &mut reservation, now);
    Ok(save(turn, reservation, now))
}

#[group::handler]
fn reinstate_room(turn: &mut Turn<'_>, request: &ReinstateRoom) -> Result<Reservation, Refusal> {
    let (mut reservation, now) = frame::open(turn, request)?;
    require_status(&reservation, is_active)?;
    // A retry, because the first reply was lost.
    if reservation.stay(request.stay).is_some() {
        return Ok(reservation);
    }
    let posting = postings::open(turn, &reservation, now)?;
    let before = room_nights::of_reservation(&reservation);
    let mut stay = reservation
        .cancelled_stays
        .extract_if(.., |stay| stay.number == request.stay)
        .last()
        .ok_or(Refusal::NoSuchStay)?;
    let room = reservation.changes.cancelled_rooms.extract_if(.., |room| room.stay == request.stay).last();
    let is_gone = |record: &PortalRecord| {
        stay.is_external && record.owner.is_some() && record.stays.iter().all(|own| own.number != stay.number)
    };
    let room = room.filter(|_| !reservation.origin.portal.as_deref().is_some_and(is_gone));
    let mut room = room.ok_or(Refusal::NotReinstatable(NotReinstatable::CancelledElsewhere))?;
    let time_zone = zone::in_turn(turn, &reservation.time_zone);
    if now > arrival::times(turn, &reservation).check_out.on(stay.check_out(), &time_zone) {
        return Err(Refusal::NotReinstatable(NotReinstatable::StayOver));
    }
    if reservation.reinstatements() >= REINSTATEMENTS_MAX {
        return Err(Refusal::NotReinstatable(NotReinstatable::TooOften));
    }
    collect::require_idle(&reservation)?;
    // A room that was added since may have got the number of its part, and its numbered room may be another guest's.
    if reservation.part(room.part.number).is_some() {
        room.part.number = reservation.next_part_number();
    }
    (stay.part_number, stay.state) = (room.part.number, StayState::Expected);
    stay.nights.iter_mut().for_each(|night| night.room = None);
    reservation.stays.push(stay);
    reservation.stays.sort_by_key(|stay| stay.number);
    reservation.parts.push(room.part);
    reservation.parts.sort_by_key(|part| part.number);
    let after = room_nights::of_reservation(&reservation);
    room_nights::check_exchange(turn, reservation.origin.block, &before, &after, posting.today)?;
    // No writes above this line, no refusals below it.

    room_nights::exchange(turn, &reservation, &before, &after, now);
    if reservation.extras == room.extras_after {
        reservation.extras = room.extras_before;
    }
    posting.reinstate(&mut reservation, &[request.stay], room.charges);
    reservation.changes.latest.take_if(|change| change.cancelled_room == Some(request.stay));
    super::record_for(&mut reservation, Some(request.stay), now, TimelineEvent::Reinstated);
    mail_guest(turn, Occasion::Reinstated { number: reservation.reinstatements() }, &mut reservation);
    register::schedule(turn, &reservation);
    collect::schedule(turn, &reservation, now);
    Ok(save(turn, reservation, now))
}

/// The charges that a cancelled reservation gets back.
fn cancelled_charges(
    turn: &Turn<'_>,
    reservation: &Reservation,
    now: Timestamp,
) -> Result<CancelledCharges, NotReinstatable> {
    if !reservation.was_confirmed() || reservation.origin.is_discarded {
        return Err(NotReinstatable::NotConfirmed);
    }
    let State::Cancelled { charges: Some(charges), .. } = reservation.state else {
        return Err(NotReinstatable::CancelledElsewhere);
    };
    // The portal's cancellation may have followed the desk's.
    let is_gone =
        reservation.origin.portal.as_ref().is_some_and(|own| own.owner.is_some() && own.stays.is_empty());
    if is_gone && reservation.stays.iter().any(|stay| stay.is_external) {
        Err(NotReinstatable::CancelledElsewhere)
    } else if now > cancellable_until(turn, reservation, CancelledBy::Hotel) {
        Err(NotReinstatable::StayOver)
    } else if turn
        .get(&HOTELS, &reservation.hotel)
        .is_none_or(|row| row.hotel.currency != reservation.currency)
    {
        Err(NotReinstatable::OtherCurrency)
    } else if reservation.reinstatements() >= REINSTATEMENTS_MAX {
        Err(NotReinstatable::TooOften)
    } else {
        Ok(charges)
    }
}
