//! Sets rates, inventory or restrictions for a range of nights. Either all edits apply or none does.

use std::collections::{BTreeMap, BTreeSet};

use contracts::events::{Change, EventObject, EventType, RatesChange, RatesNight};
use contracts::reservations::{
    CALENDAR_EDITS_MAX, CalendarChange, CalendarEdit, CalendarOutcome, InvalidField, Nights, Refusal,
    SetCalendar,
};
use contracts::search::UpdateNights;
use domain::party::RoomParty;
use domain::{Currency, Date, Hotel, HotelId, RatePlanId, RoomType, RoomTypeId, RoomUse};

use super::calendar::{Calendar, check_bounds};
use super::{ari_watch, calendar_history};
use crate::frame::money_log::is_given_away;
use crate::frame::{access, clock, settings_log};
use crate::inventory::trees::LAST_CALENDAR_CHANGE;
use crate::records::HOTELS;
use crate::{Turn, events};

#[group::handler]
fn set_calendar(turn: &mut Turn<'_>, request: SetCalendar) -> Result<CalendarOutcome, Refusal> {
    if !(1..=CALENDAR_EDITS_MAX).contains(&request.edits.len()) {
        return Err(Refusal::Invalid(InvalidField::CalendarEdits { max: CALENDAR_EDITS_MAX as u32 }));
    }
    let mut prices = request.edits.iter().flat_map(|edit| &edit.change.prices);
    if !request.allows_zero_price && prices.any(|(_, price)| *price == Some(0)) {
        return Err(Refusal::Invalid(InvalidField::ZeroPrice));
    }
    let (replaced, outcome) = apply(turn, &request)?;
    if request.is_dry_run {
        return Ok(outcome);
    }
    let hotel = turn.get(&HOTELS, &request.hotel).ok_or(Refusal::NoSuchRoomType)?.hotel;
    let gives_away = |edit: &CalendarEdit| {
        let usual =
            hotel.room_types.iter().find(|one| one.id == edit.room_type).and_then(settings_log::lowest_price);
        edit.change
            .prices
            .iter()
            .filter_map(|(_, price)| usual.zip(*price))
            .any(|(usual, price)| is_given_away(usual, price))
    };
    if request.edits.iter().any(gives_away) {
        settings_log::audit(turn, hotel.id);
    }
    calendar_history::record(turn, request, replaced);
    Ok(CalendarOutcome { version: outcome.version.wrapping_add(1), ..outcome })
}

/// Whether the request's turn may take milliseconds, because it publishes every night from the first to the
/// last for each room type.
pub(crate) fn is_large(request: &SetCalendar) -> bool {
    const NIGHTS: usize = 200;
    let span = request.edits.iter().map(|edit| edit.nights).reduce(Nights::span);
    span.is_some_and(|span| span.each().take(NIGHTS).count() * request.edits.len() >= NIGHTS)
}

/// Writes the edits, and returns the edits that undo them, and the outcome with the version before them. Refuses an
/// edit that is invalid, or that leaves fewer rooms than are taken.
pub(super) fn apply(
    turn: &mut Turn<'_>,
    request: &SetCalendar,
) -> Result<(Vec<CalendarEdit>, CalendarOutcome), Refusal> {
    let stored = turn.get(&HOTELS, &request.hotel).ok_or(Refusal::NoSuchRoomType)?;
    let version = calendar_history::version(stored.version, turn.get(&LAST_CALENDAR_CHANGE, &request.hotel));
    access::require_version(version, request.expect)?;
    let hotel = stored.hotel;
    let mut by_type: BTreeMap<RoomTypeId, Vec<&CalendarEdit>> = BTreeMap::new();
    for edit in &request.edits {
        check_bounds(edit.nights)?;
        by_type.entry(edit.room_type).or_default().push(edit);
    }
    let mut changed = Vec::new();
    let mut replaced = Vec::new();
    let mut dates = BTreeSet::new();
    let mut room_types = BTreeSet::new();
    for (id, edits) in by_type {
        let room_type =
            hotel.room_types.iter().find(|known| known.id == id).ok_or(Refusal::NoSuchRoomType)?;
        let nights = edits.iter().map(|edit| edit.nights).fold(edits[0].nights, Nights::span);
        check_bounds(nights)?;
        let mut calendar = Calendar::in_turn(turn, id, nights.from, nights.to);
        replaced.extend(calendar_history::replaced(&calendar, &edits));
        let before: Vec<_> = nights.each().map(|night| (night, calendar.night(night))).collect();
        for edit in &edits {
            check(edit, room_type, &calendar)?;
            edit.each_night().for_each(|night| set(&mut calendar, night, &edit.change));
        }
        let sets_price = edits.iter().flat_map(|edit| &edit.change.prices).any(|(_, price)| price.is_some());
        if sets_price && !request.allows_zero_price {
            let free = free_nights(&calendar, room_type, hotel.currency, nights);
            let stored = || Calendar::in_turn(turn, id, nights.from, nights.to);
            if !free.is_empty() && !free.is_subset(&free_nights(&stored(), room_type, hotel.currency, nights))
            {
                return Err(Refusal::Invalid(InvalidField::ZeroPrice));
            }
        }
        for (night, _) in before.into_iter().filter(|(night, old)| calendar.night(*night) != *old) {
            dates.insert(night);
            room_types.insert(id);
        }
        changed.push((room_type, calendar, nights, edits));
    }
    let outcome =
        CalendarOutcome { version, nights: dates.len() as u32, room_types: room_types.len() as u32 };
    if request.is_dry_run {
        return Ok((replaced, outcome));
    }
    // No writes above this line, no refusals below it.
    for (room_type, calendar, nights, edits) in changed {
        calendar.write(turn);
        notify(turn, &hotel, room_type, &calendar, nights, &edits);
    }
    Ok((replaced, outcome))
}

