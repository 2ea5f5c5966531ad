//! A reservation as a query reads it.

use contracts::reservations::{Refusal, Reservation};
use contracts::scope;
use domain::ReservationId;
use group::View;
use protocol::Principal;

use crate::frame::access;
use crate::records::RESERVATIONS;

pub(super) fn reservation(view: &View<'_>, id: ReservationId) -> Option<Reservation> {
    view.get(&RESERVATIONS, &id)
}

/// The reservation, if the caller may see it.
pub(crate) fn visible(
    view: &View<'_>,
    caller: &Principal,
    id: ReservationId,
) -> Result<Reservation, Refusal> {
    reservation(view, id)
        .filter(|found| access::may_reach(caller, found, scope::RESERVATIONS_READ))
        .ok_or(Refusal::NoSuchReservation)
}
