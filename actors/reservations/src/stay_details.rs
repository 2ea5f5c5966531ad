//! The details of a stay that a response includes in addition to the reservation.

use contracts::reservations::{GuestDetails, Reservation, StayDetails};
use group::View;

use crate::state::DETAILS;
use crate::{meal_plans, party};

pub(crate) fn of(view: &View<'_>, reservation: &Reservation) -> StayDetails {
    StayDetails {
        guest: view.get(&DETAILS, &reservation.id).map(GuestDetails::from).unwrap_or_default(),
        party: party::of(view, reservation.id),
        meal_plan: meal_plans::of_quote(view, &reservation.quote),
    }
}
