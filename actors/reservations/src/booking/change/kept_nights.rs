//! Nights that keep their rooms, prices and taxes through a change: past nights, and nights that the change
//! does not affect.

use std::collections::BTreeMap;

use contracts::reservations::{BookedPart, Folio, FolioItem, Quote, Reservation, Status};
use domain::tourist_tax::Occupancy;
use domain::{Date, Hotel, StayDates, TaxAmount, pricing};

use crate::booking::quotes;

/// The number of nights before the business date `today` that a change to `dates` keeps. It is 0 for a hold,
/// and if the check-in date changes.
pub(crate) fn count_over(reservation: &Reservation, dates: StayDates, today: Date) -> u8 {
    let booked = reservation.dates();
    if reservation.status() == Status::Held || booked.check_in() != dates.check_in() {
        return 0;
    }
    dates.nights().take_while(|night| *night < today.min(booked.check_out())).count() as u8
}

/// The quote for a part that the change does not affect.
pub(crate) fn kept(reservation: &Reservation, part: &BookedPart) -> Quote {
    Quote { is_kept: true, ..reservation.quote_of(part) }
}

/// Whether the past nights of `quote` match those of `booked`. They may differ if the stay has changed since
/// the offer.
pub(super) fn are_kept(quote: &Quote, booked: &Quote) -> bool {
    let over = usize::from(quote.nights_over);
    let extras = |one: &Quote| one.extras_before(quote.first_open_night());
    quote.priced_nights().take(over).eq(booked.priced_nights().take(over))
        && (over == 0 || extras(quote) == extras(booked))
}

/// Copies the prices of the reservation's first `over` nights into `quote`, and recalculates its taxes and
/// total so that past and unaffected nights keep the taxes already posted.
pub(crate) fn keep(quote: &mut Quote, reservation: &Reservation, over: u8, hotel: &Hotel) {
    let booked = reservation.as_quote();
    quote.nights_over = over;
    quote.nightly[..over.into()].copy_from_slice(&booked.nightly[..over.into()]);
    quote.untouched_nights = untouched(quote, reservation, &booked, hotel);
    let past = quote.stay.check_in()..quote.first_open_night();
    let is_kept = |night| past.contains(&night) || quote.untouched_nights.contains(&night);
    let kept = quote.stay.nights().filter(|night| is_kept(*night)).count() as i64;
    if kept == 0 {
        return;
    }
    // The tolerance: each night on the folio has a rounded share of each tax.
    let rounding = (kept + 1) * quote.currency.rounding_increment();

    let charged = Taxes::posted(&reservation.folio, is_kept);
    let taxes = if charged.is_within(rounding, &Taxes::calculated(quote, is_kept, hotel)) {
        // These nights would have the same taxes on the new terms, so each is rounded once for the whole stay.
        Taxes::calculated(quote, |_| true, hotel)
    } else {
        Taxes::calculated(quote, |night| !is_kept(night), hotel).plus(&charged, 1)
    };
    let unchanged = Taxes([booked.taxes, booked.taxes_at_hotel]);
    let is_unchanged = quote.nightly == booked.nightly && taxes.is_within(rounding, &unchanged);
    set_taxes(quote, if is_unchanged { unchanged } else { taxes });
}

/// Reprices `quote` so that its nights add up to the same amount as the reservation's. Each booked night
/// keeps its price. The price of dropped nights is spread over the added nights or, if there are none, over
/// the remaining future nights. These become the agreed prices.
///
/// For example, Monday at 100 and Tuesday at 120 move to Tuesday and Wednesday. Tuesday still costs 120, and
/// Wednesday costs 100, whatever its current rate.
pub(super) fn keep_price(quote: &mut Quote, reservation: &Reservation, hotel: &Hotel) {
    let mut booked: BTreeMap<Date, i64> = reservation.as_quote().priced_nights().collect();
    let nights: Vec<_> = quote.priced_nights().map(|(date, price)| (booked.remove(&date), price)).collect();
    quote.room_prices.clear();
    let over = usize::from(quote.nights_over);
    let open = &nights[over..];
    let adds_nights = open.iter().any(|(old, _)| old.is_none());
    let weight =
        |(old, price): &(Option<i64>, i64)| if adds_nights && old.is_some() { 0 } else { (*price).max(1) };
    let weights: Vec<_> = open.iter().map(weight).collect();
    let parts = pricing::allocate(booked.values().sum(), &weights, quote.currency.rounding_increment());
    for ((price, (old, _)), part) in quote.nightly[over..].iter_mut().zip(open).zip(parts) {
        *price = old.unwrap_or(0) + part;
    }
    set_taxes(quote, Taxes::calculated(quote, |_| true, hotel));
    keep(quote, reservation, quote.nights_over, hotel);
}

/// Completes [`keep_price`]: lowers the remaining nights by the discounts that lapse, so that the guest pays no more than `before`.
/// That quote and `after` are discounted. For example, three nights at 100 with 30 off are cut to two. These keep 20 of the
/// discount, and cost 145 each.
pub(super) fn deduct_lapsed_discounts(
    quote: &mut Quote,
    reservation: &Reservation,
    hotel: &Hotel,
    before: &Quote,
    after: &Quote,
) {
    let sum = |one: &Quote| one.nightly.iter().sum::<i64>();
    let lapsed = pricing::round((sum(after) - sum(before)).into(), 1, quote.currency);
    if lapsed <= 0 {
        return;
    }
    let over = usize::from(quote.nights_over);
    let parts = pricing::allocate(lapsed, &after.nightly[over..], quote.currency.rounding_increment());
    for (price, part) in quote.nightly[over..].iter_mut().zip(parts) {
        *price = (*price - part).max(0);
    }
    set_taxes(quote, Taxes::calculated(quote, |_| true, hotel));
    keep(quote, reservation, quote.nights_over, hotel);
}

