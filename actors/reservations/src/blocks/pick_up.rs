//! The rules for the rooms of a pick-up.
//!
//! The restrictions of the calendar do not apply to the room types of a block, and on a closed night it gives its own rooms only.
//! Further rooms and nights come from general inventory, but not for guests who book on the organiser's account.

use contracts::reservations::{Block, BlockStatus, InvalidField, Quote, Refusal, Reservation};
use domain::Date;
use group::Turn;
use protocol::{Principal, Timestamp};

use crate::inventory::calendar::Calendar;
use crate::inventory::room_nights::{self, Rooms};
use crate::state::{BLOCKS, BY_BLOCK};
use crate::{Reservations, access};

/// Refuses new bookings that a block does not take. Staff can still book at its rates after its release.
pub(crate) fn require_open(block: &Block, is_staff: bool) -> Result<(), Refusal> {
    let is_open = if is_staff { block.details.status != BlockStatus::Cancelled } else { block.is_open() };
    if is_open { Ok(()) } else { Err(Refusal::Invalid(InvalidField::BlockClosed)) }
}

/// Whether the caller can give a pick-up only the rooms and the rates that its organiser has agreed to.
pub(crate) fn is_confined(caller: &Principal, reservation: &Reservation) -> bool {
    reservation.block.is_some()
        && reservation.folio.routing.bills_rooms()
        && !access::is_desk(caller, reservation.hotel)
}

/// Whether a quote for equal rooms is of a block that has such rooms on some of its nights.
pub(crate) fn has_rooms(turn: &Turn<'_, Reservations>, quote: &Quote) -> bool {
    let block = quote.block.and_then(|block| turn.get(&BLOCKS, &block));
    block.is_some_and(|block| block.has_rooms(quote.room_type, quote.stay))
}

/// Refuses a new hold that its block cannot give rooms. `is_overridden`: closed nights do not count.
pub(crate) fn check_hold(
    turn: &Turn<'_, Reservations>,
    hold: &Reservation,
    is_overridden: bool,
) -> Result<(), Refusal> {
    if hold.block.is_none() {
        return Ok(());
    }
    let block = block_of(turn, hold).ok_or(Refusal::NoSuchBlock)?;
    require_open(&block, access::is_desk(turn.caller(), hold.hotel))?;
    let (none, wanted, first) =
        (Rooms::default(), room_nights::of_reservation(hold), hold.dates().check_in());
    if !is_overridden {
        check_beyond(turn, hold, &none, &wanted, first)?;
    }
    room_nights::check(turn, &block.blocked(), &wanted.taken, first)
}

/// Gives a new hold of a block its rooms.
pub(crate) fn hold(turn: &mut Turn<'_, Reservations>, hold: &Reservation, now: Timestamp) {
    if let Some(block) = hold.block {
        turn.put(&BY_BLOCK, &(block, hold.id), &());
        room_nights::exchange(turn, hold, &Rooms::default(), &room_nights::of_reservation(hold), now);
    }
}

/// Refuses the change of any reservation to `quote` if it cannot have the rooms `after` in place of those `before`.
pub(crate) fn check_change(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    quote: &Quote,
    (before, after): (&Rooms, &Rooms),
    today: Date,
) -> Result<(), Refusal> {
    let is_confined = is_confined(turn.caller(), reservation);
    if quote
        .changed_parts()
        .any(|part| part.block != reservation.block && (part.block.is_some() || is_confined))
    {
        return Err(Refusal::Invalid(InvalidField::OfferOfOtherBlock));
    }
    check_beyond(turn, reservation, before, after, today)?;
    room_nights::check_exchange(turn, reservation.block, before, after, today)
}

/// Refuses the rooms beyond its block that a pick-up may not take from general inventory.
fn check_beyond(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    before: &Rooms,
    after: &Rooms,
    today: Date,
) -> Result<(), Refusal> {
    let Some(block) = block_of(turn, reservation) else { return Ok(()) };
    for (old, new) in [(&before.taken, &after.taken), (&before.picked_up, &after.picked_up)] {
        let own = room_nights::sum(block.remaining(), old);
        for (place @ (room_type, night), rooms) in new {
            if *night < today || own.get(place).is_some_and(|own| rooms <= own) {
                continue;
            }
            if is_confined(turn.caller(), reservation) {
                return Err(Refusal::SoldOut { night: *night });
            }
            let is_new = after.taken.contains_key(place) && !before.taken.contains_key(place);
            if is_new && Calendar::of_turn(turn, *room_type, *night, *night).night(*night).stop_sell {
                return Err(Refusal::StopSell { night: *night });
            }
        }
    }
    Ok(())
}

fn block_of(turn: &Turn<'_, Reservations>, reservation: &Reservation) -> Option<Block> {
    turn.get(&BLOCKS, &reservation.block?).filter(|block| block.hotel == reservation.hotel)
}
