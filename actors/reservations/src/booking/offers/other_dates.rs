//! The other dates that have offers. Each candidate is priced like any stay, so no rule is stated twice.

use contracts::reservations::{
    GetOffers, OtherDates, Refusal, Restriction, TriedStay, TryOtherDates, Unavailable,
};
use domain::StayDates;
use group::View;
use protocol::Principal;

use super::different_rooms;
use super::sale::{Sale, Shop};

/// Each arrival is tried within so many days. After that, only the same weekday is, which finds the end of a closed season.
const DAILY_DAYS: i32 = 14;
const WEEKLY_DAYS: i32 = 26 * 7;
/// Different rooms take much longer to price than identical ones, and are tried only within so many days.
const COMBINED_DAYS: i32 = 3;
/// The most lengths that are tried for one arrival: enough to reach the only weekday that allows a departure.
const LENGTHS_MAX: usize = 8;

#[group::handler]
fn try_other_dates(
    view: &View<'_>,
    caller: &Principal,
    request: &TryOtherDates,
) -> Result<Vec<TriedStay>, Refusal> {
    let search = &request.search;
    let hotel = crate::hotel::queries::hotel(view, search.hotel)?.hotel;
    let shop = super::shop(view, caller, &hotel, search, None)?;
    let children = super::checked_children(search, None)?;
    if request.dates == OtherDates::Departures {
        return Ok(departures(&shop, search, &children));
    }
    let shifted = |days| stay_from(&shop, search, &children, days);
    let earlier = (1..=DAILY_DAYS).find_map(|days| shifted(-days));
    let later = (1..DAILY_DAYS).chain((DAILY_DAYS..=WEEKLY_DAYS).step_by(7)).find_map(shifted);
    let nearest = [earlier, shifted(0), later].into_iter().flatten();
    Ok(nearest.map(|stay| TriedStay { stay, unavailable: None }).collect())
}

/// A stay with an offer that begins `days` later than the search's, and is as long as that or as restrictions need it.
fn stay_from(shop: &Shop<'_>, search: &GetOffers, children: &[u8], days: i32) -> Option<StayDates> {
    let GetOffers { guests, rooms, .. } = *search;
    let check_in = search.stay.check_in().plus_days(days);
    let mut length = search.stay.length() as i32;
    let mut step = 1;
    for _ in 0..LENGTHS_MAX {
        let stay = StayDates::new(check_in, check_in.plus_days(length)).ok()?;
        let reason = if search.change_of.is_some() {
            super::get_offers(shop.view, shop.caller, &GetOffers { stay, ..search.clone() }).ok()?.unavailable
        } else {
            let sale = Sale::new(shop, stay, None).ok()?;
            let combined = || different_rooms::cheapest(&sale, guests, children, rooms, None);
            sale.obstacle(guests, children, rooms)
                .filter(|_| days.abs() > COMBINED_DAYS || combined().is_none())
        };
        let Some(reason) = reason else { return Some(stay) };
        (length, step) = match reason {
            Unavailable::Restricted(Restriction::MinStay { nights, .. }) => (nights.into(), 1),
            Unavailable::Restricted(Restriction::MaxStay { nights, .. }) => (nights.into(), -1),
            Unavailable::Restricted(Restriction::ClosedToDeparture { .. }) => (length + step, step),
            _ => return None,
        };
    }
    None
}

fn departures(shop: &Shop<'_>, search: &GetOffers, children: &[u8]) -> Vec<TriedStay> {
    let check_in = search.stay.check_in();
    let mut tried = Vec::new();
    for stay in (1..).map_while(|nights| StayDates::new(check_in, check_in.plus_days(nights)).ok()) {
        let Ok(sale) = Sale::new(shop, stay, None) else { break };
        let unavailable = sale.obstacle(search.guests, children, search.rooms);
        tried.push(TriedStay { stay, unavailable });
        if !matches!(unavailable, None | Some(Unavailable::Restricted(_))) {
            break;
        }
    }
    tried
}
