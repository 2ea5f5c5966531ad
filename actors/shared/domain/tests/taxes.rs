//! Percentage taxes as countries levy them.

use domain::pricing::price_stay;
use domain::{Currency, Date, Percent, PricePart, TaxAmount, TaxBase, TaxKind, TaxRule};
use proptest::prelude::*;

fn added(percent: f64) -> TaxRule {
    TaxRule::new("Tax", Percent::from_f64(percent).expect("a percentage"), false)
}

fn included(percent: f64) -> TaxRule {
    TaxRule { included: true, ..added(percent) }
}

fn on(base: TaxBase, rule: TaxRule) -> TaxRule {
    TaxRule { base, ..rule }
}

fn of(applies_to: PricePart, rule: TaxRule) -> TaxRule {
    TaxRule { applies_to, ..rule }
}

/// The total, and the base and the amount of each tax. The first night is day 0.
fn priced(prices: &[i64], meals: i64, rules: &[TaxRule]) -> (i64, Vec<(i64, i64)>) {
    let nights = prices.iter().zip(0..).map(|(price, day)| (Date(day), *price));
    let price = price_stay(nights, 1, meals, rules, Currency::EUR);
    (price.total, price.taxes.iter().map(|tax| (tax.base, tax.amount)).collect())
}

#[test]
fn a_rate_has_four_decimals() {
    let quebec = [added(5.0), added(9.975)];
    assert_eq!(priced(&[20_000], 0, &quebec), (22_995, vec![(20_000, 1_000), (20_000, 1_995)]));
    assert_eq!(Percent::from_f64(2.0625).map(Percent::to_f64), Some(2.0625));
    assert_eq!([7.55555, -1.0, 100.0001, f64::NAN].map(Percent::from_f64), [None; 4]);
}

#[test]
fn a_compound_tax_is_due_on_the_service_charge_too() {
    let (service, tax) = ((10_000, 1_000), (11_000, 990));
    let singapore = [added(10.0), on(TaxBase::Compound, added(9.0))];
    assert_eq!(priced(&[10_000], 0, &singapore), (11_990, vec![service, tax]));
    let listed_first = [on(TaxBase::Compound, added(9.0)), added(10.0)];
    assert_eq!(priced(&[10_000], 0, &listed_first), (11_990, vec![tax, service]));
    let all_in = [included(10.0), on(TaxBase::Compound, included(9.0))];
    assert_eq!(priced(&[11_990], 0, &all_in), (11_990, vec![service, tax]));
}

#[test]
fn a_tax_can_be_due_on_the_net_price() {
    let berlin = [included(7.0), on(TaxBase::Net, added(7.5))];
    assert_eq!(priced(&[10_700], 0, &berlin), (11_450, vec![(10_000, 700), (10_000, 750)]));
}

#[test]
fn the_room_and_the_meals_have_their_own_rates() {
    let rules = [
        of(PricePart::Room, included(7.0)),
        of(PricePart::Meals, included(19.0)),
        of(PricePart::Room, on(TaxBase::Net, added(7.5))),
    ];
    let with_breakfast = vec![(20_000, 1_400), (4_000, 760), (20_000, 1_500)];
    assert_eq!(priced(&[13_080, 13_080], 2_380, &rules), (27_660, with_breakfast));
    assert_eq!(priced(&[10_700], 0, &rules), (11_450, vec![(10_000, 700), (10_000, 750)]));
    // Meals cost no more than the night.
    assert_eq!(priced(&[1_190], 2_380, &rules), (1_190, vec![(0, 0), (1_000, 190), (0, 0)]));
}

#[test]
fn a_rate_changes_on_a_date() {
    let old = TaxRule { valid_until: Some(Date(0)), ..included(9.0) };
    let new = TaxRule { valid_from: Some(Date(1)), ..included(21.0) };
    assert!(!old.overlaps(&new) && !new.overlaps(&old) && old.overlaps(&added(1.0)));
    let rules = [old, new];
    assert_eq!(priced(&[10_900, 12_100, 12_100], 0, &rules), (35_100, vec![(10_000, 900), (20_000, 4_200)]));
    assert_eq!(priced(&[10_900], 0, &rules), (10_900, vec![(10_000, 900)]));
}

#[test]
fn amounts_are_of_the_same_tax_only_with_the_same_id_and_rate() {
    let tax = |id: &str, name: &str, basis_points| TaxAmount {
        id: id.into(),
        name: name.into(),
        kind: TaxKind::Sales,
        rate: Some(Percent::from_basis_points(basis_points)),
        ..TaxAmount::default()
    };
    let city = tax("city", "City tax", 500);
    assert!(city.is_same_tax(&tax("city", "Town tax", 500)));
    assert!(!city.is_same_tax(&tax("city", "City tax", 600)));
    assert!(!city.is_same_tax(&tax("state", "State tax", 500)));
}

