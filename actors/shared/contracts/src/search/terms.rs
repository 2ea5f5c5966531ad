//! Hotel data that `search` needs in addition to profiles: the time from which deadlines are counted, and meal plans.

use domain::{HotelId, MealPlan, RatePlanId, TimeOfDay};
use protocol::{Access, ReadConsistency, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::filtered::SINCE;

/// Stores when check-in begins at a hotel, and its meal plans. Ignored if later ones are stored. It can be stored before the hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["reservations"]), since = SINCE)]
pub struct UpdateTerms {
    pub hotel: HotelId,
    /// Cancellation deadlines are counted back from this time of the check-in date.
    pub check_in: TimeOfDay,
    /// A rate plan is missing if the hotel does not state its meals.
    pub meal_plans: Vec<(RatePlanId, MealPlan)>,
    /// The time of the change, by the clock of `reservations`.
    pub at: Timestamp,
}

/// Reads the meal plans of found offers. Meal plans that the hotel does not state are omitted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<(RatePlanId, MealPlan)>,
    route = Route::SINGLE,
    access = Access::ANYONE,
    consistency = ReadConsistency::BoundedStaleness,
    since = SINCE,
)]
pub struct GetOfferedMeals {
    pub offers: Vec<(HotelId, RatePlanId)>,
}
