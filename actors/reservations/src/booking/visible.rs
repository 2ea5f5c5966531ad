//! A reservation as a query reads it.

use contracts::reservations::{Refusal, Reservation};
use contracts::scope;
use domain::ReservationId;
use group::View;
use protocol::Principal;

use crate::frame::access;
use crate::records::RESERVATIONS;

pub(super) fn find_in_view(view: &View<'_>, id: ReservationId) -> Option<Reservation> {
    view.get(&RESERVATIONS, &id)
}

/// The reservation, if the caller may see it.
pub(crate) fn visible(
    view: &View<'_>,
    caller: &Principal,
    id: ReservationId,
) -> Result<Reservation, Refusal> {
    find_in_view(view, id)
        .filter(|reservation| access::may_reach(caller, reservation, scope::RESERVATIONS_READ))
        .ok_or(Refusal::NoSuchReservation)
}
