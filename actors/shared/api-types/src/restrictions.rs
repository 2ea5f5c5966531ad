//! The calendar's restrictions of one rate plan.

use domain::{DayRestrictions, RatePlanId};
use poem_openapi::Object;

use crate::Id;

/// The restrictions that the calendar has for one rate plan on a day, in addition to those of the room type.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct RatePlanRestriction {
    /// The rate plan.
    pub rate_plan_id: Id<RatePlanId>,
    /// Whether the night is closed for sale.
    pub closed: bool,
    /// The minimum stay of guests who arrive on this day, in nights.
    pub min_stay: u32,
    /// The maximum stay of guests who arrive on this day, in nights.
    pub max_stay: Option<u32>,
    /// Whether the day is closed to arrival.
    pub closed_to_arrival: bool,
    /// Whether the day is closed to departure.
    pub closed_to_departure: bool,
}

impl From<&(RatePlanId, DayRestrictions)> for RatePlanRestriction {
    fn from((plan, own): &(RatePlanId, DayRestrictions)) -> Self {
        Self {
            rate_plan_id: Id(*plan),
            closed: own.closed,
            min_stay: own.min_stay.max(1).into(),
            max_stay: own.max_stay.map(u32::from),
            closed_to_arrival: own.closed_to_arrival,
            closed_to_departure: own.closed_to_departure,
        }
    }
}
