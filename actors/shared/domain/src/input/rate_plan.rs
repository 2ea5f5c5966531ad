//! A rate plan as staff enter it. It names its terms, its seasons and its base, and is stored with their values.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use input::{Code, Faults, Input, Via};

use super::{Amount, CancellationRule, DerivationRule, PaymentRule};
use crate::party::distribute;
use crate::{
    Cancellation, Currency, DERIVATIONS_MAX, Date, Days, Derivation, Hotel, PaymentTerms, RatePlan, Rates,
    RoomType, RoomUse, SeasonFactors, SeasonalAmount,
};

/// Like a stored `amount`, the prices that are checked here are rounded to a minor unit only.
const UNROUNDED: Currency = Currency::EUR;

/// A rate plan. In a request, it updates the one with its reference, else with its name.
#[derive(Debug, Clone, PartialEq, Input)]
#[input(name = "HotelRatePlan")]
pub struct RatePlanInput {
    #[input(flatten)]
    pub plan: RatePlan,
    /// The price of a room for a night, in minor units. Required without `derived_from`; with it, it follows from the base.
    #[input(Option<Amount>, shown)]
    pub amount: Option<i64>,
    /// Another rate plan from which this one takes all its prices, in place of `amount` and its adult, child and seasonal prices.
    pub derived_from: Option<DerivationRule>,
    /// The cancellation terms. Required without `cancellation_policy`; with it, they can only repeat its terms.
    #[input(Option<Via<CancellationRule>>, shown)]
    pub cancellation: Option<Cancellation>,
    /// The payment terms. Without them and `payment_terms_name`, the total is paid at once; with those, they can only repeat them.
    #[input(Option<Via<PaymentRule>>, kept, shown)]
    pub payment: Option<PaymentTerms>,
    /// Whether a price of 0 is meant. Otherwise a rate plan on sale that gets one is refused. It is not stored.
    #[input(sparse)]
    pub allow_zero_price: bool,
}

impl RatePlanInput {
    pub(super) fn from_stored(stored: &RatePlan, room_type: &RoomType) -> Self {
        let mut plan = stored.clone();
        let mut seasons = BTreeSet::new();
        let derivation = plan.rules.derived_from.take();
        let prices = &mut plan.rules.seasonal_amounts;
        prices.retain(|price| price.season.clone().is_none_or(|name| seasons.insert(name)));
        prices.iter_mut().filter(|price| price.season.is_some()).for_each(|price| price.nights = Days::ALL);
        let rule = |one: Derivation| Some(DerivationRule::new(room_type.rate_plan(one.base)?, one.change));
        Self {
            amount: Some(plan.amount),
            derived_from: derivation.and_then(rule),
            cancellation: plan.cancellation_policy.is_none().then(|| plan.cancellation.clone()),
            payment: plan.payment_terms.is_none().then_some(plan.payment),
            allow_zero_price: false,
            plan,
        }
    }

