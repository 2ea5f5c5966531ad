//! Limits the unpaid holds at a hotel, by owner, by IP address and by network. A change that is awaiting payment counts
//! as a hold. The edge limits each address and network across hotels.
//!
//! | Limit | Of | A hold that ends unpaid goes on counting |
//! |---|---|---|
//! | holds | an owner | no |
//! | half of the hotel's rooms | a network, with or without accounts | no |
//! | rooms | an address, a network | until its maximum lifetime has passed |
//! | room nights | an address, a network | for a day |
//! | declined cards | a network | for an hour |
//!
//! One network holds at most 6 rooms of an inn with 12, so the others can still be booked.
//!
//! The room nights keep a hold from being renewed for ever. By default a hold has at most 120, an address 180, and its network 240. So a
//! visitor with a whole /48 can hold 10 rooms for 12 nights twice a day. Holding 10 rooms for one night is no cheaper than for six, and works
//! four times. A guest who wants one room for a few nights has 30 attempts, and a family that wants two for three weeks has four. Changing a
//! hold or trying another card for it is no new attempt.

use std::collections::BTreeSet;

use contracts::reservations::{Quote, Refusal, Reservation, Settings, VisitorAddress, is_visitor};
use domain::{HotelId, ReservationId};
use protocol::{Principal, Timestamp, codec};

use crate::booking::trees::{COUNTED_HOLDS, Counted, HOLD_COUNTERS, HoldCount, HoldCounter};
use crate::frame::access;
use crate::records::timer::Timer;
use crate::{Turn, frame};

/// The minimum retry delay for an address, in seconds. A hold can outlast its usual lifetime, for example
/// under a test clock.
const WAIT_SECS_MIN: i64 = 60;

/// How long unpaid room nights count, in seconds.
const ROOM_NIGHTS_SECS: i64 = 24 * 3600;

/// The fewest nights that a room counts for.
const COUNTED_NIGHTS_MIN: u32 = 6;

/// How many times the room nights of the largest hold, or of one guest, a network has.
pub(super) const NETWORK_NIGHTS_FACTOR: u32 = 2;

/// The rooms that a network can hold at once even at the smallest hotel, where a family may need them all.
const NETWORK_ROOMS_MIN: u32 = 4;

/// The most declined cards of a network within [`DECLINED_CARDS_SECS`]: all attempts of two holds.
const DECLINED_CARDS_MAX: u32 = 20;
const DECLINED_CARDS_SECS: i64 = 3600;

/// How a hold ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::booking) enum End {
    /// It was paid. It no longer counts.
    Settled,
    /// It goes on with another stay. Its room nights remain, or it could shrink just before it expires.
    Changed,
    /// It expired, or was cancelled or confirmed without a payment. It still counts against the address.
    Unpaid,
    /// It has a total of 0, so it will never be paid. It still counts against both the address and the owner.
    Free,
}

impl End {
    /// Whether this ending releases the count immediately.
    fn frees(self, count: &HoldCount) -> bool {
        !count.has_ended
            && match self {
                Self::Settled => true,
                Self::Changed => count.unit != Counted::RoomNights,
                Self::Unpaid => matches!(count.unit, Counted::Holds | Counted::HeldRooms),
                Self::Free => false,
            }
    }
}

/// The longest lifetime of a hold, in seconds.
pub(crate) fn hold_secs_max(settings: &Settings) -> i64 {
    i64::from(settings.hold_secs) + i64::from(settings.hold_extension_secs)
}

/// The longest delay of a [`Timer::ForgetHold`], in seconds.
pub(crate) fn forget_secs_max(turn: &Turn<'_>, id: ReservationId, until: Timestamp) -> i64 {
    let settings = frame::settings(turn);
    let counts = turn.get(&COUNTED_HOLDS, &id).into_iter().flatten().filter(|count| count.until == until);
    counts.map(|count| lasts_secs(count.unit, &settings)).fold(hold_secs_max(&settings), i64::max)
}

fn lasts_secs(unit: Counted, settings: &Settings) -> i64 {
    match unit {
        Counted::Holds | Counted::Rooms | Counted::HeldRooms => hold_secs_max(settings),
        Counted::RoomNights => ROOM_NIGHTS_SECS,
        Counted::DeclinedCards => DECLINED_CARDS_SECS,
    }
}

fn counter_key(hotel: HotelId, unit: Counted, name: &[u8]) -> u128 {
    hotel.slot().prefix(codec::hash128(&[&hotel.0.to_be_bytes(), &[unit as u8], name]))
}

/// Whether the caller's address is limited. A listed client's users all share the IP addresses of its servers.
fn has_own_address(caller: &Principal, settings: &Settings) -> bool {
    is_visitor(caller.effective_subject())
        && !settings.client_unpaid_holds_max.contains_key(&caller.client_id)
}

