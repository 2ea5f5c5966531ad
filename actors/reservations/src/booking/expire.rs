//! Expires a hold or a change that was not paid in time: releases its rooms and cancels its open payment at
//! the bank.

use std::collections::BTreeSet;

use contracts::reservations::{
    Block, Owner, PutBlock, Refusal, ReplaceBlockLink, Reservation, RoomNights, State, Status, TimelineEvent,
};
use domain::ReservationId;
use protocol::Timestamp;

use super::change::pending;
use super::{cancel_open_payment, find, record, release_rooms, save, save_with, set_state};
use crate::blocks::trees::BY_BLOCK_GUEST;
use crate::frame::clock;
use crate::inventory::room_nights;
use crate::records::BLOCKS;
use crate::{Turn, frame};

pub(crate) fn expire(turn: &mut Turn<'_>, id: ReservationId) {
    let Some((mut reservation, now)) = frame::load(turn, id) else { return };
    // Since the timer was set, the hold may have been paid, cancelled or extended; an extension has its own timer.
    if reservation.pending_change().is_some_and(|change| change.expires_at.is_none_or(|at| at <= now)) {
        pending::end(turn, &mut reservation, now);
        save(turn, reservation, now);
        return;
    }
    if reservation.hold_expires_at().is_none_or(|expires_at| expires_at > now) {
        return;
    }
    end_hold(turn, reservation, now);
}

/// Expires a hold, whether or not its time is up.
pub(crate) fn end_hold(turn: &mut Turn<'_>, mut reservation: Reservation, now: Timestamp) {
    let id = reservation.id;
    let availability = if reservation.origin.block.is_some() {
        release_rooms(turn, &reservation, now);
        Vec::new()
    } else {
        let rooms = room_nights::booked(&reservation).taken;
        room_nights::write(turn, reservation.hotel, &rooms, &RoomNights::new())
    };
    cancel_open_payment(turn, &reservation);
    set_state(turn, &mut reservation, State::Expired);
    record(&mut reservation, now, TimelineEvent::Expired);
    let hotel = save_with(turn, reservation, availability, now).hotel;
    super::lost_booking::recount(turn, hotel, id);
}

/// Ends the guests' holds that the organiser would pay for, because the link was closed or replaced. Guests who pay for
/// themselves may be at their bank just now, and go on. Returns the block as it is then.
fn end_billed_holds(turn: &mut Turn<'_>, block: Block) -> Block {
    let now = clock::now(turn, block.hotel);
    let rows = turn.scan(&BY_BLOCK_GUEST, &(block.id,), usize::MAX);
    let ids: BTreeSet<_> = rows.into_iter().map(|((.., id), ())| id).collect();
    for id in ids {
        if let Some(hold) = find(turn, id)
            && hold.status() == Status::Held
            && hold.is_billed_to_company()
            && !matches!(hold.booker.owner, Owner::Hotel(_))
        {
            end_hold(turn, hold, now);
        }
    }
    turn.get(&BLOCKS, &block.id).unwrap_or(block)
}

#[group::handler]
fn put_block(turn: &mut Turn<'_>, request: PutBlock) -> Result<Block, Refusal> {
    let block = crate::blocks::edit::put(turn, request)?;
    Ok(if block.details.is_link_closed { end_billed_holds(turn, block) } else { block })
}

#[group::handler]
fn replace_block_link(turn: &mut Turn<'_>, request: &ReplaceBlockLink) -> Result<Block, Refusal> {
    let block = crate::blocks::edit::replace_link(turn, request)?;
    Ok(end_billed_holds(turn, block))
}
