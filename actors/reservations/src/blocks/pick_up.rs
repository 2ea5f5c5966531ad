//! The rules for the rooms of a pick-up.
//!
//! Calendar restrictions do not apply to a block's room types. On a closed night, only the block's own rooms
//! are available. Additional rooms and nights come from general inventory, except for guests who book on the
//! organiser's account.

use contracts::reservations::{
    BLOCK_CODE_PREFIX, Block, BlockStatus, InvalidField, Owner, Quote, Refusal, Reservation,
};
use domain::Date;
use protocol::{Principal, Timestamp};

use super::guest_limit;
use crate::Turn;
use crate::frame::access;
use crate::inventory::calendar::Calendar;
use crate::inventory::room_nights;
use crate::inventory::room_nights::Rooms;
use crate::records::BLOCKS;

/// Refuses new bookings on a closed block. Staff can still book at its rates after its release, and while its link is closed.
pub(crate) fn require_open(block: &Block, is_staff: bool) -> Result<(), Refusal> {
    let is_open =
        if is_staff { block.details.status != BlockStatus::Cancelled } else { block.takes_guests() };
    if is_open { Ok(()) } else { Err(Refusal::Invalid(InvalidField::BlockClosed)) }
}

/// Whether the caller is limited to the rooms and rates that the block's organiser has agreed to pay for.
pub(crate) fn is_confined(caller: &Principal, reservation: &Reservation) -> bool {
    reservation.origin.block.is_some()
        && reservation.folio.routing.bills_rooms()
        && !access::is_desk(caller, reservation.hotel)
}

/// Whether a guest's change may raise the organiser's charges, as a new booking by the link could. The guest stays
/// [confined](is_confined) to the block. A booking by a link that was replaced since may be a stranger's.
pub(crate) fn may_grow(block: &Block, reservation: &Reservation) -> bool {
    let routing = reservation.folio.routing;
    let is_invited = matches!(reservation.booker.owner, Owner::Hotel(_))
        || reservation.promo_code() == Some(block.code.as_str());
    is_invited
        && block.takes_guests()
        && routing
            .rooms
            .company()
            .is_some_and(|payer| block.organiser() == Some((payer, routing.company_pays())))
}

/// Whether a quote is from a block that has its room type on at least one of its nights.
pub(crate) fn has_rooms(turn: &Turn<'_>, quote: &Quote) -> bool {
    let block = quote.block.and_then(|block| turn.get(&BLOCKS, &block));
    block.is_some_and(|block| block.has_rooms(quote.room_type, quote.stay))
}

/// Refuses a guest's offer that was made with a code that has been replaced since.
pub(crate) fn check_code(turn: &Turn<'_>, quote: &Quote) -> Result<(), Refusal> {
    let limited = quote.block.filter(|_| !access::is_desk(turn.caller(), quote.hotel));
    let Some(block) = limited.and_then(|block| turn.get(&BLOCKS, &block)) else { return Ok(()) };
    let mut codes = quote.parts().iter().chain([quote]).filter_map(|part| part.promo_code.as_deref());
    if codes.any(|code| code.starts_with(BLOCK_CODE_PREFIX) && code != block.code) {
        return Err(Refusal::Invalid(InvalidField::BlockClosed));
    }
    Ok(())
}

/// Refuses a new hold if its block cannot supply the rooms from the night `first` on. With `is_overridden`, closed nights are ignored.
pub(crate) fn check_hold(
    turn: &Turn<'_>,
    hold: &Reservation,
    first: Date,
    is_overridden: bool,
) -> Result<(), Refusal> {
    if hold.origin.block.is_none() {
        return Ok(());
    }
    let block = block_of(turn, hold).ok_or(Refusal::NoSuchBlock)?;
    require_open(&block, access::is_desk(turn.caller(), hold.hotel))?;
    let none = Rooms::default();
    let wanted = room_nights::of_reservation(hold);
    if !is_overridden {
        check_beyond(turn, hold, &none, &wanted, first)?;
    }
    room_nights::check(turn, &block.blocked(), &wanted.taken, first)?;
    guest_limit::check_hold(turn, hold)
}

/// Takes the rooms for a new hold from its block.
pub(crate) fn hold(turn: &mut Turn<'_>, hold: &Reservation, now: Timestamp) {
    if hold.origin.block.is_some() {
        room_nights::update(turn, hold, &Rooms::default(), now);
    }
}

/// Refuses a change to `quote` if the rooms `before` cannot be exchanged for `after`. Applies to all
/// reservations, with or without a block.
pub(crate) fn check_change(
    turn: &Turn<'_>,
    reservation: &Reservation,
    quote: &Quote,
    (before, after): (&Rooms, &Rooms),
    today: Date,
) -> Result<(), Refusal> {
    let is_confined = is_confined(turn.caller(), reservation);
    if quote
        .changed_parts()
        .any(|part| part.block != reservation.origin.block && (part.block.is_some() || is_confined))
    {
        return Err(Refusal::Invalid(InvalidField::OfferOfOtherBlock));
    }
    check_beyond(turn, reservation, before, after, today)?;
    room_nights::check_exchange(turn, reservation.origin.block, before, after, today)?;
    if reservation.origin.block.is_none() {
        return Ok(());
    }
    // Not `before` and `after`: while a change of the room type awaits its payment, they have one room twice.
    let booked = room_nights::booked(reservation);
    guest_limit::check(turn, reservation, &booked.taken, &room_nights::after_change(reservation, quote).taken)
}

/// Refuses rooms beyond the block if the pick-up may not take them from general inventory.
fn check_beyond(
    turn: &Turn<'_>,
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
            if is_new && Calendar::in_turn(turn, *room_type, *night, *night).night(*night).stop_sell {
                return Err(Refusal::StopSell { night: *night });
            }
        }
    }
    Ok(())
}

fn block_of(turn: &Turn<'_>, reservation: &Reservation) -> Option<Block> {
    turn.get(&BLOCKS, &reservation.origin.block?).filter(|block| block.hotel == reservation.hotel)
}
