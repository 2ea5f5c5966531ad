//! The preconditions of a request: ownership, the scopes of staff at their hotels, and versions. The contract has checked the token's scopes.

use contracts::reservations::{BookingLink, Refusal, Reservation};
use contracts::{role_at, scope, staff_may};
use domain::HotelId;
use protocol::Principal;

/// Refuses callers who lack the scope at this hotel.
pub(crate) fn require(caller: &Principal, hotel: HotelId, scope: &str) -> Result<(), Refusal> {
    match role_at(caller, hotel) {
        None => Err(Refusal::NotYourHotel),
        Some(_) if staff_may(caller, hotel, scope) => Ok(()),
        Some(_) => Err(Refusal::MissingScope { scope: scope.to_owned() }),
    }
}

/// Refuses callers whose token does not name this hotel.
pub(crate) fn require_staff(caller: &Principal, hotel: HotelId) -> Result<(), Refusal> {
    role_at(caller, hotel).map(drop).ok_or(Refusal::NotYourHotel)
}

/// Whether the caller handles the hotel's bookings, and is not bound by the rules for guests.
pub(crate) fn is_desk(caller: &Principal, hotel: HotelId) -> bool {
    staff_may(caller, hotel, scope::DESK_WRITE)
}

/// Whether the caller may access the reservation: anyone with the guest's rights, services that email the
/// guest, and the hotel's staff with this scope.
pub(crate) fn may_reach(caller: &Principal, reservation: &Reservation, scope: &str) -> bool {
    has_guest_rights(caller, reservation)
        || mails_guests(caller)
        || staff_may(caller, reservation.hotel, scope)
}

/// Whether the caller has the guest's rights: the owner, and the bearer of the valid secret link.
pub(crate) fn has_guest_rights(caller: &Principal, reservation: &Reservation) -> bool {
    let owns = !caller.is_anonymous() && reservation.booker.owner.is(caller.effective_subject());
    owns || BookingLink::of_caller(caller) == Some(reservation.link())
}

/// Whether the caller is a service that emails guests, acting in its own name: `payments` for receipts, or
/// `reservations` for confirmations.
pub(crate) fn mails_guests(caller: &Principal) -> bool {
    caller.on_behalf_of.is_none() && matches!(caller.as_service(), Some("payments" | "reservations"))
}

/// Refuses a request that expects another version. Call it after checking rights and before checking state.
pub(crate) fn require_version<V: PartialEq>(version: V, expect: Option<V>) -> Result<(), Refusal> {
    if expect.is_none_or(|expect| expect == version) { Ok(()) } else { Err(Refusal::Changed) }
}
