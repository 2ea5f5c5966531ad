//! Prices against exact rational arithmetic.

use domain::pricing::{price_stay, seasonal, share, total};
use domain::{Currency, Date, Percent, SeasonFactors, TaxRule};
use proptest::prelude::*;

/// An exact fraction with a positive denominator.
#[derive(Debug, Clone, Copy)]
struct Fraction(i128, i128);

impl Fraction {
    /// Whether `amount` is this fraction, rounded half up to a multiple of `increment`:
    /// `amount - increment / 2 <= fraction < amount + increment / 2`.
    fn rounds_to(self, amount: i64, increment: i64) -> bool {
        let (amount, increment, Self(over, under)) = (i128::from(amount), i128::from(increment), self);
        amount % increment == 0
            && (2 * amount - increment) * under <= 2 * over
            && 2 * over < (2 * amount + increment) * under
    }
}

fn currency() -> impl Strategy<Value = Currency> {
    prop_oneof!["EUR", "JPY", "ISK", "KWD", "BHD", "JOD", "OMR", "TND", "MGA"]
        .prop_map(|code| code.parse().expect("a currency code"))
}

fn taxes() -> impl Strategy<Value = Vec<TaxRule>> {
    let rule = (0..=1_000_000u32, any::<bool>()).prop_map(|(millionths, included)| {
        TaxRule::new(
            "Tax",
            Percent::from_f64(f64::from(millionths) / 10_000.0).expect("a percentage"),
            included,
        )
    });
    proptest::collection::vec(rule, 0..=10)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2_000))]

    #[test]
    fn each_amount_is_exact_and_rounded_once(
        prices in proptest::collection::vec(0..100_000_000i64, 1..60), rooms in 1..=50u32, taxes in taxes(), currency in currency(),
    ) {
        let increment = currency.rounding_increment();
        let nights = prices.iter().zip(0..).map(|(price, day)| (Date(day), price / increment * increment));
        let priced = price_stay(nights.clone(), rooms, 0, &taxes, currency);
        let gross: i64 = nights.map(|(_, price)| price * i64::from(rooms)).sum();
        prop_assert_eq!(priced.nightly.iter().map(|(_, amount)| amount).sum::<i64>(), gross);

        let included: i128 = taxes.iter().filter(|rule| rule.included).map(|rule| rule.rate.millionths()).sum();
        for (rule, tax) in taxes.iter().zip(&priced.taxes) {
            let share = i128::from(gross) * rule.rate.millionths();
            let (exact, increment) = if rule.included {
                // net = gross / (1 + included), tax = net × rate
                (Fraction(share, Percent::WHOLE + included), 1)
            } else {
                (Fraction(share, Percent::WHOLE), increment)
            };
            prop_assert!(exact.rounds_to(tax.amount, increment), "{rule:?} of {gross}: {tax:?}");
        }

        // The remainder without included taxes differs from the exact net price by their rounding only.
        let net = gross - priced.taxes.iter().filter(|tax| tax.included).map(|tax| tax.amount).sum::<i64>();
        let count = taxes.iter().filter(|rule| rule.included).count() as i128;
        let off = i128::from(net) * (Percent::WHOLE + included) - i128::from(gross) * Percent::WHOLE;
        prop_assert!(2 * off.abs() <= count * (Percent::WHOLE + included), "{net} of {gross}");

        let added: i64 = priced.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount).sum();
        prop_assert_eq!(priced.total, gross + added);
        prop_assert_eq!(priced.total % increment, 0);
        prop_assert_eq!(total(gross, &taxes, currency), priced.total);
    }

    #[test]
    fn nights_and_fees_are_rounded_once(
        amount in 0..1_000_000_000_000i64, month in 100..=10_000u16, weekday in 100..=10_000u16, percent in 0..=100u8,
        currency in currency(),
    ) {
        let season = SeasonFactors { months: [month; 12], weekdays: [weekday; 7] };
        let increment = currency.rounding_increment();
        let price = seasonal(amount, season.factor(Date(0)), currency);
        let exact = Fraction(i128::from(amount) * i128::from(month) * i128::from(weekday), 1_000_000);
        prop_assert!(exact.rounds_to(price, increment), "{price}");
        let fee = share(price, percent, currency);
        prop_assert!(Fraction(i128::from(price) * i128::from(percent), 100).rounds_to(fee, increment), "{fee}");
        prop_assert!((0..=price).contains(&fee));
    }
}

proptest::proptest! {
    #[test]
    fn allocated_parts_add_up_and_are_within_an_increment_of_their_exact_shares(
        steps in -1_000_000..1_000_000_i64,
        weights in proptest::collection::vec(1..1_000_000_i64, 1..20),
        increment in proptest::sample::select(vec![1_i64, 10, 100]),
    ) {
        let (amount, whole) = (steps * increment, weights.iter().sum::<i64>());
        let parts = domain::pricing::allocate(amount, &weights, increment);
        proptest::prop_assert_eq!(parts.iter().sum::<i64>(), amount);
        for (part, weight) in parts.iter().zip(&weights) {
            proptest::prop_assert!(part % increment == 0);
            proptest::prop_assert!((part * whole - amount * weight).abs() < increment * whole);
        }
    }
}
