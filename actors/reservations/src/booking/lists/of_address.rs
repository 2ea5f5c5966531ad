//! The reservations of a mailbox. Its owner has their links already, or can have them mailed again.

use contracts::reservations::{
    GetReservationByAddress, ListReservationsByAddress, Position, Refusal, Reservation, ReservationPage,
};
use domain::ReservationId;
use group::View;

use super::pages::filtered_page;
use crate::booking::indexes::{BY_ADDRESS, mailed_address};
use crate::booking::visible::find_in_view;

#[group::handler]
fn list_by_address(view: &View<'_>, request: &ListReservationsByAddress) -> ReservationPage {
    let key = request.address.key();
    let after = request.after.map_or((key, 0, ReservationId(0)), |at| (key, at.rank, at.reservation));
    let rows = view.scan_after(&BY_ADDRESS, &(key,), &after, false);
    let positions = rows.map(|((_, rank, reservation), ())| Position { rank, reservation });
    let limit = request.limit.clamp(1, 100) as usize;
    filtered_page(view, positions, limit, |_, reservation| {
        mailed_address(reservation) == Some(request.address)
    })
}

#[group::handler]
fn get_by_address(view: &View<'_>, request: &GetReservationByAddress) -> Result<Reservation, Refusal> {
    find_in_view(view, request.reservation)
        .filter(|reservation| mailed_address(reservation) == Some(request.address))
        .ok_or(Refusal::NoSuchReservation)
}
