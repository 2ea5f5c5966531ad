//! The money of a block: its agreed prices, and what it can cost its organiser.

use std::collections::BTreeMap;

use contracts::events::SecurityKind;
use contracts::reservations::{
    Block, BlockExposure, BlockRooms, FolioItem, GetBlockExposure, Payer, Refusal, Reservation, Status,
};
use contracts::scope;
use domain::pricing::price_stay;
use domain::{BlockId, CompanyId, Date, Hotel, Money};
use group::View;

use super::queries;
use crate::Turn;
use crate::blocks::trees::BILLED_BY_BLOCK;
use crate::frame::{access, money_log};
use crate::hotel::queries as hotels;
use crate::inventory::calendar::Calendar;
use crate::records::{BLOCKS, HOTELS};

/// Logs the new entries of a block whose price is below the rate's, because their pick-ups have no agreed price of their own.
/// One that is given away needs the scope for discounts.
pub(super) fn log_agreed(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    before: &[BlockRooms],
    after: &[BlockRooms],
) -> Result<(), Refusal> {
    for rooms in after.iter().filter(|rooms| !before.contains(rooms)) {
        let Some(amount) = rooms.amount else { continue };
        let calendar = Calendar::in_turn(turn, rooms.room_type, rooms.check_in, rooms.check_out);
        let (mut list_total, mut total) = (0_i64, 0_i64);
        for night in (rooms.check_in.0..rooms.check_out.0).map(Date) {
            let standard = standard_price(hotel, &calendar, rooms, night).unwrap_or(amount);
            list_total = list_total.saturating_add(standard.saturating_mul(rooms.count.into()));
            total = total.saturating_add(amount.saturating_mul(rooms.count.into()));
        }
        let is_given_away = money_log::is_given_away(list_total, total);
        if is_given_away {
            access::require(turn.caller(), hotel.id, scope::REFUNDS_WRITE)?;
        }
        let reduction = Money::new(list_total.saturating_sub(total), hotel.currency);
        money_log::note(turn, SecurityKind::PriceLowered, hotel.id, None, reduction, is_given_away);
    }
    Ok(())
}

/// The amount by which its block's prices are below the rate's for the nights of a reservation. `None` without a block.
pub(crate) fn reduction(turn: &Turn<'_>, reservation: &Reservation) -> Option<i64> {
    let block = turn.get(&BLOCKS, &reservation.origin.block?)?;
    let hotel = turn.get(&HOTELS, &block.hotel)?.hotel;
    let reductions = reservation.nights().filter_map(|night| {
        let agreed = block.price(night.rate_plan, night.date)?;
        let rooms = block.details.rooms.iter().find(|rooms| rooms.rate_plan == night.rate_plan)?;
        let calendar = Calendar::in_turn(turn, rooms.room_type, night.date, night.date);
        Some((standard_price(&hotel, &calendar, rooms, night.date)? - agreed).max(0))
    });
    Some(reductions.fold(0, i64::saturating_add))
}

/// `None` if the rate plan has been removed.
fn standard_price(hotel: &Hotel, calendar: &Calendar, rooms: &BlockRooms, night: Date) -> Option<i64> {
    let room_type = hotel.room_types.iter().find(|room_type| room_type.id == rooms.room_type)?;
    let plan = room_type.rate_plan(rooms.rate_plan)?;
    Some(calendar.rates(room_type, hotel.currency).standard(plan, night))
}

/// A reservation's entry in [`BILLED_BY_BLOCK`]. A cancelled one counts with its fee.
pub(crate) fn billed(reservation: &Reservation) -> Option<((BlockId, CompanyId), u64)> {
    let (block, company) = reservation.origin.block.zip(reservation.billing.company)?;
    let amount = if reservation.status() == Status::Held {
        reservation.company_total()
    } else {
        reservation.folio.sum_of(Payer::Company(company), FolioItem::is_charge)
    };
    (amount > 0).then_some(((block, company), amount.unsigned_abs()))
}

#[group::handler]
fn exposure(view: &View<'_>, request: &GetBlockExposure) -> Result<BlockExposure, Refusal> {
    let block = queries::find(view, request.hotel, request.block)?;
    let billed = block.details.company.and_then(|company| view.get(&BILLED_BY_BLOCK, &(block.id, company)));
    let booked = i64::try_from(billed.unwrap_or(0)).unwrap_or(i64::MAX);
    let mut all = booked;
    if block.is_paid_by_organiser() {
        all = all.saturating_add(price_of_rest(view, &hotels::hotel(view, block.hotel)?.hotel, &block));
    }
    Ok(BlockExposure {
        booked: Money::new(booked, block.currency),
        if_all_picked_up: Money::new(all, block.currency),
    })
}

/// The price of the rooms that are left from today on. Where entries overlap, guests can choose the rate, so the highest counts.
fn price_of_rest(view: &View<'_>, hotel: &Hotel, block: &Block) -> i64 {
    let today = hotels::business_date(view, hotel);
    let mut prices = BTreeMap::new();
    for rooms in &block.details.rooms {
        let calendar = Calendar::in_view(view, rooms.room_type, rooms.check_in, rooms.check_out);
        for night in (rooms.check_in.max(today).0..rooms.check_out.0).map(Date) {
            let agreed = block.price(rooms.rate_plan, night);
            let price = agreed.or_else(|| standard_price(hotel, &calendar, rooms, night)).unwrap_or(0);
            let highest = prices.entry((rooms.room_type, night)).or_insert(price);
            *highest = price.max(*highest);
        }
    }
    let remaining = block.remaining();
    let totals = prices.into_iter().map(|(place @ (_, night), price)| {
        let rooms = remaining.get(&place).copied().unwrap_or(0);
        price_stay([(night, price)], rooms, 0, &hotel.taxes, block.currency).total
    });
    totals.fold(0, i64::saturating_add)
}
