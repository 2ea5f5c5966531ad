//! Changes the stay of a booking.

use contracts::reservations::{ChangeStay, ChangedReservation, Refusal};
use edge::ClientAddress;
use group::{Call, Client, Failure};
use visitor::limits::VisitorLimits;

/// Makes a change as it was previewed. The rooms of the new stay count towards the limits of the address.
///
/// # Errors
/// Those of [`VisitorLimits::hold_rooms`] and [`ChangeStay`].
pub async fn change_stay(
    client: &Client,
    call: &Call,
    (limits, from): (&VisitorLimits, ClientAddress),
    change: ChangeStay,
) -> Result<ChangedReservation, Failure<Refusal>> {
    let rooms = (change.quote.hotel, change.quote.rooms);
    let command = ChangeStay { address: Some(limits.hashed(from)), ..change };
    limits.hold_rooms(call, from, rooms, client.call(call, command)).await
}
