//! Meal plans in requests and responses.

use poem_openapi::Enum;
use serde::Serialize;

/// The meals that a rate plan includes: none, breakfast, breakfast and dinner, all three, or also snacks and drinks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, Serialize)]
#[oai(rename_all = "snake_case", remote = "domain::MealPlan")]
#[serde(rename_all = "snake_case")]
pub enum MealPlan {
    RoomOnly,
    Breakfast,
    HalfBoard,
    FullBoard,
    AllInclusive,
}
