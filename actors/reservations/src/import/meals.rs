//! The meals that a description of room types states.

use contracts::reservations::MealPlans;
use domain::{HotelProfile, MealPlan, RoomTypeProfile};

use super::input::PropertyRoomTypeCreate;
use crate::identity;

/// The meals that a description states, until the stored ids of its rate plans are known.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct StatedMeals {
    /// As validated, with ids that the state may replace.
    room_types: Vec<RoomTypeProfile>,
    /// For each rate plan of each room type.
    meals: Vec<Option<MealPlan>>,
}

impl StatedMeals {
    /// `validated` are the same room types as `described`.
    pub(crate) fn of(described: &[PropertyRoomTypeCreate], validated: &[RoomTypeProfile]) -> Self {
        let plans = described.iter().flat_map(|room_type| &room_type.rate_plans);
        let meals: Vec<_> = plans.map(|plan| plan.meal_plan.map(MealPlan::from)).collect();
        if meals.iter().all(Option::is_none) {
            return Self::default();
        }
        Self { room_types: validated.to_vec(), meals }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.meals.is_empty()
    }

    /// The meals by the ids of the hotel in which the description is stored.
    pub(crate) fn in_hotel(mut self, stored: &HotelProfile) -> MealPlans {
        identity::adopt_room_types(stored.id, &mut self.room_types, &stored.room_types);
        let plans = self.room_types.iter().flat_map(|room_type| &room_type.rate_plans);
        plans.zip(self.meals).filter_map(|(plan, meals)| Some((plan.id, meals?))).collect()
    }
}
