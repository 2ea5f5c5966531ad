//! Creates, changes and releases blocks, and replaces their links.

use contracts::events::{Change, EventObject, EventType};
use contracts::reservations::{
    BLOCK_CODE_PREFIX, BLOCK_LINES_MAX, BLOCK_NAME_CHARS_MAX, BLOCK_ROOMS_MAX, Block, BlockDetails,
    BlockRooms, BlockStatus, CompanyPays, CreateCompany, InvalidField, Nights, PutBlock, Refusal,
    ReleaseBlock, ReplaceBlockLink, RoomNights,
};
use domain::{BlockId, Date, Hotel, HotelId, ReservationId, RoomTypeId, StayDates};
use protocol::{Timestamp, Urgency};

use crate::blocks::trees::BLOCK_CODES;
use crate::chart::chart_changes;
use crate::frame::clock::HotelClock;
use crate::frame::{access, clock, zone};
use crate::hotel::limits::AMOUNT_MAX;
use crate::inventory::calendar::{Calendar, check_bounds};
use crate::inventory::room_nights;
use crate::records::timer::Timer;
use crate::records::{BLOCKS, BLOCKS_BY_END, COMPANIES};
use crate::{Turn, companies, events, frame};

/// The characters of a block code, without easily confused ones.
const ALPHABET: &[u8; 32] = b"23456789ABCDEFGHJKLMNPQRSTUVWXYZ";
/// 50 random bits: enough that a code can neither be guessed nor collide within a hotel.
const CODE_CHARS: u32 = 10;
/// The number of rooms taken on a night above which a block is refused. The inventory does not limit past
/// nights or imports.
const TAKEN_MAX: u32 = 1_000_000;

pub(crate) fn put(turn: &mut Turn<'_>, request: PutBlock) -> Result<Block, Refusal> {
    let PutBlock { hotel, block, expect, mut details, new_company } = request;
    let before = block.map(|block| find(turn, hotel, block, expect)).transpose()?;
    let hotel = frame::hotel(turn, hotel)?;
    if let Some(company) = new_company {
        // If the block is refused, the whole turn is rolled back.
        details.company =
            Some(companies::edit::create(turn, CreateCompany { hotel: hotel.id, details: company })?.id);
    }
    let old = before.as_ref().map(|before| &before.details);
    complete_organiser(turn, hotel.id, &mut details, old)?;
    let dates = complete_rooms(&hotel, &mut details, old)?;
    if let Some(same) = before.as_ref().filter(|before| before.details == details) {
        return Ok(same.clone());
    }
    let now = clock::now(turn, hotel.id);
    let time_zone = zone::in_turn(turn, &hotel.time_zone);
    let is_new_cut_off = old.is_none_or(|old| old.cut_off != details.cut_off);
    if details.cut_off > dates.check_out()
        || (is_new_cut_off && details.cut_off < hotel.times.business_date(&time_zone, now))
    {
        return Err(Refusal::Invalid(InvalidField::CutOff));
    }
    let mut block = match before.clone() {
        Some(before) => Block { version: before.version + 1, details, currency: hotel.currency, ..before },
        None => new_block(turn, &hotel, details, now),
    };
    if is_new_cut_off {
        block.cut_off_at = hotel.times.day_end.on(block.details.cut_off.plus_days(1), &time_zone);
        block.released_at = None;
    }
    if let Some(before) = &before {
        keep_pick_up(&hotel, before, &block)?;
    }
    // By the server's clock, because a hotel with a test clock can return to it.
    let today = hotel.times.business_date(&time_zone, turn.now());
    let blocked = before.as_ref().map(Block::blocked).unwrap_or_default();
    if let Some(place) = room_nights::shortage(turn, &blocked, &block.blocked(), today) {
        return Err(does_not_fit(&hotel, place));
    }
    check_taken(turn, &hotel, &block)?;
    let known = old.map_or(&[][..], |old| old.rooms.as_slice());
    super::prices::log_agreed(turn, &hotel, known, &block.details.rooms)?;
    // No refusals below this line.
    // The old name may be that of a person who has asked for erasure.
    if before.as_ref().is_some_and(|before| before.details.name != block.details.name) {
        turn.request_vacuum(Urgency::Request);
    }
    if is_new_cut_off {
        schedule(turn, &block);
    }
    let kind = if before.is_some() { EventType::BlockUpdated } else { EventType::BlockCreated };
    Ok(save(turn, before.as_ref(), block, kind, now))
}

