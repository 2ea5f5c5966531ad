//! The amount that is owed for a reservation, with the details that payments needs for receipts.

use std::collections::BTreeMap;

use contracts::payments::{Payable, rooms_text};
use contracts::reservations::{Quote, Reservation, StayChange};
use domain::TaxAmount;
use domain::{Date, HotelProfile, Money};

pub(crate) fn payable(reservation: &Reservation, hotel: &HotelProfile) -> Payable {
    of_quote(reservation, &reservation.quote, hotel)
}

/// The amount that is owed for a change. The receipt has the nights and taxes whose price differs, with the difference.
pub(crate) fn payable_change(
    reservation: &Reservation,
    change: &StayChange,
    hotel: &HotelProfile,
) -> Payable {
    let (old, new) = (&reservation.quote, &change.quote);
    let mut nights: BTreeMap<Date, i64> = new.priced_nights().collect();
    for (night, price) in old.priced_nights() {
        *nights.entry(night).or_default() -= price;
    }
    let mut taxes = new.taxes.clone();
    for tax in &old.taxes {
        tax.clone().add_to(&mut taxes, -1);
    }
    Payable {
        amount: Money::new(change.payable, new.currency),
        nights: nights.into_iter().filter(|(_, difference)| *difference != 0).collect(),
        taxes: taxes.into_iter().filter(|tax| tax.amount != 0).collect(),
        fee: change.penalty,
        ..of_quote(reservation, new, hotel)
    }
}

/// A part of the total that is due at the hotel. The receipt has the same share of each night and of each tax.
pub(crate) fn payable_due(reservation: &Reservation, due: i64, hotel: &HotelProfile) -> Payable {
    let whole = of_quote(reservation, &reservation.quote, hotel);
    let total = i128::from(whole.amount.amount.max(1));
    let share = |amount: i64| (i128::from(amount) * i128::from(due) / total) as i64;
    let taxes: Vec<_> = whole
        .taxes
        .iter()
        .map(|tax| TaxAmount { amount: share(tax.amount), base: share(tax.base), ..tax.clone() })
        .collect();
    let mut nights: Vec<_> = whole.nights.iter().map(|(night, price)| (*night, share(*price))).collect();
    let added: i64 = taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount).sum();
    let listed: i64 = nights.iter().map(|(_, price)| price).sum::<i64>() + added;
    // The rounding remainder.
    if let Some((_, last)) = nights.last_mut() {
        *last += due - listed;
    }
    Payable { amount: Money::new(due, whole.amount.currency), nights, taxes, ..whole }
}

fn of_quote(reservation: &Reservation, quote: &Quote, hotel: &HotelProfile) -> Payable {
    Payable {
        amount: Money::new(quote.total, quote.currency),
        hotel: hotel.id,
        hotel_name: hotel.name.clone(),
        hotel_address: hotel.address.clone(),
        hotel_city: hotel.city.clone(),
        hotel_country: hotel.country.clone(),
        time_zone: hotel.time_zone.clone(),
        guest_name: reservation.guest.name.clone(),
        guest_email: reservation.guest.email.clone(),
        rooms: quote.rooms,
        room_name: quote.room_name.clone(),
        plan_name: quote.plan_name.clone(),
        check_in: quote.stay.check_in(),
        check_out: quote.stay.check_out(),
        nights: quote.priced_nights().collect(),
        taxes: quote.taxes.clone(),
        owner: reservation.owner.clone(),
        hotel_vat_id: hotel.vat_id.clone(),
        fee: 0,
        earlier_rooms: quote
            .earlier
            .iter()
            .map(|segment| (segment.until, rooms_text(segment.rooms, &segment.room_name)))
            .collect(),
    }
}
