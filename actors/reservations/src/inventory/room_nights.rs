//! The inventory that a reservation uses, by room type and night, and its atomic exchange for other rooms. A
//! pick-up draws on its block before general inventory.

use std::collections::{BTreeMap, BTreeSet};

use contracts::events::Change;
use contracts::reservations::{Night, Quote, Refusal, Reservation, RoomNights, Status, Stay};
use domain::{BlockId, Date, HotelId, Inventory, RoomTypeId, StayDates};
use protocol::Timestamp;

use super::calendar::Calendar;
use crate::Turn;
use crate::chart::chart_changes;
use crate::records::{BLOCKS, ROOM_TYPES};

/// The rooms that a reservation uses. The two counts differ after an upgrade.
#[derive(Default)]
pub(crate) struct Rooms {
    /// As counted in the calendar.
    pub taken: RoomNights,
    /// As counted against its block, if it has one.
    pub picked_up: RoomNights,
}

/// The rooms that these nights take.
pub(crate) fn of_nights<'a>(nights: impl Iterator<Item = &'a Night>) -> Rooms {
    let mut rooms = Rooms::default();
    for night in nights {
        *rooms.taken.entry((night.occupied_type(), night.date)).or_default() += 1;
        *rooms.picked_up.entry((night.picked_up_type(), night.date)).or_default() += 1;
    }
    rooms
}

/// The rooms of a reservation's stays, whatever its status, and without those of a pending change.
pub(crate) fn booked(reservation: &Reservation) -> Rooms {
    of_nights(reservation.kept_nights())
}

/// The rooms of a reservation after a change to `quote`.
pub(crate) fn after_change(reservation: &Reservation, quote: &Quote) -> Rooms {
    of_nights(
        quote.stays(&reservation.stays, reservation.last_stay_number()).iter().flat_map(Stay::kept_nights),
    )
}

/// The rooms needed to hold two alternative stays. Rooms that both need are counted once.
pub(crate) fn of_both(one: &Rooms, other: &Rooms) -> Rooms {
    Rooms { taken: larger(&one.taken, &other.taken), picked_up: larger(&one.picked_up, &other.picked_up) }
}

fn larger(one: &RoomNights, other: &RoomNights) -> RoomNights {
    let mut both = one.clone();
    for (place, rooms) in other {
        both.entry(*place).and_modify(|taken| *taken = (*taken).max(*rooms)).or_insert(*rooms);
    }
    both
}

/// All rooms that a reservation takes, including any held for a change.
pub(crate) fn of_reservation(reservation: &Reservation) -> Rooms {
    let own = of_nights(reservation.taken_nights());
    match reservation.pending_change() {
        Some(change) if reservation.status() == Status::Confirmed => {
            of_both(&own, &after_change(reservation, &change.quote))
        }
        Some(_) | None => own,
    }
}

/// Adds two room counts.
pub(crate) fn sum(mut one: RoomNights, other: &RoomNights) -> RoomNights {
    for (place, rooms) in other {
        *one.entry(*place).or_default() += rooms;
    }
    one
}

/// Subtracts `other` from `one`, stopping at 0.
pub(crate) fn without(mut one: RoomNights, other: &RoomNights) -> RoomNights {
    one.retain(|place, rooms| {
        *rooms = rooms.saturating_sub(other.get(place).copied().unwrap_or(0));
        *rooms > 0
    });
    one
}

/// Refuses an [`exchange`] if there are not enough rooms, counting those that its `block` releases.
pub(crate) fn check_exchange(
    turn: &Turn<'_>,
    block: Option<BlockId>,
    before: &Rooms,
    after: &Rooms,
    today: Date,
) -> Result<(), Refusal> {
    let given = block.and_then(|block| turn.get(&BLOCKS, &block)).map(|mut block| {
        let blocked = block.blocked();
        block.count_pick_up(&before.picked_up, &after.picked_up);
        without(blocked, &block.blocked())
    });
    check(turn, &sum(given.unwrap_or_default(), &before.taken), &after.taken, today)
}

/// Refuses `after` if it has a [`shortage`].
pub(crate) fn check(
    turn: &Turn<'_>,
    before: &RoomNights,
    after: &RoomNights,
    today: Date,
) -> Result<(), Refusal> {
    shortage(turn, before, after, today).map_or(Ok(()), |(_, night)| Err(Refusal::SoldOut { night }))
}

/// The first room type and night without enough free rooms for the increase from `before` to `after`. Nights
/// before `today` are ignored, because they can no longer be sold.
pub(crate) fn shortage(
    turn: &Turn<'_>,
    before: &RoomNights,
    after: &RoomNights,
    today: Date,
) -> Option<(RoomTypeId, Date)> {
    for (place @ (room_type, night), rooms) in after.iter().filter(|((_, night), _)| *night >= today) {
        let more = rooms.saturating_sub(before.get(place).copied().unwrap_or(0));
        let own = inventory(turn, *room_type);
        if more > 0 && Calendar::in_turn(turn, *room_type, *night, *night).free(*night, own) < more {
            return Some(*place);
        }
    }
    None
}

