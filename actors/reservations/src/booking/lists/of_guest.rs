//! A guest record and its reservations.

use contracts::reservations::{
    GetGuest, GuestRecord, ListGuestReservations, Refusal, Reservation, ReservationPage, Status,
};
use domain::{Date, GuestId, ReservationId};
use group::View;

use super::pages::{check_in_of, position_by_check_in};
use crate::booking::is_active;
use crate::booking::visible::find_in_view;
use crate::guests::trees::{GUEST_RESERVATIONS, GUESTS, MERGED_GUESTS};
use crate::records::reservation_page;

/// How many of a guest's upcoming reservations a search shows.
const COMING_MAX: usize = 3;

#[group::handler]
fn get_guest(view: &View<'_>, GetGuest { hotel, guest: id }: GetGuest) -> Result<GuestRecord, Refusal> {
    let id = view.get(&MERGED_GUESTS, &(hotel, id)).unwrap_or(id);
    view.get(&GUESTS, &(hotel, id)).ok_or(Refusal::NoSuchGuest)
}

#[group::handler]
fn list(view: &View<'_>, request: &ListGuestReservations) -> Result<ReservationPage, Refusal> {
    let guest = get_guest(view, GetGuest { hotel: request.hotel, guest: request.guest })?.id;
    let end = (guest, Date(i32::MAX), ReservationId(u128::MAX));
    let after = request.after.map_or(end, |at| (guest, check_in_of(at), at.reservation));
    let limit = request.limit.clamp(1, 100) as usize;
    let rows = view.scan_after(&GUEST_RESERVATIONS, &(guest,), &after, true);
    Ok(reservation_page(view, rows.map(|((_, day, id), ())| position_by_check_in(day, id)), limit))
}

/// A guest's next few reservations that are in house or expected.
pub(super) fn current(view: &View<'_>, guest: GuestId, today: Date) -> Vec<Reservation> {
    let start = (guest, today, ReservationId(0));
    let read = |is_past: bool, count: usize| {
        let rows = view.scan_after(&GUEST_RESERVATIONS, &(guest,), &start, is_past).take(count);
        rows.filter_map(|((.., id), ())| find_in_view(view, id)).collect::<Vec<_>>()
    };
    // Guests can stay past their check-out date.
    let overstayed = read(true, 1).into_iter().filter(|past| past.status() == Status::CheckedIn);
    overstayed.chain(read(false, COMING_MAX).into_iter().filter(is_active)).collect()
}