/// The nights that cost nothing or less, each with its rate plan and number of adults. A price of 40 does that to one adult who pays 40
/// less than two.
fn free_nights(
    calendar: &Calendar,
    room_type: &RoomType,
    currency: Currency,
    nights: Nights,
) -> BTreeSet<(Date, RatePlanId, u8)> {
    let rates = calendar.rates(room_type, currency);
    let mut free = BTreeSet::new();
    for adults in 1..=room_type.sleeps {
        let party = RoomParty { adults: adults.into(), children: Vec::new() };
        let room = RoomUse { party: &party, nights: 0, promotion: None };
        for plan in room_type.rate_plans.iter().filter(|plan| plan.active) {
            let is_free = |night: &Date| rates.price(plan, *night, room).is_none_or(|price| price == 0);
            free.extend(nights.each().filter(is_free).map(|night| (night, plan.id, adults)));
        }
    }
    free
}

fn check(edit: &CalendarEdit, room_type: &RoomType, calendar: &Calendar) -> Result<(), Refusal> {
    let CalendarChange { prices, rooms, restrictions, .. } = &edit.change;
    let mut plans = prices.iter().map(|(plan, _)| plan).chain(restrictions.iter().map(|(plan, _)| plan));
    if plans.any(|plan| room_type.rate_plan(*plan).is_none()) {
        return Err(Refusal::NoSuchRatePlan);
    }
    if prices.iter().any(|(_, price)| price.is_some_and(|price| price < 0)) {
        return Err(Refusal::Invalid(InvalidField::NegativePrice));
    }
    let Some(rooms) = rooms.map(|rooms| rooms.unwrap_or(room_type.rooms)) else { return Ok(()) };
    let oversold = edit.each_night().find_map(|night| {
        let (chunk, index) = calendar.at(night);
        // An overbooked night can keep its current room count.
        let is_lowered = rooms < chunk.rooms(index).unwrap_or(room_type.rooms);
        let is_short = chunk.taken(index) > room_type.inventory().limit(Some(rooms));
        (is_lowered && is_short).then(|| (night, chunk.taken(index)))
    });
    oversold.map_or(Ok(()), |(night, taken)| {
        Err(Refusal::InventoryBelowTaken { room_type: room_type.name.clone(), night, taken, rooms })
    })
}

/// Sends the changed nights to the event feed and to `search`, and notifies `channels`.
fn notify(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    room_type: &RoomType,
    calendar: &Calendar,
    nights: Nights,
    edits: &[&CalendarEdit],
) {
    let mut changes = Vec::new();
    if edits.iter().any(|edit| edit.change.rooms.is_some() || edit.change.stop_sell.is_some()) {
        changes.push(calendar.availability(hotel.id, nights.each(), room_type.inventory()));
    }
    if edits.iter().any(|edit| changes_rates(&edit.change)) {
        changes.push(rates_event(hotel.id, room_type, hotel.currency, calendar, nights));
    }
    if !changes.is_empty() {
        events::publish(turn, hotel.id, clock::now(turn, hotel.id), changes);
    }
    ari_watch::nights_changed(turn, hotel.id, room_type.id, nights);
    let nights = nights.each().map(|night| (night, calendar.night(night))).collect();
    turn.emit(hotel.id.0, UpdateNights { hotel: hotel.id, room_type: room_type.id, nights, at: turn.now() });
}

/// The event with the prices and restrictions of some nights.
fn rates_event(
    hotel: HotelId,
    room: &RoomType,
    currency: Currency,
    calendar: &Calendar,
    nights: Nights,
) -> Change {
    let plans = room.rate_plans.iter().filter(|plan| plan.active);
    let rates = calendar.rates(room, currency);
    let prices =
        plans.map(|plan| (plan.id, nights.each().map(|night| rates.standard(plan, night)).collect()));
    let restrictions = |night| {
        let (chunk, index) = calendar.at(night);
        RatesNight {
            min_stay: chunk.min_stay(index),
            closed_to_arrival: chunk.closed_to_arrival(index),
            closed_to_departure: chunk.closed_to_departure(index),
            restrictions: chunk.restricted_plans(index),
        }
    };
    let rates = RatesChange {
        hotel,
        room_type: room.id,
        currency,
        from: nights.from,
        prices: prices.collect(),
        nights: nights.each().map(restrictions).collect(),
    };
    Change { kind: EventType::RatesUpdated, object: EventObject::Rates(Box::new(rates)) }
}

/// Whether the change affects prices or restrictions, not just availability.
fn changes_rates(change: &CalendarChange) -> bool {
    !change.prices.is_empty()
        || !change.restrictions.is_empty()
        || change.min_stay.is_some()
        || change.closed_to_arrival.is_some()
        || change.closed_to_departure.is_some()
}

fn set(calendar: &mut Calendar, night: Date, change: &CalendarChange) {
    let (chunk, index) = calendar.at_mut(night);
    if let Some(rooms) = change.rooms {
        chunk.set_rooms(index, rooms);
    }
    for (plan, price) in &change.prices {
        chunk.set_price(*plan, index, *price);
    }
    for (plan, change) in &change.restrictions {
        chunk.set_plan_restrictions(*plan, index, change.applied_to(chunk.plan_restrictions(*plan, index)));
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
