//! The quote of a reservation from another system.

use contracts::reservations::{
    EXTERNAL_ID_CHARS_MAX, ExternalCharge, ExternalReservation, ExternalStatus, ExternalStay, InvalidField,
    Nights, PARTS_MAX, Quote, Source, check_children, check_party,
};
use domain::text::is_blank;
use domain::{Date, Hotel};
use jiff::tz::TimeZone;

use super::details;
use crate::booking::agreed_price::{day_use_charge, set_total};
use crate::booking::{check_guest_name, quotes};
use crate::frame::zone;
use crate::hotel::limits::AMOUNT_MAX;
use crate::inventory::calendar::check_bounds;

/// The nights of a reservation, and its other charges.
pub(super) struct Priced {
    pub quote: Quote,
    pub charges: Vec<ExternalCharge>,
}

/// Checks a reservation, and prices its stays at their totals. `today` is the hotel's local date.
pub(super) fn checked(
    external: &ExternalReservation,
    hotel: &Hotel,
    zone: &TimeZone,
    today: Date,
) -> Result<Priced, InvalidField> {
    let is_name = |text: &str| !is_blank(text) && text.chars().count() <= EXTERNAL_ID_CHARS_MAX;
    let (has_names, commission) = match &external.source {
        Source::Channel { name, id, commission, .. } => (is_name(name) && is_name(id), *commission),
        Source::Import { id, name } => {
            (is_name(id) && name.as_deref().is_none_or(is_name), external.details.commission)
        }
        Source::Website | Source::FrontDesk | Source::Partner => (false, 0),
    };
    if !has_names {
        return Err(InvalidField::ExternalId { chars_max: EXTERNAL_ID_CHARS_MAX as u32 });
    }
    if !(0..=AMOUNT_MAX).contains(&commission) {
        return Err(InvalidField::Commission);
    }
    check_guest_name(Some(&external.guest.name), true)?;
    details::check(external)?;
    if !(1..=PARTS_MAX).contains(&external.stays.len()) {
        return Err(InvalidField::TooManyParts { max: PARTS_MAX as u32 });
    }
    let hotel = &*hotel.after_nights(external.details.nights_before);
    let parts = external.stays.iter().map(|stay| price_stay(stay, hotel, zone));
    let mut quote = Quote::combine(parts.collect::<Result<_, _>>()?)?;
    let mut charges = external.details.charges.clone().unwrap_or_default();
    let paid_max = if external.details.charges.is_some() { AMOUNT_MAX } else { quote.total };
    if external.details.is_day_use {
        if quote.stay.length() > 1 {
            return Err(InvalidField::DayUse);
        }
        let price = quote.total;
        let charge = day_use_charge(&mut quote, price, hotel)?;
        if !matches!(external.status, ExternalStatus::Cancelled | ExternalStatus::NoShow) {
            charges.push(charge);
        }
    }
    if !(0..=paid_max).contains(&external.paid) {
        return Err(InvalidField::Paid);
    }
    let is_past = matches!(
        external.status,
        ExternalStatus::CheckedIn | ExternalStatus::CheckedOut | ExternalStatus::NoShow
    );
    if is_past && quote.stay.check_in() > today {
        return Err(InvalidField::NotArrived);
    }
    Ok(Priced { quote, charges })
}

pub(super) fn price_stay(stay: &ExternalStay, hotel: &Hotel, zone: &TimeZone) -> Result<Quote, InvalidField> {
    let room_type = hotel.room_types.iter().find(|known| known.id == stay.room_type);
    let room_type = room_type.ok_or(InvalidField::UnknownRoomType)?;
    let plan = stay.rate_plan.map_or(room_type.rate_plans.first(), |plan| room_type.rate_plan(plan));
    let plan = plan.ok_or(InvalidField::UnknownRatePlan)?;
    check_bounds(Nights { from: stay.dates.check_in(), to: stay.dates.check_in() })
        .map_err(|_| InvalidField::NightOutOfRange)?;
    let guests = stay.adults.saturating_add(stay.children.len() as u32);
    let mut children = stay.children.clone();
    children.sort_unstable();
    // Children can have a room of their own, so the check assumes one more adult.
    check_party(guests, 1).and_then(|()| check_children(guests.saturating_add(1), &children))?;
    let people = quotes::occupancy(stay.dates, guests, &children);
    let check_in = zone::CheckIn::new(zone, stay.dates.check_in(), hotel.times.check_in);
    let mut quote = quotes::unpriced(hotel, room_type, plan, stay.dates, check_in, people);
    let has_prices = stay.nightly.len() == stay.dates.length() as usize
        && stay.nightly.iter().all(|price| (0..=AMOUNT_MAX).contains(price));
    if !has_prices && !stay.nightly.is_empty() {
        return Err(InvalidField::Total);
    }
    check_guest_name(stay.guest_name.as_deref(), true)?;
    set_total(&mut quote, stay.total, &stay.nightly, hotel)?;
    Ok(quote)
}
