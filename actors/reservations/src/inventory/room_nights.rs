//! The rooms that a reservation takes, by room type and night, and how they are exchanged for others in one turn. A pick-up
//! exchanges them with its block first.

use std::collections::{BTreeMap, BTreeSet};

use contracts::events::{Change, Publish};
use contracts::reservations::{Night, Quote, Refusal, Reservation, RoomNights, Status, Stay};
use domain::{BlockId, Date, HotelId, Inventory, RoomTypeId, StayDates};
use group::Turn;
use protocol::Timestamp;

use super::calendar::Calendar;
use crate::Reservations;
use crate::state::{BLOCKS, ROOM_TYPES};

/// The rooms of a reservation. The two counts differ after an upgrade.
#[derive(Default)]
pub(crate) struct Rooms {
    /// As the calendar counts them.
    pub taken: RoomNights,
    /// As its block counts them, if it has one.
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

/// The rooms of a reservation after a change to `quote`.
pub(crate) fn after_change(reservation: &Reservation, quote: &Quote) -> Rooms {
    of_nights(
        quote.stays(&reservation.stays, reservation.last_stay_number()).iter().flat_map(Stay::kept_nights),
    )
}

/// The rooms of two stays of which one will be given up: where both need the same rooms, they are taken once.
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

/// The rooms of both.
pub(crate) fn sum(mut one: RoomNights, other: &RoomNights) -> RoomNights {
    for (place, rooms) in other {
        *one.entry(*place).or_default() += rooms;
    }
    one
}

/// The rooms of `one` that `other` does not have.
fn without(mut one: RoomNights, other: &RoomNights) -> RoomNights {
    one.retain(|place, rooms| {
        *rooms = rooms.saturating_sub(other.get(place).copied().unwrap_or(0));
        *rooms > 0
    });
    one
}

/// Refuses an [`exchange`] for which rooms are missing, besides those that its `block` gives up.
pub(crate) fn check_exchange(
    turn: &Turn<'_, Reservations>,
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
    turn: &Turn<'_, Reservations>,
    before: &RoomNights,
    after: &RoomNights,
    today: Date,
) -> Result<(), Refusal> {
    shortage(turn, before, after, today).map_or(Ok(()), |(_, night)| Err(Refusal::SoldOut { night }))
}

/// The first room type and night that lacks rooms which `after` has beyond `before`. Nights before `today` are not sold to others any more.
pub(crate) fn shortage(
    turn: &Turn<'_, Reservations>,
    before: &RoomNights,
    after: &RoomNights,
    today: Date,
) -> Option<(RoomTypeId, Date)> {
    for (place @ (room_type, night), rooms) in after.iter().filter(|((_, night), _)| *night >= today) {
        let more = rooms.saturating_sub(before.get(place).copied().unwrap_or(0));
        let own = inventory(turn, *room_type);
        if more > 0 && Calendar::of_turn(turn, *room_type, *night, *night).free(*night, own) < more {
            return Some(*place);
        }
    }
    None
}

/// A reservation releases the rooms of `before` and takes those of `after`. The calendar gets only the difference that its block does
/// not make up, so a room that passes between the two is never on sale.
pub(crate) fn exchange(
    turn: &mut Turn<'_, Reservations>,
    reservation: &Reservation,
    before: &Rooms,
    after: &Rooms,
    now: Timestamp,
) {
    let Some(mut block) = reservation.block.and_then(|block| turn.get(&BLOCKS, &block)) else {
        return replace(turn, reservation.hotel, &before.taken, &after.taken, now);
    };
    let old = sum(block.blocked(), &before.taken);
    block.count_pick_up(&before.picked_up, &after.picked_up);
    turn.put(&BLOCKS, &block.id, &block);
    let blocked = block.blocked();
    let new = sum(blocked.clone(), &after.taken);
    replace(turn, block.hotel, &old, &new, now);
    // The block gets back the room of an upgraded stay, even if that room was sold since.
    let mut returned = without(new, &old);
    returned.retain(|place, _| blocked.contains_key(place));
    mark_overbooked(turn, &returned, Date(0));
}

/// Releases the rooms of `before` and takes those of `after`, and notifies search and the feed of events of the nights that
/// changed. Reservations use [`exchange`].
pub(crate) fn replace(
    turn: &mut Turn<'_, Reservations>,
    hotel: HotelId,
    before: &RoomNights,
    after: &RoomNights,
    now: Timestamp,
) {
    for change in write(turn, hotel, before, after) {
        turn.emit(hotel.0, Publish { changes: vec![change], at: now });
    }
}

/// [`replace`], which returns the events of the feed to a caller that publishes them with its own.
pub(crate) fn write(
    turn: &mut Turn<'_, Reservations>,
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
        let mut calendar = Calendar::of_turn(turn, room_type, *first, *last);
        // Consecutive nights with the same difference are part of one stay.
        let runs = nights.chunk_by(|one, next| one.0.plus_days(1) == next.0 && one.1 == next.1);
        // Outages and closures can be longer than a stay.
        let runs = runs.flat_map(|run| run.chunks(StayDates::NIGHTS_MAX as usize)).filter_map(|run| {
            let ((from, more), (to, _)) = (run.first()?, run.last()?);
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

/// Marks those of these nights as overbooked on which more rooms are taken than the hotel sells, and returns them in order.
pub(crate) fn mark_overbooked(
    turn: &mut Turn<'_, Reservations>,
    taken: &RoomNights,
    today: Date,
) -> Vec<Date> {
    let mut nights = BTreeSet::new();
    for (room_type, night) in taken.keys().filter(|(_, night)| *night >= today) {
        let mut calendar = Calendar::of_turn(turn, *room_type, *night, *night);
        let (chunk, index) = calendar.at_mut(*night);
        if chunk.mark_overbooked(index, inventory(turn, *room_type)) {
            calendar.write(turn);
            nights.insert(*night);
        }
    }
    nights.into_iter().collect()
}

/// The inventory of a room type; none if it is unknown.
pub(crate) fn inventory(turn: &Turn<'_, Reservations>, room_type: RoomTypeId) -> Inventory {
    turn.get(&ROOM_TYPES, &room_type).map(|facts| facts.inventory()).unwrap_or_default()
}
