//! Meal plans in requests and responses.

use poem_openapi::Enum;
use serde::Serialize;

/// The meals that a rate plan includes: none, breakfast, breakfast and dinner, all three, or also snacks and drinks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, Serialize)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum MealPlan {
    RoomOnly,
    Breakfast,
    HalfBoard,
    FullBoard,
    AllInclusive,
}

impl From<domain::MealPlan> for MealPlan {
    fn from(plan: domain::MealPlan) -> Self {
        match plan {
            domain::MealPlan::RoomOnly => Self::RoomOnly,
            domain::MealPlan::Breakfast => Self::Breakfast,
            domain::MealPlan::HalfBoard => Self::HalfBoard,
            domain::MealPlan::FullBoard => Self::FullBoard,
            domain::MealPlan::AllInclusive => Self::AllInclusive,
        }
    }
}
