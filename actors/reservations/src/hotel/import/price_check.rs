//! Validation of price rules, extras and promotion codes.

use domain::party::distribute;
use domain::{
    ChildAmount, Currency, DERIVATIONS_MAX, Days, Derivation, Extra, ExtraId, ExtraTax, HotelId, Percent,
    PriceChange, PriceRules, Promotion, RatePlan, Rates, RoomType, SeasonalAmount, StayRestriction,
};

use super::check::Check;
use super::input::PropertyRatePlanCreate;
use super::price_input::{self as input, ExtraCreate, Weekday};
use crate::hotel::limits::{AMOUNT_MAX, QUANTITY_MAX};

const EXTRAS_MAX: usize = 20;
const PROMOTIONS_MAX: usize = 100;
const ADVANCE_DAYS_MAX: u16 = 730;
/// A room type is checked without its hotel. Like a stored `amount`, these prices are rounded to a minor unit only.
const UNROUNDED: Currency = Currency::EUR;

impl Check {
    /// The rules of a rate plan, without its derivation: see [`Self::derivations`].
    pub(super) fn price_rules(&mut self, plan: &str, rules: &input::PriceRules) -> PriceRules {
        let mut adult_amounts = Vec::new();
        for (adults, amount) in rules.adult_amounts.iter().flatten() {
            match adults
                .parse::<u8>()
                .ok()
                .filter(|number| (1..=20).contains(number) && number.to_string() == *adults)
            {
                Some(number) => adult_amounts
                    .push((number, self.amount(&format!("{plan}/adult_amounts/{number}"), *amount))),
                None => self.that(&format!("{plan}/adult_amounts"), false, "numbers of adults from 1 to 20"),
            }
        }
        adult_amounts.sort_unstable();
        let mut younger = 0;
        let child_amounts = self.each(plan, "child_amounts", &rules.child_amounts, 6, |check, at, band| {
            check.that(&format!("{at}/below_age"), (1..=18).contains(&band.below_age), "1 to 18");
            let why = "the ages overlap: list the youngest children first, and each age once";
            check.that(&format!("{at}/below_age"), band.below_age > younger || band.below_age == 0, why);
            younger = band.below_age;
            ChildAmount {
                below_age: band.below_age,
                amount: check.amount(&format!("{at}/amount"), band.amount),
            }
        });
        let seasonal_amounts =
            self.each(plan, "seasonal_amounts", &rules.seasonal_amounts, 40, |check, at, one| {
                SeasonalAmount {
                    nights: check.days(at, one.valid_from, one.valid_until, one.weekdays.as_deref()),
                    amount: check.amount(&format!("{at}/amount"), one.amount),
                }
            });
        let mut lengths = Vec::new();
        let mut stay_discounts =
            self.each(plan, "stay_discounts", &rules.stay_discounts, 6, |check, at, one| {
                check.that(&format!("{at}/min_stay"), (2..=60).contains(&one.min_stay), "2 to 60 nights");
                check.that(
                    &format!("{at}/min_stay"),
                    !lengths.contains(&one.min_stay),
                    "this length has a discount above",
                );
                lengths.push(one.min_stay);
                (one.min_stay, check.percent(&format!("{at}/percent"), one.percent))
            });
        stay_discounts.sort_by_key(|(nights, _)| *nights);
        let restrictions = self.each(plan, "restrictions", &rules.restrictions, 20, Self::restriction);
        let (least, most) = (rules.min_advance_days.unwrap_or(0), rules.max_advance_days);
        self.that(&format!("{plan}/min_advance_days"), least <= ADVANCE_DAYS_MAX, "0 to 730");
        let is_window = most.is_none_or(|most| (least..=ADVANCE_DAYS_MAX).contains(&most));
        self.that(
            &format!("{plan}/max_advance_days"),
            is_window,
            "at most 730, and not less than the minimum",
        );
        let has_prices =
            !(adult_amounts.is_empty() && child_amounts.is_empty() && seasonal_amounts.is_empty());
        let why = "a derived rate plan has no adult, child or seasonal prices of its own";
        self.that(&format!("{plan}/derived_from"), rules.derived_from.is_none() || !has_prices, why);
        PriceRules {
            adult_amounts,
            child_amounts,
            seasonal_amounts,
            derived_from: None,
            stay_discounts,
            restrictions,
            advance_days_min: least,
            advance_days_max: most,
            excludes_promotions: rules.excludes_promotions.unwrap_or_default(),
        }
    }

    fn restriction(&mut self, at: &str, rule: &input::StayRestriction) -> StayRestriction {
        let input::StayRestriction { min_stay, max_stay, closed_to_arrival, closed_to_departure, .. } = *rule;
        self.that(
            &format!("{at}/min_stay"),
            min_stay.is_none_or(|nights| (1..=60).contains(&nights)),
            "1 to 60 nights",
        );
        let is_range = max_stay.is_none_or(|nights| (min_stay.unwrap_or(1)..=60).contains(&nights));
        self.that(&format!("{at}/max_stay"), is_range, "at most 60 nights, and not less than the minimum");
        let restricts = min_stay.or(max_stay).is_some() || closed_to_arrival || closed_to_departure;
        self.that(at, restricts, "a minimum or maximum stay, or closed to arrival or departure");
        let days = self.days(at, rule.valid_from, rule.valid_until, rule.weekdays.as_deref());
        StayRestriction { days, min_stay, max_stay, closed_to_arrival, closed_to_departure }
    }

