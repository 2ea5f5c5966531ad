//! The rooms that a reservation takes, by room type and night, and how they are exchanged for others in one turn. A pick-up
//! exchanges them with its block first.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{Night, Quote, Refusal, Reservation, Status, Stay};
use domain::{BlockId, Date, HotelId, Inventory, RoomTypeId, StayDates};
use group::Turn;
use protocol::Timestamp;

use super::calendar::Calendar;
use crate::Reservations;
use crate::state::{BLOCKS, ROOM_TYPES};

/// The number of rooms by room type and night.
pub(crate) type Taken = BTreeMap<(RoomTypeId, Date), u32>;

/// The rooms that these nights take.
pub(crate) fn of_nights<'a>(nights: impl Iterator<Item = &'a Night>) -> Taken {
    let mut taken = Taken::new();
    nights.for_each(|night| *taken.entry((night.occupied_type(), night.date)).or_default() += 1);
    taken
}

/// The rooms of a reservation after a change to `quote`.
pub(crate) fn after_change(reservation: &Reservation, quote: &Quote) -> Taken {
    of_nights(
        quote.stays(&reservation.stays, reservation.last_stay_number()).iter().flat_map(Stay::kept_nights),
    )
}

/// The rooms of two stays of which one will be given up: where both need the same rooms, they are taken once.
pub(crate) fn of_both(one: &Taken, other: &Taken) -> Taken {
    let mut both = one.clone();
    for (place, rooms) in other {
        both.entry(*place).and_modify(|taken| *taken = (*taken).max(*rooms)).or_insert(*rooms);
    }
    both
}

/// All rooms that a reservation takes, including any held for a change.
pub(crate) fn of_reservation(reservation: &Reservation) -> Taken {
    let own = of_nights(reservation.taken_nights());
    match reservation.pending_change() {
        Some(change) if reservation.status() == Status::Confirmed => {
            of_both(&own, &after_change(reservation, &change.quote))
        }
        Some(_) | None => own,
    }
}

/// The rooms of both.
pub(crate) fn sum(mut one: Taken, other: &Taken) -> Taken {
    for (place, rooms) in other {
        *one.entry(*place).or_default() += rooms;
    }
    one
}

/// The rooms that are off sale for a booking: its `own`, and those that its block keeps. Pass them to [`check`] as `before`.
pub(crate) fn with_block(turn: &Turn<'_, Reservations>, block: Option<BlockId>, own: &Taken) -> Taken {
    let block = block.and_then(|block| turn.get(&BLOCKS, &block));
    sum(block.map(|block| block.blocked()).unwrap_or_default(), own)
}

/// Refuses `after` if rooms are missing that `before` does not have. Nights before `today` are not sold to others any more.
pub(crate) fn check(
    turn: &Turn<'_, Reservations>,
    before: &Taken,
    after: &Taken,
    today: Date,
) -> Result<(), Refusal> {
    for (place @ (room_type, night), rooms) in after.iter().filter(|((_, night), _)| *night >= today) {
        let more = rooms.saturating_sub(before.get(place).copied().unwrap_or(0));
        let own = inventory(turn, *room_type);
        if more > 0 && Calendar::of_turn(turn, *room_type, *night, *night).free(*night, own) < more {
            return Err(Refusal::SoldOut { night: *night });
        }
    }
    Ok(())
}

/// A reservation releases the rooms of `before` and takes those of `after`. The calendar gets only the difference that its block does
/// not make up, so a room that passes between the two is never on sale.
pub(crate) fn exchange(
    turn: &mut Turn<'_, Reservations>,
    reservation: &Reservation,
    before: &Taken,
    after: &Taken,
    now: Timestamp,
) {
    let Some(mut block) = reservation.block.and_then(|block| turn.get(&BLOCKS, &block)) else {
        return replace(turn, reservation.hotel, before, after, now);
    };
    let with_blocked = sum(block.blocked(), before);
    block.count_pick_up(before, after);
    turn.put(&BLOCKS, &block.id, &block);
    replace(turn, block.hotel, &with_blocked, &sum(block.blocked(), after), now);
}

/// Releases the rooms of `before` and takes those of `after`, and notifies search and the feed of events of the nights that
/// changed. Reservations use [`exchange`].
pub(crate) fn replace(
    turn: &mut Turn<'_, Reservations>,
    hotel: HotelId,
    before: &Taken,
    after: &Taken,
    now: Timestamp,
) {
    let mut changed: BTreeMap<RoomTypeId, Vec<(Date, i64)>> = BTreeMap::new();
    for place in of_both(before, after).into_keys() {
        let rooms = |taken: &Taken| i64::from(taken.get(&place).copied().unwrap_or(0));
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
        let runs = runs.filter_map(|run| {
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
            calendar.notify(turn, hotel, stay, own, now);
        }
    }
}

/// Marks those of these nights as overbooked on which more rooms are taken than the hotel sells, and returns them in order.
pub(crate) fn mark_overbooked(turn: &mut Turn<'_, Reservations>, taken: &Taken, today: Date) -> Vec<Date> {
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
