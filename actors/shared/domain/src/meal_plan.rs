//! The meals that a rate plan includes.

use input::Input;
use serde::{Deserialize, Serialize};

/// The meals that a rate plan includes: none, breakfast, breakfast and dinner, all three, or also snacks and drinks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, Input)]
pub enum MealPlan {
    /// RO: no meals.
    RoomOnly,
    /// BB: bed and breakfast.
    Breakfast,
    /// HB: breakfast and dinner.
    HalfBoard,
    /// FB: breakfast, lunch and dinner.
    FullBoard,
    /// AI: all meals, snacks and drinks.
    AllInclusive,
}

/// The text is not the name of a meal plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("room_only, breakfast, half_board, full_board or all_inclusive")]
pub struct MealPlanError;

impl std::str::FromStr for MealPlan {
    type Err = MealPlanError;

    fn from_str(name: &str) -> Result<Self, MealPlanError> {
        Self::ALL.into_iter().find(|plan| plan.as_str() == name).ok_or(MealPlanError)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn meal_plans_are_parsed_by_their_names() {
        for plan in MealPlan::ALL {
            assert_eq!(plan.as_str().parse(), Ok(plan));
            assert!(MealPlanError.to_string().contains(plan.as_str()));
        }
        assert_eq!("BB".parse::<MealPlan>(), Err(MealPlanError));
    }
}
