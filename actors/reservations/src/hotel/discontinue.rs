//! Room types and rate plans that are missing from a hotel update are discontinued: they go off sale, and
//! their reservations stay valid. Any number can be discontinued, but only the latest are kept in the hotel's
//! record, because every offer reads it.

use contracts::search::UpdateNights;
use domain::{Hotel, HotelId, RatePlan, RatePlanId, RoomType, RoomTypeId};

use super::limits::{RATE_PLANS_KEPT, ROOM_TYPES_KEPT};
use crate::Turn;
use crate::frame::zone;
use crate::inventory::calendar::rows_from;
use crate::inventory::chunk::night_at;
use crate::inventory::trees::CALENDAR;

/// The entries removed from the hotel's record.
#[derive(Debug, Default)]
pub(crate) struct Removed {
    pub room_types: Vec<RoomType>,
    rate_plans: Vec<(RoomTypeId, RatePlanId)>,
}

/// Appends the room types and rate plans that are missing from the update as off sale, latest first.
pub(crate) fn discontinue_missing(hotel: &mut Hotel, before: &Hotel) {
    // Prices in another currency must not come back on sale with their room type.
    let keeps_currency = hotel.currency == before.currency;
    for old in &before.room_types {
        match hotel.room_types.iter_mut().find(|room_type| room_type.id == old.id) {
            Some(room_type) => {
                for plan in &old.rate_plans {
                    if !room_type.rate_plans.iter().any(|new| new.id == plan.id) {
                        room_type.rate_plans.push(RatePlan { active: false, ..plan.clone() });
                    }
                }
            }
            None => {
                let mut discontinued = RoomType { active: false, ..old.clone() };
                for plan in &mut discontinued.rate_plans {
                    plan.active &= keeps_currency;
                }
                hotel.room_types.push(discontinued);
            }
        }
    }
}

/// If a hotel has too many entries, removes those that have been off sale longest. Room types with rooms held
/// or sold are kept.
pub(crate) fn remove_oldest(turn: &Turn<'_>, hotel: &mut Hotel) -> Removed {
    let mut removed = Removed::default();
    for room_type in &mut hotel.room_types {
        while room_type.rate_plans.len() > RATE_PLANS_KEPT
            && let Some(last) = room_type.rate_plans.iter().rposition(|plan| !plan.active)
        {
            removed.rate_plans.push((room_type.id, room_type.rate_plans.remove(last).id));
        }
    }
    let mut at = hotel.room_types.len();
    while hotel.room_types.len() > ROOM_TYPES_KEPT && at > 0 {
        at -= 1;
        let room_type = &hotel.room_types[at];
        if !room_type.active && first_taken(turn, hotel, room_type.id).is_none() {
            removed.room_types.push(hotel.room_types.remove(at));
        }
    }
    removed
}

/// The first night, from yesterday onwards, with rooms held or sold. Last night's guests may still be in
/// house.
pub(crate) fn first_taken(turn: &Turn<'_>, hotel: &Hotel, room_type: RoomTypeId) -> Option<domain::Date> {
    let yesterday = zone::today(&zone::in_turn(turn, &hotel.time_zone), turn.now()).plus_days(-1);
    let rows = rows_from(turn, room_type, yesterday);
    let nights = rows.iter().flat_map(|((_, chunk), row)| {
        (0..32).filter(|index| row.taken(*index) > 0).map(|index| night_at(*chunk, index))
    });
    nights.filter(|night| *night >= yesterday).min()
}

/// Deletes the calendar prices and restrictions of removed rate plans, which every hold would otherwise read.
pub(crate) fn remove_prices(turn: &mut Turn<'_>, hotel: HotelId, removed: &Removed) {
    // No time zone has an earlier night on sale.
    let first = crate::records::period::day(turn.now()).plus_days(-2);
    for (room_type, plan) in &removed.rate_plans {
        let mut changed = Vec::new();
        for (key, mut row) in rows_from(turn, *room_type, first) {
            let none = domain::DayRestrictions::default();
            let is_set = |index: &u8| {
                row.price(*plan, *index).is_some() || row.plan_restrictions(*plan, *index) != none
            };
            let nights: Vec<u8> = (0..32).filter(is_set).collect();
            for index in &nights {
                row.set_price(*plan, *index, None);
                row.set_plan_restrictions(*plan, *index, none);
            }
            if nights.is_empty() {
                continue;
            }
            if row.is_empty() {
                turn.remove(&CALENDAR, &key);
            } else {
                turn.put(&CALENDAR, &key, &row);
            }
            changed.extend(nights.into_iter().map(|index| (night_at(key.1, index), row.night(index))));
        }
        if !changed.is_empty() {
            let update = UpdateNights { hotel, room_type: *room_type, nights: changed, at: turn.now() };
            turn.emit(hotel.0, update);
        }
    }
}
