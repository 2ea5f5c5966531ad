//! Staff signs in again before an action that refunds money.

use contracts::reservations::{CheckSignIn, RefundingAction, SignInStatus};
use domain::ReservationId;
use group::Call;

use crate::kit::{PageContext, PageError};

pub(crate) async fn require(
    context: &PageContext,
    call: &Call,
    reservation: ReservationId,
    action: RefundingAction,
) -> Result<(), PageError> {
    match context.client().call(call, CheckSignIn { reservation, action }).await? {
        SignInStatus::Sufficient => Ok(()),
        SignInStatus::Stale => Err(PageError::SignInAgain { with_factor: false }),
    }
}
