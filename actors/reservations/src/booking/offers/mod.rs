//! Offers for a stay: the price of each room type and rate plan that fits and is available, and of different rooms together.

pub(crate) mod ari;
mod block;
mod company;
mod different_rooms;
mod discounts;
mod nightly;
pub(crate) mod rooming_list;
mod sale;

use contracts::reservations::{
    GetOffers, Offer, Offers, Quote, Refusal, Reservation, check_children, check_party, kept_children,
};
use group::View;
use protocol::Principal;

use self::sale::{Own, Sale, Shop};
use crate::booking::compulsory_charges;
use crate::folio::split;
use crate::frame::{access, clock, zone};
use crate::inventory::booking_window::BookingWindow;
use crate::records::{BANK, SETTINGS};

#[group::handler]
pub(crate) fn get_offers(
    view: &View<'_>,
    caller: &Principal,
    request: &GetOffers,
) -> Result<Offers, Refusal> {
    let reservation = request.change_of.map(|id| super::visible::visible(view, caller, id)).transpose()?;
    if reservation.as_ref().is_some_and(|changed| changed.hotel != request.hotel) {
        return Err(Refusal::NoSuchReservation);
    }
    check_party(request.guests, request.rooms).map_err(|error| Refusal::Invalid(error.into()))?;
    let hotel = &crate::hotel::queries::hotel(view, request.hotel)?.hotel;
    let hotel = &*hotel.after_nights(reservation.as_ref().map_or(0, |changed| changed.origin.nights_before));
    if !hotel.active {
        return Err(Refusal::Inactive);
    }
    let now = clock::now_in(view, hotel.id);
    let time_zone = zone::named(&hotel.time_zone);
    let horizon_days = view.get(&SETTINGS, &0).unwrap_or_default().horizon_days;
    let is_staff = access::is_desk(caller, hotel.id);
    let is_new_by_staff = is_staff && reservation.is_none();
    let window = BookingWindow::new(&time_zone, hotel.times, now, horizon_days, is_staff)
        .with_late_entries(is_new_by_staff);
    let today = hotel.times.business_date(&time_zone, now);
    let pick_up = block::PickUp::of_request(view, caller, hotel, request, reservation.as_ref())?;
    let typed = request.promo_code.as_deref().unwrap_or_default().trim().to_uppercase();
    let company = company::CompanyTerms::new(view, caller, request, &typed, reservation.as_ref())?;
    let is_promotion = company.code.is_none() && !pick_up.as_ref().is_some_and(|block| block.is_by_code);
    let promo_code = request.promo_code.as_deref().filter(|_| is_promotion);
    let code = if is_promotion { &typed } else { "" };
    super::sale::promotions::require_valid(view, hotel, code, reservation.as_ref(), window.today)?;
    let shop = Shop {
        view,
        caller,
        hotel,
        time_zone,
        now,
        today,
        window,
        promo_code,
        pick_up,
        company,
        has_bank: view.get(&BANK, &0) != Some(contracts::payments::BankMode::None),
        is_overridden: (request.overrides_restrictions || request.includes_sold_out) && is_new_by_staff,
        includes_sold_out: request.includes_sold_out && is_new_by_staff,
    };
    let reservation =
        reservation.map(|reservation| split::for_change(reservation, request.changed_room)).transpose()?;
    let mut offers = match &reservation {
        None if request.chosen_rooms.is_empty() => for_new_booking(&shop, request)?,
        None => different_rooms::chosen(&shop, &request.chosen_rooms)?.into_iter().collect(),
        Some(reservation) if reservation.parts.len() == 1 => for_change(&shop, request, reservation)?,
        Some(reservation) => different_rooms::for_change(&shop, request, reservation)?,
    };
    let reservation = reservation.filter(|reservation| reservation.currency == hotel.currency);
    let booked = reservation.as_ref().map(Reservation::as_quote);
    for Offer { quote, .. } in &mut offers {
        let chosen = request.extras.as_deref();
        quote.changed_room = request.changed_room.filter(|_| request.change_of.is_some());
        if let Some(reservation) = &reservation {
            *quote = compulsory_charges::add_to_change(quote.clone(), reservation, hotel);
        }
        match &booked {
            Some(booked) => quote.change_extras(booked, &hotel.extras, chosen),
            None => quote.choose_extras(&hotel.extras, chosen.unwrap_or_default()),
        }
        .map_err(Refusal::Invalid)?;
    }
    shop.company.limit(&mut offers)?;
    Ok(Offers { time_zone: hotel.time_zone.clone(), offers })
}

fn for_new_booking(shop: &Shop<'_>, request: &GetOffers) -> Result<Vec<Offer>, Refusal> {
    let children = children(request, None);
    check_children(request.guests, &children).map_err(|error| Refusal::Invalid(error.into()))?;
    let sale = Sale::new(shop, request.stay, None)?;
    let mut offers = sale.offers(request.guests, &children, request.rooms);
    let cheapest = offers.iter().map(|offer| offer.quote.total).min();
    offers.extend(different_rooms::cheapest(&sale, request.guests, &children, request.rooms, cheapest));
    Ok(offers)
}

fn for_change(
    shop: &Shop<'_>,
    request: &GetOffers,
    reservation: &Reservation,
) -> Result<Vec<Offer>, Refusal> {
    let children = children(request, Some(&reservation.as_quote()));
    check_children(request.guests, &children).map_err(|error| Refusal::Invalid(error.into()))?;
    let own = Own::new(shop, reservation, &reservation.parts[0]);
    Ok(Sale::new(shop, request.stay, Some(&own))?.offers(request.guests, &children, request.rooms))
}

/// The children's ages, sorted so that their order does not affect comparisons.
fn children(request: &GetOffers, booked: Option<&Quote>) -> Vec<u8> {
    let booked = booked.map(|booked| kept_children(booked.children.clone(), booked.guests, request.guests));
    let mut children = request.children.clone().or(booked).unwrap_or_default();
    children.sort_unstable();
    children
}