/// Imports a block from another server. Its id must be new here. Its pick-ups are imported afterwards, and
/// take their rooms from it again. `server_date` is the business date by the server's clock.
pub(crate) fn import(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    block: Block,
    server_date: Date,
) -> Result<(), Refusal> {
    let mut block = Block { version: 1, picked_up: RoomNights::new(), ..block };
    let old = block.details.clone();
    complete_organiser(turn, hotel.id, &mut block.details, Some(&old))?;
    complete_rooms(hotel, &mut block.details, Some(&old))?;
    check_taken(turn, hotel, &block)?;
    let is_code = block.code.strip_prefix(BLOCK_CODE_PREFIX).is_some_and(|random| {
        random.len() == CODE_CHARS as usize && random.bytes().all(|byte| ALPHABET.contains(&byte))
    });
    if !is_code || turn.has(&BLOCK_CODES, &(hotel.id, block.code.clone())) {
        return Err(Refusal::Invalid(InvalidField::RecordConflict));
    }
    // No writes above this line, no refusals below it.
    if block.released_at.is_none() {
        schedule(turn, &block);
    }
    let now = clock::now(turn, hotel.id);
    let block = save(turn, None, block, EventType::BlockCreated, now);
    room_nights::mark_overbooked(turn, &block.blocked(), server_date);
    Ok(())
}

/// Prevents the calendar's counters from overflowing.
fn check_taken(turn: &Turn<'_>, hotel: &Hotel, block: &Block) -> Result<(), Refusal> {
    let is_full = |&(room_type, night): &(RoomTypeId, Date)| {
        Calendar::in_turn(turn, room_type, night, night).night(night).taken > TAKEN_MAX
    };
    block.blocked().into_keys().find(is_full).map_or(Ok(()), |place| Err(does_not_fit(hotel, place)))
}

fn does_not_fit(hotel: &Hotel, (room_type, night): (RoomTypeId, Date)) -> Refusal {
    Refusal::BlockDoesNotFit { room_type, name: name_of(hotel, room_type), night }
}

fn name_of(hotel: &Hotel, id: RoomTypeId) -> String {
    let room_type = hotel.room_types.iter().find(|room_type| room_type.id == id);
    room_type.map_or_else(|| id.to_string(), |room_type| room_type.name.clone())
}

#[group::handler]
fn release(turn: &mut Turn<'_>, request: &ReleaseBlock) -> Result<Block, Refusal> {
    let block = find(turn, request.hotel, request.block, request.expect)?;
    Ok(if block.is_open() { end(turn, &block) } else { block })
}

pub(crate) fn replace_link(turn: &mut Turn<'_>, request: &ReplaceBlockLink) -> Result<Block, Refusal> {
    let before = find(turn, request.hotel, request.block, request.expect)?;
    // No writes above this line, no refusals below it.
    let block = Block { version: before.version + 1, code: new_code(turn), ..before.clone() };
    let now = clock::now(turn, block.hotel);
    Ok(save(turn, Some(&before), block, EventType::BlockUpdated, now))
}

fn new_code(turn: &mut Turn<'_>) -> String {
    let random = turn.fresh_random();
    let mut code = BLOCK_CODE_PREFIX.to_owned();
    code.extend((0..CODE_CHARS).map(|place| char::from(ALPHABET[(random >> (5 * place)) as usize % 32])));
    code
}

/// Releases a block when its cut-off timer fires.
pub(crate) fn cut_off(turn: &mut Turn<'_>, id: BlockId) {
    let Some(block) = turn.get(&BLOCKS, &id) else { return };
    // A cancelled block is released too. Otherwise it would keep its rooms for ever if it became definite
    // again.
    if block.released_at.is_none() && block.cut_off_at <= clock::now(turn, block.hotel) {
        end(turn, &block);
    }
}

/// Reschedules a hotel's cut-offs on its new test clock. `today` is the hotel's date.
pub(crate) fn schedule_all(turn: &mut Turn<'_>, hotel: HotelId, today: Date) {
    let first = (hotel, today.plus_days(-1), BlockId(0));
    for ((.., id), _) in turn.scan_after(&BLOCKS_BY_END, &(hotel,), &first, usize::MAX) {
        if let Some(block) = turn.get(&BLOCKS, &id).filter(|block| block.released_at.is_none()) {
            schedule(turn, &block);
        }
    }
}

fn schedule(turn: &mut Turn<'_>, block: &Block) {
    // The id only distinguishes timers with the same time.
    let clock = HotelClock::new(turn, block.hotel);
    let key = ReservationId(block.id.0);
    clock.schedule(turn, block.cut_off_at, key, Timer::CutOffBlock(block.id));
}

fn find(turn: &Turn<'_>, hotel: HotelId, id: BlockId, expect: Option<u32>) -> Result<Block, Refusal> {
    let block = turn.get(&BLOCKS, &id).filter(|block| block.hotel == hotel).ok_or(Refusal::NoSuchBlock)?;
    access::require_version(block.version, expect).map(|()| block)
}

fn new_block(turn: &mut Turn<'_>, hotel: &Hotel, details: BlockDetails, now: Timestamp) -> Block {
    let code = new_code(turn);
    Block {
        id: BlockId(turn.fresh_id(hotel.id.slot())),
        hotel: hotel.id,
        version: 1,
        details,
        currency: hotel.currency,
        code,
        cut_off_at: now,
        released_at: None,
        picked_up: RoomNights::new(),
        created_at: now,
        updated_at: now,
    }
}

