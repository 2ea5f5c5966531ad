//! Offers for a stay: the price of each room type and rate plan that fits and is available.

use contracts::reservations::{
    CancelledBy, GetOffers, InvalidField, Night, OFFER_SECS, Offer, Offers, Quote, ROOMS_MAX, Refusal,
    Reservation, check_children, check_party, continued_stays,
};
use contracts::{HotelTask, staff_may};
use domain::party::distribute;
use domain::tourist_tax::{Occupancy, TaxDue, due};
use domain::{
    Date, Hotel, HotelId, Promotion, RatePlan, ReservationId, RoomType, StayDates, TaxAmount, pricing,
};
use group::View;
use protocol::{Principal, Timestamp};

use super::cancel::{Caller, cancelled_by};
use super::change::{kept_nights, terms};
use super::nightly::{Priced, Wanted};
use crate::inventory::booking_window::BookingWindow;
use crate::inventory::calendar::Calendar;
use crate::inventory::taken;
use crate::inventory::taken::Taken;
use crate::state::SETTINGS;
use crate::{clock, zone};

pub(crate) fn get_offers(
    view: &View<'_>,
    caller: &Principal,
    request: &GetOffers,
) -> Result<Offers, Refusal> {
    let GetOffers { hotel, guests, rooms, ref children, change_of, .. } = *request;
    let own = change_of.map(|id| Own::of(view, caller, id, hotel)).transpose()?;
    let booked = own.as_ref().map(|own| own.found.as_quote()).filter(|booked| booked.guests == guests);
    let mut children = children.clone().or(booked.map(|booked| booked.children)).unwrap_or_default();
    // A party is the same in any order.
    children.sort_unstable();
    check_children(guests, &children).map_err(|error| Refusal::Invalid(error.into()))?;
    check_party(guests, rooms).map_err(|error| Refusal::Invalid(error.into()))?;
    offers(view, caller, request, &crate::hotel::queries::hotel(view, hotel)?.hotel, own.as_ref(), &children)
}

/// The reservation whose stay changes.
struct Own {
    found: Reservation,
    taken: Taken,
    by_guest: bool,
}

impl Own {
    fn of(view: &View<'_>, caller: &Principal, id: ReservationId, hotel: HotelId) -> Result<Self, Refusal> {
        let found = super::queries::visible(view, caller, id)?;
        if found.hotel != hotel {
            return Err(Refusal::NoSuchReservation);
        }
        Ok(Self { taken: taken::of_reservation(&found), by_guest: is_guest(caller, &found), found })
    }
}

fn is_guest(caller: &Principal, reservation: &Reservation) -> bool {
    cancelled_by(Caller::of(caller, reservation), reservation, None).is_ok_and(|by| by != CancelledBy::Hotel)
}

fn offers(
    view: &View<'_>,
    caller: &Principal,
    request: &GetOffers,
    hotel: &Hotel,
    own: Option<&Own>,
    children: &[u8],
) -> Result<Offers, Refusal> {
    let GetOffers { stay, guests, rooms, .. } = *request;
    if !hotel.active {
        return Err(Refusal::Inactive);
    }
    let horizon_days = view.get(&SETTINGS, &0).unwrap_or_default().horizon_days;
    let now = clock::now_in(view, hotel.id);
    let time_zone = zone::named(&hotel.time_zone);
    let is_staff = staff_may(caller, hotel.id, HotelTask::Bookings);
    let window = BookingWindow::new(&time_zone, hotel.times, now, horizon_days, is_staff);
    match own {
        None => window.check(stay)?,
        Some(own) => terms::check_dates(&own.found, stay, window)?,
    }
    let check_in = zone::CheckIn::new(&time_zone, stay.check_in(), hotel.times.check_in);
    let people = Occupancy { nights: stay.length(), guests, children };
    let [taxes_online, taxes_at_hotel] =
        [TaxDue::Online, TaxDue::AtHotel].map(|when| due(&hotel.tourist_taxes, when, people, hotel.currency));
    let booked_promotion = own.and_then(|own| {
        Promotion::find(
            &hotel.promotions,
            own.found.promo_code.as_deref()?,
            zone::today(&time_zone, own.found.created_at),
        )
    });
    let (promotion, promo_code) = promotion(hotel, request, own, booked_promotion, window.today)?;
    let common = CommonTerms { now, check_in, children, taxes_online, taxes_at_hotel };
    let today = hotel.times.business_date(&time_zone, now);
    let over = own.map_or(0, |own| kept_nights::count_over(&own.found, stay, today));
    let first_open = stay.check_in().plus_days(over.into());
    let continued = own
        .filter(|own| own.found.currency == hotel.currency)
        .map(|own| continued_stays(&own.found.stays, first_open, rooms))
        .unwrap_or_default();
    let booked = own.map(|own| own.found.as_quote());
    let before = booked.as_ref().map_or((0, None), |booked| {
        (booked.stay.length(), booked_promotion.filter(|one| one.applies_to(booked.stay)))
    });
    // Once a cancellation fee applies, it takes the place of a lost discount, and would take back one that is earned.
    let has_fee = own.is_some_and(|own| own.found.was_confirmed() && !own.found.policy.is_free_at(now));
    let wanted = Wanted {
        stay,
        parties: distribute(guests, children, rooms),
        promotion: promotion.filter(|one| one.book_until.is_none_or(|last| window.today <= last)),
        continued,
        agreed: [before, if has_fee { before } else { (stay.length(), promotion) }],
    };
    let mut offers = Vec::new();
    for room_type in hotel.room_types.iter().filter(|room_type| room_type.active) {
        // The departure day is not a night of the stay, but can be closed to departure.
        let mut calendar = Calendar::of_view(view, room_type.id, stay.check_in(), stay.check_out());
        if let Some(own) = own {
            terms::open_for(&mut calendar, &own.taken, &own.found, stay, today);
        }
        let fits = room_type.fits(guests, children, rooms);
        let Some(rooms_left) =
            rooms_left(&calendar, room_type, stay, over.into()).filter(|left| fits && *left >= rooms)
        else {
            continue;
        };
        for plan in room_type.rate_plans.iter().filter(|plan| plan.active) {
            let is_waived = |obstacle| {
                own.is_some_and(|own| terms::is_waived(obstacle, &own.found, plan.id, request, own.by_guest))
            };
            if !plan.rules.obstacles(stay, window.today).all(is_waived) {
                continue;
            }
            let Some(priced) = wanted.price(&calendar.rates(room_type, hotel.currency), plan) else {
                continue;
            };
            let has_code =
                !plan.rules.excludes_promotions && (priced.has_agreed || wanted.promotion.is_some());
            let mut quote = quote(&common, request, hotel, room_type, plan, priced);
            quote.promo_code = promo_code.clone().filter(|_| has_code);
            if let Some(own) = own {
                quote.policy = terms::policy(&own.found, &quote, !own.by_guest, now);
            }
            if let Some(Own { found, .. }) =
                own.filter(|own| own.found.was_confirmed() && own.found.currency == hotel.currency)
            {
                // There is nothing to choose when no night is left.
                let is_last = |night: &Night| night.rate_plan == plan.id;
                if first_open == stay.check_out() && !found.nights_on(first_open.plus_days(-1)).any(is_last) {
                    continue;
                }
                kept_nights::keep(&mut quote, found, over, hotel);
            }
            let chosen = request.extras.as_deref();
            match booked.as_ref().filter(|booked| booked.currency == hotel.currency) {
                Some(booked) => quote.change_extras(booked, &hotel.extras, chosen),
                None => quote.choose_extras(&hotel.extras, chosen.unwrap_or_default()),
            }
            .map_err(Refusal::Invalid)?;
            offers.push(Offer { quote, sleeps: room_type.sleeps, rooms_left });
        }
    }
    Ok(Offers { time_zone: hotel.time_zone.clone(), offers })
}

