//! The nights of a stay that are over when it is changed. They keep their rooms, their guests, their price and their taxes.

use std::ops::Range;

use contracts::reservations::{Quote, Segment};
use domain::tourist_tax::{Occupancy, TaxDue, due};
use domain::{Date, HotelProfile, TaxAmount, pricing};

/// The number of nights of `booked` that are over on the business date `today`.
pub(crate) fn count(booked: &Quote, today: Date) -> usize {
    booked.stay.nights().take_while(|night| *night < today).count()
}

/// Gives `quote` the first `over` nights of `booked`, and the taxes and the total that follow. Both have the same check-in date.
pub(crate) fn keep(quote: &mut Quote, booked: &Quote, over: usize, hotel: &HotelProfile) {
    quote.nightly[..over].copy_from_slice(&booked.nightly[..over]);
    let today = booked.stay.check_in().plus_days(over as i32);
    quote.earlier = booked.earlier.iter().filter(|segment| segment.until <= today).cloned().collect();
    let mut from = quote.earlier.last().map_or(booked.stay.check_in(), |segment| segment.until);

    let mut charged = Taxes([booked.taxes.clone(), booked.taxes_at_hotel.clone()]);
    charged.add_segments(&quote.earlier, -1);
    let rules_are_same = charged.equals(&Taxes::of(booked, from..booked.stay.check_out(), hotel));
    let terms = |quote: &Quote| (quote.rate_plan, quote.rooms, quote.guests, quote.children.clone());
    if from < today && !(rules_are_same && terms(booked) == terms(quote)) {
        let Taxes([taxes, taxes_at_hotel]) = if rules_are_same {
            Taxes::of(booked, from..today, hotel)
        } else {
            charged.share(booked, from, today)
        };
        let Quote { room_type, rate_plan, rooms, guests, .. } = *booked;
        let (room_name, children) = (booked.room_name.clone(), booked.children.clone());
        let until = today;
        quote.earlier.push(Segment {
            until,
            room_type,
            rate_plan,
            room_name,
            rooms,
            guests,
            children,
            taxes,
            taxes_at_hotel,
        });
        from = today;
    }

    let mut taxes = Taxes::of(quote, from..quote.stay.check_out(), hotel);
    taxes.add_segments(&quote.earlier, 1);
    [quote.taxes, quote.taxes_at_hotel] = taxes.0;
    let added = quote.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount);
    quote.total = quote.nightly.iter().copied().chain(added).fold(0, i64::saturating_add);
}

/// The taxes of some nights: those in the total, and those that are paid at the hotel.
struct Taxes([Vec<TaxAmount>; 2]);

impl Taxes {
    /// By the hotel's current rules, for the quote's own rate plan and guests.
    fn of(quote: &Quote, nights: Range<Date>, hotel: &HotelProfile) -> Self {
        let mut plans = hotel.room_types.iter().flat_map(|room_type| &room_type.rate_plans);
        let meal_amount = plans.find(|plan| plan.id == quote.rate_plan).map_or(0, |plan| plan.meal_amount);
        let meals = meal_amount.saturating_mul(quote.guests.into());
        let priced = quote.priced_nights().filter(|(night, _)| nights.contains(night));
        let mut taxes =
            Self([pricing::price_stay(priced, 1, meals, &hotel.taxes, hotel.currency).taxes, Vec::new()]);
        // A limit of nights counts from check-in.
        for (until, factor) in [(nights.end, 1), (nights.start, -1)] {
            let nights = until.0.abs_diff(quote.stay.check_in().0);
            let people = Occupancy { nights, guests: quote.guests, children: &quote.children };
            let [online, at_hotel] = [TaxDue::Online, TaxDue::AtHotel]
                .map(|when| due(&hotel.tourist_taxes, when, people, hotel.currency));
            taxes.add([&online, &at_hotel], factor);
        }
        taxes
    }

    fn add(&mut self, others: [&[TaxAmount]; 2], factor: i64) {
        for (sums, others) in self.0.iter_mut().zip(others) {
            others.iter().for_each(|tax| tax.clone().add_to(sums, factor));
            sums.retain(|tax| (tax.amount, tax.base) != (0, 0));
        }
    }

    fn add_segments(&mut self, segments: &[Segment], factor: i64) {
        segments.iter().for_each(|segment| self.add([&segment.taxes, &segment.taxes_at_hotel], factor));
    }

    /// In any order.
    fn equals(&self, other: &Self) -> bool {
        let mut difference = Self(Default::default());
        for (Self([taxes, at_hotel]), factor) in [(self, 1), (other, -1)] {
            difference.add([taxes, at_hotel], factor);
        }
        difference.0.iter().all(Vec::is_empty)
    }

    /// Of the taxes of the nights from `from` on, the part before `until`, when the rules that gave them are gone: percentages by
    /// the prices of the nights, and amounts for each person by their number.
    fn share(self, booked: &Quote, from: Date, until: Date) -> Self {
        let part = |tax: TaxAmount| {
            let weight = |end: Date| -> i128 {
                let nights = booked.priced_nights().filter(|(night, _)| (from..end).contains(night));
                nights.map(|(_, price)| if tax.rate.is_some() { price.into() } else { 1 }).sum::<i128>()
            };
            let (part, whole) = (weight(until), weight(booked.stay.check_out()).max(1));
            let of = |amount: i64| pricing::round(i128::from(amount) * part, whole, booked.currency);
            TaxAmount { amount: of(tax.amount), base: of(tax.base), ..tax }
        };
        Self(self.0.map(|taxes| taxes.into_iter().map(part).collect()))
    }
}