/// Validates the organiser, and stores which charges it pays, so that later edits to the company do not
/// affect the block.
fn complete_organiser(
    turn: &Turn<'_>,
    hotel: HotelId,
    details: &mut BlockDetails,
    old: Option<&BlockDetails>,
) -> Result<(), Refusal> {
    let Some(id) = details.company else {
        // Removing the organiser also clears the charges that it paid.
        let is_kept = old.is_some_and(|old| old.company_pays == details.company_pays);
        let pays = details.company_pays.take().filter(|pays| *pays != CompanyPays::Nothing);
        return if pays.is_none() || is_kept {
            Ok(())
        } else {
            Err(Refusal::Invalid(InvalidField::NoOrganiser))
        };
    };
    let company = match turn.get(&COMPANIES, &(hotel, id)) {
        Some(company) if old.is_some_and(|old| old.company == Some(id)) => company,
        stored => companies::bookable(stored)?,
    };
    details.company_pays = details.company_pays.or(Some(company.details.pays));
    Ok(())
}

/// Validates the entries, sets each one's room type from its rate plan, and returns their overall dates. A
/// bug in an API must not damage the state.
fn complete_rooms(
    hotel: &Hotel,
    details: &mut BlockDetails,
    old: Option<&BlockDetails>,
) -> Result<StayDates, Refusal> {
    if domain::text::is_blank(&details.name) || details.name.chars().count() > BLOCK_NAME_CHARS_MAX {
        return Err(Refusal::Invalid(InvalidField::BlockName { chars_max: BLOCK_NAME_CHARS_MAX as u32 }));
    }
    let is_price =
        |amount: i64| (0..=AMOUNT_MAX).contains(&amount) && amount % hotel.currency.rounding_increment() == 0;
    let is_valid = |rooms: &BlockRooms| {
        rooms.check_in < rooms.check_out
            && (1..=BLOCK_ROOMS_MAX).contains(&rooms.count)
            && rooms.amount.is_none_or(is_price)
    };
    let are_valid = details.rooms.len() <= BLOCK_LINES_MAX && details.rooms.iter().all(is_valid);
    let invalid = InvalidField::BlockRooms { nights_max: StayDates::NIGHTS_MAX.unsigned_abs() };
    let dates = details.span().filter(|_| are_valid).ok_or(Refusal::Invalid(invalid))?;
    check_bounds(Nights { from: dates.check_in(), to: dates.check_out() })?;
    for rooms in &mut details.rooms {
        let plan = rooms.rate_plan;
        // A rate plan that the block already has may have been removed since.
        let known = old.and_then(|old| old.rooms.iter().find(|old| old.rate_plan == plan));
        let sold =
            hotel.room_types.iter().find(|room_type| room_type.active && room_type.rate_plan(plan).is_some());
        let room_type = known.map(|known| known.room_type).or(sold.map(|room_type| room_type.id));
        rooms.room_type = room_type.ok_or(Refusal::Invalid(InvalidField::BlockRatePlan))?;
    }
    Ok(dates)
}

/// Refuses a change that removes rooms that have been picked up.
fn keep_pick_up(hotel: &Hotel, before: &Block, after: &Block) -> Result<(), Refusal> {
    if after.details.status == BlockStatus::Cancelled
        && before.details.status != BlockStatus::Cancelled
        && !before.picked_up.is_empty()
    {
        return Err(Refusal::Invalid(InvalidField::BlockHasPickUps));
    }
    let old = before.rooms();
    let new = after.rooms();
    for (place, picked_up) in &before.picked_up {
        // Rooms that were picked up beyond the block came from general inventory.
        let picked_up = old.get(place).copied().unwrap_or(0).min(*picked_up);
        if new.get(place).copied().unwrap_or(0) < picked_up {
            let (room_type, night) = *place;
            return Err(Refusal::BelowPickUp {
                room_type,
                name: name_of(hotel, room_type),
                night,
                picked_up,
            });
        }
    }
    Ok(())
}

/// Puts the remaining rooms back on sale.
fn end(turn: &mut Turn<'_>, before: &Block) -> Block {
    let now = clock::now(turn, before.hotel);
    let block = Block { version: before.version + 1, released_at: Some(now), ..before.clone() };
    save(turn, Some(before), block, EventType::BlockReleased, now)
}

/// Writes and publishes a block, with its rooms in the calendar. `now` is the time at the hotel.
fn save(
    turn: &mut Turn<'_>,
    before: Option<&Block>,
    mut block: Block,
    kind: EventType,
    now: Timestamp,
) -> Block {
    block.updated_at = now;
    let hotel = block.hotel;
    turn.put(&BLOCKS, &block.id, &block);
    let object = EventObject::Block(Box::new((&block).into()));
    events::publish(turn, hotel, now, vec![Change { kind, object }]);
    room_nights::replace(turn, hotel, &before.map(Block::blocked).unwrap_or_default(), &block.blocked(), now);
    chart_changes::block_changed(turn, before, &block);
    block
}
