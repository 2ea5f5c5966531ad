//! Prices agreed as a total, at the front desk, on a portal or in another system. Nightly prices and taxes
//! are derived from the total.

use contracts::events::SecurityKind;
use contracts::reservations::{ExternalCharge, FolioItem, InvalidField, PriceAgreement, Quote, Reservation};
use domain::pricing::{PriceBreakdown, allocate, price_stay};
use domain::{Date, Hotel, Money};

use crate::booking::quotes;
use crate::frame::{clock, money_log};
use crate::hotel::limits::AMOUNT_MAX;
use crate::{Turn, blocks};

/// Records that the caller has set `total` in place of `list_total`. The `discounts` come off it too.
pub(super) fn sign(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    list_total: i64,
    total: i64,
    discounts: i64,
) {
    if list_total != total {
        let is_sensitive = is_given_away(turn, reservation, list_total, total - discounts);
        let at = clock::now(turn, reservation.hotel);
        let by = turn.caller().effective_subject().to_owned();
        reservation.terms.agreed_prices.push(PriceAgreement { at, by, list_total, total });
        let (kind, reduction) =
            (SecurityKind::PriceLowered, Money::new(list_total - total, reservation.currency));
        money_log::note(turn, kind, reservation.hotel, Some(reservation.id), reduction, is_sensitive);
    }
}

/// Whether `left` is less than half of the rate's price: `price` before the reductions that were agreed for the booking or its block.
///
/// For example, 120 was agreed down to 61. A discount of 2 then leaves less than half. A raised price makes up for no reduction, because
/// its nights can be dropped again.
pub(super) fn is_given_away(turn: &Turn<'_>, reservation: &Reservation, price: i64, left: i64) -> bool {
    let agreed = reservation.terms.agreed_prices.iter().map(|one| (one.list_total - one.total).max(0));
    let full = agreed.chain(blocks::prices::reduction(turn, reservation)).fold(price, i64::saturating_add);
    money_log::is_given_away(full, left)
}

/// The quote with `price` as the total for its rooms, split between its parts in proportion to their current
/// totals. Extras and compulsory charges are added on top.
pub(super) fn with_room_total(mut quote: Quote, price: i64, hotel: &Hotel) -> Result<Quote, InvalidField> {
    let extras = quote.extras.clone();
    quote = quote.with_extras(Vec::new());
    let weights: Vec<_> = quote.parts().iter().map(|part| part.total.max(0)).collect();
    if !(0..=AMOUNT_MAX).contains(&price) {
        return Err(InvalidField::Total);
    }
    let prices = allocate(price, &weights, quote.currency.rounding_increment());
    for (part, price) in quote.parts_mut().iter_mut().zip(prices) {
        set_total(part, price, &[], hotel)?;
    }
    Ok(quote.added_up()?.with_extras(extras))
}

/// Sets the quote's night to a price of 0, and returns the day-use charge, which includes the compulsory
/// charges. There is no overnight stay, so no tourist tax is due.
pub(super) fn day_use_charge(
    quote: &mut Quote,
    price: i64,
    hotel: &Hotel,
) -> Result<ExternalCharge, InvalidField> {
    *quote = quote.clone().with_extras(Vec::new());
    let mut hotel = hotel.clone();
    hotel.taxes.retain(|tax| tax.kind != domain::TaxKind::Tourist);
    for part in quote.parts_mut() {
        (part.taxes, part.taxes_at_hotel) = (Vec::new(), Vec::new());
    }
    let taxes = with_room_total(quote.clone(), price, &hotel)?.taxes;
    *quote = with_room_total(quote.clone(), 0, &hotel)?;
    let item = FolioItem::Incidental { name: crate::folio::DAY_USE.to_owned(), quantity: 1, extra: None };
    Ok(ExternalCharge { date: quote.stay.check_in(), item, amount: price, taxes })
}

/// Sets the total, including all taxes, of identical rooms without extras. It is split between the nights in
/// proportion to `weights`, or equally if there are none. Per-person taxes are unchanged.
///
/// For example, a total of 226 with a tourist tax of 6 and 10% VAT added on top gives two nights at 100 each.
pub(super) fn set_total(
    quote: &mut Quote,
    total: i64,
    weights: &[i64],
    hotel: &Hotel,
) -> Result<(), InvalidField> {
    let increment = quote.currency.rounding_increment();
    quote.taxes.retain(|tax| tax.rate.is_none());
    let fixed = quote.taxes.iter().map(|tax| tax.amount).fold(0, i64::saturating_add);
    if !(0..=AMOUNT_MAX).contains(&total) || total % increment != 0 || (1..fixed).contains(&total) {
        return Err(InvalidField::Total);
    }
    // A complimentary stay has no tax either.
    let rest = if total == 0 {
        quote.taxes.clear();
        0
    } else {
        total - fixed
    };
    let equal = vec![1; quote.stay.length() as usize];
    let weights = if weights.is_empty() { equal.as_slice() } else { weights };
    let nights: Vec<_> = quote.stay.nights().collect();
    let PriceBreakdown { nightly, taxes, .. } =
        prices_for_total(quote, (nights.as_slice(), weights), rest, hotel).ok_or(InvalidField::Total)?;
    quote.nightly = nightly.into_iter().map(|(_, price)| price).collect();
    quote.taxes.splice(0..0, taxes);
    (quote.total, quote.savings, quote.promo_code) = (total, 0, None);
    quote.room_prices.clear();
    Ok(())
}

/// The prices of some nights of a quote, in proportion to their weights, that add up to `total` with the percentage taxes. `None` if
/// there are no such prices.
pub(super) fn prices_for_total(
    quote: &Quote,
    (nights, weights): (&[Date], &[i64]),
    total: i64,
    hotel: &Hotel,
) -> Option<PriceBreakdown> {
    let increment = quote.currency.rounding_increment();
    let price = |steps: i64| {
        let nightly = nights.iter().copied().zip(allocate(steps * increment, weights, increment));
        price_stay(nightly, 1, quote.meals(), &hotel.taxes, quote.currency)
    };
    let max = total / increment;
    let fits = |steps| price(steps).total <= total;
    let are_included = hotel.night_taxes().all(|tax| tax.included);
    let mut priced = price(if are_included { max } else { quotes::highest_price(max, fits) });
    // Tax rounding makes some totals unreachable. The difference goes into the last added tax.
    if priced.total != total {
        priced.taxes.iter_mut().rfind(|tax| !tax.included)?.amount += total - priced.total;
    }
    Some(PriceBreakdown { total, ..priced })
}
