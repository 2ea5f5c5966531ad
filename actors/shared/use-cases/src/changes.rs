//! Changes the stay of a booking.

use contracts::reservations::{ChangeStay, ChangedReservation, PreviewChange, Refusal};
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
    change: PreviewChange,
    expect: Option<u32>,
) -> Result<ChangedReservation, Failure<Refusal>> {
    let PreviewChange { reservation, quote, penalty, keep_price } = change;
    let rooms = (quote.hotel, quote.rooms);
    let address = Some(limits.hashed(from));
    let command = ChangeStay { reservation, expect, quote, penalty, address, keep_price };
    limits.hold_rooms(call, from, rooms, client.call(call, command)).await
}