/// The [`Booker::network`](contracts::reservations::Booker::network) of a new hold. A block has none: its guests often share an office,
/// and its rooms are off sale anyway.
pub(super) fn network(turn: &Turn<'_>, quote: &Quote, address: Option<VisitorAddress>) -> Option<u64> {
    let network = address?.network.filter(|_| quote.block.is_none())?;
    let is_limited = has_own_address(turn.caller(), &frame::settings(turn))
        && !access::is_desk(turn.caller(), quote.hotel);
    is_limited.then(|| codec::hash128(&[&quote.hotel.0.to_be_bytes(), &network.to_be_bytes()]) as u64)
}

/// Checks that the caller may hold these rooms, and returns the counts for [`begin`]. Of a confirmed reservation, `room_nights` are only
/// those that its change adds. `replaced` is a hold that ends in the same turn.
pub(in crate::booking) fn check(
    turn: &Turn<'_>,
    quote: &Quote,
    room_nights: u32,
    address: Option<VisitorAddress>,
    replaced: Option<(ReservationId, End)>,
) -> Result<Vec<HoldCount>, Refusal> {
    let caller = turn.caller();
    let now = turn.now();
    // Staff are exempt: they could close the hotel's nights anyway.
    if access::is_desk(caller, quote.hotel) {
        return Ok(Vec::new());
    }
    let owner = caller.effective_subject();
    let settings = frame::settings(turn);
    let earlier = replaced.and_then(|(id, _)| turn.get(&COUNTED_HOLDS, &id)).unwrap_or_default();
    let how = replaced.map_or(End::Free, |(_, how)| how);
    // Returns the new count, and the counter with that count added.
    let add = |unit: Counted, name: &[u8], amount: u32| {
        let counter = counter_key(quote.hotel, unit, name);
        let own = || earlier.iter().filter(|count| count.counter == counter && !count.has_ended);
        let freed: u32 = own().filter(|count| how.frees(count)).map(|count| count.amount).sum();
        // A changed hold adds only the excess over its largest stay so far.
        let remains = |count: &&HoldCount| how == End::Changed && !how.frees(count);
        let amount = amount.saturating_sub(own().filter(remains).map(|count| count.amount).sum());
        let mut sum = turn.get(&HOLD_COUNTERS, &counter).unwrap_or_default();
        sum.amount = sum.amount.saturating_sub(freed).saturating_add(amount);
        let until = now.plus_secs(lasts_secs(unit, &settings));
        (HoldCount { counter, amount, unit, until, has_ended: false }, sum)
    };
    let limit = if is_visitor(owner) {
        settings.unpaid_holds_max
    } else {
        settings.client_unpaid_holds_max.get(owner).copied().unwrap_or(settings.client_unpaid_holds_default)
    };
    let (of_owner, holds) = add(Counted::Holds, owner.as_bytes(), 1);
    if holds.amount > limit {
        return Err(Refusal::TooManyHolds { limit });
    }
    let mut counts = vec![of_owner];
    if !has_own_address(caller, &settings) {
        return Ok(counts);
    }
    let share = network(turn, quote, address).map(|network| (network, network_rooms_max(turn, quote.hotel)));
    let has_network = share.is_some();
    let address = address.unwrap_or_default();
    let rooms_max = settings.address_hotel_rooms_max;
    let room_nights_max = settings.address_hotel_room_nights_max;
    let hold_rooms_max = share.map_or(rooms_max, |(_, limit)| limit.min(rooms_max));
    if quote.rooms > hold_rooms_max || (has_network && room_nights > room_nights_max) {
        return Err(Refusal::UnusuallyLarge { rooms_max: hold_rooms_max, room_nights_max });
    }
    // These come first, because waiting some minutes would not help.
    if has_network {
        let amount = room_nights.max(quote.rooms.saturating_mul(COUNTED_NIGHTS_MIN)).min(room_nights_max);
        for (key, limit) in address.limits(owner, room_nights_max, NETWORK_NIGHTS_FACTOR) {
            let (count, nights) = add(Counted::RoomNights, &key.to_be_bytes(), amount);
            if count.amount == 0 {
                continue;
            }
            // An address may hold 50% more room nights, so that a guest with a long stay can try again.
            if nights.amount > limit.max(room_nights_max.saturating_add(room_nights_max / 2)) {
                return Err(Refusal::UnpaidLimitReached);
            }
            counts.push(count);
        }
    }
    for (key, limit) in address.limits(owner, rooms_max, VisitorAddress::NETWORK_FACTOR) {
        let (count, rooms) = add(Counted::Rooms, &key.to_be_bytes(), quote.rooms);
        if rooms.amount > limit {
            return Err(Refusal::AddressLimitReached {
                retry_after_secs: wait_secs(rooms.until.min(count.until), now),
            });
        }
        counts.push(count);
    }
    // Accounts and anonymous visitors share this counter. Otherwise one network could hold half of the hotel with each.
    if let Some((network, limit)) = share {
        let (count, rooms) = add(Counted::HeldRooms, &network.to_be_bytes(), quote.rooms);
        if rooms.amount > limit {
            return Err(Refusal::UnpaidLimitReached);
        }
        counts.push(count);
    }
    Ok(counts)
}

