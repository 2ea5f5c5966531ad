//! Ownership of reservations, and the permissions of hotel staff. Scopes are already checked by the contract.

use contracts::reservations::{BookingLink, Refusal, Reservation};
use contracts::{HotelTask, manages_hotel, staff_may};
use domain::HotelId;
use group::Turn;
use protocol::Principal;

use crate::Reservations;

/// Refuses callers whose role at this hotel does not allow the task. For queries.
pub(crate) fn require(caller: &Principal, hotel: HotelId, task: HotelTask) -> Result<(), Refusal> {
    if staff_may(caller, hotel, task) { Ok(()) } else { Err(Refusal::NotYourHotel) }
}

/// Like [`require`], in a turn.
pub(crate) fn require_in(
    turn: &Turn<'_, Reservations>,
    hotel: HotelId,
    task: HotelTask,
) -> Result<(), Refusal> {
    if may_in(turn, hotel, task) { Ok(()) } else { Err(Refusal::NotYourHotel) }
}

/// Whether the caller's role at this hotel allows the task. Before version 4, all staff were managers.
pub(crate) fn may_in(turn: &Turn<'_, Reservations>, hotel: HotelId, task: HotelTask) -> bool {
    let caller = turn.caller();
    if turn.version() >= 4 { staff_may(caller, hotel, task) } else { manages_hotel(caller, hotel) }
}

/// Whether the caller may see a reservation: whoever has the guest's rights, staff of its hotel, administrators, and services that
/// mail the guest.
pub(crate) fn may_see(caller: &Principal, reservation: &Reservation) -> bool {
    has_guest_rights(caller, reservation)
        || mails_guests(caller)
        || staff_may(caller, reservation.hotel(), HotelTask::Bookings)
}

/// Like [`may_see`], in a turn, where it is also whether the caller may change the reservation.
pub(crate) fn may_change(turn: &Turn<'_, Reservations>, reservation: &Reservation) -> bool {
    has_guest_rights(turn.caller(), reservation)
        || mails_guests(turn.caller())
        || may_in(turn, reservation.hotel(), HotelTask::Bookings)
}

/// Whether the caller has the guest's rights: the owner, and the bearer of the valid secret link.
pub(crate) fn has_guest_rights(caller: &Principal, reservation: &Reservation) -> bool {
    let owns = !caller.is_anonymous() && caller.effective_subject() == reservation.owner;
    owns || BookingLink::of_caller(caller) == Some(reservation.link())
}

/// Whether the caller is a service, in its own name, that mails guests: `payments` receipts, `reservations` confirmations.
pub(crate) fn mails_guests(caller: &Principal) -> bool {
    caller.on_behalf_of.is_none() && matches!(caller.as_service(), Some("payments" | "reservations"))
}
