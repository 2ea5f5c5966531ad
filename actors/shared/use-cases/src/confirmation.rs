//! Confirms a hold for which nothing is due now.

use contracts::reservations::{Confirm, EmailCode, GetGuestContact, GuestContact, Refusal, Reservation};
use domain::ReservationId;
use group::{Call, Client, Failure};

use crate::booking;

/// Confirms a hold, or has its guest mailed a code. `account` is a call as the signed-in user, who may have opened the hold with its link.
///
/// # Errors
/// Those of [`Confirm`].
pub async fn confirm(
    client: &Client,
    call: &Call,
    account: &Call,
    reservation: ReservationId,
    code: Option<EmailCode>,
    by_transfer: bool,
    expect: Option<u32>,
) -> Result<Reservation, Failure<Refusal>> {
    let has_verified_account = booking::is_user(account)
        && match client.call(&call.preliminary(), GetGuestContact { reservation }).await {
            Ok(GuestContact { email: Some(email), .. }) => {
                booking::has_verified_account(client, account, &email).await
            }
            _ => false,
        };
    client.call(call, Confirm { reservation, code, has_verified_account, by_transfer, expect }).await
}
