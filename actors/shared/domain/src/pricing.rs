//! The price of a stay. `search` and `reservations` use this one calculation, so that a search result shows the price that is
//! charged, to the cent.
//!
//! Rounding: every amount is computed exactly and rounded once, half up. Charged amounts (nights, added taxes, cancellation
//! fees) are rounded to [`Currency::rounding_increment`], so that their sums can be charged as well. Included taxes are only
//! itemized: each is rounded to a minor unit, and the price without them is the remainder, so that both add up to the price.

use serde::{Deserialize, Serialize};

use crate::{Currency, Date, TaxAmount, TaxRule, tax};

/// The price of a stay, itemized.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PriceBreakdown {
    /// The price of each night for all rooms together, in minor units.
    pub nightly: Vec<(Date, i64)>,
    /// The taxes, each rounded once.
    pub taxes: Vec<TaxAmount>,
    /// The sum of the nights and of the taxes that are not included, in minor units.
    pub total: i64,
}

/// An amount in minor units times a [season factor](crate::SeasonFactors::factor) in millionths.
pub fn seasonal(amount: i64, factor: u64, currency: Currency) -> i64 {
    // Search does this for every night of every hotel, and 64 bits nearly always suffice.
    if (0..1 << 31).contains(&amount) && factor < 1 << 32 && currency.rounding_increment() == 1 {
        return ((amount.unsigned_abs() * factor + 500_000) / 1_000_000) as i64;
    }
    round(i128::from(amount) * i128::from(factor), 1_000_000, currency)
}

/// The price of a stay. `nights` has the price of one room for each night, and `meals` is the part of a night's price for all
/// rooms that is for meals; both in minor units.
pub fn price_stay(
    nights: impl IntoIterator<Item = (Date, i64)>,
    rooms: u32,
    meals: i64,
    taxes: &[TaxRule],
    currency: Currency,
) -> PriceBreakdown {
    let nightly: Vec<_> =
        nights.into_iter().map(|(night, price)| (night, price.saturating_mul(i64::from(rooms)))).collect();
    let taxes = tax::taxes(taxes, &nightly, meals, currency);
    let added = taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount);
    let total = nightly.iter().map(|(_, amount)| *amount).chain(added).fold(0, i64::saturating_add);
    PriceBreakdown { nightly, taxes, total }
}

/// A percentage of an amount. Used for cancellation fees.
pub fn share(amount: i64, percent: u8, currency: Currency) -> i64 {
    round(i128::from(amount) * i128::from(percent), 100, currency)
}

/// The total of a stay, without a breakdown. `search` calls it for every hotel, so unlike [`price_stay`] it does not allocate.
/// It equals the total of [`price_stay`] if every tax that is added [is flat](TaxRule::is_flat).
pub fn total(sum_of_nights: i64, taxes: &[TaxRule], currency: Currency) -> i64 {
    let added = |sum: i64, rule: &TaxRule| sum.saturating_add(rule.added_to(sum_of_nights.into(), currency));
    let due = taxes.iter().filter(|rule| !rule.included && rule.is_for_nights());
    sum_of_nights.saturating_add(due.fold(0, added))
}

/// `numerator` / `denominator`, rounded half up to an amount that can be charged.
pub fn round(numerator: i128, denominator: i128, currency: Currency) -> i64 {
    let increment = currency.rounding_increment();
    // Division in 128 bits is slow, and search rounds each price.
    if let (Ok(numerator), Ok(denominator @ 1..), 1) =
        (u64::try_from(numerator), u32::try_from(denominator), increment)
        && numerator < 1 << 62
    {
        return ((2 * numerator + u64::from(denominator)) / (2 * u64::from(denominator))) as i64;
    }
    let steps = half_up(numerator, denominator * i128::from(increment));
    i64::try_from(steps * i128::from(increment)).unwrap_or(if steps < 0 { i64::MIN } else { i64::MAX })
}

