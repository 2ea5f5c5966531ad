//! The nights of a room type for staff: inventory, restrictions and prices.

use contracts::reservations::{
    CALENDAR_CHANGES_KEPT, CalendarNight, GetCalendar, GetCalendarVersion, ListCalendarChanges,
    ListPricedPeriods, Nights, PricedPeriod, RecordedChange, Refusal,
};
use group::View;

use super::calendar::{Calendar, check_bounds};
use crate::inventory::trees::{CALENDAR_CHANGES, LAST_CALENDAR_CHANGE};
use crate::records::HOTELS;

#[group::handler]
fn get_calendar(view: &View<'_>, request: &GetCalendar) -> Result<Vec<CalendarNight>, Refusal> {
    let GetCalendar { hotel, room_type, nights } = *request;
    check_bounds(nights)?;
    let hotel = view.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let room_type =
        hotel.room_types.iter().find(|room| room.id == room_type).ok_or(Refusal::NoSuchRoomType)?;
    let calendar = Calendar::in_view(view, room_type.id, nights.from, nights.to);
    let rates = calendar.rates(room_type, hotel.currency);
    let priced = |night| {
        let prices = room_type.rate_plans.iter().map(|plan| (plan.id, rates.standard(plan, night)));
        (night, calendar.night(night), prices.collect())
    };
    Ok(nights.each().map(priced).collect())
}

#[group::handler]
fn list_priced_periods(view: &View<'_>, request: &ListPricedPeriods) -> Result<Vec<PricedPeriod>, Refusal> {
    let nights = request.nights;
    check_bounds(nights)?;
    let hotel = view.get(&HOTELS, &request.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let mut periods: Vec<PricedPeriod> = Vec::new();
    for room_type in hotel.room_types.iter().filter(|one| request.room_types.contains(&one.id)) {
        let calendar = Calendar::in_view(view, room_type.id, nights.from, nights.to);
        for plan in room_type.rate_plans.iter().map(|plan| plan.id) {
            for (night, price) in calendar.prices(plan).filter(|(night, _)| nights.contains(*night)) {
                match periods
                    .last_mut()
                    .filter(|last| last.plan == plan && last.nights.to.plus_days(1) == night)
                {
                    Some(last) => {
                        last.nights.to = night;
                        last.lowest = last.lowest.min(price);
                        last.highest = last.highest.max(price);
                    }
                    None => {
                        let nights = Nights { from: night, to: night };
                        periods.push(PricedPeriod { plan, nights, lowest: price, highest: price });
                    }
                }
            }
        }
    }
    Ok(periods)
}

#[group::handler]
fn get_version(view: &View<'_>, request: &GetCalendarVersion) -> Result<u32, Refusal> {
    let hotel = view.get(&HOTELS, &request.hotel).ok_or(Refusal::NoSuchHotel)?;
    Ok(super::calendar_history::version(hotel.version, view.get(&LAST_CALENDAR_CHANGE, &request.hotel)))
}

#[group::handler]
fn list_changes(view: &View<'_>, request: &ListCalendarChanges) -> Result<Vec<RecordedChange>, Refusal> {
    let limit = request.limit.min(CALENDAR_CHANGES_KEPT) as usize;
    Ok(view.scan_back(&CALENDAR_CHANGES, &(request.hotel,)).take(limit).map(|(_, row)| row.change).collect())
}
