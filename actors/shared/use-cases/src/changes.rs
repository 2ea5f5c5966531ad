//! Changes and cancels bookings. Staff needs a recent sign-in for those that refund money.

use contracts::reservations::{
    Cancel, CancelRoom, ChangeStay, ChangedReservation, CheckSignIn, PreviewChange, RefundingAction, Refusal,
    Reservation, SignInStatus,
};
use domain::ReservationId;
use edge::HashedAddress;
use group::{Call, Client, Failure};
use visitor::admission::{self, Admitted};

/// Checks that the caller's sign-in is recent enough for an action.
///
/// # Errors
/// [`Failure::StaleSignIn`] if it is not.
pub async fn check_sign_in(
    client: &Client,
    call: &Call,
    reservation: ReservationId,
    action: RefundingAction,
) -> Result<(), Failure<Refusal>> {
    match client.call(&call.preliminary(), CheckSignIn { reservation, action }).await? {
        SignInStatus::Sufficient => Ok(()),
        SignInStatus::Stale => Err(Failure::StaleSignIn),
    }
}

/// Cancels a booking.
///
/// # Errors
/// Those of [`check_sign_in`] and [`Cancel`].
pub async fn cancel(client: &Client, call: &Call, request: Cancel) -> Result<Reservation, Failure<Refusal>> {
    let action = RefundingAction::Cancel { penalty: request.penalty };
    check_sign_in(client, call, request.reservation, action).await?;
    client.call(call, request).await
}

/// Cancels one of several rooms.
///
/// # Errors
/// Those of [`check_sign_in`] and [`CancelRoom`].
pub async fn cancel_room(
    client: &Client,
    call: &Call,
    request: CancelRoom,
) -> Result<ChangedReservation, Failure<Refusal>> {
    check_sign_in(client, call, request.reservation, RefundingAction::CancelRoom(request.clone())).await?;
    client.call(call, request).await
}

/// The reply of [`change_stay`].
pub enum StayChangeOutcome {
    Accepted(Box<ChangedReservation>),
    /// Too many rooms are held from the address. The number of seconds to wait.
    Later(u32),
}

/// Makes a change as it was previewed, if the rooms of the new stay are admitted.
///
/// # Errors
/// Those of [`check_sign_in`], [`admission::admit`] and [`ChangeStay`].
pub async fn change_stay(
    client: &Client,
    call: &Call,
    address: HashedAddress,
    change: PreviewChange,
    expect: Option<u32>,
) -> Result<StayChangeOutcome, Failure<Refusal>> {
    let PreviewChange { reservation, quote, penalty, keep_price } = change.clone();
    check_sign_in(client, call, reservation, RefundingAction::ChangeStay(Box::new(change))).await?;
    let admission = match admission::admit(client, call, address, &quote).await? {
        Admitted::Yes(admission) => admission,
        Admitted::Later(seconds) => return Ok(StayChangeOutcome::Later(seconds)),
    };
    let changed =
        client.call(call, ChangeStay { reservation, expect, quote, penalty, admission, keep_price }).await;
    if matches!(changed, Err(Failure::Refused(_))) {
        admission::give_back(client, call, admission).await;
    }
    changed.map(|changed| StayChangeOutcome::Accepted(Box::new(changed)))
}
