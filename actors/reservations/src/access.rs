//! Ownership of reservations, and the permissions of hotel staff. Scopes are already checked by the contract.

use contracts::reservations::{BookingLink, Refusal, Reservation};
use contracts::{HotelTask, staff_may};
use domain::HotelId;
use protocol::Principal;

/// Refuses callers whose role at this hotel does not allow the task.
pub(crate) fn require(caller: &Principal, hotel: HotelId, task: HotelTask) -> Result<(), Refusal> {
    if staff_may(caller, hotel, task) { Ok(()) } else { Err(Refusal::NotYourHotel) }
}

/// Whether the caller may see a reservation, and with the scope for it, change it: whoever has the guest's rights, staff of its hotel, administrators, and services that
/// mail the guest.
pub(crate) fn may_see(caller: &Principal, reservation: &Reservation) -> bool {
    has_guest_rights(caller, reservation)
        || mails_guests(caller)
        || staff_may(caller, reservation.hotel, HotelTask::Bookings)
}

/// Whether the caller has the guest's rights: the owner, and the bearer of the valid secret link.
pub(crate) fn has_guest_rights(caller: &Principal, reservation: &Reservation) -> bool {
    let owns = !caller.is_anonymous() && reservation.owner.is(caller.effective_subject());
    owns || BookingLink::of_caller(caller) == Some(reservation.link())
}

/// Whether the caller is a service, in its own name, that mails guests: `payments` receipts, `reservations` confirmations.
pub(crate) fn mails_guests(caller: &Principal) -> bool {
    caller.on_behalf_of.is_none() && matches!(caller.as_service(), Some("payments" | "reservations"))
}
