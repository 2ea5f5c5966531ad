//! Changes the stay of a booking.

use contracts::reservations::{ChangeStay, ChangedReservation, PreviewChange, Refusal};
use edge::HashedAddress;
use group::{Call, Client, Failure};
use visitor::admission::{self, Admitted};

/// The reply of [`change_stay`].
pub enum StayChangeOutcome {
    Accepted(Box<ChangedReservation>),
    /// Too many rooms are held from the address. The number of seconds to wait.
    Later(u32),
}

/// Makes a change as it was previewed, if the rooms of the new stay are admitted.
///
/// # Errors
/// Those of [`admission::admit`] and [`ChangeStay`].
pub async fn change_stay(
    client: &Client,
    call: &Call,
    address: HashedAddress,
    change: PreviewChange,
    expect: Option<u32>,
) -> Result<StayChangeOutcome, Failure<Refusal>> {
    let PreviewChange { reservation, quote, penalty, keep_price } = change;
    let admission = match admission::admit(client, call, address, &quote).await? {
        Admitted::Yes(admission) => admission,
        Admitted::Later(seconds) => return Ok(StayChangeOutcome::Later(seconds)),
    };
    let changed =
        client.call(call, ChangeStay { reservation, expect, quote, penalty, admission, keep_price }).await;
    if matches!(changed, Err(Failure::Refused(_) | Failure::StaleSignIn)) {
        admission::give_back(client, call, admission).await;
    }
    changed.map(|changed| StayChangeOutcome::Accepted(Box::new(changed)))
}
