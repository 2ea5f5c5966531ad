//! The scopes of hotel staff on payments.

use contracts::{hotels_of, may_at_all_hotels, scope, staff_may};
use domain::HotelId;
use protocol::Principal;

/// Whether the caller has `scope` at `hotel`, or at all hotels if `hotel` is `None`.
pub(crate) fn may(caller: &Principal, hotel: Option<HotelId>, scope: &str) -> bool {
    hotel.map_or_else(|| may_at_all_hotels(caller, scope), |hotel| staff_may(caller, hotel, scope))
}

/// Whether the caller may read the payments of at least one hotel.
pub(crate) fn reads_a_hotel(caller: &Principal) -> bool {
    may(caller, None, scope::PAYMENTS_READ) || !hotels_of(caller, scope::PAYMENTS_READ).is_empty()
}

/// Whether the caller is staff without permission to read this hotel's payments. False for guests and
/// partners, who are shown their own payments instead.
pub(crate) fn is_other_hotel(caller: &Principal, hotel: HotelId) -> bool {
    let books = caller.has_scope(scope::PAYMENTS_WRITE) || caller.has_scope(scope::RESERVATIONS_WRITE);
    let is_staff = contracts::role_at(caller, hotel).is_some() || (!books && !caller.resources.is_empty());
    is_staff && !may(caller, Some(hotel), scope::PAYMENTS_READ)
}
