//! Reads blocks and their pick-ups.

use contracts::reservations::{
    BLOCK_PAGE_MAX, Block, BlockInvitation, BlockRooms, GetBlock, GetBlockInvitation, GetBlockedRooms,
    InvalidField, ListBlockReservations, ListBlocks, ListChangedBlocks, Position, Refusal, Reservation,
    ReservationPage, RoomNights, block_code,
};
use domain::{BlockId, Date, HotelId, ReservationId, StayDates};
use group::View;

use super::pick_up;
use crate::blocks::trees::{BLOCK_CODES, BLOCKS_BY_CHANGE, BY_BLOCK};
use crate::hotel::queries as hotels;
use crate::inventory::calendar::check_bounds;
use crate::inventory::room_nights;
use crate::records::{BLOCKS, BLOCKS_BY_END, RESERVATIONS, reservation_page};

pub(crate) fn find(view: &View<'_>, hotel: HotelId, id: BlockId) -> Result<Block, Refusal> {
    view.get(&BLOCKS, &id).filter(|block| block.hotel == hotel).ok_or(Refusal::NoSuchBlock)
}

/// The block whose code a guest has typed.
pub(crate) fn by_code(view: &View<'_>, hotel: HotelId, typed: &str) -> Option<Block> {
    view.get(&BLOCKS, &view.get(&BLOCK_CODES, &(hotel, block_code(typed)?))?)
}

#[group::handler]
fn get(view: &View<'_>, request: &GetBlock) -> Result<Block, Refusal> {
    find(view, request.hotel, request.block)
}

#[group::handler]
fn list(view: &View<'_>, request: &ListBlocks) -> Result<Vec<Block>, Refusal> {
    hotels::hotel(view, request.hotel)?;
    Ok(listed(view, &ListBlocks { limit: request.limit.min(BLOCK_PAGE_MAX), ..*request }))
}

#[group::handler]
fn list_changed(view: &View<'_>, request: &ListChangedBlocks) -> Result<Vec<Block>, Refusal> {
    let ListChangedBlocks { hotel, from, to, after: (at, id), limit } = *request;
    hotels::hotel(view, hotel)?;
    let has_night = |block: &Block| {
        let dates = block.dates();
        from.is_none_or(|from| dates.check_out() > from) && to.is_none_or(|to| dates.check_in() <= to)
    };
    let rows = view.scan_after(&BLOCKS_BY_CHANGE, &(hotel,), &(hotel, at, id), false);
    let blocks = rows.filter_map(|((.., id), ())| view.get(&BLOCKS, &id)).filter(has_night);
    Ok(blocks.take(limit.min(BLOCK_PAGE_MAX) as usize).collect())
}

fn listed(view: &View<'_>, request: &ListBlocks) -> Vec<Block> {
    let ListBlocks { hotel, from, to, after, is_reversed, limit } = *request;
    let from = from.unwrap_or(Date(0));
    let to = to.unwrap_or(Date(i32::MAX));
    // A block that ends after this date cannot have begun by `to`.
    let last_end = Date(to.0.saturating_add(StayDates::NIGHTS_MAX));
    let (end, id) = match (after, is_reversed) {
        (Some(after), true) => after,
        (None, true) => (last_end, BlockId(u128::MAX)),
        (after, false) => after.unwrap_or((from, BlockId(0))).max((from, BlockId(u128::MAX))),
    };
    let start = (hotel, end, id);
    view.scan_after(&BLOCKS_BY_END, &(hotel,), &start, is_reversed)
        .through(&(hotel, if is_reversed { Date(from.0.saturating_add(1)) } else { last_end }))
        .filter(|(_, check_in)| *check_in <= to)
        .filter_map(|((.., id), _)| view.get(&BLOCKS, &id))
        .take(limit as usize)
        .collect()
}

#[group::handler]
fn blocked_rooms(view: &View<'_>, request: &GetBlockedRooms) -> Result<RoomNights, Refusal> {
    let GetBlockedRooms { hotel, nights } = *request;
    check_bounds(nights)?;
    let blocks = listed(view, &ListBlocks { limit: u32::MAX, ..ListBlocks::on(hotel, nights) });
    let mut blocked =
        blocks.iter().fold(RoomNights::new(), |all, block| room_nights::sum(all, &block.blocked()));
    blocked.retain(|(_, night), _| (nights.from..=nights.to).contains(night));
    Ok(blocked)
}

#[group::handler]
fn list_reservations(view: &View<'_>, request: &ListBlockReservations) -> Result<ReservationPage, Refusal> {
    let ListBlockReservations { hotel, block, after, limit } = *request;
    find(view, hotel, block)?;
    let start = (block, after.unwrap_or(ReservationId(0)));
    let limit = limit.clamp(1, BLOCK_PAGE_MAX) as usize;
    let rows = view.scan_after(&BY_BLOCK, &(block,), &start, false);
    Ok(reservation_page(view, rows.map(|((_, reservation), ())| Position { rank: 0, reservation }), limit))
}

/// The pick-ups of a block that take rooms.
pub(crate) fn live_pick_ups(view: &View<'_>, block: BlockId) -> Vec<Reservation> {
    let all = view.scan(&BY_BLOCK, &(block,)).filter_map(|((_, id), ())| view.get(&RESERVATIONS, &id));
    all.filter(|pick_up| pick_up.status().takes_rooms()).collect()
}

#[group::handler]
fn invitation(view: &View<'_>, request: &GetBlockInvitation) -> Result<BlockInvitation, Refusal> {
    let block = by_code(view, request.hotel, &request.code)
        .ok_or(Refusal::Invalid(InvalidField::UnknownPromoCode))?;
    pick_up::require_open(&block, false)?;
    let hotel = hotels::hotel(view, block.hotel)?.hotel;
    let today = hotels::business_date(view, &hotel);
    let remaining = block.remaining();
    let dates = block.dates();
    let left = |rooms: &BlockRooms| {
        let stay = StayDates::new(rooms.check_in.max(today), rooms.check_out).ok()?;
        let room_type = hotel.room_types.iter().find(|room_type| room_type.id == rooms.room_type)?;
        let has_rooms = stay.nights().all(|night| remaining.contains_key(&(room_type.id, night)));
        has_rooms.then(|| (stay, room_type.usual_persons()))
    };
    let (stay, guests) = block.details.rooms.iter().find_map(left).unwrap_or((dates, 1));
    Ok(BlockInvitation { name: block.details.name, dates, cut_off: block.details.cut_off, stay, guests })
}
