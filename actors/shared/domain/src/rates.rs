//! The price of one room for one night. Search, offers, changes and calendars all get it here.
//!
//! 1. The standard price is the calendar's, else the rate plan's seasonal amount, else its `amount` times the season factors. A
//!    derived rate plan changes the price of its base.
//! 2. The party changes it: other numbers of adults have their own amount, and children add theirs. Where the calendar or a
//!    seasonal amount sets the standard price, the party makes the same difference as without it.
//! 3. The discount for the length of the stay comes off, and then that of a promotion code.
//!
//! Each step is rounded half up to an amount that can be charged.

use crate::party::{INFANT_BELOW_AGE, RoomParty};
use crate::pricing::{round, seasonal};
use crate::{Currency, Date, PriceChange, PriceRules, Promotion, RatePlan, RatePlanId, RoomType};

/// The longest chain of derived rate plans.
pub const DERIVATIONS_MAX: usize = 4;

/// The prices of a room type. `calendar` returns the price that is set for a rate plan and a night, in minor units.
#[derive(Debug, Clone, Copy)]
pub struct Rates<'a, C> {
    pub room_type: &'a RoomType,
    pub currency: Currency,
    pub calendar: C,
}

/// The facts of a stay on which the price of a room depends.
#[derive(Debug, Clone, Copy)]
pub struct RoomUse<'a> {
    pub party: &'a RoomParty,
    /// The length of the stay; 0 for the price without its discount.
    pub nights: u32,
    /// One that [applies to the stay](Promotion::applies_to).
    pub promotion: Option<&'a Promotion>,
}

/// A price without a party and with it, in minor units.
#[derive(Clone, Copy)]
struct Prices {
    standard: i64,
    of_party: i64,
}

impl<C: Fn(RatePlanId, Date) -> Option<i64>> Rates<'_, C> {
    /// The price that calendars show, in minor units: without a party and without discounts.
    pub fn standard(&self, plan: &RatePlan, night: Date) -> i64 {
        self.prices(plan, Some(night), None, DERIVATIONS_MAX).standard.max(0)
    }

    /// The price that guests are charged, in minor units. `None` if the rules make it negative: then the night is not sold.
    pub fn price(&self, plan: &RatePlan, night: Date, room: RoomUse<'_>) -> Option<i64> {
        let mut price = self.prices(plan, Some(night), Some(room.party), DERIVATIONS_MAX).of_party;
        if price < 0 {
            return None;
        }
        let earned = plan.rules.stay_discounts.iter().rfind(|(least, _)| room.nights >= u32::from(*least));
        let for_length = earned.map(|(_, percent)| PriceChange::PercentOff(*percent));
        let promotion =
            room.promotion.filter(|one| !plan.rules.excludes_promotions && one.nights.contains(night));
        for change in for_length.into_iter().chain(promotion.map(|one| one.change)) {
            price = change.apply(price, room.party.persons(), self.currency).max(0);
        }
        Some(price)
    }

    /// The price on the cheapest weekday of the cheapest month, without the prices of certain dates and without discounts.
    pub fn lowest(&self, plan: &RatePlan, party: Option<&RoomParty>) -> i64 {
        self.prices(plan, None, party, DERIVATIONS_MAX).of_party
    }

    fn prices(
        &self,
        plan: &RatePlan,
        night: Option<Date>,
        party: Option<&RoomParty>,
        depth: usize,
    ) -> Prices {
        let currency = self.currency;
        let season = &self.room_type.season;
        let prices = if let Some((base, change)) = self.base_of(plan).filter(|_| depth > 0) {
            let base = self.prices(base, night, party, depth - 1);
            let usual = self.room_type.usual_persons();
            Prices {
                standard: change.apply(base.standard, usual, currency),
                of_party: change.apply(base.of_party, party.map_or(usual, RoomParty::persons), currency),
            }
        } else {
            let factor = night.map_or_else(|| season.lowest_factor(), |night| season.factor(night));
            let (room, children) = party.map_or((plan.amount, 0), |party| amounts(plan, party));
            Prices {
                standard: seasonal(plan.amount, factor, currency),
                of_party: seasonal(room, factor, currency).saturating_add(round(children, 1, currency)),
            }
        };
        let set = night.and_then(|night| {
            let seasonal = || plan.rules.seasonal_amounts.iter().rfind(|one| one.nights.contains(night));
            (self.calendar)(plan.id, night).or_else(|| seasonal().map(|one| one.amount))
        });
        set.map_or(prices, |set| {
            let standard = round(set.into(), 1, currency);
            Prices {
                standard,
                of_party: standard.saturating_add(prices.of_party.saturating_sub(prices.standard)),
            }
        })
    }
}

