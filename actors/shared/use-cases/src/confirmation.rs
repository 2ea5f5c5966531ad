//! Confirms a hold for which nothing is due now.

use contracts::reservations::{Confirm, EmailCode, Refusal, Reservation};
use domain::ReservationId;
use group::{Call, Client, Failure};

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
    expect: Option<u32>,
) -> Result<Reservation, Failure<Refusal>> {
    let has_verified_account = crate::booking::has_verified_account(client, account).await;
    client.call(call, Confirm { reservation, code, has_verified_account, expect }).await
}