/// Releases a reservation's rooms `before`, and takes the rooms `after`. For a pick-up, the calendar changes
/// only by the difference that its block does not cover, so a room that passes between the two is never on
/// sale.
///
/// For example, a block has 10 rooms, and the calendar counts all 10 as taken. Picking up 2 leaves 8 blocked
/// and 2 booked, so the calendar still counts 10.
pub(crate) fn exchange(
    turn: &mut Turn<'_>,
    reservation: &Reservation,
    before: &Rooms,
    after: &Rooms,
    now: Timestamp,
) {
    let Some(mut block) = reservation.origin.block.and_then(|block| turn.get(&BLOCKS, &block)) else {
        return replace(turn, reservation.hotel, &before.taken, &after.taken, now);
    };
    let old = sum(block.blocked(), &before.taken);
    block.count_pick_up(&before.picked_up, &after.picked_up);
    if before.picked_up != after.picked_up {
        block.updated_at = now;
    }
    turn.put(&BLOCKS, &block.id, &block);
    chart_changes::block_changed(turn, None, &block);
    let blocked = block.blocked();
    let new = sum(blocked.clone(), &after.taken);
    replace(turn, block.hotel, &old, &new, now);
    // An upgraded stay returns its original room to the block, even if that room has since been sold.
    let mut returned = without(new, &old);
    returned.retain(|place, _| blocked.contains_key(place));
    mark_overbooked(turn, &returned, Date(0));
}

/// [`exchange`]s the rooms `before` for those that the reservation takes now.
pub(crate) fn update(turn: &mut Turn<'_>, reservation: &Reservation, before: &Rooms, now: Timestamp) {
    exchange(turn, reservation, before, &of_reservation(reservation), now);
}

/// Releases the rooms `before`, takes the rooms `after`, and reports the changed nights to `search` and the
/// event feed. Reservations use [`exchange`].
pub(crate) fn replace(
    turn: &mut Turn<'_>,
    hotel: HotelId,
    before: &RoomNights,
    after: &RoomNights,
    now: Timestamp,
) {
    for change in write(turn, hotel, before, after) {
        crate::events::publish(turn, hotel, now, vec![change]);
    }
}

/// Like [`replace`], but returns the events for the caller to publish with its own.
pub(crate) fn write(
    turn: &mut Turn<'_>,
    hotel: HotelId,
    before: &RoomNights,
    after: &RoomNights,
) -> Vec<Change> {
    let mut events = Vec::new();
    let mut changed: BTreeMap<RoomTypeId, Vec<(Date, i64)>> = BTreeMap::new();
    for place in larger(before, after).into_keys() {
        let rooms = |taken: &RoomNights| i64::from(taken.get(&place).copied().unwrap_or(0));
        let more = rooms(after) - rooms(before);
        if more != 0 {
            changed.entry(place.0).or_default().push((place.1, more));
        }
    }
    for (room_type, nights) in changed {
        let (Some((first, _)), Some((last, _))) = (nights.first(), nights.last()) else { continue };
        let mut calendar = Calendar::in_turn(turn, room_type, *first, *last);
        // Consecutive nights with the same difference are handled as one stay.
        let runs = nights.chunk_by(|one, next| one.0.plus_days(1) == next.0 && one.1 == next.1);
        // Outages and closures can be longer than a stay.
        let runs = runs.flat_map(|run| run.chunks(StayDates::NIGHTS_MAX as usize)).filter_map(|run| {
            let (from, more) = run.first()?;
            let (to, _) = run.last()?;
            Some((StayDates::new(*from, to.plus_days(1)).ok()?, *more))
        });
        let runs: Vec<_> = runs.collect();
        for (stay, more) in &runs {
            calendar.take(*stay, *more);
        }
        calendar.write(turn);
        let own = inventory(turn, room_type);
        for (stay, _) in runs {
            calendar.notify_search(turn, hotel, stay);
            events.push(calendar.availability(hotel, stay.nights(), own));
        }
    }
    events
}

/// Marks these nights as overbooked where the rooms taken exceed the limit, and returns the marked nights in
/// order.
pub(crate) fn mark_overbooked(turn: &mut Turn<'_>, taken: &RoomNights, today: Date) -> Vec<Date> {
    let mut nights = BTreeSet::new();
    for (room_type, night) in taken.keys().filter(|(_, night)| *night >= today) {
        let mut calendar = Calendar::in_turn(turn, *room_type, *night, *night);
        let (chunk, index) = calendar.at_mut(*night);
        if chunk.mark_overbooked(index, inventory(turn, *room_type)) {
            calendar.write(turn);
            nights.insert(*night);
        }
    }
    nights.into_iter().collect()
}

/// The inventory of a room type. It is empty for an unknown type.
pub(crate) fn inventory(turn: &Turn<'_>, room_type: RoomTypeId) -> Inventory {
    turn.get(&ROOM_TYPES, &room_type).map(|facts| facts.inventory()).unwrap_or_default()
}
