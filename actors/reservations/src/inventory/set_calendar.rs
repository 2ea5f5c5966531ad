//! Sets rates, inventory or restrictions for a range of nights, or for none of them.

use contracts::HotelTask;
use contracts::reservations::{CalendarChange, InvalidField, Nights, Refusal, SetCalendar};
use contracts::search::UpdateNights;
use domain::{Date, HotelId, RoomType, RoomTypeId};
use group::Turn;

use super::calendar::{Calendar, check_bounds};
use super::calendar_history;
use crate::state::{HOTELS, ROOMS};
use crate::{Reservations, access, clock, publish};

pub(crate) fn set_calendar(turn: &mut Turn<'_, Reservations>, request: SetCalendar) -> Result<(), Refusal> {
    check(turn, &request)?;
    // No writes above this line, no refusals below it.
    let replaced = write(turn, &request);
    calendar_history::record(turn, &request, replaced);
    Ok(())
}

/// Refuses a change that is invalid, or that leaves fewer rooms than are taken.
pub(crate) fn check(turn: &Turn<'_, Reservations>, request: &SetCalendar) -> Result<(), Refusal> {
    let SetCalendar { hotel, room_type, nights, ref change } = *request;
    access::require(turn.caller(), hotel, HotelTask::Rates)?;
    let facts =
        turn.get(&ROOMS, &room_type).filter(|facts| facts.hotel == hotel).ok_or(Refusal::NoSuchRoomType)?;
    check_bounds(nights)?;
    let room = room_type_of(turn, hotel, room_type);
    let has = |plan| room.as_ref().is_some_and(|room| room.rate_plans.iter().any(|known| known.id == plan));
    if change.prices.iter().any(|(plan, _)| !facts.sells(*plan) && !has(*plan)) {
        return Err(Refusal::NoSuchRatePlan);
    }
    if change.prices.iter().any(|(_, price)| price.is_some_and(|price| price < 0)) {
        return Err(Refusal::Invalid(InvalidField::NegativePrice));
    }
    if let Some(rooms) = change.rooms {
        let calendar = Calendar::of_turn(turn, room_type, nights.from, nights.to);
        let rooms = rooms.unwrap_or(facts.rooms);
        if let Some(night) = each(nights).find(|night| calendar.night(*night).taken > rooms) {
            let taken = calendar.night(night).taken;
            return Err(Refusal::InventoryBelowTaken {
                room_type: room.map_or_else(|| room_type.to_string(), |room| room.name),
                night,
                taken,
                rooms,
            });
        }
    }
    Ok(())
}

/// Writes a change that [`check`] has accepted, and returns the values that it replaces.
pub(crate) fn write(
    turn: &mut Turn<'_, Reservations>,
    request: &SetCalendar,
) -> Vec<(Nights, CalendarChange)> {
    let SetCalendar { hotel, room_type, nights, ref change } = *request;
    let facts = turn.get(&ROOMS, &room_type).expect("a room type is never removed");
    let room = room_type_of(turn, hotel, room_type);
    let mut calendar = Calendar::of_turn(turn, room_type, nights.from, nights.to);
    let replaced = calendar_history::replaced(&calendar, nights, change);
    for night in each(nights) {
        set(&mut calendar, night, change);
    }
    calendar.write(turn);
    let mut changes = Vec::new();
    if change.rooms.is_some() || change.stop_sell.is_some() {
        changes.push(calendar.availability(hotel, each(nights), facts.rooms));
    }
    if let Some(room) = room.filter(|_| changes_rates(change)) {
        changes.push(publish::of_rates(hotel, &room, facts.currency, &calendar, nights));
    }
    if !changes.is_empty() {
        publish::publish(turn, hotel, clock::now(turn, hotel), changes);
    }
    let nights = each(nights).map(|night| (night, calendar.night(night))).collect();
    let update = UpdateNights { hotel, room_type, nights, at: turn.now() };
    turn.emit(hotel.0, update);
    replaced
}

/// Whether the change is about more than the number of rooms that can be sold.
fn changes_rates(change: &CalendarChange) -> bool {
    !change.prices.is_empty()
        || change.min_stay.is_some()
        || change.closed_to_arrival.is_some()
        || change.closed_to_departure.is_some()
}

pub(crate) fn each(nights: Nights) -> impl Iterator<Item = Date> {
    (nights.from.0..=nights.to.0).map(Date)
}

fn room_type_of(turn: &Turn<'_, Reservations>, hotel: HotelId, room_type: RoomTypeId) -> Option<RoomType> {
    turn.get(&HOTELS, &hotel)?.hotel.room_types.into_iter().find(|room| room.id == room_type)
}

fn set(calendar: &mut Calendar, night: Date, change: &CalendarChange) {
    let (chunk, index) = calendar.at_mut(night);
    if let Some(rooms) = change.rooms {
        chunk.set_rooms(index, rooms);
    }
    for (plan, price) in &change.prices {
        chunk.set_price(*plan, index, *price);
    }
    if let Some(on) = change.stop_sell {
        chunk.set_stop_sell(index, on);
    }
    if let Some(nights) = change.min_stay {
        chunk.set_min_stay(index, nights);
    }
    if let Some(on) = change.closed_to_arrival {
        chunk.set_closed_to_arrival(index, on);
    }
    if let Some(on) = change.closed_to_departure {
        chunk.set_closed_to_departure(index, on);
    }
}