/// The most rooms of a hotel that one network holds at once.
fn network_rooms_max(turn: &Turn<'_>, hotel: HotelId) -> u32 {
    let half = crate::frame::hotel(turn, hotel).map_or(0, |hotel| hotel.rooms_on_sale()) / 2;
    u32::try_from(half).unwrap_or(u32::MAX).max(NETWORK_ROOMS_MIN)
}

fn wait_secs(until: Timestamp, now: Timestamp) -> u32 {
    u32::try_from((until.seconds() - now.seconds()).max(WAIT_SECS_MIN)).unwrap_or(u32::MAX)
}

fn declined_cards_key(reservation: &Reservation) -> Option<u128> {
    let network = reservation.booker.network?;
    Some(counter_key(reservation.hotel, Counted::DeclinedCards, &network.to_be_bytes()))
}

/// Counts a failed payment against the network that the reservation was made from.
pub(in crate::booking) fn count_declined_card(turn: &mut Turn<'_>, reservation: &Reservation) {
    let Some(counter) = declined_cards_key(reservation) else { return };
    let until = turn.now().plus_secs(DECLINED_CARDS_SECS);
    let count = HoldCount { counter, amount: 1, unit: Counted::DeclinedCards, until, has_ended: true };
    begin(turn, reservation.id, vec![count]);
    turn.schedule(until, Timer::ForgetHold(reservation.id, until));
}

/// The seconds until a visitor can try another card for this reservation, if its network has had too many declined.
pub(in crate::booking) fn card_wait_secs(turn: &Turn<'_>, reservation: &Reservation) -> Option<u32> {
    let declined = turn.get(&HOLD_COUNTERS, &declined_cards_key(reservation)?)?;
    let is_limited =
        declined.amount >= DECLINED_CARDS_MAX && !access::is_desk(turn.caller(), reservation.hotel);
    is_limited.then(|| wait_secs(declined.until, turn.now()))
}

/// Counts a hold until its [`end`].
pub(in crate::booking) fn begin(turn: &mut Turn<'_>, id: ReservationId, mut counts: Vec<HoldCount>) {
    if counts.is_empty() {
        return;
    }
    for count in &counts {
        let amount = turn.get(&HOLD_COUNTERS, &count.counter).unwrap_or_default().amount + count.amount;
        turn.put(&HOLD_COUNTERS, &count.counter, &HoldCounter { amount, until: count.until });
    }
    counts.extend(turn.get(&COUNTED_HOLDS, &id).unwrap_or_default());
    turn.put(&COUNTED_HOLDS, &id, &counts);
}

/// Ends the counts of a reservation's hold or pending change, if it has any.
pub(in crate::booking) fn end(turn: &mut Turn<'_>, id: ReservationId, how: End) {
    let now = turn.now();
    let mut remains_until = BTreeSet::new();
    retain(turn, id, |count| {
        let remains = !how.frees(count) && count.until > now;
        if remains && !count.has_ended && how != End::Changed {
            count.has_ended = true;
            remains_until.insert(count.until);
        }
        remains
    });
    for until in remains_until {
        turn.schedule(until, Timer::ForgetHold(id, until));
    }
}

/// Releases the counts of an ended hold whose time has passed.
pub(crate) fn forget(turn: &mut Turn<'_>, id: ReservationId, until: Timestamp) {
    retain(turn, id, |count| !count.has_ended || count.until != until);
}

/// Keeps a reservation's counts for which `keep` is true, and subtracts the others from their counters.
fn retain(turn: &mut Turn<'_>, id: ReservationId, mut keep: impl FnMut(&mut HoldCount) -> bool) {
    let Some(mut counts) = turn.get(&COUNTED_HOLDS, &id) else { return };
    for count in counts.extract_if(.., |count| !keep(count)) {
        let sum = turn.get(&HOLD_COUNTERS, &count.counter).unwrap_or_default();
        match sum.amount.saturating_sub(count.amount) {
            0 => turn.remove(&HOLD_COUNTERS, &count.counter),
            amount => turn.put(&HOLD_COUNTERS, &count.counter, &HoldCounter { amount, ..sum }),
        }
    }
    if counts.is_empty() {
        turn.remove(&COUNTED_HOLDS, &id);
    } else {
        turn.put(&COUNTED_HOLDS, &id, &counts);
    }
}
