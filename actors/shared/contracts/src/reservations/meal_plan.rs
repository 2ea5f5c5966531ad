//! The meal plans of rate plans and reservations.

use domain::{HotelId, MealPlan, RatePlanId, ReservationId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use crate::scope;

/// The version of the service that introduced these messages.
const SINCE: u32 = 4;

/// The most hotels in one [`SetMealPlans`] or [`ListMealPlans`].
pub const MEAL_PLAN_HOTELS_MAX: usize = 200;

/// The meal plans of a hotel's rate plans. A rate plan is missing if the hotel does not state its meals.
pub type MealPlans = Vec<(RatePlanId, MealPlan)>;

/// Stores the meal plans of rate plans. All hotels of one command belong to one shard. It can be stored before the hotel. What a
/// command does not name is unchanged, and so are reservations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = self.hotels.first().map_or(Route::SINGLE, |(hotel, _)| Route::Slot(hotel.slot())),
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
    since = SINCE,
)]
pub struct SetMealPlans {
    /// At most [`MEAL_PLAN_HOTELS_MAX`].
    pub hotels: Vec<(HotelId, MealPlans)>,
}

/// Reads the meal plans of a hotel's rate plans.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = MealPlans, route = Route::Slot(self.hotel.slot()), access = Access::ANYONE, since = SINCE)]
pub struct GetMealPlans {
    pub hotel: HotelId,
}

/// Reads the meal plans of several hotels, all together: ids of rate plans are unique. Sent to every shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = MealPlans, route = Route::AllShards, access = Access::ANYONE, since = SINCE)]
pub struct ListMealPlans {
    /// At most [`MEAL_PLAN_HOTELS_MAX`].
    pub hotels: Vec<HotelId>,
}

/// Reads the meal plan with which a stay was sold, for callers who may see the reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Option<MealPlan>,
    route = Route::Slot(self.reservation.slot()),
    access = Access::scopes(&[scope::RESERVATIONS_READ, scope::HOTEL_MANAGE]).or_services(&["ui", "reservations"]),
    since = SINCE,
)]
pub struct GetMealPlan {
    pub reservation: ReservationId,
}
