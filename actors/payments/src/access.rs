//! The scopes of hotel staff on payments.

use contracts::{hotels_of, may_at_all_hotels, scope, staff_may};
use domain::HotelId;
use protocol::Principal;

/// Whether the caller has a scope at a hotel; without one, at all hotels.
pub(crate) fn may(caller: &Principal, hotel: Option<HotelId>, scope: &str) -> bool {
    hotel.map_or_else(|| may_at_all_hotels(caller, scope), |hotel| staff_may(caller, hotel, scope))
}

/// Whether the caller reads the payments of any hotel.
pub(crate) fn reads_a_hotel(caller: &Principal) -> bool {
    may(caller, None, scope::PAYMENTS_READ) || !hotels_of(caller, scope::PAYMENTS_READ).is_empty()
}

/// Whether the caller asks for the payments of a hotel as its staff, and may not read them. Guests and partners get their own.
pub(crate) fn is_other_hotel(caller: &Principal, hotel: HotelId) -> bool {
    let books = caller.has_scope(scope::PAYMENTS_WRITE) || caller.has_scope(scope::RESERVATIONS_WRITE);
    let is_staff = contracts::role_at(caller, hotel).is_some() || (!books && !caller.resources.is_empty());
    is_staff && !may(caller, Some(hotel), scope::PAYMENTS_READ)
}
