//! Stores the meal plans of rate plans. An existing hotel gets a new version, as with any other change.

use contracts::HotelTask;
use contracts::reservations::{InvalidField, MEAL_PLAN_HOTELS_MAX, MealPlans, Refusal, SetMealPlans};
use domain::HotelId;
use group::Turn;

use super::{hotel, publish_terms};
use crate::limits::RATE_PLANS_OF_HOTEL_MAX;
use crate::meal_plans::PlanMeals;
use crate::state::{HOTELS, MEAL_PLANS};
use crate::{Reservations, access, clock};

pub(super) fn set_meal_plans(
    turn: &mut Turn<'_, Reservations>,
    request: SetMealPlans,
) -> Result<(), Refusal> {
    if request.hotels.len() > MEAL_PLAN_HOTELS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyHotels { max: MEAL_PLAN_HOTELS_MAX as u32 }));
    }
    for (id, plans) in &request.hotels {
        access::require(turn.caller(), *id, HotelTask::Hotel)?;
        if plans.len() > RATE_PLANS_OF_HOTEL_MAX {
            let max = RATE_PLANS_OF_HOTEL_MAX as u32;
            return Err(Refusal::Invalid(InvalidField::TooManyRatePlans { max }));
        }
    }
    // No writes above this line, no refusals below it.
    for (id, plans) in request.hotels {
        set(turn, id, plans);
    }
    Ok(())
}

fn set(turn: &mut Turn<'_, Reservations>, id: HotelId, plans: MealPlans) {
    let stored = turn.get(&HOTELS, &id);
    let before = turn.get(&MEAL_PLANS, &id).unwrap_or_default();
    let now = clock::now(turn, id);
    let mut row = before.clone();
    for (plan, meals) in plans {
        match row.iter_mut().find(|of| of.plan == plan) {
            Some(of) if of.meals == meals => {}
            Some(of) => of.change(Some(of.meals), meals, now),
            None => {
                let mut of = PlanMeals::new(plan, meals);
                if stored.is_some() {
                    of.change(None, meals, now);
                }
                row.push(of);
            }
        }
    }
    if row == before {
        return;
    }
    // Stays keep the meals of rate plans that are not kept with the hotel any more, as long as there is room.
    let excess = row.len().saturating_sub(RATE_PLANS_OF_HOTEL_MAX);
    row.drain(..excess);
    turn.put(&MEAL_PLANS, &id, &row);
    publish_terms::publish_terms(turn, id);
    if let Some(stored) = stored {
        hotel::write(turn, stored.hotel, stored.version + 1);
    }
}
