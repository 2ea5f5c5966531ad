//! Divides a charge for several rooms into a line for each stay. The lines add up to the charge, and so do their taxes.

use contracts::reservations::{FolioItem, FolioLine, Stay};
use domain::pricing::allocate;
use domain::{Currency, TaxAmount};

use super::nights::price;

/// The lines of a night or its tax for these stays. Each has its own price, and its share of each tax: by price for a percentage,
/// and otherwise by the guests who owe it.
pub(super) fn of_night(line: &FolioLine, stays: &[&Stay], currency: Currency) -> Vec<FolioLine> {
    let nights: Vec<_> =
        stays.iter().filter_map(|stay| Some((*stay, stay.night(line.date)?.price))).collect();
    if nights.is_empty() {
        // The rounding difference of a tax, after the last night.
        let last = stays.iter().max_by_key(|stay| stay.check_out());
        return vec![FolioLine { stay: last.map(|stay| stay.number), ..line.clone() }];
    }
    let is_room = line.item.is_room_night();
    let prices = nights.iter().map(|(stay, price)| (Some(stay.number), if is_room { *price } else { 0 }));
    let weights = |tax: &TaxAmount| {
        let taxed = |stay: &Stay| {
            stay.adults as usize + stay.children.iter().filter(|age| **age >= tax.exempt_below_age).count()
        };
        nights
            .iter()
            .map(|(stay, price)| if tax.rate.is_some() { *price } else { taxed(stay) as i64 })
            .collect()
    };
    let mut lines = divide(line, prices, weights, currency);
    lines.retain(|line| is_room || line.amount != 0);
    lines
}

/// The lines of a charge for stays with these weights, in their order. `None` is the whole booking.
pub(super) fn in_proportion(
    line: &FolioLine,
    shares: &[(Option<u16>, i64)],
    currency: Currency,
) -> Vec<FolioLine> {
    let weights: Vec<_> = shares.iter().map(|(_, weight)| *weight).collect();
    let increment = currency.rounding_increment();
    let mut lines = divide(line, shares.iter().map(|(stay, _)| (*stay, 0)), |_| weights.clone(), currency);
    // A fee keeps taxes that are no multiple of the increment, and each line must still be payable.
    for (own, amount) in lines.iter_mut().zip(allocate(line.amount, &weights, increment)) {
        own.amount = amount;
    }
    fit_bases(&mut lines, line);
    lines
}

/// The lines of an extra for stays with these quantities. Each has the price of its items.
pub(super) fn of_extra(
    line: &FolioLine,
    shares: &[(Option<u16>, u32)],
    currency: Currency,
) -> Vec<FolioLine> {
    let weights: Vec<i64> = shares.iter().map(|(_, quantity)| (*quantity).into()).collect();
    let prices = allocate(price(line), &weights, currency.rounding_increment());
    let mut lines =
        divide(line, shares.iter().map(|(stay, _)| *stay).zip(prices), |_| weights.clone(), currency);
    for (line, (_, share)) in lines.iter_mut().zip(shares) {
        if let FolioItem::Extra { quantity, .. } = &mut line.item {
            *quantity = *share;
        }
    }
    lines
}

/// A line for each stay with its price, to which its share of each tax is added.
fn divide(
    line: &FolioLine,
    prices: impl Iterator<Item = (Option<u16>, i64)>,
    weights: impl Fn(&TaxAmount) -> Vec<i64>,
    currency: Currency,
) -> Vec<FolioLine> {
    let mut lines: Vec<_> =
        prices.map(|(stay, amount)| FolioLine { stay, amount, taxes: Vec::new(), ..line.clone() }).collect();
    for tax in &line.taxes {
        let weights = weights(tax);
        let increment = if tax.included { 1 } else { currency.rounding_increment() };
        let shares =
            allocate(tax.amount, &weights, increment).into_iter().zip(allocate(tax.base, &weights, 1));
        for (own, (amount, base)) in lines.iter_mut().zip(shares) {
            own.amount += if tax.included { 0 } else { amount };
            own.taxes.push(TaxAmount { amount, base, ..tax.clone() });
        }
    }
    fit_bases(&mut lines, line);
    lines
}

/// Whether a tax and its base make up a price. They must then do so in each share of it.
pub(super) const fn fills(tax: &TaxAmount, price: i64) -> bool {
    tax.included && tax.rate.is_some() && tax.base + tax.amount == price
}

/// Gives the shares of such a tax of the `whole` the rest of their prices as bases.
fn fit_bases(lines: &mut [FolioLine], whole: &FolioLine) {
    let sum: i64 = lines.iter().map(price).sum();
    for (index, _) in whole.taxes.iter().enumerate().filter(|(_, tax)| fills(tax, sum)) {
        for line in &mut *lines {
            let base = price(line) - line.taxes[index].amount;
            line.taxes[index].base = base;
        }
    }
}
