//! Availability, rates and inventory (ARI), night by night. They come from the same functions as the offers
//! in [`super::sale`].

use contracts::reservations::{Ari, AriNight, AriPlan, AriRate, GetAri, InexpressibleRule, Refusal};
use contracts::scope;
use domain::party::RoomParty;
use domain::{DERIVATIONS_MAX, Date, DayRestrictions, Hotel, RatePlan, RoomType, RoomUse};
use group::View;
use protocol::Principal;

use crate::booking::portal_pause;
use crate::frame::{access, clock, zone};
use crate::inventory::booking_window::BookingWindow;
use crate::inventory::calendar::{Calendar, check_bounds};
use crate::records::SETTINGS;

#[group::handler]
fn get_ari(view: &View<'_>, caller: &Principal, request: &GetAri) -> Result<Ari, Refusal> {
    let GetAri { hotel, room_type, nights } = *request;
    if caller.as_service() != Some("channels") {
        access::require(caller, hotel, scope::RATES_READ)?;
    }
    check_bounds(nights)?;
    let hotel = crate::hotel::queries::hotel(view, hotel)?.hotel.public();
    let room_type =
        hotel.room_types.iter().find(|known| known.id == room_type).ok_or(Refusal::NoSuchRoomType)?;
    let now = clock::now_in(view, hotel.id);
    let time_zone = zone::named(&hotel.time_zone);
    let horizon_days = view.get(&SETTINGS, &0).unwrap_or_default().horizon_days;
    let window = BookingWindow::new(&time_zone, hotel.times, now, horizon_days, false);
    let calendar = Calendar::in_view(view, room_type.id, nights.from, nights.to);
    let rates = calendar.rates(room_type, hotel.currency);
    let restrictions = |plan, day| {
        let closed = !(hotel.active && room_type.active && window.contains(day));
        calendar.restrictions(plan, day).and(DayRestrictions { closed, min_stay: 1, ..Default::default() })
    };
    let of_room = |night| {
        let restrictions = restrictions(None, night);
        let available = if restrictions.closed { 0 } else { calendar.free(night, room_type.inventory()) };
        AriNight { available, restrictions }
    };
    let rate = |plan: &RatePlan, night| {
        let amount = |adults: u8| {
            let party = &RoomParty { adults: adults.into(), children: Vec::new() };
            rates.price(plan, night, RoomUse { party, nights: 0, promotion: None })
        };
        let amounts: Vec<_> = (1..=room_type.sleeps).map(amount).collect();
        let mut restrictions =
            restrictions(Some(plan.id), night).and(rule_restrictions(plan, night, window.today));
        restrictions.closed |= amounts.iter().all(Option::is_none);
        AriRate { restrictions, amounts }
    };
    let of_plan = |plan: &RatePlan| AriPlan {
        id: plan.id,
        nights: nights.each().map(|night| rate(plan, night)).collect(),
        inexpressible: inexpressible(&hotel, room_type, plan),
    };
    Ok(Ari {
        today: window.today,
        currency: hotel.currency,
        from: nights.from,
        nights: nights.each().map(of_room).collect(),
        plans: room_type.rate_plans.iter().filter(|plan| plan.active).map(of_plan).collect(),
        is_paused: portal_pause::is_paused(view, hotel.id),
    })
}

/// The restrictions that follow from a rate plan's rules. Nights before its advance-purchase window are
/// closed. Nights after it are only closed to arrival, because a stay that begins within the window can end
/// after it.
fn rule_restrictions(plan: &RatePlan, day: Date, today: Date) -> DayRestrictions {
    plan.rules.on(day).and(DayRestrictions {
        closed: day < today.plus_days(plan.rules.advance_days_min.into()),
        closed_to_arrival: !plan.rules.is_in_window(day, today),
        ..DayRestrictions::default()
    })
}

fn inexpressible(hotel: &Hotel, room_type: &RoomType, plan: &RatePlan) -> Vec<InexpressibleRule> {
    let bases = std::iter::successors(Some(plan), |plan| room_type.rate_plan(plan.rules.derived_from?.base));
    let has_child_amounts = bases.take(DERIVATIONS_MAX + 1).any(|plan| !plan.rules.child_amounts.is_empty());
    let rules = [
        (!plan.rules.stay_discounts.is_empty(), InexpressibleRule::StayDiscounts),
        (has_child_amounts, InexpressibleRule::ChildAmounts),
        (hotel.night_taxes().any(|tax| !tax.included), InexpressibleRule::AddedTaxes),
        (!hotel.tourist_taxes.is_empty(), InexpressibleRule::TouristTaxes),
        (hotel.compulsory_charges(&room_type.name).next().is_some(), InexpressibleRule::CompulsoryCharges),
    ];
    rules.into_iter().filter_map(|(applies, rule)| applies.then_some(rule)).collect()
}
