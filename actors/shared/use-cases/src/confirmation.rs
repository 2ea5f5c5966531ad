//! Confirms a hold for which nothing is due now.

use contracts::reservations::{Confirm, EmailCode, Refusal, Reservation};
use contracts::users::HasVerifiedAddress;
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
) -> Result<Reservation, Failure<Refusal>> {
    let has_verified_account = has_verified_account(client, account).await;
    client.call(call, Confirm { reservation, code, has_verified_account }).await
}

/// Whether the caller is a user with a verified address. False while `users` is unavailable, so that the guest is mailed a code.
pub async fn has_verified_account(client: &Client, call: &Call) -> bool {
    call.token
        .as_deref()
        .and_then(token::unverified_subject)
        .is_some_and(|subject| subject.starts_with("usr_"))
        && client.call(&call.preliminary(), HasVerifiedAddress).await.unwrap_or(false)
}