    /// The rate plan without its derivation. Off sale, it keeps terms whose name is gone.
    pub(super) fn resolve(&self, hotel: &Hotel, is_sold: bool, faults: &mut Faults) -> RatePlan {
        let mut plan = RatePlan { amount: self.amount.unwrap_or_default(), ..self.plan.clone() };
        faults.require("amount", self.amount.is_some() || self.derived_from.is_some(), Code::new("missing"));
        let rules = &plan.rules;
        let prices = rules.adult_amounts.len() + rules.child_amounts.len() + rules.seasonal_amounts.len();
        faults.require(
            "derived_from",
            self.derived_from.is_none() || prices == 0,
            Code::new("derived-with-prices"),
        );
        let has_policy = self.cancellation.is_some() || plan.cancellation_policy.is_some();
        faults.require("cancellation", has_policy, Code::new("missing"));

        let mut require_known = |member: &str, name: &Option<String>, is_known: bool| {
            let unknown = Code::new("unknown-name").with("name", name.clone());
            faults.require(member, is_known || name.is_none() || !is_sold, unknown);
        };
        let policy = plan.cancellation_policy.take();
        let terms = plan.payment_terms.take();
        let cancellation = hotel.cancellation_policies.iter().find(|one| Some(&one.name) == policy.as_ref());
        let payment = hotel.payment_terms.iter().find(|one| Some(&one.name) == terms.as_ref());
        require_known("cancellation_policy", &policy, cancellation.is_some());
        require_known("payment_terms_name", &terms, payment.is_some());
        (plan.cancellation_policy, plan.payment_terms) = (cancellation.and(policy), payment.and(terms));

        let mut prices = Vec::new();
        let mut named = Vec::new();
        for (index, price) in plan.rules.seasonal_amounts.iter().enumerate() {
            let periods = hotel.seasons.iter().filter(|season| Some(&season.name) == price.season.as_ref());
            require_known(
                &format!("seasonal_amounts/{index}/season_name"),
                &price.season,
                periods.clone().count() > 0,
            );
            prices.extend(price.season.is_none().then(|| price.clone()));
            named.extend(periods.map(|season| SeasonalAmount { nights: season.nights, ..price.clone() }));
        }
        // The last one applies, so Christmas comes after winter, and winter after weekends.
        named.sort_by_key(|SeasonalAmount { nights: Days { first, last, weekdays }, .. }| {
            let length =
                last.map_or(i32::MAX / 2, |last| last.0) - first.map_or(i32::MIN / 4, |first| first.0);
            Reverse((length, weekdays.count_ones()))
        });
        plan.rules.seasonal_amounts = [prices, named].concat();

        // Terms that are named and spelled out too must agree, or one of them would be ignored.
        let differs = Code::new("differs-from-named");
        let agrees =
            choose(&mut plan.cancellation, cancellation.map(|one| &one.cancellation), &self.cancellation);
        faults.require("cancellation", agrees, differs.clone());
        let agrees = choose(&mut plan.payment, payment.map(|one| &one.payment), &self.payment);
        faults.require("payment", agrees, differs);
        plan
    }
}

/// Whether a rate plan has a price of 0 that it did not have `before`.
pub(super) fn gets_zero_price(plan: &RatePlan, before: Option<&RatePlan>) -> bool {
    let is_new_season = |price: &SeasonalAmount| {
        let is_same = |old: &SeasonalAmount| {
            old.amount == 0
                && old.season == price.season
                && (old.season.is_some() || old.nights == price.nights)
        };
        before.is_none_or(|old| !old.rules.seasonal_amounts.iter().any(is_same))
    };
    let is_new_party = |price| before.is_none_or(|old| !old.rules.adult_amounts.contains(price));
    (plan.amount == 0 && before.is_none_or(|old| old.amount != 0))
        || plan.rules.adult_amounts.iter().any(|price| price.1 == 0 && is_new_party(price))
        || plan.rules.seasonal_amounts.iter().any(|price| price.amount == 0 && is_new_season(price))
}

/// Refuses rate plans on sale with a price of 0 that is not meant. One that was on sale before is meant. `inputs` are in the same order.
pub(super) fn refuse_zero_prices(
    room_type: &RoomType,
    inputs: &[RatePlanInput],
    stored: Option<&Hotel>,
    faults: &mut Faults,
) {
    let stored = stored.and_then(|hotel| hotel.room_types.iter().find(|old| old.id == room_type.id));
    for (index, (plan, input)) in room_type.rate_plans.iter().zip(inputs).enumerate() {
        let before = stored.and_then(|old| old.rate_plan(plan.id)).filter(|old| old.active);
        // The price of a derived plan follows from a request about its base.
        let is_meant = input.allow_zero_price
            || (input.derived_from.is_some() && inputs.iter().any(|other| other.allow_zero_price));
        let is_valid = is_meant || !(room_type.active && plan.active && gets_zero_price(plan, before));
        let path = format!("rate_plans/{index}/allow_zero_price");
        faults.require(&path, is_valid, Code::new("invalid-zero-price"));
    }
}

