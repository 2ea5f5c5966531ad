//! Cancels one of several rooms, for the fee that its policy sets. The other rooms are unchanged.

use contracts::reservations::{
    CancelRoom, CancelledBy, CancelledRoom, ChangedReservation, InvalidField, OFFER_SECS, Quote, Refusal,
    Reservation, Status, StayChange, StayState, check_children,
};
use domain::Hotel;
use protocol::Principal;

use super::{change_hold, kept_nights, pending, take_effect, terms};
use crate::booking::cancel::{cancelled_by, fee_within};
use crate::booking::compulsory_charges;
use crate::booking::dues::credit::within_rights;
use crate::booking::sale::unpaid;
use crate::booking::save;
use crate::folio::{Posting, split};
use crate::frame::access;
use crate::inventory::room_nights;
use crate::{Turn, frame};

pub(crate) fn cancel_room(turn: &mut Turn<'_>, request: &CancelRoom) -> Result<ChangedReservation, Refusal> {
    let (stored, now) = frame::open_any_version(turn, request)?;
    // A retry, because the first reply was lost.
    if let Some(change) =
        stored.changes.latest.clone().filter(|change| change.cancelled_room == Some(request.stay))
    {
        return Ok(ChangedReservation { reservation: stored, change: *change });
    }
    let hotel = frame::hotel(turn, stored.hotel)?;
    access::require_version(stored.version, request.expect)?;
    let mut reservation = split::for_change(stored, Some(request.stay))?;
    let is_staff = access::is_desk(turn.caller(), hotel.id);
    let posting = Posting::at(turn, &reservation, now);
    let change = terms(turn.caller(), &reservation, &hotel, request, posting)?;
    // If the whole payment is refunded, the remaining rooms are unpaid, and the limits on unpaid bookings
    // apply.
    if !is_staff && change.refund > 0 && change.refund == reservation.paid() {
        let mut changed = reservation.clone();
        posting.change(&mut changed, &change);
        if unpaid::exceeded(turn, &changed, 0, posting.today).is_some() {
            return Err(Refusal::TooManyUnpaidRooms);
        }
    }
    // No writes above this line, no refusals below it.
    let before = room_nights::of_reservation(&reservation);
    let after = room_nights::after_change(&reservation, &change.quote);
    room_nights::exchange(turn, &reservation, &before, &after, now);
    if reservation.status() == Status::Held {
        return Ok(change_hold(turn, reservation, change, now));
    }
    pending::give_up(turn, &mut reservation, now);
    reservation.changes.number += 1;
    reservation.cancelled_stays.extend(reservation.stay(request.stay).cloned());
    let part = reservation.stay(request.stay).and_then(|stay| reservation.part(stay.part_number)).cloned();
    let extras_before = reservation.extras.clone();
    let mut charges = Posting::before_cancellation(&reservation);
    take_effect(turn, &mut reservation, change, now, request.refunds_at_day_end && is_staff);
    charges.settlement.lines_after = reservation.folio.lines.len() as u32;
    let extras_after = reservation.extras.clone();
    let cancelled =
        part.map(|part| CancelledRoom { stay: request.stay, part, charges, extras_before, extras_after });
    reservation.changes.cancelled_rooms.extend(cancelled);
    let change = reservation.change().expect("a change was just made").clone();
    Ok(ChangedReservation { reservation: save(turn, reservation, now), change })
}

/// The cancellation, expressed as a change. The room must be in a separate part: see [`split::for_change`].
fn terms(
    caller: &Principal,
    reservation: &Reservation,
    hotel: &Hotel,
    request: &CancelRoom,
    Posting { now, today, .. }: Posting,
) -> Result<StayChange, Refusal> {
    let stay = reservation.stay(request.stay).ok_or(Refusal::NoSuchStay)?;
    let by = cancelled_by(caller, reservation, request.penalty)?;
    let old = reservation.as_quote();
    let status = reservation.status();
    let (rooms, others): (Vec<_>, Vec<_>) = reservation
        .parts
        .iter()
        .map(|booked_part| kept_nights::kept(reservation, booked_part))
        .partition(|part| part.part_number == stay.part_number);
    let room = reservation.discounted(rooms[0].clone());
    match status {
        Status::Held => {}
        Status::Confirmed if by != CancelledBy::Hotel && now > room.policy.guest_until => {
            return Err(Refusal::TooLateToCancel { until: room.policy.guest_until, by });
        }
        Status::Confirmed => {}
        Status::CheckedIn
            if by == CancelledBy::Hotel
                && (stay.state == StayState::Expected || stay.check_in() >= today) => {}
        status => return Err(Refusal::WrongStatus { status }),
    }
    // If only no-shows remained, the refund would mark the booking as cancelled at the bank, although
    // no-shows can still be undone.
    let mut other_stays = reservation.stays.iter().filter(|other| other.part_number != stay.part_number);
    if other_stays.all(|other| matches!(other.state, StayState::NoShow { .. })) {
        return Err(Refusal::Invalid(InvalidField::OnlyRoom));
    }
    let mut quote = Quote::of_parts(others).map_err(Refusal::Invalid)?;
    check_children(quote.guests, &quote.children).map_err(|error| Refusal::Invalid(error.into()))?;
    if stay.state == StayState::InHouse && quote.stay.check_in() != old.stay.check_in() {
        return Err(Refusal::WrongStatus { status });
    }
    (quote.nights_over, quote.expires_at) =
        (kept_nights::count_over(reservation, quote.stay, today), now.plus_secs(OFFER_SECS));
    quote = compulsory_charges::add_to_change(quote, reservation, hotel);
    quote.change_extras(&old, &hotel.extras, None).map_err(Refusal::Invalid)?;
    let change = match (status, by) {
        (Status::Held, _) if request.penalty.is_some_and(|fee| fee.amount != 0) => {
            return Err(Refusal::Invalid(InvalidField::FeeOfHold));
        }
        (Status::Held, _) => terms::preview(old.total, quote),
        (_, CancelledBy::Hotel) => {
            let fee = fee_within(reservation, request.penalty, room.fee_base())?;
            terms::settle(reservation, quote, fee, false, now)
        }
        _ => {
            let fee = room.penalty_at(now).min(reservation.policy_fee_max());
            terms::settle(reservation, quote, fee, false, now)
        }
    };
    Ok(StayChange { cancelled_room: Some(request.stay), ..change })
}

#[group::handler]
fn cancel_room_within_rights(
    turn: &mut Turn<'_>,
    request: &CancelRoom,
) -> Result<ChangedReservation, Refusal> {
    within_rights(turn, request.reservation, |turn| cancel_room(turn, request))
}