/// The promotion that applies to the stay, and its code. A change without a code keeps the `booked` one while the stay meets its
/// conditions. If that has expired or was withdrawn, only the agreed prices have its discount.
fn promotion<'a>(
    hotel: &'a Hotel,
    request: &GetOffers,
    own: Option<&Own>,
    booked: Option<&'a Promotion>,
    today: Date,
) -> Result<(Option<&'a Promotion>, Option<String>), Refusal> {
    let booked_code = own.and_then(|own| own.found.promo_code.clone());
    let typed =
        request.promo_code.as_ref().map(|code| code.trim().to_uppercase()).filter(|code| !code.is_empty());
    let found = match typed.filter(|code| Some(code) != booked_code.as_ref()) {
        Some(code) => {
            let found = Promotion::find(&hotel.promotions, &code, today)
                .ok_or(Refusal::Invalid(InvalidField::UnknownPromoCode))?;
            if !found.applies_to(request.stay) {
                return Err(Refusal::Invalid(InvalidField::PromoCodeForOtherStays));
            }
            Some(found)
        }
        None if booked.is_none() => return Ok((None, booked_code)),
        None => booked.filter(|booked| booked.applies_to(request.stay)),
    };
    Ok((found, found.map(|found| found.code.clone())))
}

/// The least number of available rooms on any night of the stay after the first `over`; `None` if a restriction forbids the stay.
fn rooms_left(calendar: &Calendar, room_type: &RoomType, stay: StayDates, over: usize) -> Option<u32> {
    calendar.check_restrictions(stay).ok()?;
    Some(
        stay.nights()
            .skip(over)
            .map(|night| calendar.free(night, room_type.rooms))
            .min()
            .unwrap_or(ROOMS_MAX),
    )
}

/// The terms that all offers for a stay share.
struct CommonTerms<'a> {
    now: Timestamp,
    check_in: zone::CheckIn,
    children: &'a [u8],
    /// Tourist taxes that are part of the total.
    taxes_online: Vec<TaxAmount>,
    taxes_at_hotel: Vec<TaxAmount>,
}

fn quote(
    common: &CommonTerms<'_>,
    request: &GetOffers,
    hotel: &Hotel,
    room_type: &RoomType,
    plan: &RatePlan,
    priced: Priced,
) -> Quote {
    let nights = request.stay.nights().zip(priced.nightly.iter().copied());
    let meals = plan.meal_amount.saturating_mul(request.guests.into());
    let price = pricing::price_stay(nights, 1, meals, &hotel.taxes, hotel.currency);
    Quote {
        hotel: hotel.id,
        room_type: room_type.id,
        rate_plan: plan.id,
        room_name: room_type.name.clone(),
        plan_name: plan.name.clone(),
        time_zone: hotel.time_zone.clone(),
        stay: request.stay,
        rooms: request.rooms,
        guests: request.guests,
        currency: hotel.currency,
        nightly: priced.nightly,
        taxes: price.taxes.into_iter().chain(common.taxes_online.iter().cloned()).collect(),
        total: common.taxes_online.iter().fold(price.total, |total, tax| total.saturating_add(tax.amount)),
        policy: common.check_in.policy(plan.cancellation),
        expires_at: common.now.plus_secs(OFFER_SECS),
        meal_plan: plan.meal_plan,
        meal_amount: plan.meal_amount,
        taxes_at_hotel: common.taxes_at_hotel.clone(),
        children: common.children.to_vec(),
        nights_over: 0,
        untouched_nights: Vec::new(),
        room_prices: priced.room_prices,
        extras: Vec::new(),
        promo_code: None,
        savings: priced.savings,
    }
}
