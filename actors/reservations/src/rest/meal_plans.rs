//! The meals of rate plans, as members of properties, offers and reservations. They are stored separately from all of these.

use contracts::reservations::{
    GetManagedHotel, GetMealPlans, ListMealPlans, ManagedHotel, MealPlans, SetMealPlans,
};
use domain::{HotelId, RatePlanId};
use edge::ApiError;
use group::{Call, Client, Failure, Why};

use super::{Shared, problem};

impl Shared {
    /// The meal plans of a hotel.
    pub(super) async fn meal_plans(&self, call: &Call, hotel: HotelId) -> Result<MealPlans, ApiError> {
        of_hotel(&self.client, call, hotel).await
    }

    /// The meal plans of hotels of all shards.
    pub(super) async fn meal_plans_of(
        &self,
        call: &Call,
        hotels: Vec<HotelId>,
    ) -> Result<MealPlans, ApiError> {
        match self.client.call_every_shard(call, ListMealPlans { hotels }).await {
            // The upgrade that introduces them: no hotel has any.
            Err(Failure::Unavailable(unavailable)) if unavailable.why == Why::Upgrading => Ok(Vec::new()),
            found => Ok(found.map_err(|failure| edge::api_error(failure, problem))?.concat()),
        }
    }

    /// Stores the meals of a hotel's rate plans. Returns the hotel's new version, or nothing if all are stored already.
    pub(super) async fn state_meals(
        &self,
        call: &Call,
        hotel: HotelId,
        meals: MealPlans,
    ) -> Result<Option<ManagedHotel>, ApiError> {
        if meals.is_empty() {
            return Ok(None);
        }
        let before = self.meal_plans(call, hotel).await?;
        if meals.iter().all(|stated| before.contains(stated)) {
            return Ok(None);
        }
        self.call(call, SetMealPlans { hotels: vec![(hotel, meals)] }).await?;
        self.call(call, GetManagedHotel { hotel }).await.map(Some)
    }
}

/// The meal plans of a hotel. During the upgrade that introduces them, no hotel has any.
pub(super) async fn of_hotel(client: &Client, call: &Call, hotel: HotelId) -> Result<MealPlans, ApiError> {
    let found = guest_texts::unless_unavailable(client.call(call, GetMealPlans { hotel }).await);
    found.map_err(|unavailable| ApiError::unavailable(unavailable.retry_after_secs))
}

/// The meals of a rate plan in a response.
pub(super) fn of_plan(meals: &MealPlans, plan: RatePlanId) -> Option<api_types::MealPlan> {
    meals.iter().find(|(known, _)| *known == plan).map(|(_, meals)| (*meals).into())
}