/// `quote` with these prices for its remaining nights. Per-person taxes are unchanged, because a portal may
/// have collected them.
pub(super) fn with_prices(quote: &Quote, prices: &[i64], reservation: &Reservation, hotel: &Hotel) -> Quote {
    let mut priced = Quote { room_prices: Vec::new(), savings: 0, ..quote.clone() };
    priced.nightly[usize::from(quote.nights_over)..].copy_from_slice(prices);
    let taxes = Taxes::calculated(&priced, |_| true, hotel);
    set_taxes(&mut priced, taxes);
    if reservation.was_confirmed() {
        keep(&mut priced, reservation, quote.nights_over, hotel);
    }
    let mut taxes = priced.taxes.clone();
    // A complimentary stay had no per-person taxes in its price.
    if quote.total > 0 {
        taxes.retain(|tax| tax.rate.is_some());
        taxes.extend(quote.taxes.iter().filter(|tax| tax.rate.is_none()).cloned());
    }
    set_taxes(&mut priced, Taxes([taxes, quote.taxes_at_hotel.clone()]));
    priced
}

pub(in crate::booking) fn set_taxes(quote: &mut Quote, taxes: Taxes) {
    [quote.taxes, quote.taxes_at_hotel] = taxes.0;
    let added = quote.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount);
    quote.total = quote.nightly.iter().copied().chain(added).fold(quote.extras_total(), i64::saturating_add);
}

/// The remaining nights whose taxes the change does not affect.
fn untouched(quote: &Quote, reservation: &Reservation, booked: &Quote, hotel: &Hotel) -> Vec<Date> {
    let is_per_person = |tax: &TaxAmount| tax.rate.is_none();
    let has_tax_per_person = !hotel.tourist_taxes.is_empty()
        || booked.taxes.iter().chain(&booked.taxes_at_hotel).any(is_per_person);
    let is_same_party = (quote.guests, &quote.children) == (booked.guests, &booked.children);
    // A tourist tax's cap on nights counts from check-in.
    let is_same_arrival = quote.stay.check_in() == booked.stay.check_in();
    if (has_tax_per_person && !(is_same_party && is_same_arrival)) || (quote.meals() > 0 && !is_same_party) {
        return Vec::new();
    }
    let is_untouched = |(date, price): &(Date, i64)| {
        let nights = || reservation.nights_on(*date);
        nights().all(|night| (night.room_type, night.rate_plan) == (quote.room_type, quote.rate_plan))
            && (nights().count(), nights().map(|night| night.price).sum()) == (quote.rooms as usize, *price)
    };
    quote.priced_nights().skip(quote.nights_over.into()).filter(is_untouched).map(|(date, _)| date).collect()
}

/// The taxes on some nights: first those in the total, then those payable at the hotel.
pub(in crate::booking) struct Taxes(pub [Vec<TaxAmount>; 2]);

impl Taxes {
    /// The taxes that a folio has for some dates.
    pub fn posted(folio: &Folio, dates: impl Fn(Date) -> bool) -> Self {
        let items = [FolioItem::is_in_room_price, FolioItem::is_tax_at_hotel];
        Self(items.map(|wanted| folio.taxes_on(&dates, wanted)))
    }

    /// Calculates the taxes under the hotel's current rules, for the quote's rate plan and guests.
    pub fn calculated(quote: &Quote, nights: impl Fn(Date) -> bool, hotel: &Hotel) -> Self {
        let priced = quote.priced_nights().filter(|(night, _)| nights(*night));
        let percentages = pricing::price_stay(priced, 1, quote.meals(), &hotel.taxes, hotel.currency).taxes;
        let people = quotes::occupancy(quote.stay, quote.guests, &quote.children);
        let of_first = |nights| Self(quotes::tourist_taxes(hotel, Occupancy { nights, ..people }));
        let add_night =
            |taxes: Self, (before, _)| taxes.plus(&of_first(before + 1), 1).plus(&of_first(before), -1);
        (0..)
            .zip(quote.stay.nights())
            .filter(|(_, night)| nights(*night))
            .fold(Self([percentages, Vec::new()]), add_night)
    }

    /// `self + factor * others`, tax by tax.
    pub fn plus(mut self, others: &Self, factor: i64) -> Self {
        for (sums, others) in self.0.iter_mut().zip(&others.0) {
            others.iter().for_each(|tax| tax.clone().add_to(sums, factor));
            sums.retain(|tax| (tax.amount, tax.base) != (0, 0));
        }
        self
    }

    /// Gives each added percentage its `posted` amount, if they differ by at most `rounding` minor units. For example, 5 % of two
    /// nights at 100.10 are posted as 5.01 and 5.00. Worked out on its own, the second night would cost a cent more.
    pub fn rounded_as(self, posted: Self, rounding: i64) -> Self {
        let mut difference = posted.plus(&self, -1);
        for taxes in &mut difference.0 {
            taxes.retain(|tax| !tax.included && is_rounding(tax, rounding));
        }
        self.plus(&difference, 1)
    }

    /// Whether percentage taxes differ by at most `rounding` minor units, and all other taxes are equal.
    fn is_within(&self, rounding: i64, other: &Self) -> bool {
        let difference = Self(self.0.clone()).plus(other, -1);
        difference.0.iter().flatten().all(|tax| is_rounding(tax, rounding))
    }
}

/// Whether a difference is that of a percentage, and at most `rounding` minor units.
pub(in crate::booking) fn is_rounding(difference: &TaxAmount, rounding: i64) -> bool {
    difference.rate.is_some() && difference.amount.abs().max(difference.base.abs()) <= rounding
}
