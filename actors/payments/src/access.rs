//! Permissions of hotel staff on payments.

use contracts::{HotelTask, manages_all_hotels, manages_hotel, staff_may};
use domain::HotelId;
use group::Turn;
use protocol::Principal;

use crate::Payments;

/// Whether the caller handles the payments of a hotel; without one, those of all hotels. For queries.
pub(crate) fn may(caller: &Principal, hotel: Option<HotelId>) -> bool {
    manages_all_hotels(caller) || hotel.is_some_and(|hotel| staff_may(caller, hotel, HotelTask::Bookings))
}

/// Like [`may`], in a turn. Before version 3, all staff were managers.
pub(crate) fn may_in(turn: &Turn<'_, Payments>, hotel: Option<HotelId>) -> bool {
    let caller = turn.caller();
    match turn.version() {
        0..3 => manages_all_hotels(caller) || hotel.is_some_and(|hotel| manages_hotel(caller, hotel)),
        _ => may(caller, hotel),
    }
}
