//! The nights of a stay that are over when it is changed. They keep their rooms, their price and their taxes.

use std::ops::Range;

use contracts::reservations::{FolioItem, Quote, Reservation, Status};
use domain::tourist_tax::{Occupancy, TaxDue, due};
use domain::{Date, Hotel, StayDates, TaxAmount, pricing};

/// The number of nights that are over on the business date `today`, and that a change to `dates` keeps. Nobody has slept in a
/// hold, or in a stay whose arrival moves.
pub(crate) fn count(reservation: &Reservation, dates: StayDates, today: Date) -> u8 {
    let booked = reservation.dates();
    if reservation.status() == Status::Held || booked.check_in() != dates.check_in() {
        return 0;
    }
    dates.nights().take_while(|night| *night < today.min(booked.check_out())).count() as u8
}

/// Whether the nights that are over in `quote` are those of `booked`. They are not if the stay has changed since the offer.
pub(super) fn are_kept(quote: &Quote, booked: &Quote) -> bool {
    let over = usize::from(quote.nights_over);
    quote.priced_nights().take(over).eq(booked.priced_nights().take(over))
}

/// Gives `quote` the reservation's first `over` nights, and the taxes and the total that follow.
pub(crate) fn keep(quote: &mut Quote, reservation: &Reservation, over: u8, hotel: &Hotel) {
    let booked = reservation.as_quote();
    quote.nights_over = over;
    quote.nightly[..over.into()].copy_from_slice(&booked.nightly[..over.into()]);
    let (check_in, today, check_out) =
        (quote.stay.check_in(), quote.first_open_night(), quote.stay.check_out());
    // Each night on the folio has a rounded part of each tax.
    let rounding = (i64::from(over) + 1) * quote.currency.rounding_increment();

    let charged = Taxes::before(reservation, today);
    let taxes = if charged.is_within(rounding, &Taxes::of(quote, check_in..today, hotel)) {
        // The past nights would have the same taxes on the new terms, so these are rounded once for the whole stay.
        Taxes::of(quote, check_in..check_out, hotel)
    } else {
        Taxes::of(quote, today..check_out, hotel).plus(&charged, 1)
    };
    let unchanged = Taxes([booked.taxes, booked.taxes_at_hotel]);
    let is_unchanged = quote.nightly == booked.nightly && taxes.is_within(rounding, &unchanged);
    [quote.taxes, quote.taxes_at_hotel] = if is_unchanged { unchanged.0 } else { taxes.0 };
    let added = quote.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount);
    quote.total = quote.nightly.iter().copied().chain(added).fold(0, i64::saturating_add);
}

/// The taxes of some nights: those in the total, and those that are paid at the hotel.
struct Taxes([Vec<TaxAmount>; 2]);

impl Taxes {
    /// As they are on the folio, for the nights before `date`.
    fn before(reservation: &Reservation, date: Date) -> Self {
        Self(
            [FolioItem::is_in_total, FolioItem::is_tax_at_hotel]
                .map(|wanted| reservation.folio.taxes_before(date, wanted)),
        )
    }

    /// By the hotel's current rules, for the quote's own rate plan and guests.
    fn of(quote: &Quote, nights: Range<Date>, hotel: &Hotel) -> Self {
        let mut plans = hotel.room_types.iter().flat_map(|room_type| &room_type.rate_plans);
        let meal_amount = plans.find(|plan| plan.id == quote.rate_plan).map_or(0, |plan| plan.meal_amount);
        let meals = meal_amount.saturating_mul(quote.guests.into());
        let priced = quote.priced_nights().filter(|(night, _)| nights.contains(night));
        let percentages = pricing::price_stay(priced, 1, meals, &hotel.taxes, hotel.currency).taxes;
        // A limit of nights counts from check-in.
        let per_person = |until: Date| {
            let nights = until.0.abs_diff(quote.stay.check_in().0);
            let people = Occupancy { nights, guests: quote.guests, children: &quote.children };
            Self(
                [TaxDue::Online, TaxDue::AtHotel]
                    .map(|when| due(&hotel.tourist_taxes, when, people, hotel.currency)),
            )
        };
        Self([percentages, Vec::new()]).plus(&per_person(nights.end), 1).plus(&per_person(nights.start), -1)
    }

    /// These and `factor` times the others.
    fn plus(mut self, others: &Self, factor: i64) -> Self {
        for (sums, others) in self.0.iter_mut().zip(&others.0) {
            others.iter().for_each(|tax| tax.clone().add_to(sums, factor));
            sums.retain(|tax| (tax.amount, tax.base) != (0, 0));
        }
        self
    }

    /// Whether no percentage differs by more than `rounding` minor units, and no other tax at all.
    fn is_within(&self, rounding: i64, other: &Self) -> bool {
        let difference = Self(self.0.clone()).plus(other, -1);
        let is_rounding =
            |tax: &TaxAmount| tax.rate.is_some() && tax.amount.abs().max(tax.base.abs()) <= rounding;
        difference.0.iter().flatten().all(is_rounding)
    }
}
