//! The meal plans of rate plans, stored separately from the hotel profile. The row keeps a history of changes, so that a stay has
//! the meals with which it was quoted, without needing a row of its own.

use contracts::reservations::{ListMealPlans, MEAL_PLAN_HOTELS_MAX, MealPlans, OFFER_SECS, Quote};
use domain::{HotelId, MealPlan, RatePlanId};
use group::View;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::state::MEAL_PLANS;

/// The most changes of a rate plan that are kept. Stays that were quoted before them have the meals of the oldest one.
const CHANGES_KEPT: usize = 50;

/// The meals of a rate plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PlanMeals {
    pub plan: RatePlanId,
    /// For new offers.
    pub meals: MealPlan,
    /// Earlier meal plans, and until when by the hotel's time; the oldest first. `None`: the hotel had not stated it.
    earlier: Vec<(Timestamp, Option<MealPlan>)>,
}

impl PlanMeals {
    /// A rate plan that was not offered before.
    pub fn new(plan: RatePlanId, meals: MealPlan) -> Self {
        Self { plan, meals, earlier: Vec::new() }
    }

    /// Changes the meal plan from `now` on. `None` as the former value: it was offered without stated meals.
    pub fn change(&mut self, former: Option<MealPlan>, meals: MealPlan, now: Timestamp) {
        // Later times are from a clock that was ahead.
        self.earlier.retain(|(until, _)| *until < now);
        self.earlier.push((now, former));
        let excess = self.earlier.len().saturating_sub(CHANGES_KEPT);
        self.earlier.drain(..excess);
        self.meals = meals;
    }

    fn quoted_at(&self, at: Timestamp) -> Option<MealPlan> {
        let earlier = self.earlier.iter().find(|(until, _)| at < *until);
        earlier.map_or(Some(self.meals), |(_, meals)| *meals)
    }
}

/// The meals with which a stay was quoted.
pub(crate) fn of_quote(view: &View<'_>, quote: &Quote) -> Option<MealPlan> {
    quoted(&view.get(&MEAL_PLANS, &quote.hotel)?, quote)
}

/// As [`of_quote`], from the hotel's row.
pub(crate) fn quoted(row: &[PlanMeals], quote: &Quote) -> Option<MealPlan> {
    row.iter().find(|of| of.plan == quote.rate_plan)?.quoted_at(quote.expires_at.plus_secs(-OFFER_SECS))
}

/// The meal plans of a hotel for new offers.
pub(crate) fn of_hotel(view: &View<'_>, hotel: HotelId) -> MealPlans {
    view.get(&MEAL_PLANS, &hotel).iter().flatten().map(|of| (of.plan, of.meals)).collect()
}

pub(crate) fn list(view: &View<'_>, request: &ListMealPlans) -> MealPlans {
    request.hotels.iter().take(MEAL_PLAN_HOTELS_MAX).flat_map(|hotel| of_hotel(view, *hotel)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stay_has_the_meals_with_which_it_was_quoted() {
        let (breakfast, half_board) = (MealPlan::Breakfast, MealPlan::HalfBoard);
        let mut of = PlanMeals::new(RatePlanId(1), breakfast);
        assert_eq!(of.quoted_at(Timestamp(0)), Some(breakfast));
        of.change(None, breakfast, Timestamp(10));
        of.change(Some(breakfast), half_board, Timestamp(20));
        let found = [9, 10, 19, 20, 99].map(|at| of.quoted_at(Timestamp(at)));
        assert_eq!(found, [None, Some(breakfast), Some(breakfast), Some(half_board), Some(half_board)]);
        // The hotel's test clock was deleted.
        of.change(Some(half_board), breakfast, Timestamp(15));
        assert_eq!(of.quoted_at(Timestamp(15)), Some(breakfast));
        for at in 100..200 {
            of.change(Some(breakfast), breakfast, Timestamp(at));
        }
        assert_eq!(of.earlier.len(), CHANGES_KEPT);
    }
}