fn choose<T: Clone + PartialEq>(terms: &mut T, named: Option<&T>, spelled_out: &Option<T>) -> bool {
    named.or(spelled_out.as_ref()).inspect(|chosen| terms.clone_from(chosen));
    spelled_out.as_ref().is_none_or(|own| own == terms)
}

/// Links the derived rate plans of a room type to their bases, and gives them the `amount` that follows. `inputs` are in the same order.
pub(super) fn derive(room_type: &mut RoomType, inputs: &[RatePlanInput], faults: &mut Faults) {
    let at = |index: usize| format!("rate_plans/{index}/derived_from/rate_plan_name");
    for (index, input) in inputs.iter().enumerate() {
        let Some(rule) = &input.derived_from else { continue };
        let plans = || room_type.rate_plans.iter();
        let by_reference = plans().find(|plan| plan.reference.as_ref() == Some(&rule.rate_plan));
        let by_name = plans().filter(|plan| plan.name == rule.rate_plan).min_by_key(|plan| !plan.active);
        let base = rule.base.or(by_reference.or(by_name).map(|plan| plan.id));
        faults.require(&at(index), base.is_some(), Code::new("unknown-base"));
        room_type.rate_plans[index].rules.derived_from =
            base.zip(rule.change()).map(|(base, change)| Derivation { base, change });
    }
    let base_of = |plan: &&RatePlan| room_type.rate_plan(plan.rules.derived_from?.base);
    for (index, plan) in room_type.rate_plans.iter().enumerate() {
        let bases = || std::iter::successors(base_of(&plan), base_of).take(room_type.rate_plans.len());
        faults.require(&at(index), bases().all(|base| base.id != plan.id), Code::new("derived-from-itself"));
        let too_long = Code::new("too-many-derivations").with("max", DERIVATIONS_MAX);
        faults.require(&at(index), bases().count() <= DERIVATIONS_MAX, too_long);
    }
    let flat = RoomType { season: SeasonFactors::FLAT, ..room_type.clone() };
    let rates = Rates { room_type: &flat, currency: UNROUNDED, calendar: |_, _| None };
    for plan in room_type.rate_plans.iter_mut().filter(|plan| plan.rules.derived_from.is_some()) {
        plan.amount = rates.lowest(plan, None).max(0);
    }
}

/// Refuses rate plans on sale whose price would be negative for some number of adults, in some season.
pub(super) fn refuse_negative_prices(room_type: &RoomType, faults: &mut Faults) {
    let parties: Vec<_> =
        (1..=room_type.sleeps).flat_map(|adults| distribute(adults.into(), &[], 1)).collect();
    let is_negative = |plan: &RatePlan, lowest: Option<(crate::RatePlanId, i64)>| {
        let calendar = |id, _| lowest.filter(|(of, _)| *of == id).map(|(_, amount)| amount);
        let rates = Rates { room_type, currency: UNROUNDED, calendar };
        parties.iter().any(|party| match lowest {
            None => rates.lowest(plan, Some(party)) < 0,
            Some(_) => rates.price(plan, Date(0), RoomUse { party, nights: 0, promotion: None }).is_none(),
        })
    };
    let lowest_seasonal =
        |plan: &RatePlan| Some((plan.id, plan.rules.seasonal_amounts.iter().map(|one| one.amount).min()?));
    let seasons: Vec<_> =
        room_type.rate_plans.iter().filter_map(lowest_seasonal).map(Some).chain([None]).collect();
    for (index, plan) in room_type.rate_plans.iter().enumerate().filter(|(_, plan)| plan.active) {
        let member = if plan.rules.derived_from.is_some() { "derived_from" } else { "seasonal_amounts" };
        let is_valid = !seasons.iter().any(|lowest| is_negative(plan, *lowest));
        faults.require(&format!("rate_plans/{index}/{member}"), is_valid, Code::new("negative-price"));
    }
}
