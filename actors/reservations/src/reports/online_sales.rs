//! Whether visitors can book each room type. The calendar only suggests stays: a room type is on sale if one of them gets an offer.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{CALENDAR_NIGHTS_MAX, OnlineSales, TriedStay, Unavailable};
use domain::{Date, DayRestrictions, Hotel, RatePlan, ReservationId, StayDates};
use group::View;

use crate::booking::indexes::UNPAID;
use crate::booking::offers;
use crate::frame::{clock, zone};
use crate::inventory::calendar::Calendar;
use crate::records::SETTINGS;

/// The most stays that are priced for a room type. A price can depend on the weekday.
const STAYS_PRICED_MAX: usize = 7;
/// Guests expect to find a stay of at most so many nights, so many days ahead.
const USUAL_NIGHTS_MAX: u32 = 7;
const USUAL_DAYS_AHEAD: i32 = 30;

/// `calendars` has one for each room type, from today until [`CALENDAR_NIGHTS_MAX`] days later.
pub(super) fn of_hotel(view: &View<'_>, hotel: &Hotel, calendars: &[Calendar]) -> OnlineSales {
    let settings = view.get(&SETTINGS, &0).unwrap_or_default();
    let today = zone::today(&zone::named(&hotel.time_zone), clock::now_in(view, hotel.id));
    let last = today.plus_days(settings.horizon_days.min(CALENDAR_NIGHTS_MAX.unsigned_abs()) as i32);
    // Most room types suggest the same stay, so its reasons are kept.
    let mut unsold_by_stay = BTreeMap::new();
    let mut nights_with_room = BTreeSet::<Date>::new();
    let (mut room_types, mut limited) = (Vec::new(), Vec::new());
    for (room_type, calendar) in
        hotel.room_types.iter().zip(calendars).filter(|(one, _)| hotel.active && one.active)
    {
        let (private, public): (Vec<_>, Vec<_>) =
            room_type.rate_plans.iter().filter(|plan| plan.active).partition(|plan| plan.is_private);
        if public.is_empty() && !private.is_empty() {
            continue;
        }
        let is_open = |night| public.iter().any(|plan| !calendar.restrictions(Some(plan.id), night).closed);
        let open = || (today.0..last.0).map(Date).filter(|night| is_open(*night));
        let free: BTreeSet<_> =
            open().filter(|night| calendar.free(*night, room_type.inventory()) > 0).collect();
        let from =
            |arrival| public.iter().find_map(|plan| shortest_stay(calendar, &free, plan, arrival, today));
        // Without a suggestion, the night that lacks the least has the reason.
        let night = free.first().copied().or_else(|| open().next()).unwrap_or(today);
        let stays = free.iter().copied().filter_map(from).take(STAYS_PRICED_MAX);
        let mut try_stay = |stay: StayDates| {
            let ask = || offers::unsold(view, hotel, stay);
            let unsold =
                unsold_by_stay.entry((stay.check_in(), stay.check_out())).or_insert_with(ask).as_ref();
            let unavailable =
                unsold.map_or(Some(Unavailable::NoPrice), |why| why.get(&room_type.id).copied());
            TriedStay { stay, unavailable }
        };
        let mut tried = stays.chain(StayDates::new(night, night.plus_days(1))).map(&mut try_stay).peekable();
        let first = tried.peek().copied();
        let best = tried.find(|tried| tried.unavailable.is_none()).or(first);
        let soon = today.plus_days(USUAL_DAYS_AHEAD);
        let usual = best.filter(|best| best.unavailable.is_none()).and_then(|TriedStay { stay, .. }| {
            if stay.length() > USUAL_NIGHTS_MAX {
                return StayDates::new(stay.check_in(), stay.check_in().plus_days(1)).ok();
            }
            let is_limited =
                stay.check_in() > soon || !public.iter().any(|plan| plan.rules.is_in_window(soon, today));
            StayDates::new(soon, soon.plus_days(stay.length() as i32)).ok().filter(|_| is_limited)
        });
        limited.extend(usual.map(|stay| (room_type.id, try_stay(stay))));
        room_types.extend(best.map(|best| (room_type.id, best)));
        nights_with_room.extend(&free);
    }
    let unguaranteed_rooms_max = settings.unguaranteed_rooms_max(hotel);
    let at_limit = |max| nights_at(view, hotel, today, nights_with_room, max);
    let nights_at_limit = unguaranteed_rooms_max.map_or_default(at_limit);
    OnlineSales { room_types, limited, unguaranteed_rooms_max, nights_at_limit }
}

/// The shortest stay from `arrival` that has only `free` nights, and that the rate plan allows.
fn shortest_stay(
    calendar: &Calendar,
    free: &BTreeSet<Date>,
    plan: &RatePlan,
    arrival: Date,
    today: Date,
) -> Option<StayDates> {
    let on = |day| calendar.restrictions(Some(plan.id), day).and(plan.rules.on(day));
    if on(arrival).closed_to_arrival || !plan.rules.is_in_window(arrival, today) {
        return None;
    }
    let nights = (arrival.0..).map(Date).take_while(|night| free.contains(night) && !on(*night).closed);
    let mut stays = nights.map_while(|night| StayDates::new(arrival, night.plus_days(1)).ok());
    stays.find(|stay| DayRestrictions::obstacles(*stay, on(arrival), on(stay.check_out())).next().is_none())
}

/// Those of the `nights` on which at least `limit` rooms are booked without a card.
fn nights_at(view: &View<'_>, hotel: &Hotel, today: Date, nights: BTreeSet<Date>, limit: u64) -> Vec<Date> {
    let mut rooms = BTreeMap::<Date, u64>::new();
    let after = (hotel.id, today, ReservationId(u128::MAX));
    for ((_, check_out, _), row) in view.scan_after(&UNPAID, &(hotel.id,), &after, false) {
        for night in (row.check_in.0..check_out.0).map(Date) {
            *rooms.entry(night).or_default() += u64::from(row.unguaranteed_rooms);
        }
    }
    nights.into_iter().filter(|night| rooms.get(night).copied().unwrap_or(0) >= limit).collect()
}