#[test]
fn a_share_of_a_tax_has_that_part_of_its_amount_and_base_rounded_half_up() {
    let tax = |amount, base| TaxAmount { name: "VAT".into(), amount, base, ..TaxAmount::default() };
    // 526.5 and 7,521.75.
    assert_eq!(tax(702, 10_029).share(3, 4), tax(527, 7_522));
}

#[test]
fn each_tax_has_its_own_base_for_a_night() {
    let rules = [included(7.0), added(5.0), on(TaxBase::Net, added(7.5))];
    let nights = [(Date(0), 10_700), (Date(1), 21_400)];
    let all = price_stay(nights.iter().copied(), 1, 0, &rules, Currency::EUR).taxes;
    let bases: Vec<_> = all.iter().map(|tax| tax.base_of_night(&all, nights[0], 0, Currency::EUR)).collect();
    assert_eq!(bases, [10_000, 10_700, 10_000]);
}

fn rule() -> impl Strategy<Value = TaxRule> {
    let base = prop_oneof![Just(TaxBase::Price), Just(TaxBase::Net), Just(TaxBase::Compound)];
    let part = prop_oneof![Just(PricePart::All), Just(PricePart::Room), Just(PricePart::Meals)];
    let day = || proptest::option::of((0..6).prop_map(Date));
    (0..=300_000u32, any::<bool>(), base, part, day(), day()).prop_map(
        |(millionths, included, base, applies_to, valid_from, valid_until)| TaxRule {
            included,
            base,
            applies_to,
            valid_from,
            valid_until,
            ..added(f64::from(millionths) / 10_000.0)
        },
    )
}

/// The unrounded amount of each rule, calculated night by night and upwards from the net price.
fn unrounded(prices: &[i64], meals: i64, rules: &[TaxRule]) -> Vec<f64> {
    let mut amounts = vec![0.0; rules.len()];
    for (price, day) in prices.iter().zip(0..) {
        let meals = meals.min(*price);
        for (part, price) in [(PricePart::Room, (price - meals) as f64), (PricePart::Meals, meals as f64)] {
            let mut due: Vec<_> = rules.iter().enumerate().collect();
            due.retain(|(_, rule)| {
                rule.is_valid(Date(day)) && [PricePart::All, part].contains(&rule.applies_to)
            });
            due.sort_by_key(|(_, rule)| (!rule.included, rule.base == TaxBase::Compound));
            let rate = |rule: &TaxRule| rule.rate.to_f64() / 100.0;
            let gross_per_net = due.iter().filter(|(_, rule)| rule.included).fold(1.0, |sum, (_, rule)| {
                sum + rate(rule) * if rule.base == TaxBase::Compound { sum } else { 1.0 }
            });
            let net = price / gross_per_net;
            let mut sum = net;
            for (place, rule) in due {
                let base = match rule.base {
                    TaxBase::Price if !rule.included => price,
                    TaxBase::Price | TaxBase::Net => net,
                    TaxBase::Compound => sum,
                };
                amounts[place] += base * rate(rule);
                sum += base * rate(rule);
            }
        }
    }
    amounts
}

proptest! {
    #[test]
    fn any_rules_give_their_amounts_up_to_rounding(
        prices in proptest::collection::vec(0..10_000_000i64, 1..6), meals in 0..1_000_000i64,
        mut rules in proptest::collection::vec(rule(), 0..5),
    ) {
        for (rule, place) in rules.iter_mut().zip(0..) {
            rule.name = format!("{place}");
        }
        let nights = prices.iter().zip(0..).map(|(price, day)| (Date(day), *price));
        let price = price_stay(nights, 1, meals, &rules, Currency::EUR);
        for (rule, expected) in rules.iter().zip(unrounded(&prices, meals, &rules)) {
            let tax = price.taxes.iter().find(|tax| tax.name == rule.name).cloned().unwrap_or_default();
            // Up to a cent for the room and one for the meals of each night.
            prop_assert!((tax.amount as f64 - expected).abs() <= 2.0 * prices.len() as f64, "{tax:?}: {expected}");
            if !rule.included {
                let exact = i128::from(tax.base) * rule.rate.millionths();
                prop_assert_eq!(i128::from(tax.amount), (2 * exact + Percent::WHOLE) / (2 * Percent::WHOLE));
            }
        }
        let added: i64 = price.taxes.iter().filter(|tax| !tax.included).map(|tax| tax.amount).sum();
        prop_assert_eq!(price.total, prices.iter().sum::<i64>() + added);
    }
}