/// Divides `amount` in proportion to `weights` by largest remainder, so that the parts add up to it. The parts are multiples of
/// `increment`, as far as `amount` is one. Ties go to the earlier part; weights that are all 0 count as equal.
pub fn allocate(amount: i64, weights: &[i64], increment: i64) -> Vec<i64> {
    let sum: i128 = weights.iter().copied().map(i128::from).sum();
    let whole = if sum == 0 { weights.len() as i128 } else { sum };
    let steps = i128::from(amount / increment);
    let exact = weights.iter().map(|weight| steps * if sum == 0 { 1 } else { i128::from(*weight) });
    let (mut parts, remainders): (Vec<i64>, Vec<i128>) =
        exact.map(|exact| (exact.div_euclid(whole) as i64 * increment, exact.rem_euclid(whole))).unzip();
    let mut order: Vec<usize> = (0..parts.len()).collect();
    order.sort_by_key(|index| std::cmp::Reverse(remainders[*index]));
    let mut left = amount - parts.iter().sum::<i64>();
    for index in order {
        let more = left.min(increment);
        parts[index] += more;
        left -= more;
    }
    parts
}

pub(crate) fn half_up(numerator: i128, denominator: i128) -> i128 {
    let numerator = 2 * numerator + denominator;
    let denominator = 2 * denominator;
    // Nearly all amounts fit into 64 bits, whose division is many times faster.
    match (i64::try_from(numerator), i64::try_from(denominator)) {
        (Ok(numerator), Ok(denominator)) => numerator.div_euclid(denominator).into(),
        _ => numerator.div_euclid(denominator),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rule(basis_points: u16, included: bool) -> TaxRule {
        TaxRule::new("VAT", crate::Percent::from_basis_points(basis_points), included)
    }

    fn currency(code: &str) -> Currency {
        code.parse().expect("a currency code")
    }

    #[test]
    fn a_total_is_the_sum_of_nights_and_taxes_that_are_not_included() {
        let table = [
            (&[10_000, 12_000][..], 1, rule(700, false), 22_000 + 1_540, 1_540),
            (&[10_000, 12_000][..], 2, rule(700, false), 44_000 + 3_080, 3_080),
            (&[10_700][..], 1, rule(700, true), 10_700, 700),
            (&[999][..], 1, rule(1_050, false), 999 + 105, 105),
            (&[0][..], 1, rule(700, false), 0, 0),
        ];
        for (prices, rooms, rule, total_expected, tax_expected) in table {
            let nights = prices.iter().enumerate().map(|(day, price)| (Date(day as i32), *price));
            let quote = price_stay(nights, rooms, 0, std::slice::from_ref(&rule), Currency::EUR);
            assert_eq!((quote.total, quote.taxes[0].amount), (total_expected, tax_expected), "{prices:?}");
            let sum = quote.nightly.iter().map(|(_, amount)| amount).sum();
            assert_eq!(total(sum, std::slice::from_ref(&rule), Currency::EUR), total_expected);
        }
    }

    #[test]
    fn included_taxes_are_computed_together_on_one_net_price() {
        let table = [
            (11_500, vec![rule(1_000, true), rule(500, true)], vec![1_000, 500], 11_500),
            (11_500, vec![rule(500, true), rule(1_000, true)], vec![500, 1_000], 11_500),
            // An added tax is due on the nightly price as it is.
            (
                11_500,
                vec![rule(1_000, true), rule(500, true), rule(200, false)],
                vec![1_000, 500, 230],
                11_730,
            ),
            (10_000, vec![rule(700, true), rule(300, true)], vec![636, 273], 10_000),
        ];
        for (gross, rules, taxes, total) in table {
            let priced = price_stay([(Date(0), gross)], 1, 0, &rules, Currency::EUR);
            let found: Vec<_> = priced.taxes.iter().map(|tax| tax.amount).collect();
            assert_eq!((found, priced.total), (taxes, total), "{rules:?}");
        }
    }

    #[test]
    fn what_is_charged_is_a_multiple_of_what_the_bank_accepts() {
        for (code, set, night, tax, fee) in [
            ("KWD", None, 94_760, 7_110, 33_620),
            ("KWD", Some(94_765), 94_770, 7_110, 33_620),
            ("MGA", None, 94_800, 7_100, 33_600),
            ("HUF", None, 94_800, 7_100, 33_600),
            ("EUR", None, 94_763, 7_107, 33_617),
            ("ISK", Some(94_765), 94_765, 7_107, 33_618),
        ] {
            let currency = currency(code);
            let price = seasonal(set.unwrap_or(94_763), 1_000_000, currency);
            let priced = price_stay([(Date(0), price)], 1, 0, &[rule(750, false)], currency);
            let found = (price, priced.taxes[0].amount, share(priced.total, 33, currency));
            assert_eq!(found, (night, tax, fee), "{code}");
            assert_eq!(priced.total, night + tax);
        }
    }
}
