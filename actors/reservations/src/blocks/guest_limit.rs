//! The limit of rooms for each guest of a block. Its link is often public, and its organiser may pay.
//!
//! With a limit of 3, a guest who has booked 2 rooms and holds a third gets no fourth on any of these nights: neither by another
//! booking, nor by a change, nor with another spelling of the mailbox, nor with another address in the same browser or account.
//! Only added rooms are refused, so a booking that staff has made larger, or that precedes a lower limit, can still be changed.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{InvalidField, Refusal, Reservation, RoomNights};
use domain::{BlockId, Date, ReservationId};

use crate::Turn;
use crate::blocks::trees::BY_BLOCK_GUEST;
use crate::frame::access;
use crate::inventory::room_nights;
use crate::records::{BLOCKS, RESERVATIONS, short_hash};

/// The hashes by which two pick-ups have the same guest: of the present and the confirmed mailbox, and of the account or browser.
/// A partner books for many guests, so it has none of its own.
pub(crate) fn hashes(reservation: &Reservation) -> BTreeSet<u64> {
    let booker = &reservation.booker;
    let addresses = booker.guest.email.as_deref().into_iter().chain(booker.first_email());
    let owner = booker.owner.is_guest().then(|| short_hash(&booker.owner.subject()));
    addresses.map(|address| short_hash(&domain::email::mailbox(address))).chain(owner).collect()
}

/// A reservation's keys in [`BY_BLOCK_GUEST`].
pub(crate) fn keys(reservation: &Reservation) -> Vec<(BlockId, u64, ReservationId)> {
    let Some(block) = reservation.origin.block.filter(|_| reservation.status().takes_rooms()) else {
        return Vec::new();
    };
    hashes(reservation).into_iter().map(|hash| (block, hash, reservation.id)).collect()
}

/// Refuses a hold that is new, or has a new address.
pub(crate) fn check_hold(turn: &Turn<'_>, hold: &Reservation) -> Result<(), Refusal> {
    if hold.origin.block.is_none() {
        return Ok(());
    }
    check(turn, hold, &RoomNights::new(), &room_nights::of_reservation(hold).taken)
}

/// Refuses to replace a pick-up's rooms `before` by `after`, if that takes its guest beyond the limit on some night.
pub(super) fn check(
    turn: &Turn<'_>,
    reservation: &Reservation,
    before: &RoomNights,
    after: &RoomNights,
) -> Result<(), Refusal> {
    let limited = reservation.origin.block.filter(|_| !access::is_desk(turn.caller(), reservation.hotel));
    let Some(block) = limited.and_then(|block| turn.get(&BLOCKS, &block)) else { return Ok(()) };
    let mut ids = BTreeSet::new();
    for hash in hashes(reservation) {
        let rows = turn.scan(&BY_BLOCK_GUEST, &(block.id, hash), usize::MAX);
        ids.extend(rows.into_iter().map(|((.., id), ())| id));
    }
    ids.remove(&reservation.id);
    let others = ids.iter().filter_map(|id| turn.get(&RESERVATIONS, id));
    let all = others
        .fold(after.clone(), |all, other| room_nights::sum(all, &room_nights::of_reservation(&other).taken));
    let (before, all) = (by_night(before), by_night(&all));
    let max = block.details.guest_rooms_max;
    let exceeds = by_night(after)
        .iter()
        .any(|(night, rooms)| before.get(night) < Some(rooms) && all.get(night) > Some(&max));
    if exceeds { Err(Refusal::Invalid(InvalidField::TooManyBlockRooms { max })) } else { Ok(()) }
}

/// Adds up the room types.
fn by_night(rooms: &RoomNights) -> BTreeMap<Date, u32> {
    let mut nights = BTreeMap::new();
    for ((_, night), rooms) in rooms {
        *nights.entry(*night).or_default() += rooms;
    }
    nights
}