    /// Links the derived rate plans of a room type to their bases, and gives them the `amount` that follows. `described` has its rate
    /// plans in the same order.
    pub(super) fn derivations(
        &mut self,
        pointer: &str,
        room_type: &mut RoomType,
        described: &[PropertyRatePlanCreate],
    ) {
        let at = |index: usize, member: &str| format!("{pointer}/rate_plans/{index}/derived_from{member}");
        for (index, plan) in described.iter().enumerate() {
            let Some(wanted) = &plan.rules.derived_from else { continue };
            let (name, plans) = (wanted.rate_plan.trim(), || room_type.rate_plans.iter());
            let base = plans()
                .find(|plan| plan.reference.as_deref() == Some(name))
                .or_else(|| plans().find(|plan| plan.name == name));
            self.that(
                &at(index, "/rate_plan"),
                base.is_some(),
                "the name or reference of a rate plan in this list",
            );
            let derivation = base
                .zip(self.price_change(&at(index, ""), wanted))
                .map(|(base, change)| Derivation { base: base.id, change });
            room_type.rate_plans[index].rules.derived_from = derivation;
        }
        let base_of = |plan: &&RatePlan| room_type.rate_plan(plan.rules.derived_from?.base);
        for (index, plan) in room_type.rate_plans.iter().enumerate() {
            let bases = || std::iter::successors(base_of(&plan), base_of).take(room_type.rate_plans.len());
            if bases().any(|base| base.id == plan.id) {
                self.that(
                    &at(index, "/rate_plan"),
                    false,
                    "a cycle: this rate plan would be derived from itself",
                );
            } else {
                self.that(
                    &at(index, "/rate_plan"),
                    bases().count() <= DERIVATIONS_MAX,
                    "at most 4 derivations in a chain",
                );
            }
        }
        let flat = RoomType { season: domain::Season::FLAT, ..room_type.clone() };
        let rates = Rates { room_type: &flat, currency: UNROUNDED, calendar: |_, _| None };
        for plan in room_type.rate_plans.iter_mut().filter(|plan| plan.rules.derived_from.is_some()) {
            plan.amount = rates.lowest(plan, None).max(0);
        }
    }

    /// Refuses rate plans on sale whose price would be negative for some number of adults, in some season.
    pub(super) fn no_negative_prices(&mut self, pointer: &str, room_type: &RoomType) {
        let parties: Vec<_> =
            (1..=room_type.sleeps).flat_map(|adults| distribute(adults.into(), &[], 1)).collect();
        let is_negative = |plan: &RatePlan, lowest: Option<(domain::RatePlanId, i64)>| {
            let calendar = |id, _| lowest.filter(|(of, _)| *of == id).map(|(_, amount)| amount);
            let rates = Rates { room_type, currency: UNROUNDED, calendar };
            parties.iter().any(|party| match lowest {
                None => rates.lowest(plan, Some(party)) < 0,
                Some(_) => rates
                    .price(plan, domain::Date(0), domain::RoomUse { party, nights: 0, promotion: None })
                    .is_none(),
            })
        };
        let lowest_seasonal = |plan: &RatePlan| {
            Some((plan.id, plan.rules.seasonal_amounts.iter().map(|one| one.amount).min()?))
        };
        let seasons: Vec<_> =
            room_type.rate_plans.iter().filter_map(lowest_seasonal).map(Some).chain([None]).collect();
        for (index, plan) in room_type.rate_plans.iter().enumerate().filter(|(_, plan)| plan.active) {
            let member = if plan.rules.derived_from.is_some() { "derived_from" } else { "seasonal_amounts" };
            let is_valid = !seasons.iter().any(|lowest| is_negative(plan, *lowest));
            let why = "the price would be negative in some season, or for some number of adults";
            self.that(&format!("{pointer}/rate_plans/{index}/{member}"), is_valid, why);
        }
    }

    fn price_change(&mut self, at: &str, derivation: &input::Derivation) -> Option<PriceChange> {
        let mut signed = |member: &str, amount: i64| {
            amount.signum() * self.amount(&format!("{at}/{member}"), amount.saturating_abs())
        };
        Some(match (derivation.percent, derivation.amount, derivation.amount_per_person) {
            (None, Some(amount), None) => PriceChange::PerRoom(signed("amount", amount)),
            (None, None, Some(amount)) => PriceChange::PerPerson(signed("amount_per_person", amount)),
            (Some(percent), None, None) => {
                let size = Percent::from_f64(percent.abs());
                self.that(
                    &format!("{at}/percent"),
                    size.is_some(),
                    "-100 to 100, with at most four decimals",
                );
                if percent < 0.0 { PriceChange::PercentOff(size?) } else { PriceChange::PercentMore(size?) }
            }
            _ => {
                self.that(at, false, "exactly one of a percentage, an amount and an amount per person");
                return None;
            }
        })
    }

