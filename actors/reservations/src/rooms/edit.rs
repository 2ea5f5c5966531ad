//! Adds, changes and removes numbered rooms, and sets their condition.

use std::collections::BTreeSet;

use contracts::channels::RemoveFeedsOfRoom;
use contracts::reservations::{
    AddRooms, Condition, InvalidField, ManagedHotel, NUMBERED_ROOMS_MAX, NightSet, PutHotel,
    ROOM_NUMBER_CHARS_MAX, Refusal, RemoveRoom, ReplaceFeedKey, Room, SetCondition, Signature, UpdateRoom,
};
use domain::text::{is_blank, lower_case};
use domain::{Date, HotelId, RoomId, RoomTypeId};

use super::assignment::{fill_all, move_to, require_movable, stays_in};
use super::{closures, delete, find, open, outages, save, save_all, signature, vacancies};
use crate::chart::segments::Row;
use crate::frame::admit;
use crate::records::{FEEDS, ROOM_TYPES, ROOMS};
use crate::rooms::trees::{ROOM_COUNTS, ROOM_NUMBERS};
use crate::{Turn, frame};

#[group::handler]
fn add(turn: &mut Turn<'_>, request: AddRooms) -> Result<Vec<Room>, Refusal> {
    let AddRooms { hotel, rooms } = request;
    let condition_set = signature(turn, hotel)?;
    let counts = turn.scan(&ROOM_COUNTS, &(hotel,), NUMBERED_ROOMS_MAX);
    if counts.iter().map(|(_, count)| *count as usize).sum::<usize>() + rooms.len() > NUMBERED_ROOMS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyNumberedRooms { max: NUMBERED_ROOMS_MAX as u32 }));
    }
    let mut numbers = BTreeSet::new();
    for (number, room_type) in &rooms {
        check(turn, hotel, None, number, *room_type)?;
        if !numbers.insert(lower_case(number)) {
            return Err(Refusal::Invalid(InvalidField::RoomNumberTaken));
        }
    }
    // No writes above this line, no refusals below it.
    let mut added = Vec::new();
    for (number, room_type) in rooms {
        let id = RoomId(turn.fresh_id(hotel.slot()));
        let condition_set = condition_set.clone();
        let room = Room {
            id,
            hotel,
            version: 1,
            number,
            room_type,
            condition: Condition::Clean,
            updated_at: condition_set.at,
            condition_set,
            outages: Vec::new(),
            feed_keys_replaced: 0,
            feeds: Vec::new(),
            closed: NightSet::default(),
            faults: Vec::new(),
        };
        added.push(room);
    }
    save_all(turn, hotel, &added);
    added.iter().for_each(|room| vacancies::update(turn, room, None));
    for room_type in added.iter().map(|room| room.room_type).collect::<BTreeSet<_>>() {
        fill_all(turn, hotel, room_type, condition_set.date);
    }
    Ok(added)
}

#[group::handler]
fn update(turn: &mut Turn<'_>, request: UpdateRoom) -> Result<Room, Refusal> {
    let UpdateRoom { hotel, room, expect, number, room_type } = request;
    let (mut room, Signature { date: today, .. }) = open(turn, hotel, room, expect)?;
    let number = number.unwrap_or_else(|| room.number.clone());
    let room_type = room_type.unwrap_or(room.room_type);
    check(turn, hotel, Some(room.id), &number, room_type)?;
    let former_type = room.room_type;
    let stays = if room_type == former_type { None } else { Some(future_stays(turn, &room, today)?) };
    // No writes above this line, no refusals below it.
    if let Some(stays) = &stays {
        vacate(turn, &mut room, stays);
    }
    let room = Room { version: room.version + 1, number, room_type, ..room };
    save(turn, &room);
    closures::recount(turn, hotel, room.id, None);
    if stays.is_some() {
        limit_to_numbered_rooms(turn, hotel, former_type)?;
        [former_type, room_type].into_iter().for_each(|room_type| fill_all(turn, hotel, room_type, today));
    }
    Ok(room)
}

#[group::handler]
fn remove(turn: &mut Turn<'_>, request: &RemoveRoom) -> Result<(), Refusal> {
    let room_type = discard(turn, request)?;
    limit_to_numbered_rooms(turn, request.hotel, room_type)
}

