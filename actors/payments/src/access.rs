//! Permissions of hotel staff on payments.

use contracts::{HotelTask, manages_all_hotels, staff_may};
use domain::HotelId;
use protocol::Principal;

/// Whether the caller handles the payments of a hotel; without one, those of all hotels.
pub(crate) fn may(caller: &Principal, hotel: Option<HotelId>) -> bool {
    manages_all_hotels(caller) || hotel.is_some_and(|hotel| staff_may(caller, hotel, HotelTask::Bookings))
}
