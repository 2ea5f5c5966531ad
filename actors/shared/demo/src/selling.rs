//! The price rules, payment terms, cots, extras and promotion code of demo hotels.

use domain::{
    CancellationStep, ChildAmount, Days, Derivation, Extra, ExtraId, ExtraTax, ExtraUnit, Hotel, PaymentDue,
    PaymentTerms, Penalty, Percent, PriceChange, Promotion, RatePlan, RatePlanId, RoomType,
};

use crate::country::Country;
use crate::random::Random;

/// The promotion code of all demo hotels.
const CODE: &str = "DEMO10";

/// Adds them to a hotel, derived from its id. Like real hotels, only some have prices that depend on the party.
pub(crate) fn add_to(hotel: &mut Hotel, country: &Country) {
    let mut random = Random::new((hotel.id.0 >> 8) as u64);
    let has_rules = random.percent(30);
    let has_cots = random.percent(80);
    for room_type in hotel.room_types.iter_mut().filter(|room_type| room_type.sleeps > 1) {
        room_type.cots = has_cots.into();
        if has_rules {
            add_rules(room_type, country);
        }
    }
    let vat = hotel.taxes.first().map(ExtraTax::from);
    let level = (country.double_room_dollars / 110.0).clamp(0.4, 1.4) * (0.7 + 0.15 * f64::from(hotel.stars));
    let list = [
        ("Breakfast", 14.0, ExtraUnit::PersonNight, None, 90),
        ("Parking", 16.0, ExtraUnit::Night, Some(2), 70),
        ("Dog", 25.0, ExtraUnit::Stay, Some(2), 50),
        ("Spa pass", 30.0, ExtraUnit::Person, None, 25),
    ];
    for (name, dollars, per, quantity_max, _) in list.into_iter().filter(|extra| random.percent(extra.4)) {
        let id = ExtraId::of_name(hotel.id, name);
        let amount = country.price(dollars * level);
        hotel.extras.push(Extra {
            id,
            name: name.into(),
            amount,
            per,
            quantity_max,
            tax: vat.clone(),
            is_compulsory: false,
            room_type_names: Vec::new(),
        });
    }
    let change = PriceChange::PercentOff(Percent::from_basis_points(1_000));
    hotel.promotions = vec![Promotion {
        code: CODE.into(),
        change,
        nights: Days::ALL,
        min_stay: None,
        book_until: None,
        uses_max: None,
    }];
    if random.percent(60) {
        let terms = &LATER[random.below(LATER.len())];
        hotel.room_types.iter_mut().for_each(|room_type| add_later_payment(room_type, terms, country));
    }
}

/// The rate plans that are paid later: name, surcharge in percent, and terms.
const LATER: [(&str, u32, PaymentTerms); 3] = [
    (
        "Flexible, 30% deposit",
        3,
        PaymentTerms { due: PaymentDue::Deposit, percent: 30, charge_days_before: Some(3) },
    ),
    (
        "Flexible, card as guarantee",
        5,
        PaymentTerms { due: PaymentDue::Guarantee, percent: 0, charge_days_before: None },
    ),
    (
        "Flexible, pay at the hotel",
        8,
        PaymentTerms { due: PaymentDue::AtHotel, percent: 0, charge_days_before: None },
    ),
];

/// Adds a dearer copy of the first rate plan, whose cancellation fee begins with one night.
fn add_later_payment(
    room_type: &mut RoomType,
    &(name, surcharge, payment): &(&str, u32, PaymentTerms),
    country: &Country,
) {
    let Some(base) = room_type.rate_plans.first() else { return };
    let step = country.currency.rounding_increment();
    let raised = |amount: i64| amount * i64::from(100 + surcharge) / 100 / step * step;
    let mut plan = RatePlan {
        id: RatePlanId::of_name(room_type.id, name),
        name: name.into(),
        amount: raised(base.amount),
        payment,
        ..base.clone()
    };
    plan.rules.adult_amounts.iter_mut().for_each(|(_, amount)| *amount = raised(*amount));
    plan.cancellation.penalty = Penalty::Nights(1);
    plan.cancellation.steps = vec![CancellationStep { hours_before: 6, penalty: Penalty::Percent(100) }];
    room_type.rate_plans.push(plan);
}

/// The first rate plan gets prices by party, and the others are derived from it.
fn add_rules(room_type: &mut RoomType, country: &Country) {
    let sleeps = room_type.sleeps;
    let Some((base, others)) = room_type.rate_plans.split_first_mut() else { return };
    let step = country.currency.rounding_increment();
    let share = |percent: i64| base.amount * percent / 100 / step * step;
    let by_adults = [(1, 85), (3, 120), (4, 135)].into_iter().filter(|(adults, _)| *adults <= sleeps);
    let adult_amounts = by_adults.map(|(adults, percent)| (adults, share(percent))).collect();
    let child_amounts =
        vec![ChildAmount { below_age: 3, amount: 0 }, ChildAmount { below_age: 13, amount: share(10) }];
    (base.rules.adult_amounts, base.rules.child_amounts) = (adult_amounts, child_amounts);
    base.rules.stay_discounts = vec![(7, Percent::from_basis_points(1_000))];
    for plan in others {
        let change = if plan.amount < base.amount {
            plan.rules.advance_days_min = 3;
            PriceChange::PercentOff(Percent::from_basis_points(1_200))
        } else {
            PriceChange::PerPerson((plan.amount - base.amount) / i64::from(sleeps) / step * step)
        };
        plan.amount = change.apply(base.amount, 2, country.currency);
        plan.rules.derived_from = Some(Derivation { base: base.id, change });
        plan.rules.stay_discounts.clone_from(&base.rules.stay_discounts);
    }
}