/// Removes a room and reassigns its stays. Returns its room type, whose count stays.
fn discard(turn: &mut Turn<'_>, request: &RemoveRoom) -> Result<RoomTypeId, Refusal> {
    let (mut room, signature) = open(turn, request.hotel, request.room, request.expect)?;
    let stays = future_stays(turn, &room, signature.date)?;
    // No writes above this line, no refusals below it.
    vacate(turn, &mut room, &stays);
    delete(turn, &room);
    if !room.feeds.is_empty() {
        room.feeds.iter().for_each(|feed| turn.remove(&FEEDS, &(room.hotel, *feed)));
        turn.emit(room.hotel.0, RemoveFeedsOfRoom { hotel: room.hotel, room: room.id });
    }
    fill_all(turn, room.hotel, room.room_type, signature.date);
    Ok(room.room_type)
}

/// A room type has lost a numbered room. If all of its rooms had numbers, it sells no more than are left. That is refused if more are
/// booked, which drops the turn's writes.
fn limit_to_numbered_rooms(
    turn: &mut Turn<'_>,
    hotel: HotelId,
    room_type: RoomTypeId,
) -> Result<(), Refusal> {
    let numbered = turn.get(&ROOM_COUNTS, &(hotel, room_type)).unwrap_or(0) as u32;
    let mut hotel = frame::hotel(turn, hotel)?;
    let Some(own) = hotel.room_types.iter_mut().find(|own| own.id == room_type && own.rooms == numbered + 1)
    else {
        return Ok(());
    };
    own.rooms = numbered;
    crate::hotel::put::put(turn, hotel, contracts::reservations::Precondition::None).map(drop)
}

#[group::handler]
fn set_condition(turn: &mut Turn<'_>, request: &SetCondition) -> Result<Room, Refusal> {
    let (room, condition_set) = open(turn, request.hotel, request.room, request.expect)?;
    let room = Room { version: room.version + 1, condition: request.condition, condition_set, ..room };
    save(turn, &room);
    Ok(room)
}

#[group::handler]
fn replace_feed_key(turn: &mut Turn<'_>, request: &ReplaceFeedKey) -> Result<Room, Refusal> {
    let mut room = find(turn, request.hotel, request.room)?;
    room.feed_keys_replaced += 1;
    save(turn, &room);
    Ok(room)
}

/// A room's current and future stays, if all of them can be moved.
fn future_stays(turn: &Turn<'_>, room: &Room, today: Date) -> Result<Vec<Row>, Refusal> {
    let stays = stays_in(turn, room, today, Date(i32::MAX));
    require_movable(&stays, today)?;
    Ok(stays)
}

/// Removes a room from its room type: its stays are unassigned, and its outages and closures release their
/// inventory.
fn vacate(turn: &mut Turn<'_>, room: &mut Room, stays: &[Row]) {
    stays.iter().for_each(|row| move_to(turn, *row, None));
    // Read the room again: unassigning its stays may have added closed nights.
    let closed = turn.get(&ROOMS, &(room.hotel, room.id)).map(|stored| stored.closed).unwrap_or_default();
    closed.periods().iter().for_each(|nights| outages::release(turn, room, *nights));
    room.closed = NightSet::default();
    for outage in std::mem::take(&mut room.outages) {
        outages::release(turn, room, outage.nights);
    }
}

fn check(
    turn: &Turn<'_>,
    hotel: HotelId,
    own: Option<RoomId>,
    number: &str,
    room_type: RoomTypeId,
) -> Result<(), Refusal> {
    let why = if is_blank(number) || number.chars().count() > ROOM_NUMBER_CHARS_MAX {
        InvalidField::RoomNumber { chars_max: ROOM_NUMBER_CHARS_MAX as u32 }
    } else if turn.get(&ROOM_NUMBERS, &(hotel, lower_case(number))).is_some_and(|room| Some(room) != own) {
        InvalidField::RoomNumberTaken
    } else if turn.get(&ROOM_TYPES, &room_type).is_none_or(|facts| facts.hotel != hotel) {
        InvalidField::UnknownRoomType
    } else {
        return Ok(());
    };
    Err(Refusal::Invalid(why))
}

/// Rooms come second, because they need their room types. If they are refused, the whole turn is rolled back.
#[group::handler]
fn put_hotel(
    turn: &mut Turn<'_>,
    PutHotel { hotel, expect, rooms, removed_rooms }: PutHotel,
) -> Result<ManagedHotel, Refusal> {
    let stored = crate::hotel::put::put(turn, hotel, expect)?;
    for room in BTreeSet::from_iter(removed_rooms) {
        discard(turn, &RemoveRoom { hotel: stored.hotel.id, room, expect: None })?;
    }
    if !rooms.is_empty() {
        admit(turn.caller(), Some(stored.hotel.id.0), <AddRooms as protocol::FixedAccess>::ACCESS)?;
        add(turn, AddRooms { hotel: stored.hotel.id, rooms })?;
    }
    Ok(stored)
}