impl<C> Rates<'_, C> {
    /// A price that no [`Self::price`] of a month is below, for any party and length of stay, without a promotion. `month` counts
    /// from 0, and `lowest_set` returns the lowest price of a rate plan in that month of the calendar.
    pub fn floor(
        &self,
        plan: &RatePlan,
        month: usize,
        lowest_set: &impl Fn(RatePlanId) -> Option<i64>,
    ) -> i64 {
        let (standard, difference) = self.floors(plan, month, lowest_set, DERIVATIONS_MAX);
        let price = standard.saturating_add(difference).max(0);
        let discounted =
            |(_, percent): &(u8, _)| PriceChange::PercentOff(*percent).apply(price, 0, self.currency);
        plan.rules.stay_discounts.iter().map(discounted).min().unwrap_or(price)
    }

    /// Lower bounds of the standard price, and of the difference that a party makes to it.
    fn floors(
        &self,
        plan: &RatePlan,
        month: usize,
        lowest_set: &impl Fn(RatePlanId) -> Option<i64>,
        depth: usize,
    ) -> (i64, i64) {
        let currency = self.currency;
        let room_type = self.room_type;
        // Both prices of a difference are rounded.
        let rounding = 2 * currency.rounding_increment();
        let (standard, difference) = if let Some((base, change)) = self.base_of(plan).filter(|_| depth > 0) {
            let (standard, difference) = self.floors(base, month, lowest_set, depth - 1);
            let usual = room_type.usual_persons();
            let changed = |persons| {
                change.apply(difference, persons, currency).saturating_sub(change.apply(0, usual, currency))
            };
            let most = u32::from(room_type.sleeps);
            (change.apply(standard, usual, currency), changed(0).min(changed(most)))
        } else {
            let factors = room_type
                .season
                .weekdays
                .map(|day| u64::from(day) * u64::from(room_type.season.months[month]));
            let least =
                plan.rules.adult_amounts.iter().map(|(_, amount)| *amount).fold(plan.amount, i64::min);
            let lowest =
                |amount| factors.iter().map(|factor| seasonal(amount, *factor, currency)).min().unwrap_or(0);
            (lowest(plan.amount), lowest(least.saturating_sub(plan.amount)))
        };
        let set = plan.rules.seasonal_amounts.iter().map(|one| one.amount).chain(lowest_set(plan.id));
        (set.fold(standard, i64::min), difference.saturating_sub(rounding))
    }

    fn base_of(&self, plan: &RatePlan) -> Option<(&RatePlan, PriceChange)> {
        let derivation = plan.rules.derived_from?;
        Some((self.room_type.rate_plan(derivation.base)?, derivation.change))
    }
}

/// The amount of the room for the party's adults, and the sum of its children's amounts.
fn amounts(plan: &RatePlan, party: &RoomParty) -> (i64, i128) {
    let PriceRules { adult_amounts, child_amounts, .. } = &plan.rules;
    let mut adults = party.adults;
    let mut children = 0;
    // In a room without an adult, the oldest child pays for the room.
    for age in party.children.iter().rev() {
        match child_amounts.iter().find(|band| *age < band.below_age) {
            _ if adults == 0 => adults = 1,
            Some(band) => children += i128::from(band.amount),
            None if *age < INFANT_BELOW_AGE => {}
            None => adults += 1,
        }
    }
    let room = match adult_amounts.iter().rfind(|(number, _)| u32::from(*number) <= adults) {
        Some((number, amount)) if u32::from(*number) == adults => *amount,
        // One more adult never makes the room cheaper.
        Some((_, fewer)) => plan.amount.max(*fewer),
        None => plan.amount,
    };
    (room, children)
}