    pub(super) fn extras(&mut self, hotel: HotelId, extras: &Option<Vec<ExtraCreate>>) -> Vec<Extra> {
        self.unique_names("/extras", extras.iter().flatten().map(|extra| extra.name.as_str()));
        self.each("", "extras", extras, EXTRAS_MAX, |check, at, extra| {
            check.text(&format!("{at}/name"), &extra.name, 1, 80);
            let is_limit = extra.max_quantity.is_none_or(|most| (1..=QUANTITY_MAX).contains(&most));
            check.that(&format!("{at}/max_quantity"), is_limit, "1 to 1000");
            let tax = extra.tax.as_ref().map(|tax| {
                check.text(&format!("{at}/tax/name"), &tax.name, 1, 60);
                let rate = check.percent(&format!("{at}/tax/percent"), tax.percent);
                ExtraTax { name: tax.name.trim().to_owned(), rate, included: tax.included }
            });
            let (name, amount) = (extra.name.trim(), check.amount(&format!("{at}/amount"), extra.amount));
            Extra {
                id: ExtraId::of_name(hotel, name),
                name: name.to_owned(),
                amount,
                per: extra.per.into(),
                quantity_max: extra.max_quantity,
                tax,
            }
        })
    }

    pub(super) fn promotions(&mut self, promotions: &Option<Vec<input::Promotion>>) -> Vec<Promotion> {
        let mut codes = Vec::new();
        self.each("", "promotions", promotions, PROMOTIONS_MAX, |check, at, promotion| {
            let code = promotion.code.trim().to_uppercase();
            let is_code = (3..=30).contains(&code.chars().count())
                && code.chars().all(|letter| letter.is_alphanumeric() || "-_".contains(letter));
            check.that(&format!("{at}/code"), is_code, "3 to 30 letters, digits, - and _");
            check.that(&format!("{at}/code"), !codes.contains(&code), "this code is used above");
            codes.push(code.clone());
            let has_one = promotion.percent.is_some() != promotion.amount.is_some();
            check.that(at, has_one, "either a percentage or an amount");
            let change = match promotion.amount {
                Some(amount) => PriceChange::PerRoom(-check.amount(&format!("{at}/amount"), amount)),
                None => PriceChange::PercentOff(
                    check.percent(&format!("{at}/percent"), promotion.percent.unwrap_or_default()),
                ),
            };
            let min_stay = promotion.min_stay;
            check.that(
                &format!("{at}/min_stay"),
                min_stay.is_none_or(|nights| (1..=60).contains(&nights)),
                "1 to 60 nights",
            );
            let uses_max = promotion.max_uses;
            let is_valid = uses_max.is_none_or(|uses| (1..=1_000_000).contains(&uses));
            check.that(&format!("{at}/max_uses"), is_valid, "1 to 1000000");
            let nights =
                check.days(at, promotion.valid_from, promotion.valid_until, promotion.weekdays.as_deref());
            Promotion {
                code,
                change,
                nights,
                min_stay,
                book_until: promotion.book_until.map(api_types::contract_date),
                uses_max,
            }
        })
    }

    /// Checks the length of the list `member` of `parent`, and converts its items. `convert` gets the pointer of each.
    fn each<T, U>(
        &mut self,
        parent: &str,
        member: &str,
        items: &Option<Vec<T>>,
        most: usize,
        mut convert: impl FnMut(&mut Self, &str, &T) -> U,
    ) -> Vec<U> {
        let items = items.as_deref().unwrap_or_default();
        self.that(&format!("{parent}/{member}"), items.len() <= most, &format!("at most {most}"));
        items
            .iter()
            .enumerate()
            .map(|(index, item)| convert(self, &format!("{parent}/{member}/{index}"), item))
            .collect()
    }

    fn days(
        &mut self,
        at: &str,
        first: Option<edge::Date>,
        last: Option<edge::Date>,
        weekdays: Option<&[Weekday]>,
    ) -> Days {
        let (first, last) = (first.map(api_types::contract_date), last.map(api_types::contract_date));
        self.that(&format!("{at}/valid_until"), last.is_none() || first <= last, "not before the first date");
        let weekdays = weekdays
            .map_or(Days::ALL.weekdays, |days| days.iter().fold(0, |bits, day| bits | 1 << *day as u8));
        self.that(&format!("{at}/weekdays"), weekdays != 0, "at least one day");
        Days { first, last, weekdays }
    }

    /// An amount in minor units; 0 if it is invalid.
    pub(super) fn amount(&mut self, pointer: &str, amount: i64) -> i64 {
        let is_valid = (0..=AMOUNT_MAX).contains(&amount);
        self.that(pointer, is_valid, "0 to 1000000000000 minor units");
        if is_valid { amount } else { 0 }
    }

    fn percent(&mut self, pointer: &str, percent: f64) -> Percent {
        let rate = Percent::from_f64(percent);
        self.that(pointer, rate.is_some(), "0 to 100, with at most four decimals");
        rate.unwrap_or_default()
    }
}
